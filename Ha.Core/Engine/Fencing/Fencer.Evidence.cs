namespace Ha.Core.Engine.Fencing;

/// <summary>Confirmations that a node is fenced: their source, and what revokes them.</summary>
public sealed partial class Fencer
{
    /// <summary>The fencing column of the authority table.</summary>
    /// <param name="generation">Its last seen generation; 0 if never seen.</param>
    public FencingEvidence EvidenceFor(string target, uint generation)
    {
        var course = Find(target);
        if (course is null) return FencingEvidence.NotConfigured;
        if (course.Confirmation is { } confirmation && confirmation.Generation == generation)
            return FencingEvidence.Confirmed;
        if (course.Levels.IsEmpty) return FencingEvidence.NotConfigured;
        return course.IsFrozen || course.LastAttemptFailed || !HasTrustedLevel(course)
            ? FencingEvidence.Unreachable : FencingEvidence.Try;
    }

    /// <summary>Whether a device or an operator has confirmed that a generation of a node is fenced.</summary>
    public bool IsConfirmed(string target, uint generation) =>
        Find(target)?.Confirmation is { } confirmation && confirmation.Generation == generation;

    /// <summary>Whether a node is held off: it may not join before an operator has cleared it.</summary>
    public bool IsQuarantined(string target) => Find(target)?.IsQuarantined == true;

    /// <summary>Takes a confirmation in order to recover the node's resources: true once per confirmation.</summary>
    public bool TryConsume(string target, uint generation)
    {
        if (Find(target)?.Confirmation is not { IsConsumed: false } confirmation
            || confirmation.Generation != generation) return false;
        confirmation.IsConsumed = true;
        return true;
    }

    /// <summary>
    /// Processes an authentic heartbeat. A newer generation ends the confirmation of the older one. The same generation
    /// revokes a manual confirmation, and proves a false success if it certainly ran after the confirmation; a packet
    /// alone is no proof, because it may have been delayed.
    /// </summary>
    /// <param name="ranAt">The latest time at which that generation is known to have run.</param>
    public void NoteHeartbeat(string target, uint generation, MonotonicTime ranAt)
    {
        var course = Find(target);
        if (course is { IsolatedGeneration: { } isolated } && generation > isolated)
        {
            course.IsolatedGeneration = null;
            course.IsFrozen = false;
        }

        if (course?.Confirmation is not { } confirmation || generation < confirmation.Generation) return;
        if (generation > confirmation.Generation)
        {
            course.Confirmation = null;
            if (course.Phase == FencePhase.Fenced) course.Rest();
        }
        else if (confirmation.IsManual)
        {
            course.Confirmation = null;
            // A call in progress keeps its course: its result still counts, and its outlets must be switched on.
            if (course.Call is null) course.Rest();
            else course.CalledOff = FenceReasonMessages.FenceTargetReachable();
            Note(FenceNoteKind.AcknowledgementVoid, EventSeverity.Critical, course,
                FenceMessages.FenceConfirmationRevoked(target, generation, confirmation.By));
        }
        else if (ranAt > confirmation.At)
        {
            if (confirmation.IsIsolation) FreezeIsolated(course, confirmation);
            else Expose(course, confirmation);
        }
    }

    /// <summary>
    /// An operator confirms that a node is off or cannot access the resources. The caller has shown the evidence and
    /// prompted.
    /// </summary>
    /// <param name="generation">The generation that the operator named; 0 for a node that was never seen.</param>
    /// <returns>Why it is refused; null when it is taken.</returns>
    public string? Acknowledge(string target, uint generation, string actor, ClusterTime now)
    {
        if (WhyNotAcknowledged(target, generation) is { } why) return why;
        var course = Find(target)!;
        if (course.Confirmation?.Generation == generation) return null;
        course.Confirmation = new FenceConfirmation(generation, now.Monotonic, IsManual: true, actor, []);
        if (course.Call is null) course.Rest();
        else course.CalledOff = FenceReasonMessages.FenceTargetConfirmedOff(actor);
        Keep(new FenceRecord
        {
            Id = $"{localNode}/{localGeneration}/{++lastNumber}", Requester = localNode, Target = target,
            TargetGeneration = generation, Reason = FenceReason.Operator, Level = 0, Device = "",
            Action = FenceAction.Off, StartedUnixMs = now.UnixMilliseconds, EndedUnixMs = now.UnixMilliseconds,
            Outcome = FenceOutcome.Succeeded, Confirms = true, Detail = Short(actor),
        });
        Note(FenceNoteKind.Operator, EventSeverity.Critical, course,
            FenceMessages.FenceConfirmedManually(target, generation, actor));
        Schedule();
        return null;
    }

