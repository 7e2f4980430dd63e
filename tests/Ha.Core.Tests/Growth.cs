namespace Ha.Tests;

/// <summary>How much more it costs to read ten times as much.</summary>
internal static class Growth
{
    /// <summary>Times the memory, at most: ten, and what grows by doubling.</summary>
    public const double MaxMemory = 13;

    /// <summary>Times the time, at most: what grows with the square takes a hundred times as much.</summary>
    public const double MaxTime = 30;

    private const int Passes = 5;

    /// <summary>Memory and time for 2000 things, as multiples of those for 200.</summary>
    public static (double Memory, double Time) Of(Action<int> read)
    {
        read(2000);

        // One pass within the bound decides: other load slows down some passes, quadratic growth all of them.
        var time = double.MaxValue;
        for (var pass = 0; pass < Passes && time >= MaxTime; pass++)
            time = Math.Min(time, ProcessorTime(() => read(2000)) / ProcessorTime(() => read(200)));
        return (Allocated.Least(() => read(2000)) / (double)Allocated.Least(() => read(200)), time);
    }

    private static double ProcessorTime(Action work)
    {
        var before = Environment.CpuUsage.TotalTime;
        for (var again = 0; again < 10; again++) work();
        return Math.Max((Environment.CpuUsage.TotalTime - before).TotalMilliseconds, 1);
    }
}
