namespace Ha.Core.Monitoring.Jitter;

/// <summary>
/// How often there will be longer times than those that were measured. The frequency of the longest ones is taken to
/// fall by a power of their length (Hill's estimator). Where it really falls faster, that is too careful, and less so
/// the longer it was measured.
/// </summary>
internal sealed class DelayTail
{
    private const int Fewest = 16;
    private const int SecondsForOne = 10;
    private const double Steepest = 100;
    private static readonly TimeSpan Year = TimeSpan.FromDays(365.25);

    private readonly ImmutableArray<TimeSpan> longest;
    private readonly TimeSpan usual;
    private readonly double years;
    private readonly int counted;
    private readonly double least;
    private readonly double power;

    /// <summary>Learns from what was recorded.</summary>
    /// <param name="record">What was recorded.</param>
    /// <param name="usual">How long it takes when nothing disturbs.</param>
    /// <param name="measured">For how long it was recorded.</param>
    public DelayTail(DelayRecord record, TimeSpan usual, TimeSpan measured)
    {
        longest = [.. record.LongestTimes().Where(length => length > usual)];
        this.usual = usual;
        years = measured / Year;
        // One of each second is kept: only the longest tenth of those says something of still longer ones.
        counted = Math.Min(longest.Length, (int)(measured.TotalSeconds / SecondsForOne));
        if (counted < Fewest) return;
        least = Beyond(longest[counted - 1]);
        power = Math.Min(Steepest, (counted - 1) / longest.Take(counted - 1).Sum(one => Math.Log(Beyond(one) / least)));
    }

    /// <summary>How often a year it will take longer than this; null while too little was measured to say.</summary>
    public double? PerYear(TimeSpan length)
    {
        var seen = longest.Count(one => one > length);
        return seen > 0 && (seen < longest.Length || counted < Fewest) ? seen / years
            : counted < Fewest ? null
            : (counted - 1) / years * Math.Pow(Math.Max(1, Beyond(length)) / least, -power);
    }

    /// <summary>What will be exceeded once a year; null while too little was measured to say.</summary>
    public TimeSpan? Yearly() => counted < Fewest ? null
        : usual + TimeSpan.FromMicroseconds(least * Math.Pow((counted - 1) / years, 1 / power));

    private double Beyond(TimeSpan length) => (length - usual).TotalMicroseconds;
}
