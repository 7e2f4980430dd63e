using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Safety.Arbiter;

internal static unsafe partial class ArbiterSystem
{
    private const string Library = "libc.so.6";
    private const int Unix = 1;
    private const int SequencedPackets = 5;
    private const int DataLimit = 2;

    /// <summary>Opens a socket pair that preserves message boundaries.</summary>
    /// <returns>0, or the error number.</returns>
    public static int OpenPair(out int own, out int other)
    {
        var ends = stackalloc int[2];
        var result = socketpair(Unix, SequencedPackets | Libc.SocketCloseOnExec, 0, ends);
        var errno = result == 0 ? Errno.None : Marshal.GetLastPInvokeError();
        (own, other) = errno == Errno.None ? (ends[0], ends[1]) : (-1, -1);
        return errno;
    }

    public static void LimitMemory(int process, long bytes)
    {
        var limit = stackalloc long[] { bytes, bytes };
        _ = prlimit(process, DataLimit, limit, null);
    }

    [LibraryImport(Library, SetLastError = true)]
    private static partial int socketpair(int family, int type, int protocol, int* ends);

    [LibraryImport(Library, SetLastError = true)]
    private static partial int prlimit(int process, int resource, long* limit, long* former);
}
