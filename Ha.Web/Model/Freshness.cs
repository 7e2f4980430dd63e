namespace Ha.Web.Model;

/// <param name="Age">Time since the agent last proved its liveness; null if it never has.</param>
public readonly record struct Freshness(FreshnessGrade Grade, TimeSpan? Age)
{
    /// <summary>Liveness reports arrive every second, so three missing ones are suspicious.</summary>
    public static readonly TimeSpan LateAfter = TimeSpan.FromSeconds(3);

    /// <summary>After ten missing reports the snapshot is stale.</summary>
    public static readonly TimeSpan StaleAfter = TimeSpan.FromSeconds(10);

    public bool CanAct => Grade == FreshnessGrade.Fresh;

    public string ToneClass => Grade switch
    {
        FreshnessGrade.Fresh => "tone-good",
        FreshnessGrade.Late => "tone-warning",
        FreshnessGrade.Stale => "tone-bad",
    };

    public static Freshness Of(TimeSpan? age) => age switch
    {
        null => new(FreshnessGrade.Stale, null),
        { } some when some > StaleAfter => new(FreshnessGrade.Stale, some),
        { } some when some > LateAfter => new(FreshnessGrade.Late, some),
        { } some => new(FreshnessGrade.Fresh, some),
    };

    public static Freshness Of(ClusterView view, TimeProvider time) =>
        Of(view.LastSignTimestamp is { } sign ? time.GetElapsedTime(sign) : null);
}

public enum FreshnessGrade
{
    Fresh,
    Late,
    Stale,
}
