using System.Globalization;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// Manual confirmations (S14): a node acts only on one that an operator gave for that node and generation, records the
/// operator's name, and revokes it when that generation sends a heartbeat.
/// </summary>
public sealed class ConfirmationRule(ClusterRecords cluster) : SafetyRule(cluster)
{
    private readonly HashSet<(int Node, uint Generation)> given = [];

    // Per node: whose life it takes for over by an operator's word, and since when it hears it all the same.
    private readonly (uint Generation, long HeardAt)?[,] taken =
        new (uint, long)?[SimulatedWorld.MaxNodes, SimulatedWorld.MaxNodes];

    /// <summary>An operator confirms that a life of a node is over.</summary>
    public void ConfirmationGiven(long now, int node, uint generation) => given.Add((node, generation));

    /// <summary>A node's agent has processed a status of another that was news to it.</summary>
    public void StatusHeard(long now, int receiver, int sender, uint generation)
    {
        if (taken[receiver, sender] is not { } confirmed) return;
        if (generation > confirmed.Generation) taken[receiver, sender] = null;
        else if (generation == confirmed.Generation && confirmed.HeardAt < 0)
            taken[receiver, sender] = confirmed with { HeardAt = now };
    }

    // Whoever starts again takes nobody's word for anything.
    public void ForgetConfirmationsOf(int node)
    {
        for (var target = 0; target < Nodes.Length; target++) taken[node, target] = null;
    }

    // The event's facts name the operator and the generation.
    public void NoteAttention(long now, int node, ClusterEvent happened)
    {
        var target = SimulationProfile.NodeIndex(happened.Subject);
        if (target < 0) return;
        if (happened.Is(nameof(FenceMessages.FenceConfirmationRevoked)))
        {
            taken[node, target] = null;
            Coverage.Reach(CoverageMark.ConfirmationVoid);
            return;
        }

        if (!happened.Is(nameof(FenceMessages.FenceConfirmedManually))) return;
        foreach (var (whom, generation) in given)
        {
            if (whom != target || happened.Fact("generation") != generation.ToString(CultureInfo.InvariantCulture)
                || happened.Fact("actor") != "simulation") continue;
            Coverage.Reach(CoverageMark.ConfirmedByOperator);
            taken[node, target] = (generation, -1);
            // Of two nodes that stands for having met: the operator has seen what the other one is.
            Nodes[node].MetAllSinceBoot |= Profile.Nodes == 2;
            Array.Clear(Nodes[target].HeldWhenLost);
            return;
        }

        Fail("S14 nobody confirmed", now, $"{Name(node)} reports a confirmation that no operator gave: "
            + happened.Sentence);
    }

    public void InspectConfirmations(long now)
    {
        if (given.Count == 0) return;
        for (var node = 0; node < Nodes.Length; node++)
        {
            for (var target = 0; target < Nodes.Length; target++)
            {
                if (taken[node, target] is not { } confirmed) continue;
                if (confirmed.HeardAt >= 0 && Hearing.Runs(node) && now - confirmed.HeardAt > Micros.Second)
                    Fail("S14 confirmation not void", now, $"{Name(node)} receives heartbeats from {Name(target)} "
                        + $"(generation {confirmed.Generation}), but has not revoked its confirmation");
            }
        }
    }
}
