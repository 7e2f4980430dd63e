using System.Runtime.InteropServices;

namespace Ha.Lab.Benchmarks;

/// <summary>What some processes hold, and have used so far; without the programs that they have run.</summary>
/// <param name="At">When, <see cref="LabClock"/>.</param>
/// <param name="ResidentMegabytes">Memory.</param>
/// <param name="ProportionalMegabytes">The same, with each shared page divided among its users.</param>
/// <param name="ProcessorNanoseconds">Processor time of all their threads.</param>
internal sealed record ProcessCost(
    long At, double ResidentMegabytes, double ProportionalMegabytes, long ProcessorNanoseconds)
{
    /// <summary>Asks the kernel.</summary>
    internal static ProcessCost Of(IReadOnlyList<int> processes) => new(LabClock.Now,
        processes.Sum(pid => Number($"/proc/{pid}/statm", 1)) * (double)Environment.SystemPageSize / (1 << 20),
        processes.Sum(ProportionalKilobytes) / 1024.0, processes.Sum(ProcessorTime));

    /// <summary>Per cent of one core between an earlier look and this one.</summary>
    internal double PercentSince(ProcessCost earlier) =>
        100.0 * (ProcessorNanoseconds - earlier.ProcessorNanoseconds) / (At - earlier.At);

    /// <summary>The folder of each thread in /proc.</summary>
    internal static string[] Threads(int pid) => UnlessEnded(() => Directory.GetDirectories($"/proc/{pid}/task"), []);

    private static long ProportionalKilobytes(int pid) => UnlessEnded(() => File.ReadLines($"/proc/{pid}/smaps_rollup")
        .Select(static line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .Sum(static fields => fields is ["Pss:", var size, _] ? long.Parse(size) : 0), 0);

    // The process's clock includes the threads that have ended, and is finer than the ticks in /proc.
    private static long ProcessorTime(int pid)
    {
        var time = new long[2];
        return clock_getcpuclockid(pid, out var clock) == 0 && clock_gettime(clock, time) == 0
            ? (time[0] * 1_000_000_000) + time[1]
            : 0;
    }

    [DllImport("libc")]
    private static extern int clock_getcpuclockid(int pid, out int clock);

    [DllImport("libc")]
    private static extern int clock_gettime(int clock, [Out] long[] time);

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
