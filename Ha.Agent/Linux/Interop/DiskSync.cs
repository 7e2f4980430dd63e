namespace Ha.Agent.Linux.Interop;

/// <summary>Makes any number of files and directories durable.</summary>
internal static partial class DiskSync
{
    // Syncing a whole file system also waits for the writes of other programs, so it only pays for many files.
    private const int MaxSingleSyncs = 32;
    private const int NonBlocking = 0x800;

    /// <summary>Writes them to disk. Paths that no longer exist are skipped.</summary>
    public static void Flush(IReadOnlyCollection<string> paths)
    {
        var isWhole = paths.Count > MaxSingleSyncs;
        foreach (var path in isWhole ? paths.DistinctBy(static path => FileStatus.Of(path)?.Device) : paths)
        {
            var descriptor = Libc.Open(path, Libc.ReadOnly | Libc.CloseOnExec | NonBlocking);
            var errno = descriptor >= 0 && (isWhole ? syncfs(descriptor) : Libc.Sync(descriptor)) == 0
                ? Errno.None : Marshal.GetLastPInvokeError();
            if (descriptor >= 0) _ = Libc.Close(descriptor);

            // Some file systems cannot sync a directory.
            if (errno is not (Errno.None or Errno.NoEntry or Errno.InvalidArgument))
                throw new IOException($"{path} cannot be synced to disk: {Errno.Text(errno)}", errno);
        }
    }

    [LibraryImport("libc.so.6", SetLastError = true)]
    private static partial int syncfs(int descriptor);
}
