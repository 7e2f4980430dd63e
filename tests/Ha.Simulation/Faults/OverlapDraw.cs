using Ha.Core.Primitives;
using Ha.Simulation.World;

namespace Ha.Simulation.Faults;

/// <summary>A cluster of setup that records its outages, and faults that may overlap.</summary>
internal static class OverlapDraw
{
    private const long Formed = 6 * Micros.Second;

    /// <summary>The cluster has recovered, and its nodes have exchanged their observations.</summary>
    private const long Aftermath = 12 * Micros.Second;

    private static readonly FaultKind[] Kinds =
    [
        FaultKind.PowerLost, FaultKind.PowerLost, FaultKind.Isolate, FaultKind.Isolate, FaultKind.MediumDown,
        FaultKind.CutPair, FaultKind.OneWay, FaultKind.Deaf, FaultKind.GracefulStop, FaultKind.ServiceKilled,
        FaultKind.Command, FaultKind.Firewall, FaultKind.HostChanged,
    ];

    private static readonly FaultKind[] Stalls =
        [FaultKind.MachineFrozen, FaultKind.Pause, FaultKind.Hung, FaultKind.AgentKilled];

    public static (SimulationProfile Profile, FaultPlan Plan) Draw(SplitMix64 random, int maxFaults)
    {
        var profile = GuaranteeDraw.Clusters[Math.Min(random.Next(0, 4), 2)] with { IsTracked = true };
        profile = GuaranteeDraw.DrawAddresses(random, profile);
        var (faults, at) = (new List<Fault>(), Formed);
        for (var count = random.Next(1, maxFaults + 1); count > 0; count--)
        {
            at += random.Next(0, 4_000_000);
            var fault = Strike(random, profile, at);
            if (!faults.Exists(other => other.End >= at && Exclude(other, fault))) faults.Add(fault);
        }

        // An agent asks a witness that has failed only after a pause.
        var end = faults.Max(static fault => fault.End) + (profile.Safety.HasArbiter ? 2 * Aftermath : Aftermath);
        return (profile, new FaultPlan { Faults = [.. faults], Calms = [new(end, -1, end + Micros.Second)] });
    }

    // A node has one state of its agent, and one of its network's configuration.
    private static bool Exclude(Fault one, Fault other) =>
        one.Node == other.Node && ((one.IsOfHost && other.IsOfHost) || (StopsAgent(one) && StopsAgent(other)));

    private static bool StopsAgent(Fault fault) =>
        Stalls.Contains(fault.Kind) || fault.Kind is FaultKind.PowerLost or FaultKind.GracefulStop;

    private static int ServiceIndex(SimulationProfile profile) => profile.WithSetupGroups().Groups
        .SelectMany(static group => group.Resources).TakeWhile(static resource => resource.IsVip).Count();

    private static Fault Strike(SplitMix64 random, SimulationProfile profile, long at)
    {
        var node = random.Next(0, profile.Nodes);
        var duration = random.Next(200_000, random.Chance(1, 2) ? 4_000_000 : 12_000_000);
        FaultKind[] kinds = profile.Safety.HasArbiter ? [.. Kinds, .. Stalls, FaultKind.ArbiterDown]
            : [.. Kinds, .. Stalls];
        var kind = kinds[random.Next(0, kinds.Length)];
        var fault = new Fault(kind, at, duration, node);
        // The nodes cannot see the clients behind a gateway.
        var amounts = ReachMatrix.Causes
            .Where(cause => cause.Kind == kind && HostPaths.Of(fault with { Amount = cause.Amount }).HasDefaultRoute)
            .Select(static cause => cause.Amount).DefaultIfEmpty().ToList();
        return kind switch
        {
            FaultKind.Command => GuaranteeDraw.Move(at, node),
            FaultKind.CutPair => fault with { Peer = (node + 1) % profile.Nodes },
            FaultKind.MediumDown or FaultKind.ArbiterDown => fault with { Node = -1 },
            FaultKind.ServiceKilled => fault with { Duration = 0, Amount = ServiceIndex(profile) },
            _ => fault with { Amount = amounts[random.Next(0, amounts.Count)] },
        };
    }
}
