namespace Ha.Core.Catalog;

/// <summary>Separates the events that operators read from routine detail, which is shown only on request.</summary>
public static class EventDetail
{
    /// <summary>Whether the event is routine detail. An event above info never is.</summary>
    public static bool IsRoutine(ClusterEvent happened) =>
        IsDebugResult(happened) || happened is
        {
            Severity: EventSeverity.Info,
            Kind: EventKind.NodeLate or EventKind.LinkDead or EventKind.AuthorityDecided or EventKind.ClientsTold
                or EventKind.TransitionCompleted or EventKind.HooksDone,
        };

    /// <summary>Whether the event reports a successful monitor, probe or announcement.</summary>
    public static bool IsDebugResult(ClusterEvent happened) =>
        happened is { Severity: EventSeverity.Info, Kind: EventKind.OperationDone or EventKind.ResourceProbed }
        && happened.Fact("operation") is "monitor" or "probe" or "announce";
}
