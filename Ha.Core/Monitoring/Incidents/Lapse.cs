using Ha.Core.Contracts;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>
/// The report of a fault that has ended before the others missed the node. They see at most the recovery, so
/// only this shows when the outage began.
/// </summary>
/// <param name="Group">Null for all groups of the node.</param>
internal sealed record Lapse(string Node, string? Group, Period Period)
{
    /// <summary>An older event has been repeated after a partition, which the others have seen themselves.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    /// <summary>BFD's default detection time, and half the interval in which the agent reads the sessions.</summary>
    private static readonly TimeSpan RouteDetection = TimeSpan.FromMilliseconds(425);

    /// <summary>Whether clients were affected even if no resource has stopped.</summary>
    public bool IsIsolation { get; init; }

    public static Lapse? Of(ClusterEvent happened, ClusterSnapshot? cluster, DateTimeOffset now)
    {
        if ((now - happened.At).Duration() > MaxAge) return null;
        var end = Period.Earlier(happened.At, now);
        return happened.Kind switch
        {
            EventKind.NetworkChanged when DurationOf(happened, "isolationMs") is { } isolation =>
                new(happened.Node, null, new(end - isolation, end)) { IsIsolation = true },
            EventKind.LoopStalled when DurationOf(happened, "stallMs") is { } stall
                && cluster?.Nodes.Any(node => node.IsLocal && stall.TotalMilliseconds < node.DeadtimeMs) == true =>
                new(happened.Node, null, new(end - stall, end)),
            EventKind.NodeRestarted when DurationOf(happened, "silenceMs") is { } silence =>
                new(happened.Subject, null, new(end - silence, end)),
            EventKind.ConditionAwaited when cluster?.Groups.FirstOrDefault(group =>
                RoutedGroups.Addresses(group).Any(address => address.Id == happened.Subject)) is { } routed =>
                new(happened.Node, routed.Id, new(end - RouteDetection, now)),
            _ => null,
        };
    }

    public static TimeSpan? DurationOf(ClusterEvent happened, string fact) =>
        long.TryParse(happened.Fact(fact), CultureInfo.InvariantCulture, out var milliseconds)
            ? TimeSpan.FromMilliseconds(milliseconds) : null;

    /// <summary>Whether a gap is the consequence of this fault, and was noticed late.</summary>
    public bool Explains(ServiceOutage gap) => !gap.IsPlanned && gap.Before == Node && Precedes(gap.From);

    /// <summary>A stall also ends BGP sessions, for example.</summary>
    public bool HasCaused(Lapse later) =>
        later.Node == Node && Precedes(later.Period.From) && Precedes(later.Period.To);

    private bool Precedes(DateTimeOffset time) =>
        time > Period.From && time <= Period.To + OutageCauses.TransitionDelay;
}
