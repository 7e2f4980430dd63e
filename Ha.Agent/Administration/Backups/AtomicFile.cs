using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Administration.Backups;

/// <summary>Replaces a file of any size, so that a crash leaves either the old or the new one.</summary>
internal static class AtomicFile
{
    /// <summary>Writes a file. It has mode 0600 unless <paramref name="write"/> changes that.</summary>
    public static void Write(string path, Action<FileStream> write)
    {
        var directory = Path.GetDirectoryName(Path.GetFullPath(path))!;
        // A new, unpredictable name: the directory may be writable for others.
        var temporary = Path.Combine(directory, $".ha-agent-{Guid.NewGuid():N}");
        try
        {
            using (var file = PrivateFile.Create(temporary))
            {
                write(file);
                file.Flush(flushToDisk: true);
            }

            File.Move(temporary, path, overwrite: true);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"{path} cannot be written: {e.Message}");
        }
        finally
        {
            if (File.Exists(temporary)) File.Delete(temporary);
        }

        // Some network file systems cannot sync a directory; the content is on disk already.
        _ = Libc.SyncDirectory(directory);
    }
}
