namespace Ha.Core.Engine.Fencing;

/// <summary>Each attempt tries the levels in order, and each level calls its devices in order.</summary>
public sealed partial class Fencer
{
    private const int MaxDetailLength = 256;

    // A request is repeated in every step and must not allocate.
    private static readonly Message TargetHealthy = FenceReasonMessages.FenceTargetHealthy();

    private void Begin(FenceCourse course, uint generation, FenceReason reason, TimeSpan extraDelay, ClusterTime now)
    {
        var ordered = course.Ordered;
        course.Confirmation = null;
        course.Rest();
        course.Ordered = ordered;
        course.Generation = generation;
        course.Reason = reason;
        course.Enter(FencePhase.Delayed);
        var delay = FenceDelay.Of(course.Levels[0]) + extraDelay;
        course.Due = now.Monotonic + delay;
        NextDeadline = MonotonicTime.Min(NextDeadline, course.Due);
        Note(FenceNoteKind.Progress, EventSeverity.Warning, course, delay > TimeSpan.Zero
            ? FenceMessages.FenceScheduled(course.Target, generation, delay, Describe(reason))
            : FenceMessages.FenceRequested(course.Target, generation, Describe(reason)));
    }

    // A repeated request: for a newer generation, for a stronger reason, or after a cancellation.
    private void Strengthen(FenceCourse course, uint generation, FenceReason reason, TimeSpan extraDelay,
        ClusterTime now)
    {
        course.Generation = Math.Max(course.Generation, generation);
        if (reason > course.Reason) course.Reason = reason;
        course.CalledOff = null;
        if (course.Phase != FencePhase.Delayed) return;
        course.Due = MonotonicTime.Min(course.Due, now.Monotonic + FenceDelay.Of(course.Levels[0]) + extraDelay);
        NextDeadline = MonotonicTime.Min(NextDeadline, course.Due);
    }

    private void FireAttempt(FenceCourse course, ClusterTime now, EffectList effects)
    {
        course.Attempt = [.. course.Levels.Where(IsTrusted)];
        course.Attempts++;
        course.LevelAt = 0;
        course.Action = course.IsQuarantined
            || course.FencedSince(now.Monotonic - QuarantineWindow) >= QuarantineAfter - 1
            ? FenceAction.Off : course.Ordered ?? configuredAction;
        FireLevel(course, now, effects);
    }

    private void FireLevel(FenceCourse course, ClusterTime now, EffectList effects)
    {
        if (WhyNotNeeded(course.Target, course.Generation, course.Reason) is { } why) End(course, why);
        else if (course.Stage is null) FailAttempt(course, now);
        else
        {
            course.Enter(FencePhase.Firing);
            course.DeviceAt = 0;
            course.LeftOff.Clear();
            CallNextDevice(course, now, effects);
        }
    }

    private void Call(FenceCourse course, FenceAction action, ClusterTime now, EffectList effects)
    {
        var device = course.Stage!.Devices[course.DeviceAt];
        course.Due = MonotonicTime.Never;
        // The driver ends a call at its timeout; a fifth more is for a driver that does not.
        course.Call = new FenceCall(++lastNumber, course.Target, course.Generation, course.Reason, course.Stage,
            device, action, now, now.Monotonic + device.Timeout + TimeSpan.FromTicks(device.Timeout.Ticks / 5));
        effects.Add(new FenceNode
        {
            Number = lastNumber, Target = course.Target, Device = device, Action = action, Timeout = device.Timeout,
            MayReset = action == FenceAction.Off && IsSoleFence(course) && WantsReboot(course),
        });
        Note(FenceNoteKind.Progress, EventSeverity.Warning, course, FenceMessages.FenceCallStarted(
            course.Target, course.Generation, action, device.Id, course.Stage.Index, course.Attempts));
    }

