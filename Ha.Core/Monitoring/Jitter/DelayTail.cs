namespace Ha.Core.Monitoring.Jitter;

/// <summary>
/// Extrapolates the frequency of delays longer than those measured, assuming a power-law tail (Hill estimator). For a
/// lighter tail the estimate is conservative, and improves with longer measurement.
/// </summary>
internal sealed class DelayTail
{
    private const int MinSamples = 16;
    private const int SecondsForOne = 10;
    private const double Steepest = 100;
    private static readonly TimeSpan Year = TimeSpan.FromDays(365.25);

    private readonly ImmutableArray<TimeSpan> longest;
    private readonly TimeSpan usual;
    private readonly double years;
    private readonly int counted;
    private readonly double threshold;
    private readonly double power;

    /// <param name="usual">The undisturbed duration.</param>
    public DelayTail(DelayRecord record, TimeSpan usual, TimeSpan measured)
    {
        longest = [.. record.LongestTimes().Where(length => length > usual)];
        this.usual = usual;
        years = measured / Year;
        // One sample is retained per second, and only the longest tenth of those describes the tail.
        counted = Math.Min(longest.Length, (int)(measured.TotalSeconds / SecondsForOne));
        if (counted < MinSamples) return;
        threshold = Beyond(longest[counted - 1]);
        power =
            Math.Min(Steepest, (counted - 1) / longest.Take(counted - 1).Sum(one => Math.Log(Beyond(one) / threshold)));
    }

    /// <summary>How often per year this length will be exceeded; null with too few samples.</summary>
    public double? PerYear(TimeSpan length)
    {
        var seen = longest.Count(one => one > length);
        return seen > 0 && (seen < longest.Length || counted < MinSamples) ? seen / years
            : counted < MinSamples ? null
            : (counted - 1) / years * Math.Pow(Math.Max(1, Beyond(length)) / threshold, -power);
    }

    /// <summary>The delay that will be exceeded once a year; null with too few samples.</summary>
    public TimeSpan? Yearly() => counted < MinSamples ? null
        : usual + TimeSpan.FromMicroseconds(threshold * Math.Pow((counted - 1) / years, 1 / power));

    private double Beyond(TimeSpan length) => (length - usual).TotalMicroseconds;
}
