using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// The list of the services that keep <see cref="EarlierDefaults"/>. It is part of the file set, and not of the
/// configuration, which earlier releases must still read, and which a script may replace. Thread-safe.
/// </summary>
internal sealed class EarlierDefaultsFile(BlobStore blobs)
{
    private const string Backend = "backend ";

    private volatile Parsed? last;

    public static string PathOf(GeneratedLayout layout) => Path.Join(layout.Directory, "earlier-defaults");

    public static byte[] Content(IEnumerable<string> ids) =>
        Encoding.UTF8.GetBytes(string.Concat(ids.Order(StringComparer.Ordinal).Select(static id => id + "\n")));

    /// <summary>No list is needed if it would be empty, and the generated file shows that.</summary>
    public static ImmutableArray<GeneratedFile> Write(
        IReadOnlySet<string> ids, RenderedServices rendered, GeneratedLayout layout) =>
        rendered.Sections.IsEmpty || (ids.Count == 0 && rendered.Sections.Any(static one => IsLater(one.Text))) ? []
            : [new(PathOf(layout), Content(ids), IsSecret: false)];

    /// <summary>Without a list, they are those of a file that release 0.2.0 has generated.</summary>
    public HashSet<string> Read(IEnumerable<ServiceDefinition> services, FileSetContent content, GeneratedLayout layout)
    {
        var list = Find(PathOf(layout));
        if ((list ?? Find(layout.ServicesFile)) is not { } source) return [];
        if (last is not { } known || known.Hash != source.Hash)
        {
            var lines = FileErrors.OrDefault(() => Encoding.UTF8.GetString(blobs.Read(source.Hash)))?.Split('\n')
                ?? [.. HaproxyFiles.Lines([source.Path])];
            last = known = new(source.Hash, [.. list is not null ? lines : lines.Any(IsLater) ? [] : IdsIn(lines)]);
        }

        // Release 0.3.0 leaves no mark if all services switch off the request log, which 0.2.0 does not know.
        return [.. services.Where(service => list is not null || service.RequestLog is null)
            .Select(static service => service.Id).Where(known.Ids.Contains)];

        ManagedFile? Find(string path) => content.Files.FirstOrDefault(file => file.Path == path);
    }

    // The request log, and the removal of the dashboard's cookies.
    private static bool IsLater(string text) =>
        text.Contains($"log 127.0.0.1:{RequestLogFormat.Port} ", StringComparison.Ordinal)
        || text.Contains("-m sub ha-web- ", StringComparison.Ordinal);

    private static IEnumerable<string> IdsIn(string[] lines) => lines
        .Where(static line => line.StartsWith(Backend, StringComparison.Ordinal))
        .Select(static line => ProxyNames.ServiceOf(line[Backend.Length..])).OfType<string>();

    private sealed record Parsed(string Hash, HashSet<string> Ids);
}
