using System.Runtime.CompilerServices;

namespace Ha.Agent.Tests.Hosts;

/// <summary>
/// Starts all threads of the pool before the first test. A thread inherits the network namespace of the one that
/// starts it, so work that a host queues would otherwise add a thread on which other tests cannot reach loopback.
/// </summary>
internal static class PoolThreads
{
    private const int Count = 128;

    [ModuleInitializer]
    internal static void Start()
    {
        ThreadPool.GetMinThreads(out var usual, out var ports);
        ThreadPool.SetMinThreads(Count, ports);
        // Not this assembly's code, which cannot run on other threads before this method has returned.
        using var started = new ManualResetEventSlim();
        var waits = new Task[Count];
        for (var at = 0; at < Count; at++) waits[at] = Task.Run(started.Wait);
        SpinWait.SpinUntil(static () => ThreadPool.ThreadCount >= Count, TimeSpan.FromSeconds(10));
        started.Set();
        Task.WaitAll(waits);
        ThreadPool.SetMinThreads(usual, ports);
    }
}