    private void Continue(FenceCourse course, FenceCall call, FenceOutcome outcome, string output, ClusterTime now,
        EffectList effects)
    {
        var passed = course.Phase == FencePhase.Firing && outcome == FenceOutcome.Succeeded
            && course.DeviceAt == call.Stage.Devices.Length - 1;
        // A false success that was detected during the call invalidates its result.
        Record(call, outcome, output, confirms: passed && !course.IsFrozen, isLate: false, now);
        if (course.Phase == FencePhase.PoweringOn) ContinuePowerOn(course, call, outcome, now, effects);
        else if (outcome != FenceOutcome.Succeeded) ContinueAfterFailure(course, call, outcome, output, now, effects);
        else if (passed && course.IsFrozen) End(course, FenceReasonMessages.FenceDeviceUntrusted());
        else if (passed) Confirm(course, call, now, effects);
        else if (course.CalledOff is not null) PowerOn(course, course.DeviceAt + 1, now, effects);
        else
        {
            course.DeviceAt++;
            CallNextDevice(course, now, effects);
        }
    }

    private void ContinueAfterFailure(FenceCourse course, FenceCall call, FenceOutcome outcome, string output,
        ClusterTime now, EffectList effects)
    {
        Note(FenceNoteKind.Failure, EventSeverity.Error, course,
            FenceMessages.FenceCallFailed(call.Device.Id, course.Target, DescribeFailure(outcome), Short(output)));
        // What earlier devices of the level powered off stays off: the next level fences the node anyway.
        if (course.CalledOff is { } why)
        {
            if (course.DeviceAt > 0) PowerOn(course, course.DeviceAt, now, effects);
            else End(course, why);
            return;
        }

        course.LevelAt++;
        FireLevel(course, now, effects);
    }

    private void FailAttempt(FenceCourse course, ClusterTime now)
    {
        course.Enter(FencePhase.Retrying);
        course.LastAttemptFailed = true;
        var pause = PauseAfter(course.Attempts);
        course.Due = now.Monotonic + pause;
        // The rapid retries must not raise a critical event every second.
        var isNew = course.Attempts == 1 || course.Attempts >= AttemptsInARow;
        Note(FenceNoteKind.Failure, isNew ? EventSeverity.Critical : EventSeverity.Warning, course,
            FenceMessages.FenceAttemptFailed(course.Target, course.Generation, course.Attempts, pause));
    }

    private static TimeSpan PauseAfter(int attempts)
    {
        // 2^12 s is more than an hour.
        var doublings = Math.Clamp(attempts - AttemptsInARow + 1, 0, 12);
        var pause = TimeSpan.FromTicks(RetryPause.Ticks << doublings);
        return pause < MaxRetryPause ? pause : MaxRetryPause;
    }

    private void Confirm(FenceCourse course, FenceCall call, ClusterTime now, EffectList effects)
    {
        Conclude(course, call, now);
        if (call.Stage.SwitchesTogether && course.Action == FenceAction.Reboot && !course.IsQuarantined)
            PowerOn(course, call.Stage.Devices.Length, now, effects);
        else if (course.Generation > call.Generation && course.CalledOff is null) Renew(course, now);
        else course.Rest();
    }

    // A newer generation appeared during the call and must be fenced too.
    private static void Renew(FenceCourse course, ClusterTime now)
    {
        course.Enter(FencePhase.Retrying);
        course.Due = now.Monotonic + RetryPause;
    }

    private void Conclude(FenceCourse course, FenceCall call, ClusterTime now)
    {
        course.Confirmation = new FenceConfirmation(call.Generation, now.Monotonic, IsManual: false,
            call.Stage.Names, [.. call.Stage.Devices.Select(device => device.Id)])
        {
            // Recovery may already have begun on a manual confirmation of the same generation.
            IsConsumed = course.Confirmation is { IsConsumed: true } before && before.Generation == call.Generation,
            IsIsolation = call.Stage.OnlyIsolates(Isolates),
        };
        course.LastAttemptFailed = false;
        Count(course, now);
        Note(FenceNoteKind.Fenced, EventSeverity.Warning, course, FenceMessages.FenceConfirmed(
            course.Target, call.Generation, course.Confirmation.Devices, ConfirmationNote(course, call)));
    }

