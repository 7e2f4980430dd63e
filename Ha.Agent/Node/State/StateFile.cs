using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Node.State;

/// <summary>The agent's small files. An error names its remedy.</summary>
internal static class StateFile
{
    /// <exception cref="StateException">The write failed.</exception>
    public static void Replace(string path, byte[] content, UnixFileMode mode)
    {
        try
        {
            DurableFile.Replace(path, mode, file => file.Write(content));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"{path} cannot be written: {failure.Message}; free space on its file system, or "
                + "make the directory writable by the agent", failure);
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
