namespace Ha.Core.Engine.Fencing;

/// <summary>The effect of each device on a node, and which devices are switched on again.</summary>
public sealed partial class Fencer
{
    // Agents whose metadata showed that they leave a node running.
    private readonly SortedSet<string> isolatingAgents = new(StringComparer.Ordinal);

    /// <summary>Whether a device cuts a node off and leaves it running, as far as this node knows.</summary>
    public bool Isolates(FenceDevice device) =>
        KnownFenceAgents.Isolates(device.Agent) || isolatingAgents.Contains(device.Agent);

    /// <summary>Takes the names of the configured agents that isolate according to their metadata.</summary>
    public void SetIsolatingAgents(ImmutableArray<string> agents)
    {
        isolatingAgents.Clear();
        isolatingAgents.AddRange(agents);
    }

    /// <summary>Whether a fenced node is only isolated, and may still be running.</summary>
    public bool IsOnlyIsolated(string target) => Find(target)?.Confirmation is { IsIsolation: true };

    // Off at every outlet before on at any: a node with two power supplies must be without power once.
    private void CallNextDevice(FenceCourse course, ClusterTime now, EffectList effects) => Call(course,
        IsSoleFence(course) && !Isolates(course.Stage!.Devices[^1]) ? course.Action : FenceAction.Off, now, effects);

    private static bool IsSoleFence(FenceCourse course) =>
        course.Stage is { SwitchesTogether: false } stage && course.DeviceAt == stage.Devices.Length - 1;

    private bool WantsReboot(FenceCourse course) => (course.Ordered ?? configuredAction) == FenceAction.Reboot;

    // The history and the events record what the device did, not what was requested.
    private FenceCall AsPerformed(FenceCourse course, FenceCall call, FenceEffect effect)
    {
        if (effect == FenceEffect.AsRequested) return call;
        if (effect == FenceEffect.Reset) return call with { Action = FenceAction.Reboot };
        if (effect == FenceEffect.Isolated) isolatingAgents.Add(call.Device.Agent);
        course.LeftOff.Add(call.Device.Id);
        return call with { Action = FenceAction.Off };
    }

    // The end of the event that confirms a fencing; empty when the result is the requested one.
    private Message ConfirmationNote(FenceCourse course, FenceCall call)
    {
        if (call.Action == FenceAction.Reboot && course.Action == FenceAction.Off)
            return FenceMessages.FenceResetInstead(call.Device.Id);
        string[] isolating = [.. call.Stage.Devices.Where(Isolates).Select(device => device.Id)];
        if (call.Stage.OnlyIsolates(Isolates)) return FenceMessages.FenceOnlyIsolated(isolating);
        var connection = isolating.Length > 0 ? FenceMessages.FenceNeedsReconnect(isolating) : Message.None;
        var stopped = call.Stage.Devices.FirstOrDefault(
            device => course.LeftOff.Contains(device.Id) && !Isolates(device));
        return stopped is null || course.Action != FenceAction.Reboot ? connection
            : FenceMessages.FenceNeedsPowerOn(stopped.Id, connection);
    }

    private void PowerOn(FenceCourse course, int devices, ClusterTime now, EffectList effects)
    {
        course.Enter(FencePhase.PoweringOn);
        course.ToPowerOn = devices;
        course.DeviceAt = 0;
        PowerOnNext(course, now, effects);
    }

    private void ContinuePowerOn(FenceCourse course, FenceCall call, FenceOutcome outcome, ClusterTime now,
        EffectList effects)
    {
        if (outcome != FenceOutcome.Succeeded)
        {
            Note(FenceNoteKind.Failure, EventSeverity.Warning, course,
                FenceMessages.FencePowerOnFailed(call.Device.Id, course.Target, DescribeFailure(outcome)));
        }

        course.DeviceAt++;
        PowerOnNext(course, now, effects);
    }

    private void PowerOnNext(FenceCourse course, ClusterTime now, EffectList effects)
    {
        for (; course.DeviceAt < course.ToPowerOn; course.DeviceAt++)
        {
            var device = course.Stage!.Devices[course.DeviceAt];
            if (!course.LeftOff.Contains(device.Id))
            {
                Call(course, FenceAction.On, now, effects);
                return;
            }

            // After a confirmation its event has said so.
            if (course.Confirmation is { IsManual: false }) continue;
            Note(FenceNoteKind.Failure, EventSeverity.Warning, course,
                FenceMessages.FenceCannotBeUndone(device.Id, course.Target));
        }

        if (course.CalledOff is { } why && course.Confirmation is null) End(course, why);
        else course.Rest();
    }
}
