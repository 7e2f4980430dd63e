using System.Numerics;

namespace Ha.Api.Monitoring.Statistics;

/// <summary>A resolution at which frames are stored. All times are in seconds.</summary>
internal sealed record Tier(int Step, int Retention)
{
    public static Tier Finest { get; } = new(10, 3600);

    /// <summary>All tiers, finest first. Each step is a multiple of the previous one.</summary>
    public static ImmutableArray<Tier> All { get; } = [Finest, new(300, 86_400), new(3600, 30 * 86_400)];

    /// <summary>The start of the step that contains a time.</summary>
    public long Floor(long time) => time - (time % Step);

    /// <summary>The time until the next step starts.</summary>
    public TimeSpan UntilNext(DateTimeOffset now) =>
        TimeSpan.FromMilliseconds((Step * 1000) - (now.ToUnixTimeMilliseconds() % (Step * 1000)));

    /// <summary>The time of the oldest frame that is retained.</summary>
    public long Oldest(long now) => Floor(now) - Retention - Step;
}

/// <summary>What one node measured in one step of a tier. Its amounts are in <see cref="Blocks"/>.</summary>
/// <param name="Origin">The node that measured.</param>
/// <param name="Step">The step of the tier.</param>
/// <param name="Time">The start, in Unix seconds.</param>
/// <param name="Coverage">One bit for each step of the finest tier in which the node took a sample.</param>
internal sealed record Frame(string Origin, int Step, long Time, BigInteger Coverage)
{
    /// <summary>Whether another node downsampled it while the origin was away. The origin's own replaces it.</summary>
    public bool IsProvisional { get; init; }

    /// <summary>The coverage relative to an earlier start.</summary>
    public BigInteger CoverageFrom(long start) => Coverage << (int)((Time - start) / Tier.Finest.Step);
}

/// <summary>The subject ids from <paramref name="First"/> to <paramref name="Last"/>, in ordinal order.</summary>
internal sealed record SubjectRange(string First, string Last)
{
    public static SubjectRange All { get; } = StartingWith("");

    public static SubjectRange StartingWith(string prefix) => new(prefix, prefix + char.MaxValue);
}
