using Ha.Core.Driver;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>What reaches the agent, and what waits while it is paused.</summary>
public sealed partial class SimulatedNode
{
    /// <summary>Packets that a socket keeps for an agent that does not read them.</summary>
    public const int SocketLimit = 64;

    private readonly Queue<(Packet Packet, int Medium)> socket = new();
    private readonly Queue<ClusterInput> waiting = new();
    private long plannedWake;
    private long pausedAt;

    /// <summary>A packet reaches the socket.</summary>
    public void Receive(long now, Packet packet, int medium)
    {
        if (State == AgentState.Running && !failedMedia.Contains(medium)) StepPacket(now, packet, medium);
        else if (State == AgentState.Paused && !failedMedia.Contains(medium) && socket.Count < SocketLimit)
        {
            socket.Enqueue((packet, medium));
            return;
        }
        else if (State == AgentState.Paused) world.Coverage.Reach(CoverageMark.SocketOverflow);

        world.Network.Release(packet);
    }

    /// <summary>Any other input: handed over now, or when the agent runs again; lost when there is none.</summary>
    public void Input(long now, ClusterInput input)
    {
        if (State == AgentState.Running) Step(now, input);
        else if (State == AgentState.Paused) waiting.Enqueue(input);
    }

    /// <summary>The agent stops running (SIGSTOP).</summary>
    public void Pause(long now)
    {
        if (State != AgentState.Running) return;
        State = AgentState.Paused;
        // An agent never sleeps longer than a quarter of a keepalive: only what is beyond that wake-up shows as a
        // stall.
        plannedWake = Math.Min(wakeAt, now + random.Next(0, (int)(Micros.From(profile.Keepalive) / 4)));
        pausedAt = now;
        wakeAt = long.MaxValue;
        world.Checker.Paused(now, Index);
        Watchdog?.PettingStops(now);
    }

    /// <summary>
    /// The agent runs again (SIGCONT): stall first, then what waited in the socket, then everything else.
    /// </summary>
    public void Resume(long now, bool hasClockStopped = false)
    {
        if (State != AgentState.Paused) return;
        if (hasClockStopped) Clock.Skip(now - pausedAt);
        State = AgentState.Running;
        foreach (var lease in Leases) lease.ExpireIfDue();
        Watchdog?.PettingResumes(now);
        var gap = Math.Max(0, now - plannedWake);
        var noticed = !hasClockStopped && gap > Micros.From(profile.Keepalive) / 2;
        var stalled = noticed && !profile.HidesStalls;
        world.Checker.Resumed(now, Index, unnoticed: noticed ? plannedWake - pausedAt : now - pausedAt);
        if (stalled) Step(now, new LoopStalled(Clock.Read(now).Monotonic - Clock.Read(plannedWake).Monotonic));
        if (profile.HidesStalls) Step(now, TimeAdvanced.Instance);
        while (State == AgentState.Running && socket.TryDequeue(out var arrived))
        {
            StepPacket(now, arrived.Packet, arrived.Medium);
            world.Network.Release(arrived.Packet);
        }

        if (stalled) Input(now, StallDrained.Instance);
        while (State == AgentState.Running && waiting.TryDequeue(out var input)) Step(now, input);
        world.Checker.CaughtUp(Index);
        Input(now, TimeAdvanced.Instance);
    }
}
