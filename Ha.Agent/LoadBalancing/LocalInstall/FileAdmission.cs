using Ha.Agent.Linux.Interop;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.LocalInstall;

/// <summary>Decides which files a user may put into a set, and reads them from disk.</summary>
/// <param name="haproxy">Its HAProxy, whose loaded files are admitted wherever they are; null for other sets.</param>
/// <param name="reserved">The directories of all generated files, which include credentials.</param>
internal sealed class FileAdmission(FileSetDefinition definition, HaproxyInstance? haproxy, Confinement reserved)
{
    // The package manager updates these on each node.
    private static readonly string[] SystemPaths =
        ["/usr/lib", "/usr/share", "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/ca-trust"];

    private readonly GeneratedLayout? generated = haproxy?.Settings.Generated;

    /// <summary>The files that the service loads and that a user may manage.</summary>
    public IEnumerable<string> Addable => Loaded.Where(path => Check(path) is null).Order(StringComparer.Ordinal);

    private HashSet<string> Loaded => field ??= [.. haproxy?.FilePaths ?? []];

    private Confinement Confinement => field ??= new(definition.Directories);

    /// <summary>Why a user's definition of a set is invalid; null if it is valid.</summary>
    public static ChangeRejection? CheckDefinition(FileSetDefinition definition, ActiveConfiguration configuration)
    {
        if (definition.Resource is { } id && configuration.Find(id) is null or { IsHaproxy: true })
            return Invalid($"{id} must be the id of a resource other than builtin:haproxy; see 'ha-agent status'");
        if (definition.Directories.IsEmpty) return Invalid("the set needs a directory, such as /etc/nginx");
        if (definition.Directories.FirstOrDefault(static path => !Confinement.IsServiceDirectory(path.TrimEnd('/')))
            is { } shared)
            return Invalid($"{shared} is not the absolute path of one service's own directory, such as /etc/nginx");
        if (definition is not { Validate: [var validate, ..], Reload: [var reload, ..] })
            return Invalid("the set needs a validate and a reload command; use 'true' for one that does nothing");
        return Array.Find([validate, reload], static name => CommandService.FindProgram(name) is null) is { } missing
            ? Invalid($"the program {missing} was not found; install it, or give its absolute path") : null;
    }

    /// <summary>Why a user may not manage a path; null if they may.</summary>
    public ChangeRejection? Check(string path)
    {
        if (!Confinement.IsNormal(path)) return Invalid($"{path} must be an absolute path without '.', '..' and '//'");
        if (DiskFiles.IsTemporary(path))
            return Invalid($"{path} has the suffix of temporary files; choose another name");
        try
        {
            if (IsGenerated(path) || reserved.Contains(Confinement.Locate(path)))
                return Invalid($"{path} is in a directory that is reserved for generated files; choose another");
            return Confinement.Contains(path) || IsOwnLoadedFile(path) ? null : Outside(path);
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            return Invalid(error.Message);
        }
    }

    /// <summary>Stores a file as a blob.</summary>
    /// <param name="path">The file or, with <paramref name="withLoaded"/>, a directory.</param>
    /// <param name="withLoaded">Whether HAProxy's main file brings all files that HAProxy loads.</param>
    public ImportResult Import(string path, bool withLoaded, DiskFiles disk)
    {
        try
        {
            if (withLoaded && Directory.Exists(path))
            {
                return Confinement.Contains(path.TrimEnd('/'))
                    ? Read(path, FilesBelow(path), disk) : new([], Outside(path));
            }

            // The drift of a generated file can be shown, although the file cannot be edited.
            var isComparison = !withLoaded && IsGenerated(path) && Confinement.Contains(path);
            if (!isComparison && Check(path) is { } rejection) return new([], rejection);
            return Read(path, withLoaded && path == haproxy?.Settings.MainPath ? Addable : [path], disk);
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            return new([], Invalid(error.Message));
        }
    }

    private static ImportResult Read(string requested, IEnumerable<string> paths, DiskFiles disk)
    {
        var sizes = paths.Take(FileSet.MaxFiles + 1).Order(StringComparer.Ordinal)
            .Select(static path => (Path: path, Size: FileStatus.Of(path)?.Length ?? 0)).ToList();
        if (sizes.Find(static file => file.Size > FileSet.MaxFileBytes).Path is { } large)
            return TooLarge($"{large} is larger than {FileSet.MaxFileBytes >> 20} MiB, the limit of a managed file");
        if (sizes.Count > FileSet.MaxFiles || sizes.Sum(static file => file.Size) > FileSet.MaxBytes)
            return TooLarge($"{requested} exceeds a set's {FileSet.MaxFiles} files or {FileSet.MaxBytes >> 20} MiB");
        var result = new ImportResult([.. sizes.Select(file => disk.Read(file.Path)).OfType<ManagedFile>()]);
        return !result.Files.IsEmpty ? result : new([], new()
        {
            Kind = ChangeRejectionKind.NotFound,
            Detail = $"there is no file at {requested}; create one with 'ha-agent files put'",
        });
    }

    private static ImportResult TooLarge(string detail) =>
        new([], new() { Kind = ChangeRejectionKind.TooLarge, Detail = detail });

    private static ChangeRejection Invalid(string detail) =>
        new() { Kind = ChangeRejectionKind.Invalid, Detail = detail };

    private ChangeRejection Outside(string path) => Invalid(
        $"{path} is outside the service's directories; use a path below {string.Join(" or ", definition.Directories)}");

    private bool IsGenerated(string path) => generated is not null && Confinement.IsWithin(path, generated.Directory);

    private bool IsOwnLoadedFile(string path) => path == haproxy?.Settings.MainPath
        || (Loaded.Contains(path) && Confinement.IsServiceDirectory(Path.GetDirectoryName(path)!)
            && !SystemPaths.Any(system => Confinement.IsWithin(path, system)));

    // Links are skipped: what they lead to is either listed itself, or outside.
    private IEnumerable<string> FilesBelow(string directory) => Directory.EnumerateFiles(directory, "*",
            new EnumerationOptions
            {
                RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint | FileAttributes.Hidden,
            })
        .Where(path => Check(path) is null);
}
