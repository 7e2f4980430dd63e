namespace Ha.Agent.Linux.Interop;

/// <summary>
/// The runtime raises the soft limit of open files to the hard one, and scripts would inherit that. A daemon that uses
/// select(2), or closes every possible descriptor, needs the usual limit. posix_spawn cannot set one for a child.
/// </summary>
internal static class DescriptorLimit
{
    private const int OpenFiles = 7, ThisProcess = 0;
    private const ulong Usual = 1024;

    public static unsafe void Restore()
    {
        var limit = stackalloc ulong[2];
        if (Libc.SetLimit(ThisProcess, OpenFiles, null, limit) != 0) return;
        limit[0] = Math.Min(limit[0], Usual);
        _ = Libc.SetLimit(ThisProcess, OpenFiles, limit, null);
    }
}
