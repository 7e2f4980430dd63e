using Ha.Core.Monitoring.Health;

namespace Ha.Web.Model;

/// <summary>The appearance of cluster health, on the page and in the tab's title.</summary>
public static class VerdictAppearance
{
    public static Appearance Of(VerdictLevel level) => level switch
    {
        VerdictLevel.Well => new(Tone.Good, Shape.Check, "OK", "All services are up and can fail over."),
        VerdictLevel.Warning => new(Tone.Warning, Shape.Triangle, "Warning",
            "All services are up, but redundancy is lost or a problem needs attention."),
        VerdictLevel.Down => new(Tone.Bad, Shape.Cross, "Down", "A service is unavailable to clients."),
        VerdictLevel.Unknown => new(Tone.Unknown, Shape.Diamond, "Unknown", "The queried node has no current state."),
    };

    /// <summary>The cluster health of a snapshot, taking its age into account.</summary>
    public static ClusterVerdict Evaluate(ClusterSnapshot cluster, Freshness fresh, Moment now) =>
        VerdictRules.Of(cluster with { TakenAt = now.ClusterNow - (fresh.Age ?? TimeSpan.Zero) }, now.ClusterNow);

    /// <summary>The tab title. The status symbol comes first, because tabs truncate the text.</summary>
    /// <param name="page">The page name; null for the overview.</param>
    public static string Title(ClusterSnapshot? cluster, Freshness fresh, Moment now, string? page = null)
    {
        var name = page is null ? "" : $"{page} · ";
        if (cluster is null) return $"{name}Connecting · HaAppliance";
        var verdict = Evaluate(cluster, fresh, now);
        var sign = verdict.Level switch
        {
            VerdictLevel.Well => "✓",
            VerdictLevel.Warning => "▲",
            VerdictLevel.Down => "✕",
            VerdictLevel.Unknown => "?",
        };
        return $"{sign} {name}{verdict.Sentence} · {cluster.Cluster}";
    }
}
