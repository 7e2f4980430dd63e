using Ha.Core.Driver;
using Ha.Core.Primitives;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>The steps of the engine: when one is due, what it is given, and what follows.</summary>
public sealed partial class SimulatedNode
{
    /// <summary>Steps that may follow each other without time passing before the engine counts as spinning.</summary>
    private const int SpinLimit = 50;

    // One more than the engine puts off what it tells; while a stall is drained it is due all the time.
    private const int MaxStepsDue = 17;

    // What a step has changed is told in the next, and decided upon in the one after that.
    private const int MinStepsDue = 3;

    private readonly EffectList effects = new();
    private readonly PacketReceived packetReceived = new();
    private readonly AcceptedOperations accepted = new();
    private StepRecorder? recorder;
    private long wakeAt;
    private long lastWake = -1;
    private int wakesInPlace;

    /// <summary>The engine's deadline may have come.</summary>
    public void Wake(long now, int version)
    {
        if (State != AgentState.Running || now != wakeAt || (uint)version != Generation) return;
        wakeAt = long.MaxValue;
        if (Clock.Read(now).Monotonic < engine!.NextDeadline)
        {
            ScheduleWake(now);
            return;
        }

        wakesInPlace = lastWake == now ? wakesInPlace + 1 : 0;
        lastWake = now;
        if (wakesInPlace > SpinLimit)
        {
            throw new ViolationException(new Violation(
                "deadline", now, $"{SimulationProfile.NodeName(Index)} asks to be woken at once, again and again"));
        }

        Step(now, TimeAdvanced.Instance);
    }

    private void StepPacket(long now, Packet packet, int medium)
    {
        packetReceived.Medium = medium;
        packetReceived.Datagram = packet.Datagram;
        var oldLife = packet is { Replayed: true, Intact: true, OtherKey: false } && packet.From != Index
            && packet.Generation < world.ReceivedGeneration(Index, packet.From);
        if (oldLife)
        {
            world.Coverage.Reach(CoverageMark.OldLifeReplayed);
            // What is due anyway is done first: whatever the next step does, it does because of the replayed packet.
            // A step that begins something tells of it in one of the next.
            for (var round = 0; round < MaxStepsDue && (round < MinStepsDue || IsDueNow(now)); round++)
            {
                Step(now, TimeAdvanced.Instance);
                if (State != AgentState.Running) return;
            }
        }

        Step(now, packetReceived, oldLife);
        if (packet is { IsStatus: true, Intact: true } && packet.From != Index && packet.OtherKey == HasOtherKey)
            world.StatusProcessed(now, Index, packet);
    }

    private void Step(long now, ClusterInput input, bool replayed = false)
    {
        effects.Clear();
        try
        {
            engine!.Step(Clock.Read(now), input, effects);
        }
        catch (Exception broken) when (broken is not ViolationException)
        {
            // A step never throws: whatever it is, it is a finding of this run.
            throw new ViolationException(new Violation(
                "exception", now, $"{SimulationProfile.NodeName(Index)} on {input.GetType().Name}: {broken}"));
        }

        recorder?.Add(Clock.Read(now), input, effects);
        if (recorder is { IsFull: true }) RepeatSteps(now);

        if (input is OperatorCommanded) accepted.Note(effects);
        if (accepted.AreOpen) accepted.Check(now, Snapshot(now)!);
        if (effects.Count > 0 || input is OperatorCommanded)
        {
            world.Checker.Steps.StepDone(now, Index, input, effects, replayed);
            if (world.Execute(now, this, effects))
            {
                Incidents?.Halt();
                Host.AgentEnded();
                EndGeneration(now);
                world.Checker.LifeEnded(now, Index);
                world.AgentLeft(now, this);
                return;
            }
        }

        Incidents?.Publish();
        ScheduleWake(now);
    }

    // S15: a second engine, given the same inputs at the same times, does the same.
    private void RepeatSteps(long now)
    {
        var difference = recorder?.FindDifference();
        recorder = null;
        if (difference is null) return;
        throw new ViolationException(new Violation(
            "S15 determinism", now, $"{SimulationProfile.NodeName(Index)}: {difference}"));
    }

    private bool IsDueNow(long now) =>
        engine is { } one && one.NextDeadline <= Clock.Read(now).Monotonic;

    private void ScheduleWake(long now)
    {
        var deadline = engine!.NextDeadline;
        if (deadline == MonotonicTime.Never) return;
        // The loop of a real agent wakes a little late.
        var at = Math.Max(now, Clock.WorldTime(deadline) + random.Next(0, 300));
        if (at >= wakeAt) return;
        wakeAt = at;
        world.Queue.Schedule(at, WorldEventKind.Wake, Index, (int)Generation);
    }
}
