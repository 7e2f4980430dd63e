using Ha.Core.Model;

namespace Ha.Api.LoadBalancing.Haproxy;

/// <summary>
/// The redacted text of an HAProxy's main files. Referenced files are not read, because they may be keys.
/// </summary>
/// <param name="Files">Each file with its lines, in the order in which HAProxy reads them.</param>
/// <param name="Problem">Why the files could not be read; null on success.</param>
internal sealed record ConfigurationText(ImmutableArray<ConfigurationFile> Files, string? Problem)
{
    private const int MaxFiles = 100;
    private const int MaxBytes = 1024 * 1024;

    /// <param name="path">The parameter <c>config</c>: files and directories of files.</param>
    public static ConfigurationText Read(string path)
    {
        try
        {
            var names = HaproxyParameters.ConfigPaths(path).SelectMany(FilesAt).Take(MaxFiles).ToArray();
            if (names.Sum(name => new FileInfo(name).Length) > MaxBytes)
                return new([], $"{path} is larger than {MaxBytes >> 20} MiB. Compare it on the nodes with diff.");
            return new([.. names.Select(name =>
                new ConfigurationFile(name, [.. LineRedaction.HideInFile(File.ReadLines(name))]))], null);
        }
        catch (UnauthorizedAccessException)
        {
            return new([], $"ha-api has no permission to read {path}. Grant it with 'setfacl -m u:ha-api:r FILE'.");
        }
        catch (IOException gone)
        {
            return new([], gone.Message);
        }
    }

    /// <summary>The latest modification time of the files; the distant past if unknown.</summary>
    public static DateTimeOffset WrittenAt(string path)
    {
        try
        {
            var paths = HaproxyParameters.ConfigPaths(path);
            return new DateTimeOffset(paths.Concat(paths.SelectMany(FilesAt)).Max(File.GetLastWriteTimeUtc));
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return default;
        }
    }

    private static IEnumerable<string> FilesAt(string path) => !Directory.Exists(path) ? [path]
        : Directory.GetFiles(path, "*.cfg").Where(static name => !Path.GetFileName(name).StartsWith('.'))
            .Order(StringComparer.Ordinal);
}

internal sealed record ConfigurationFile(string Path, ImmutableArray<string> Lines);
