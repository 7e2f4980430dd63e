namespace Ha.Core.Protocol;

/// <summary>
/// Translates events for nodes that know only the original kinds (<see cref="ClusterProtocol.Whole"/>), which discard
/// an unknown kind and log a complaint.
/// </summary>
internal static class OlderNodeEvents
{
    // The inclusive ranges of kinds that older nodes know.
    private static readonly ImmutableArray<(int First, int Last)> Known =
    [
        (1, 5), (20, 25), (40, 47), (60, 63), (80, 81), (100, 102), (110, 114), (120, 122), (140, 143), (160, 161),
        (180, 182), (200, 209), (220, 224), (230, 233), (240, 243), (250, 254), (260, 262), (280, 283),
    ];

    /// <summary>Returns null if the event should not be sent.</summary>
    public static ClusterEvent? Translate(ClusterEvent happened) =>
        IsKnown(happened.Kind) ? happened
        : happened.Severity == EventSeverity.Info ? null
        : happened with { Kind = EventKind.ConfigurationWarning };

    public static bool IsKnown(EventKind kind)
    {
        foreach (var (first, last) in Known)
        {
            if ((int)kind >= first && (int)kind <= last) return true;
        }

        return false;
    }
}
