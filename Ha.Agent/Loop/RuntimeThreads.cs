namespace Ha.Agent.Loop;

/// <summary>
/// Has the runtime make every thread now that it would otherwise make when it wants one: for what the control socket
/// does, and for its timers. On a machine that has no free thread then, the runtime would end the agent. How many there
/// are, and that they stay, is set in Ha.Agent.csproj.
/// </summary>
internal static class RuntimeThreads
{
    private const string Setting = "System.Threading.ThreadPool.MaxThreads";
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(1);

    /// <summary>Returns when they are there. Does nothing in a process without the setting.</summary>
    public static void Make()
    {
        if (AppContext.GetData(Setting) is null) return;
        ThreadPool.GetMaxThreads(out var workers, out _);
        var missing = new CountdownEvent(workers);
        // Each holds its thread until all are there, so none of them does the work of two.
        for (var i = 0; i < workers; i++) ThreadPool.UnsafeQueueUserWorkItem(Meet, missing, preferLocal: false);
        missing.Wait(MaxWait);
        using var timer = new Timer(static _ => { }, null, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
    }

    private static void Meet(CountdownEvent missing)
    {
        missing.Signal();
        missing.Wait(MaxWait);
    }
}