    private void Count(FenceCourse course, ClusterTime now)
    {
        if (course.FencedAt.Count == QuarantineAfter) course.FencedAt.RemoveAt(0);
        course.FencedAt.Add(now.Monotonic);
        if (course.IsQuarantined || course.FencedSince(now.Monotonic - QuarantineWindow) < QuarantineAfter) return;
        course.IsQuarantined = true;
        Note(FenceNoteKind.Quarantined, EventSeverity.Critical, course,
            FenceMessages.FenceQuarantined(course.Target, QuarantineAfter));
    }

    private void End(FenceCourse course, Message why)
    {
        Note(FenceNoteKind.CalledOff, EventSeverity.Info, course, FenceMessages.FenceCanceled(course.Target, why));
        course.Rest();
    }

    // The same question at the request and immediately before each level fires.
    private Message? WhyNotNeeded(string target, uint generation, FenceReason reason)
    {
        var peer = liveness(target);
        return !peer.IsHealthyMember ? null
            : peer.Generation > generation ? FenceReasonMessages.FenceTargetRejoined(peer.Generation)
            : peer.Generation == generation && FenceCourse.EndsWithHealth(reason) ? TargetHealthy
            : null;
    }

    private void CompleteLate(FenceCompleted completed, ClusterTime now)
    {
        var place = timedOutCalls.FindIndex(call => call.Number == completed.Number);
        if (place < 0) return;
        var call = timedOutCalls[place];
        timedOutCalls.RemoveAt(place);
        var course = Find(call.Target)!;
        call = AsPerformed(course, call, completed.Effect);
        // A late success counts if the device is alone in its level and the generation is still the target.
        var confirms = completed.Outcome == FenceOutcome.Succeeded && call.Stage.Devices.Length == 1
            && call.Action != FenceAction.On && !course.IsFrozen && course.Confirmation is null
            && course.Generation == call.Generation && course.IsActive;
        Record(call, completed.Outcome, completed.Output, confirms, isLate: true, now);
        if (!confirms) return;
        Conclude(course, call, now);
        if (course.Call is null) course.Rest();
        else course.CalledOff = FenceReasonMessages.FenceConfirmedLate(call.Device.Id);
    }

    private void Record(FenceCall call, FenceOutcome outcome, string output, bool confirms, bool isLate,
        ClusterTime now) => Keep(new FenceRecord
        {
            Id = $"{localNode}/{localGeneration}/{call.Number}", Requester = localNode, Target = call.Target,
            TargetGeneration = call.Generation, Reason = call.Reason, Level = call.Stage.Index,
            Device = call.Device.Id, Action = call.Action, StartedUnixMs = call.Started.UnixMilliseconds,
            EndedUnixMs = now.UnixMilliseconds, Outcome = outcome, IsLate = isLate, Confirms = confirms,
            Detail = Short(output),
        });

    private static string Short(string output) =>
        output.Length <= MaxDetailLength ? output : output[..MaxDetailLength];

    private static Message Describe(FenceReason reason) => reason switch
    {
        FenceReason.Silent => FenceReasonMessages.FenceTargetUnreachable(),
        FenceReason.NeverSeen => FenceReasonMessages.FenceTargetNeverSeen(),
        FenceReason.Pending => FenceReasonMessages.FenceTargetStuckJoining(),
        FenceReason.StopFailed => FenceReasonMessages.FenceTargetStopFailed(),
        FenceReason.Operator => FenceReasonMessages.FenceByOperator(),
    };

    private static Message DescribeFailure(FenceOutcome outcome) => outcome switch
    {
        FenceOutcome.Succeeded => Message.None,
        FenceOutcome.Failed => FenceReasonMessages.FenceOutcomeError(),
        FenceOutcome.TimedOut => FenceReasonMessages.FenceOutcomeTimeout(),
        FenceOutcome.NotInstalled => FenceReasonMessages.FenceOutcomeNoAgent(),
    };
}
