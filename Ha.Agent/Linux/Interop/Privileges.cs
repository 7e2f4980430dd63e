namespace Ha.Agent.Linux.Interop;

/// <summary>For the child processes that speak to other hosts on behalf of the agent.</summary>
internal static unsafe partial class Privileges
{
    private const string Library = "libc.so.6";
    private const int DieWithParent = 1;
    private const int NoNewPrivileges = 38;
    private const uint CapabilityVersion = 0x20080522;
    private const nint SetCapabilities = 126;
    private const nint SetCapabilitiesArm = 91;

    /// <summary>
    /// Ties this process to its parent's lifetime and drops root's capabilities, which also covers the threads that it
    /// creates to read from the network. Afterwards it can read only its own user's files.
    /// </summary>
    public static void Drop()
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
    private static partial int prctl(int option, nint second, nint third, nint fourth, nint fifth);

    [LibraryImport(Library, SetLastError = true)]
    private static partial nint syscall(nint number, uint* header, uint* data);
}
