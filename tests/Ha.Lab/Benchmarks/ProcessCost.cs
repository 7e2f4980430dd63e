namespace Ha.Lab.Benchmarks;

/// <summary>What some processes hold, and have used so far; without the programs that they have run.</summary>
/// <param name="At">When, <see cref="LabClock"/>.</param>
/// <param name="ResidentMegabytes">Memory.</param>
/// <param name="ProcessorNanoseconds">Processor time of all their threads.</param>
internal sealed record ProcessCost(long At, double ResidentMegabytes, long ProcessorNanoseconds)
{
    /// <summary>Asks the kernel.</summary>
    internal static ProcessCost Of(IReadOnlyList<int> processes) => new(LabClock.Now,
        processes.Sum(pid => Number($"/proc/{pid}/statm", 1)) * (double)Environment.SystemPageSize / (1 << 20),
        processes.SelectMany(Threads).Sum(thread => Number(thread + "/schedstat", 0)));

    /// <summary>Per cent of one core between an earlier look and this one.</summary>
    internal double PercentSince(ProcessCost earlier) =>
        100.0 * (ProcessorNanoseconds - earlier.ProcessorNanoseconds) / (At - earlier.At);

    /// <summary>The folder of each thread in /proc.</summary>
    internal static string[] Threads(int pid) => UnlessEnded(() => Directory.GetDirectories($"/proc/{pid}/task"), []);

    private static long Number(string file, int place) =>
        UnlessEnded(() => long.Parse(File.ReadAllText(file).Split(' ')[place]), 0);

    // A child has its parent's name until it runs its script.
    private static T UnlessEnded<T>(Func<T> read, T nothing)
    {
        try
        {
            return read();
        }
        catch (IOException)
        {
            return nothing;
        }
    }
}
