namespace Ha.Agent.Linux.Interop;

/// <summary>
/// Gives a process's ordinary threads real-time priority while a real-time thread waits for them. Allocates nothing.
/// </summary>
/// <param name="tasks">The process's <c>task</c> directory in <c>/proc</c>.</param>
internal sealed unsafe class PriorityLoan(string tasks)
{
    private const int Lowest = 1;
    private const int MaxThreads = 1024;
    private const int RoundRobin = Libc.SchedulerRoundRobin | Libc.SchedulerResetOnFork;

    private readonly List<int> borrowers = new(MaxThreads);

    /// <summary>Always runs <paramref name="wait"/>. An ordinary caller has no priority to lend.</summary>
    public void During(Action wait)
    {
        int own;
        if (Libc.GetRealTimePriority(0, &own) != 0 || own < Lowest || !RealTime.Gate.TryEnter())
        {
            wait();
            return;
        }

        try
        {
            // The caller must be able to preempt a borrower.
            if (Schedule(0, RoundRobin, Math.Max(own, Lowest + 1))) Lend();
            wait();
        }
        finally
        {
            foreach (var thread in borrowers)
            {
                // Clearing the flag requires CAP_SYS_NICE, which a process with only RLIMIT_RTPRIO lacks.
                if (!Schedule(thread, Libc.SchedulerOther, 0)) Schedule(thread, Libc.SchedulerResetOnFork, 0);
            }

            borrowers.Clear();
            Schedule(0, RoundRobin, own);
            RealTime.Gate.Exit();
        }
    }

    private static bool Schedule(int thread, int policy, int priority) =>
        Libc.SetScheduler(thread, policy, &priority) == 0;

    private void Lend()
    {
        var directory = Libc.OpenDirectory(tasks);
        if (directory == 0) return;
        byte* entry;
        while (borrowers.Count < MaxThreads && (entry = Libc.ReadDirectory(directory)) != null)
        {
            var name = MemoryMarshal.CreateReadOnlySpanFromNullTerminated(entry + Libc.EntryNameOffset);
            if (int.TryParse(name, CultureInfo.InvariantCulture, out var thread)
                && (Libc.GetScheduler(thread) & ~Libc.SchedulerResetOnFork) == Libc.SchedulerOther
                && Schedule(thread, RoundRobin, Lowest)) borrowers.Add(thread);
        }

        _ = Libc.CloseDirectory(directory);
    }
}
