namespace Ha.Core.Protocol;

/// <summary>
/// Events in the words of nodes that know only the first kinds (<see cref="ClusterProtocol.Whole"/>): a kind that such
/// a node does not know makes it throw the event away and complain.
/// </summary>
internal static class OlderNodeEvents
{
    // First and last number of each range of kinds that they know.
    private static readonly ImmutableArray<(int First, int Last)> Known =
    [
        (1, 5), (20, 25), (40, 47), (60, 63), (80, 81), (100, 102), (110, 114), (120, 122), (140, 143), (160, 161),
        (180, 182), (200, 209), (220, 224), (230, 233), (240, 243), (250, 254), (260, 262), (280, 283),
    ];

    /// <summary>Says an event so that they understand it; null: it is kept from them.</summary>
    public static ClusterEvent? Say(ClusterEvent happened) =>
        IsKnown(happened.Kind) ? happened
        : happened.Severity == EventSeverity.Info ? null
        : happened with { Kind = EventKind.ConfigurationWarning };

    /// <summary>Whether they know a kind.</summary>
    public static bool IsKnown(EventKind kind)
    {
        foreach (var (first, last) in Known)
        {
            if ((int)kind >= first && (int)kind <= last) return true;
        }

        return false;
    }
}
