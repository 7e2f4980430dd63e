using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// The list of the services whose <see cref="ServiceMigration"/> is not stored yet, as a file of their set. Release
/// 0.4.0 keeps such services in the same list. Thread-safe.
/// </summary>
internal sealed class EarlierDefaultsFile(BlobStore blobs)
{
    private const string Backend = "backend ", Version03 = " 0.3.0";

    private volatile Parsed? last;

    public static string PathOf(GeneratedLayout layout) => Path.Join(layout.Directory, "earlier-defaults");

    public static GeneratedFile Write(Dictionary<string, EarlierRelease> releases, GeneratedLayout layout) =>
        new(PathOf(layout), Encoding.UTF8.GetBytes(string.Concat(releases
            .Select(static entry => entry.Key + (entry.Value == EarlierRelease.Version03 ? Version03 : "") + "\n")
            .Order(StringComparer.Ordinal))), IsSecret: false);

    /// <summary>Without a list, they are those of a file that an earlier release has generated.</summary>
    public Dictionary<string, EarlierRelease> Read(
        IEnumerable<ServiceDefinition> services, FileSetContent content, GeneratedLayout layout)
    {
        var list = Find(PathOf(layout));
        if ((list ?? Find(layout.ServicesFile)) is not { } source) return [];
        if (last is not { } known || known.Hash != source.Hash)
        {
            var lines = FileErrors.OrDefault(() => Encoding.UTF8.GetString(blobs.Read(source.Hash)))?.Split('\n')
                ?? [.. HaproxyFiles.Lines([source.Path])];
            last = known = new(source.Hash, [.. list is not null ? lines : ListOf(lines)]);
        }

        Dictionary<string, EarlierRelease> releases = [];
        foreach (var service in services)
        {
            // Release 0.3.0 leaves no mark if all services switch off the request log, which 0.2.0 does not know.
            if (known.Lines.Contains(service.Id) && (list is not null || service.RequestLog is null))
                releases[service.Id] = EarlierRelease.Version02;
            else if (known.Lines.Contains(service.Id + Version03)) releases[service.Id] = EarlierRelease.Version03;
        }

        return releases;

        ManagedFile? Find(string path) => content.Files.FirstOrDefault(file => file.Path == path);
    }

    private static IEnumerable<string> ListOf(string[] generated) =>
        generated.Any(static line => line.EndsWith(ServiceRenderer.FormatMark, StringComparison.Ordinal)) ? []
        : generated.Any(IsLater) ? IdsIn(generated).Select(static id => id + Version03) : IdsIn(generated);

    // The request log, and the removal of the dashboard's cookies.
    private static bool IsLater(string text) =>
        text.Contains($"log 127.0.0.1:{RequestLogFormat.Port} ", StringComparison.Ordinal)
        || text.Contains("-m sub ha-web- ", StringComparison.Ordinal);

    private static IEnumerable<string> IdsIn(string[] lines) => lines
        .Where(static line => line.StartsWith(Backend, StringComparison.Ordinal))
        .Select(static line => ProxyNames.ServiceOf(line[Backend.Length..])).OfType<string>();

    private sealed record Parsed(string Hash, HashSet<string> Lines);
}
