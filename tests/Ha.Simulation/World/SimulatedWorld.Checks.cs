using Ha.Core.Driver;
using Ha.Core.Model;

namespace Ha.Simulation.World;

/// <summary>What health checks find: trouble that faults make, and services that do not run.</summary>
public sealed partial class SimulatedWorld
{
    private void Look(long at, SimulatedNode node, RunCheck asked)
    {
        var duration = node.Host.LookTime(asked.Check.Timeout);
        Queue.Schedule(at + duration, WorldEventKind.CheckEnds, node.Index, (int)node.Generation, asked);
    }

    private void InspectHealth()
    {
        if (Profile.Checks.IsEmpty) return;
        Span<int> trouble = stackalloc int[MaxNodes];
        foreach (var node in nodes) trouble[node.Index] = node.Host.Trouble;
        Checker.Outages.InspectHealth(now, InspectEvery, Network.IsQuiet, trouble);
    }

    private void EndLook(SimulatedNode node, uint generation, RunCheck asked)
    {
        // It was killed with its agent.
        if (node.State == AgentState.Down || node.Generation != generation) return;
        var isGood = !node.Host.FindsTrouble()
            && (asked.Check.Where == CheckPlace.Everywhere || liveness.IsWhole(node.Index, asked.Check.Group!));
        if (!isGood) Trace.World(now, node.Index, $"check {asked.Check.Id} finds trouble");
        node.Input(now, new CheckCompleted
        {
            Number = asked.Number, IsGood = isGood, Output = isGood ? "" : "simulated trouble", Duration = default,
        });
    }
}
