namespace Ha.Tests;

/// <summary>Bytes that some work allocates on this thread.</summary>
internal static class Allocated
{
    private const int Passes = 5;

    /// <summary>
    /// The least of a few passes. A garbage collection that another thread causes, or a method that is compiled anew
    /// meanwhile, counts in one pass; what the work itself allocates counts in each.
    /// </summary>
    public static long Least(Action work)
    {
        var min = long.MaxValue;
        for (var pass = 0; pass < Passes && min > 0; pass++)
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            work();
            min = Math.Min(min, GC.GetAllocatedBytesForCurrentThread() - before);
        }

        return min;
    }
}
