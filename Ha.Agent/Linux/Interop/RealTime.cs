using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Linux.Interop;

/// <summary>
/// Keeps the heartbeat on time on a busy machine. Each method returns null or a warning; after a failure the agent
/// continues with less precise timing.
/// </summary>
internal static unsafe class RealTime
{
    private const string ScorePath = "/proc/self/oom_score_adj";
    private const int PreferredNice = -10;

    /// <summary>Keeps the end of a <see cref="PriorityLoan"/> from undoing a thread's own change.</summary>
    public static Lock Gate { get; } = new();

    /// <summary>
    /// Gives the calling thread SCHED_RR. Threads and programs that it starts are ordinary ones again.
    /// </summary>
    /// <param name="priority">1 to 99 (<c>rtprio</c>).</param>
    public static string? ScheduleCallingThread(int priority)
    {
        using var held = Gate.EnterScope();
        if (Libc.SetScheduler(0, Libc.SchedulerRoundRobin | Libc.SchedulerResetOnFork, &priority) == 0) return null;
        var errno = Marshal.GetLastPInvokeError();
        return $"Real-time scheduling (SCHED_RR {priority}) was denied: {Errno.Text(errno)}. Heartbeats may be "
            + "late on a busy machine; run as root or with CAP_SYS_NICE, or set 'realtime off' in ha.cf.";
    }

    /// <summary>
    /// Raises the priority of this process's ordinary threads, including future ones. The heartbeat loop stops while
    /// one of them collects garbage, which can take 200 ms or more on a busy machine.
    /// </summary>
    public static string? PreferThreads()
    {
        var refused = Errno.None;
        foreach (var thread in Directory.EnumerateDirectories("/proc/self/task"))
        {
            var id = int.Parse(Path.GetFileName(thread.AsSpan()), CultureInfo.InvariantCulture);
            if (Libc.SetNice(Libc.OneThread, id, PreferredNice) != 0
                && Marshal.GetLastPInvokeError() is var errno and not Errno.NoProcess)
                refused = errno;
        }

        return refused == Errno.None ? null
            : $"A nice value of {PreferredNice} was denied: {Errno.Text(refused)}. Heartbeats may be late on a busy "
                + "machine; run as root or with CAP_SYS_NICE, or set 'realtime off' in ha.cf.";
    }

    /// <summary>Keeps all pages of this process in memory, each from its first use on.</summary>
    public static string? LockMemory()
    {
        if (Libc.LockMemory(Libc.LockCurrent | Libc.LockFuture | Libc.LockOnFault) == 0) return null;
        var errno = Marshal.GetLastPInvokeError();
        return $"Memory could not be locked: {Errno.Text(errno)}. Heartbeats may be late when the machine swaps; "
            + "run with CAP_IPC_LOCK or LimitMEMLOCK=infinity.";
    }

    /// <summary>Asks the kernel to end any other process first when memory runs out.</summary>
    public static string? ShieldFromOutOfMemory() =>
        FileErrors.Catch(() => File.WriteAllText(ScorePath, "-1000")) is not { } refused ? null
            : $"{ScorePath} could not be set to -1000: {refused.Message}. The kernel may kill the agent when "
            + "memory runs out; run as root or with CAP_SYS_RESOURCE.";

    /// <summary>
    /// Removes the OOM protection and priority that a child has inherited, so that a resource cannot starve the host.
    /// Errors are ignored.
    /// </summary>
    public static void RemoveShield(int process)
    {
        _ = Libc.SetNice(Libc.OneThread, process, 0);
        // The child keeps the agent's OOM score, which is better than failing its start.
        FileErrors.Ignore(() =>
            File.WriteAllText(string.Create(CultureInfo.InvariantCulture, $"/proc/{process}/oom_score_adj"), "0"));
    }
}
