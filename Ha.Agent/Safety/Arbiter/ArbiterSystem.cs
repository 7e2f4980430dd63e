using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Safety.Arbiter;

internal static unsafe partial class ArbiterSystem
{
    private const string Library = "libc.so.6";
    private const int Unix = 1;
    private const int SequencedPackets = 5;
    private const int DieWithParent = 1;
    private const int NoNewPrivileges = 38;
    private const uint CapabilityVersion = 0x20080522;
    private const nint SetCapabilities = 126;
    private const nint SetCapabilitiesArm = 91;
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

    /// <summary>
    /// Ties this process to its parent's lifetime and drops root's capabilities, which also covers the threads that it
    /// creates to read from the network. Afterwards it can read only its own user's files.
    /// </summary>
    public static void DropPrivileges()
    {
        _ = prctl(DieWithParent, Libc.SignalKill, 0, 0, 0);
        _ = prctl(NoNewPrivileges, 1, 0, 0, 0);
        var header = stackalloc uint[] { CapabilityVersion, 0 };
        var none = stackalloc uint[6];
        new Span<uint>(none, 6).Clear();
        _ = syscall(RuntimeInformation.ProcessArchitecture == Architecture.X64 ? SetCapabilities : SetCapabilitiesArm,
            header, none);
    }

    [LibraryImport(Library, SetLastError = true)]
    private static partial int socketpair(int family, int type, int protocol, int* ends);

    [LibraryImport(Library, SetLastError = true)]
    private static partial int prlimit(int process, int resource, long* limit, long* former);

    [LibraryImport(Library, SetLastError = true)]
    private static partial int prctl(int option, nint second, nint third, nint fourth, nint fifth);

    [LibraryImport(Library, SetLastError = true)]
    private static partial nint syscall(nint number, uint* header, uint* data);
}
