using Ha.Core.Driver;
using Ha.Core.Model;

namespace Ha.Simulation.World;

/// <summary>What health checks find: trouble that faults make, and services that do not run.</summary>
public sealed partial class SimulatedWorld
{
    private void Look(long at, SimulatedNode node, RunCheck request)
    {
        var duration = node.Host.LookTime(request.Check.Timeout);
        Queue.Schedule(at + duration, WorldEventKind.CheckEnds, node.Index, (int)node.Generation, request);
    }

    private void InspectHealth()
    {
        if (Profile.Checks.IsEmpty) return;
        Span<int> trouble = stackalloc int[MaxNodes];
        foreach (var node in nodes) trouble[node.Index] = node.Host.Trouble;
        Checker.Outages.InspectHealth(now, InspectEvery, Network.IsQuiet, trouble);
    }

    private void EndProbe(SimulatedNode node, uint generation, RunCheck request)
    {
        // It was killed with its agent.
        if (node.State == AgentState.Down || node.Generation != generation) return;
        var isGood = !node.Host.FindsTrouble()
            && (request.Check.Where == CheckPlace.Everywhere || liveness.IsWhole(node.Index, request.Check.Group!));
        if (!isGood) Trace.World(now, node.Index, $"check {request.Check.Id} finds trouble");
        node.Input(now, new CheckCompleted
        {
            Number = request.Number, IsGood = isGood, Output = isGood ? "" : "simulated trouble", Duration = default,
        });
    }
}
