using System.Security.Cryptography;

namespace Ha.Agent.Haproxy;

/// <summary>A file or directory as it was when somebody looked.</summary>
/// <param name="Path">As HAProxy names it; links are followed.</param>
/// <param name="Status">What the kernel said of it; null when there was none.</param>
internal readonly record struct SeenFile(string Path, FileStatus? Status);

/// <summary>
/// The files that a configuration consists of: the main file and all that HAProxy reads when it loads it.
/// </summary>
/// <param name="All">They, looked at before they were read: the main file first, then in order of their names.</param>
/// <param name="Certificates">Those of them that are certificates of its own.</param>
internal sealed record HaproxyFiles(ImmutableArray<SeenFile> All, ImmutableArray<string> Certificates)
{
    /// <summary>Finds them; the main file alone when it cannot be read.</summary>
    /// <param name="config">Files and directories, separated by spaces.</param>
    /// <param name="environment">NAME=value entries that HAProxy gets.</param>
    public static HaproxyFiles Find(string config, IEnumerable<string> environment) =>
        new HaproxyFileSearch(environment).Read(config);

    /// <summary>The files that HAProxy parses, in order: of a directory, its <c>.cfg</c> files by name.</summary>
    /// <param name="config">Files and directories, separated by spaces.</param>
    public static IEnumerable<string> Parsed(string config) => HaproxyParameters.ConfigPaths(config)
        .SelectMany(static path => !Directory.Exists(path) ? [path] : HaproxyFileSearch.Entries(path).Where(
            static file => file.EndsWith(".cfg", StringComparison.Ordinal) && !Path.GetFileName(file).StartsWith('.')));

    /// <summary>The lines of files; none if one of them cannot be read.</summary>
    public static IEnumerable<string> Lines(IEnumerable<string> files)
    {
        try
        {
            return [.. files.Where(static file => FileStatus.Of(file) is { IsFile: true }).SelectMany(File.ReadLines)];
        }
        catch (Exception unreadable) when (IsUnreadable(unreadable))
        {
            return [];
        }
    }

    /// <summary>Their names.</summary>
    public IEnumerable<string> Paths => All.Select(static one => one.Path);

    /// <summary>Whether one of them was written, replaced or is led to otherwise since.</summary>
    public bool HaveChanged
    {
        get
        {
            foreach (var one in All)
            {
                if (FileStatus.Of(one.Path) != one.Status) return true;
            }

            return false;
        }
    }

    /// <summary>Whether both were the same files in the same state.</summary>
    public bool IsSameAs(HaproxyFiles? other) => other is not null && All.AsSpan().SequenceEqual(other.All.AsSpan());

    /// <summary>SHA-256 over names and contents, in lower-case hexadecimal; null when the main file cannot be
    /// read.</summary>
    public string? Hash()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var (path, _) in All)
        {
            if (Directory.Exists(path)) continue;
            try
            {
                using var file = File.OpenRead(path);
                hash.AppendData(Encoding.UTF8.GetBytes(path + "\0"));
                hash.AppendData(SHA256.HashData(file));
            }
            catch (Exception unreadable) when (IsUnreadable(unreadable))
            {
                if (path == All[0].Path) return null;
                hash.AppendData(Encoding.UTF8.GetBytes(path + "\0-"));
            }
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>Whether a failure says something about a file; want of a descriptor does not.</summary>
    public static bool IsUnreadable(Exception thrown) =>
        thrown is IOException or UnauthorizedAccessException && Shortage.Of(thrown) is null;
}
