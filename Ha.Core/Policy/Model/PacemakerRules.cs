namespace Ha.Core.Policy.Model;

/// <summary>
/// Bugs and quirks of Pacemaker 2.1, one per row of the table in docs/internals/policy-engine.md. They apply only when
/// predicting Pacemaker's behavior from a CIB, never to an HaAppliance cluster.
/// </summary>
public readonly record struct PacemakerRules(bool Holds)
{
    /// <summary>Reschedules an expired monitor even if the resource stops there in the same plan.</summary>
    public bool BeginsExpiredMonitorsAgain => Holds;

    /// <summary><c>stop_unexpected</c>, active only on wrong nodes: stops all and treats the start as done.</summary>
    public bool TakesUnexpectedStartForDone => Holds;

    /// <summary>Frozen without quorum, parameters changed: stops it and starts it nowhere.</summary>
    public bool StopsFrozenWhenChanged => Holds;

    /// <summary>When a clone instance prefers another node, starts another instance in its place.</summary>
    public bool ExchangesCopies => Holds;

    /// <summary>Does not count such an instance of a cloned group, so a node may get two.</summary>
    public bool LeavesCopiesUncounted => Holds;

    /// <summary>Stops the mandatory dependents of a blocked resource whose parameters have changed.</summary>
    public bool StopsWhatFollowsTheBlocked => Holds;

    /// <summary>Expired failures do not ban the node although <c>on-fail</c> <c>block</c> keeps them.</summary>
    public bool ClearsFailuresThatBlock => Holds;

    /// <summary>Scores all nodes of a clone's instances equally for a mandatory dependent.</summary>
    public bool LikesCopiesAlike => Holds;

    /// <summary>Stops a resource and clears its history on a node that ran it with another agent.</summary>
    public bool ForgetsFormerAgents => Holds;

    /// <summary>Schedules neither of two monitors with the same interval.</summary>
    public bool BeginsNeitherOfTwoMonitors => Holds;

    /// <summary>Does not probe the other members on a node that runs only a surplus instance.</summary>
    public bool SkipsSurplusCopies => Holds;

    /// <summary>Places a resource colocated with a clone by <c>node-attribute</c> on an instance's own node.</summary>
    public bool TakesNodeForAttribute => Holds;

    /// <summary>Forgets a start that is pending for longer than <c>failure-timeout</c>.</summary>
    public bool ForgetsPendingStarts => Holds;

    /// <summary>Cancels monitors reported for inactive resources, and those of retained failures.</summary>
    public bool EndsMonitorsAgain => Holds;

    /// <summary>Recovers from a failed stop even though a later stop succeeded.</summary>
    public bool KeepsCallOfFailedStop => Holds;

    /// <summary>Repeats a failed stop endlessly if its <c>on-fail</c> is <c>fence</c> and fencing is off.</summary>
    public bool RepeatsFailedStops => Holds;

    /// <summary>Treats a pending start as done, and makes group members wait for each other.</summary>
    public bool TakesBegunStartForDone => Holds;

    /// <summary>Never re-evaluates implied actions, and reschedules their monitors in every plan.</summary>
    public bool KeepsImpliedActions => Holds;
}
