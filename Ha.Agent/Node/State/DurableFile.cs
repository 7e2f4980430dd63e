using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Node.State;

/// <summary>Small files that are replaced atomically, even across a crash or power loss.</summary>
internal static class DurableFile
{
    /// <summary>Replaces a file: temporary file, fsync, rename, fsync of the directory.</summary>
    /// <exception cref="StateException">The write failed; the old content remains.</exception>
    public static void Replace(string path, ReadOnlySpan<byte> content, UnixFileMode mode)
    {
        var temporary = path + ".new";
        try
        {
            var options = new FileStreamOptions
            {
                Mode = FileMode.Create, Access = FileAccess.Write, UnixCreateMode = mode, BufferSize = 0,
            };
            using (var stream = new FileStream(temporary, options))
            {
                stream.Write(content);
                stream.Flush(flushToDisk: true);
            }

            File.Move(temporary, path, overwrite: true);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"{path} cannot be written: {failure.Message}; free space on its file system, or "
                + "make the directory writable by the agent", failure);
        }

        var directory = Path.GetDirectoryName(Path.GetFullPath(path))!;
        var errno = Libc.SyncDirectory(directory);
        if (errno != Errno.None)
        {
            throw new StateException(
                $"{directory} cannot be synced to disk: {Errno.Text(errno)}; check the disk (dmesg)");
        }
    }

    /// <param name="limit">The maximum bytes to read; the agent writes no larger state file.</param>
    /// <exception cref="StateException">The file exists but cannot be read.</exception>
    public static byte[]? Read(string path, int limit)
    {
        try
        {
            using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            var buffer = new byte[limit + 1];
            var length = stream.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
            return buffer[..length];
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new StateException(
                $"{path} cannot be read: {failure.Message}; check the disk and the file's permissions", failure);
        }
    }
}
