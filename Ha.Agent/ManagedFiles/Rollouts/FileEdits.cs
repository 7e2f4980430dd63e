using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>Applies and checks edits: on submission, and again on the coordinator when their turn comes.</summary>
internal static class FileEdits
{
    /// <summary>The error about a file that no longer has its expected hash.</summary>
    public const string Outdated = "the file has changed since it was read; read it again and repeat the change";

    /// <summary>The first path whose file has neither the expected nor the new hash; null if none.</summary>
    public static string? FindOutdated(FileSetContent content, ImmutableArray<FileEdit> edits)
    {
        var hashes = content.Files.ToDictionary(static file => file.Path, static file => file.Hash);
        return edits.FirstOrDefault(edit => edit.ExpectedHash is { } expected
            && hashes.GetValueOrDefault(edit.Path, FileEdit.Absent) is var actual
            && actual != expected && actual != edit.File?.Hash)?.Path;
    }

    public static FileSetContent Apply(FileSetContent content, IEnumerable<FileEdit> edits)
    {
        var files = content.Files.ToDictionary(static file => file.Path);
        foreach (var edit in edits)
        {
            if (edit.File is null) files.Remove(edit.Path);
            else files[edit.Path] = edit.File;
        }

        return content with { Files = [.. files.Values.OrderBy(static file => file.Path, StringComparer.Ordinal)] };
    }

    /// <summary>Whether a value is that of a user's file, or removes one.</summary>
    public static bool IsOfUser(FileSetContent content, FileValue value) =>
        (value.File ?? content.Files.FirstOrDefault(file => file.Path == value.Path))?.Origin == FileOrigin.User;

    /// <summary>The limit that the content exceeds; null if there is none.</summary>
    public static string? CheckLimits(FileSetContent content) =>
        content.Files.FirstOrDefault(static file => file.Size > FileSet.MaxFileBytes) is { } large
            ? TooLarge(large.Path)
        : content.Files.Length > FileSet.MaxFiles
            ? $"file set {content.Name} would exceed the limit of {FileSet.MaxFiles} files; remove some"
        : content.Files.Sum(static file => file.Size) > FileSet.MaxBytes
            ? $"file set {content.Name} would exceed the limit of {FileSet.MaxBytes >> 20} MiB; remove some files"
        : null;

    public static string TooLarge(string path) =>
        $"{path} exceeds the limit of {FileSet.MaxFileBytes >> 20} MiB for a managed file; split it";
}
