using System.Runtime.InteropServices;

namespace Ha.Hosting;

/// <summary>Replaces a private file so that a crash or power loss leaves the old or the new content.</summary>
public static partial class DurableFile
{
    private const int CloseOnExec = 0x80000;

    /// <param name="prepare">Gets the new file before it has its content and its name.</param>
    public static void Replace(string path, ReadOnlySpan<byte> content, Action<FileStream>? prepare = null) =>
        Replace(path, path + ".new", content, prepare);

    /// <summary>For a file that several processes replace without a common lock.</summary>
    public static void ReplaceShared(string path, ReadOnlySpan<byte> content) =>
        Replace(path, $"{path}.{Guid.NewGuid():N}.new", content, prepare: null);

    private static void Replace(string path, string temporary, ReadOnlySpan<byte> content, Action<FileStream>? prepare)
    {
        File.Delete(temporary);
        using (var file = new FileStream(temporary, new FileStreamOptions
        {
            Mode = FileMode.CreateNew, Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        }))
        {
            prepare?.Invoke(file);
            file.Write(content);
            file.Flush(flushToDisk: true);
        }

        File.Move(temporary, path, overwrite: true);
        SyncDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    // The new content is in use by now, so a file system that cannot sync a directory must not fail the write.
    private static void SyncDirectory(string path)
    {
        var descriptor = Open(path, CloseOnExec);
        if (descriptor < 0) return;
        using var directory = new Microsoft.Win32.SafeHandles.SafeFileHandle(descriptor, ownsHandle: true);
        _ = Sync(descriptor);
    }

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fsync")]
    private static partial int Sync(int descriptor);
}
