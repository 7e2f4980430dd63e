namespace Ha.Agent.Node.Loop;

/// <summary>
/// Creates the runtime's pool and timer threads in advance, because the runtime aborts if it later cannot create one.
/// Ha.Agent.csproj sets their number and keeps them alive.
/// </summary>
internal static class RuntimeThreads
{
    private const string Setting = "System.Threading.ThreadPool.MaxThreads";
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(1);

    /// <summary>Blocks until the threads exist. Does nothing in a process without the setting.</summary>
    public static void Make()
    {
        if (AppContext.GetData(Setting) is null) return;
        ThreadPool.GetMaxThreads(out var workers, out _);
        var missing = new CountdownEvent(workers);
        // Each item blocks until all have started, which forces one thread per item.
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
