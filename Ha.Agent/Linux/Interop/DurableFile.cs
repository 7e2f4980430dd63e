using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Linux.Interop;

/// <summary>Replaces a file atomically. A link at its path is replaced, not followed.</summary>
internal static class DurableFile
{
    /// <summary>After a power loss, the file has its old or its new content.</summary>
    /// <param name="write">Writes the content, and may change the owner and the mode.</param>
    /// <exception cref="IOException">The old content remains, unless only the directory was not synced.</exception>
    public static void Replace(string path, UnixFileMode mode, Action<FileStream> write)
    {
        ReplaceWithoutSync(path, mode, file =>
        {
            write(file);
            file.Flush(flushToDisk: true);
        });
        DiskSync.Flush([Path.GetDirectoryName(Path.GetFullPath(path))!]);
    }

    /// <summary>For files that a boot removes anyway.</summary>
    public static void ReplaceWithoutSync(string path, UnixFileMode mode, Action<FileStream> write)
    {
        // Services that load a whole directory skip names with a leading dot.
        var temporary = Path.Join(Path.GetDirectoryName(path), $".{Path.GetFileName(path)}.new");
        File.Delete(temporary);
        try
        {
            using (var file = PrivateFile.Create(temporary, mode)) write(file);
            File.Move(temporary, path, overwrite: true);
        }
        finally
        {
            FileErrors.Ignore(() => File.Delete(temporary));
        }
    }

    /// <summary>A path of the open file itself: the owner of its directory could replace its name by a link.</summary>
    public static string DescriptorPath(this FileStream file) =>
        $"/proc/self/fd/{file.SafeFileHandle.DangerousGetHandle()}";
}
