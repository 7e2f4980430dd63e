using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Interop;
using Ha.Agent.LoadBalancing.Haproxy;

namespace Ha.Agent.Commands.Setup;

/// <summary>A file that HAProxy loads, or a directory on the way to one, as a joining node receives it.</summary>
/// <param name="Path">Its absolute path.</param>
internal sealed record ServiceFile(string Path, int Mode, string Owner, string Group)
{
    /// <summary>The limit for all contents of one join.</summary>
    public const int MaxTotalBytes = 16 * 1024 * 1024;

    /// <summary>The permission bits that are copied: neither setuid, setgid nor sticky.</summary>
    public const int PermissionMask = 0b111_111_111;

    private const int MaxSurveyDepth = 4;
    private const int MaxSurveyed = 2000;

    public bool IsDirectory { get; init; }

    /// <summary>The names in a directory that HAProxy loads as a whole; otherwise null.</summary>
    public ImmutableArray<string>? Entries { get; init; }

    /// <summary>Whether it is a configuration file, certificate or key, and not a file that the host may share.
    /// </summary>
    public bool BelongsToService { get; init; }

    /// <summary>SHA-256 of the content; null if the file cannot be read.</summary>
    public byte[]? Hash { get; init; }

    /// <summary>The content; null if it cannot be read or exceeds the limit.</summary>
    public byte[]? Content { get; init; }

    /// <summary>Reads all that the given HAProxies load. A directory comes before its entries.</summary>
    public static ImmutableArray<ServiceFile> Collect(IEnumerable<HaproxySetup> haproxies, int limit = MaxTotalBytes)
    {
        var collected = new SortedDictionary<string, ServiceFile>(StringComparer.Ordinal);
        foreach (var haproxy in haproxies)
        {
            var found = HaproxyFiles.Find(haproxy.Config, haproxy.Environment);
            var parsed = HaproxyFiles.Parsed(haproxy.Config).ToHashSet(StringComparer.Ordinal);
            var stems = found.Certificates.Select(static path => System.IO.Path.ChangeExtension(path, null))
                .Concat(found.Certificates).ToHashSet(StringComparer.Ordinal);
            // The joining node's agent installs the generated files. It would never delete an outdated copy.
            var generated = haproxy.Generated;
            foreach (var path in found.Paths.Where(path => !generated.Contains(path + "/")))
            {
                if (Describe(System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(path)))
                    is not { } file || collected.GetValueOrDefault(file.Path) is { IsDirectory: false }) continue;
                file = file.IsDirectory ? file with { Entries = [.. NamesIn(path)] } : file.WithContent(limit) with
                {
                    BelongsToService =
                        parsed.Contains(path) || stems.Contains(System.IO.Path.ChangeExtension(path, null)),
                };
                limit -= file.Content?.Length ?? 0;
                collected[file.Path] = file;
                // A private key may be protected by the mode of its directory alone.
                for (var parent = ParentOf(file.Path); parent != "/"; parent = ParentOf(parent))
                {
                    if (!collected.ContainsKey(parent) && Describe(parent) is { } above) collected.Add(parent, above);
                }
            }
        }

        return [.. collected.Values];
    }

    /// <summary>The hashes of the files below a directory, without their contents.</summary>
    public static IEnumerable<ServiceFile> Survey(string directory) =>
        Survey(directory, MaxSurveyDepth).Take(MaxSurveyed);

    /// <summary>The names in a directory; none if it cannot be read.</summary>
    public static IEnumerable<string> NamesIn(string directory) =>
        HaproxyFileSearch.Entries(directory).Select(static entry => System.IO.Path.GetFileName(entry));

    private static IEnumerable<ServiceFile> Survey(string path, int depth) => Describe(path) switch
    {
        { IsDirectory: false } file => [file.WithContent(limit: -1)],
        { } directory when depth > 0 => NamesIn(path).SelectMany(name => Survey($"{path}/{name}", depth - 1))
            .Prepend(directory with { Entries = [.. NamesIn(path)] }),
        _ => [],
    };

    private static string ParentOf(string path) => System.IO.Path.GetDirectoryName(path) ?? "/";

    private static ServiceFile? Describe(string path) =>
        FileStatus.Of(path) is { } status && (status.IsFile || status.IsDirectory)
            ? new(path, status.Mode & PermissionMask, Accounts.UserName(status.Owner), Accounts.GroupName(status.Group))
            {
                IsDirectory = status.IsDirectory,
            }
            : null;

    private ServiceFile WithContent(int limit)
    {
        try
        {
            using var stream = File.OpenRead(Path);
            if (stream.Length > limit) return this with { Hash = SHA256.HashData(stream) };
            var content = new byte[stream.Length];
            stream.ReadExactly(content);
            return this with { Hash = SHA256.HashData(content), Content = content };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return this;
        }
    }
}
