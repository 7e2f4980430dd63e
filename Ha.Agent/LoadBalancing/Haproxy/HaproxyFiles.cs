using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>A file or directory, with its status at the time of the search.</summary>
/// <param name="Path">As HAProxy names it; links are followed.</param>
/// <param name="Status">What the kernel said of it; null when there was none.</param>
internal readonly record struct SeenFile(string Path, FileStatus? Status);

/// <summary>
/// The files that a configuration consists of: the main file and all that HAProxy reads when it loads it.
/// </summary>
/// <param name="All">The main file first, then the others by name. Each status precedes the read.</param>
/// <param name="Certificates">The server certificates among them.</param>
internal sealed record HaproxyFiles(ImmutableArray<SeenFile> All, ImmutableArray<string> Certificates)
{
    private const int MaxTextFiles = 100;
    private const int MaxTextBytes = 1024 * 1024;

    /// <summary>Finds them; the main file alone when it cannot be read.</summary>
    /// <param name="config">Files and directories, separated by spaces.</param>
    public static HaproxyFiles Find(string config, IEnumerable<string> environment) =>
        new HaproxyFileSearch(environment).Read(config);

    /// <summary>The files that HAProxy parses, in order: of a directory, its <c>.cfg</c> files by name.</summary>
    /// <remarks>The blocks are left out: they differ between nodes for a moment, and need no reload.</remarks>
    public static IEnumerable<string> Parsed(string config) => HaproxyParameters.ConfigPaths(config)
        .SelectMany(static path => !Directory.Exists(path) ? [path] : HaproxyFileSearch.Entries(path).Where(
            static file => file.EndsWith(".cfg", StringComparison.Ordinal)
                && Path.GetFileName(file) is not (['.', ..] or GeneratedLayout.BlockSettingName)));

    /// <summary>The text of the parsed files, for a comparison.</summary>
    public static HaproxyContent ReadText(string config)
    {
        try
        {
            List<SeenFile> files =
                [.. Parsed(config).Take(MaxTextFiles).Select(static path => new SeenFile(path, FileStatus.Of(path)))];
            if (files.Find(static file => file.Status is not { IsFile: true }).Path is { } missing)
                return new([], $"{missing} is missing, or is not a regular file.");
            return files.Sum(static file => file.Status!.Value.Length) > MaxTextBytes
                ? new([], $"{config} is larger than {MaxTextBytes >> 20} MiB. Compare it on the nodes with diff.")
                : new([.. files.Select(static file => new HaproxyFileText(file.Path, File.ReadAllText(file.Path)))]);
        }
        catch (Exception unreadable) when (IsUnreadable(unreadable))
        {
            return new([], unreadable.Message);
        }
    }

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

    /// <summary>The files that did not exist, and become part of the configuration by appearing.</summary>
    public ImmutableArray<string> Absent { get; init; } = [];

    public IEnumerable<string> Paths => All.Select(static file => file.Path);

    /// <summary>Whether a file has been written or replaced, or a link to it has changed.</summary>
    public bool HaveChanged
    {
        get
        {
            foreach (var one in All)
            {
                if (FileStatus.Of(one.Path) != one.Status) return true;
            }

            return Absent.Any(static path => FileStatus.Of(path) is not null);
        }
    }

    /// <summary>The same files with their present status, after a change that has named no other file.</summary>
    public HaproxyFiles Refresh() =>
        this with { All = [.. Paths.Select(static path => new SeenFile(path, FileStatus.Of(path)))] };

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

    /// <summary>A lack of descriptors says nothing about the file.</summary>
    public static bool IsUnreadable(Exception thrown) =>
        thrown is IOException or UnauthorizedAccessException && Shortage.Of(thrown) is null;
}
