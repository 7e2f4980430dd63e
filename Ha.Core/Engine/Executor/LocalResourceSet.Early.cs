namespace Ha.Core.Engine.Executor;

/// <summary>An early takeover starts a virtual IP without an action of the coordinator, and without history.</summary>
internal sealed partial class LocalResourceSet
{
    public void ClaimEarly(LocalResource resource, string owner, EffectList effects)
    {
        Invariant.Holds(resource is { State: ResourceState.Stopped, IsIdle: true, Definition.IsVip: true });
        (resource.RunsAs, resource.Phase) = (resource.Definition, ResourcePhase.Claiming);
        Begin(resource, new LocalOperation(0, OperationKind.Start, 0, Token: null, Attempt: 1), urgent: true, effects,
            owner);
    }

    /// <summary>Reports an unconfirmed claim as running. The coordinator then resolves it like a split-brain.</summary>
    public void RevealClaim(LocalResource resource, MonotonicTime now)
    {
        Invariant.Holds(resource is { Phase: ResourcePhase.Claimed or ResourcePhase.Confirming, IsIdle: true });
        SetState(resource, ResourceState.Started, now);
        resource.History.Record(
            OperationKind.Start, 0, OperationOutcome.Succeeded, failed: false, resource.RunsAs, "", now);
        Changed = true;
    }

    /// <summary>Ends a claim that has lost its majority or its purpose. The owner then serves again.</summary>
    public void GiveUpClaim(LocalResource resource, EffectList effects)
    {
        if (resource is not { Phase: ResourcePhase.Claimed, IsIdle: true }) return;
        Begin(resource, new LocalOperation(0, OperationKind.Stop, 0, Token: null, Attempt: 1), urgent: true, effects);
    }

    public static void NoteGate(LocalResource resource, bool isGated) => resource.IsGated = isGated;

    // A failure does not count: the ordinary start at the deadtime needs no forwarding.
    private EndedOperation CompleteClaim(LocalResource resource, LocalOperation operation, OperationCompleted done,
        MonotonicTime now, EffectList effects)
    {
        var isHeld = done.Outcome == OperationOutcome.Succeeded;
        (resource.Phase, resource.ActiveSince) = (isHeld ? ResourcePhase.Claimed : ResourcePhase.Unknown, now);
        Changed = true;
        if (isHeld) Continue(resource, now, effects);
        else Probe(resource, effects);
        return new(resource, operation, done.Outcome, done.Duration, WillRetry: false, IsChange: true)
        {
            IsClaim = true,
        };
    }
}
