namespace Ha.Agent.Linux.Interop;

/// <summary>
/// Spare file descriptors: a caller that runs out releases them and retries. The reserve is refilled only when twice as
/// many are free, so that it never causes a shortage.
/// </summary>
internal static class DescriptorReserve
{
    private const int Count = 16;
    private static readonly Lock Gate = new();
    private static readonly Stack<int> Held = new();

    /// <summary>Call at startup and periodically.</summary>
    public static void Fill()
    {
        lock (Gate)
        {
            var wanted = Held.Count == Count ? Count : 2 * Count;
            while (Held.Count < wanted
                && Libc.Open("/dev/null", Libc.ReadOnly | Libc.CloseOnExec) is var opened and >= 0)
                Held.Push(opened);
            Release_NeedsLock(Held.Count < wanted ? 0 : Count);
        }
    }

    /// <summary>Releases the reserve; true if that freed any descriptor, so a retry may succeed.</summary>
    public static bool Release()
    {
        lock (Gate)
        {
            var held = Held.Count > 0;
            Release_NeedsLock(0);
            return held;
        }
    }

    private static void Release_NeedsLock(int left)
    {
        while (Held.Count > left) _ = Libc.Close(Held.Pop());
    }
}
