namespace Ha.Agent.Linux.Interop;

internal static unsafe partial class Libc
{
    /// <summary>Reads <c>statx</c>; null when it fails.</summary>
    public static FileStatus? StatusOf(string path, bool follow)
    {
        // struct statx: owner at 20, group at 24, mode at 28, inode at 32, size at 40, times at 96 (change) and 112
        // (writing), device at 136.
        const int currentDirectory = -100, doNotFollow = 0x100, basic = 0x7ff;
        var status = stackalloc byte[256];
        if (Status(currentDirectory, path, follow ? 0 : doNotFollow, basic, status) != 0) return null;
        return new FileStatus(*(ushort*)(status + 28), *(long*)(status + 136), *(long*)(status + 32),
            *(long*)(status + 40), Time(status + 112), Time(status + 96))
        {
            Owner = *(uint*)(status + 20), Group = *(uint*)(status + 24),
        };
    }

    private static long Time(byte* at) => (*(long*)at * 1_000_000_000) + *(uint*)(at + 8);
}