    public string? WhyNotAcknowledged(string target, uint generation)
    {
        if (Find(target) is null) return $"{target} is the local node or is not in the cluster";
        var peer = liveness(target);
        if (peer.IsReachable) return $"{target} is sending heartbeats, so it is not off";
        return peer.Generation == generation ? null
            : $"the last seen generation of {target} is {peer.Generation}, not {generation}";
    }

    /// <summary>
    /// Takes over what another node has recorded, so that a new coordinator does not fence again what is fenced.
    /// </summary>
    public void Learn(FenceRecord record, ClusterTime now)
    {
        var course = Find(record.Target);
        if (course is null || record.Requester == localNode || history.Any(known => known.Id == record.Id)) return;
        Keep(record);
        if (!record.Confirms || record.Outcome != FenceOutcome.Succeeded) return;
        if (record.Device.Length > 0) Count(course, now);
        var peer = liveness(record.Target);
        if (course.IsFrozen || peer.IsReachable || peer.Generation > record.TargetGeneration
            || course.Confirmation?.Generation >= record.TargetGeneration) return;
        course.Confirmation = new FenceConfirmation(record.TargetGeneration, now.Monotonic,
            IsManual: record.Device.Length == 0, record.Device.Length == 0 ? record.Detail : record.Device,
            record.Device.Length == 0 ? [] : [record.Device])
        {
            IsIsolation = course.Levels.Any(stage => stage.Index == record.Level && stage.OnlyIsolates(Isolates)),
        };
        if (course.Generation > record.TargetGeneration && course.IsActive) return;
        if (course.Call is null) course.Rest();
        else course.CalledOff = FenceReasonMessages.FenceDoneByPeer(record.Requester);
        Schedule();
    }

    /// <summary>Ends the quarantine of a node and trusts its devices again, at an operator's request.</summary>
    /// <returns>False when there was nothing to clear.</returns>
    public bool Clear(string target, string actor)
    {
        var course = Find(target);
        if (course is null) return false;
        var mistrusted = course.Levels.SelectMany(stage => stage.Devices)
            .Any(device => untrustedDevices.Contains(device.Id));
        if (!course.IsFrozen && !course.IsQuarantined && !mistrusted) return false;
        course.IsFrozen = false;
        course.IsolatedGeneration = null;
        course.IsQuarantined = false;
        course.FencedAt.Clear();
        foreach (var device in course.Levels.SelectMany(stage => stage.Devices)) untrustedDevices.Remove(device.Id);
        Note(FenceNoteKind.Operator, EventSeverity.Warning, course, FenceMessages.FenceStateCleared(target, actor));
        return true;
    }

    private bool HasTrustedLevel(FenceCourse course)
    {
        foreach (var stage in course.Levels)
        {
            if (IsTrusted(stage)) return true;
        }

        return false;
    }

    private bool IsTrusted(FenceStage stage)
    {
        foreach (var device in stage.Devices)
        {
            if (untrustedDevices.Contains(device.Id)) return false;
        }

        return !stage.HasOnlyHeuristics;
    }

    // The device worked, so it stays in use for other nodes. Fencing this generation again would not stop it.
    private void FreezeIsolated(FenceCourse course, FenceConfirmation confirmation)
    {
        course.Confirmation = null;
        course.IsFrozen = true;
        course.IsolatedGeneration = confirmation.Generation;
        if (course.Call is null) course.Rest();
        else course.CalledOff = FenceReasonMessages.FenceTargetIsolated();
        Note(FenceNoteKind.Operator, EventSeverity.Critical, course,
            FenceMessages.FenceIsolatedNodeRuns(course.Target, confirmation.Generation, confirmation.Devices));
        Schedule();
    }

    // A false success voids the guarantee, so automatic actions on the node are suspended.
    private void Expose(FenceCourse course, FenceConfirmation confirmation)
    {
        course.Confirmation = null;
        course.IsFrozen = true;
        foreach (var device in confirmation.Devices) untrustedDevices.Add(device);
        if (course.Call is null) course.Rest();
        else course.CalledOff = FenceReasonMessages.FenceDeviceUntrusted();
        Note(FenceNoteKind.DeviceLied, EventSeverity.Critical, course,
            FenceMessages.FenceFalseSuccess(course.Target, confirmation.Generation, confirmation.Devices));
        Schedule();
    }
}
