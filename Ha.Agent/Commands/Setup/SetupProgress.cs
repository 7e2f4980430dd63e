using Ha.Agent.Commands.Witness;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands.Setup;

/// <summary>Takes a node one step toward a complete cluster: it joins, admits another node, or adds the witness.
/// </summary>
internal sealed class SetupProgress(AgentPaths paths, NodeFiles files, PendingSetup setup)
{
    private static readonly TimeSpan InvitationTime = TimeSpan.FromSeconds(3);

    public bool HasChanged { get; private set; }

    /// <returns>What is still missing; null if nothing is.</returns>
    public string? Step()
    {
        if (files.Existing.IsEmpty && !TryJoin())
            return $"the same command on {string.Join(" or ", setup.Peers)}, and its TCP port {setup.Port}";
        if (ControlClient.TryReadSnapshot(paths) is not { } cluster) return "ha-agent to run on this node";

        var secrets = new SpentSecrets(paths.StateDirectory, setup.Secret);
        var peers = cluster.Nodes.Where(node => node.Name != files.Node)
            .ToLookup(static node => node.State == NodeState.Online, static node => node.Name);
        secrets.Spend(peers[true]);
        if (peers[false].Where(node => !secrets.IsSpentFor(node)).ToList() is [_, ..] absent)
        {
            HasChanged |= new Inviting(paths, files).Admit(setup.Secret.JoinCode(), absent, setup.Port, InvitationTime);
            return $"{ListText.And(absent)} to join on TCP port {setup.Port}, and to send heartbeats";
        }

        if (peers.Contains(false))
        {
            return $"{ListText.And(peers[false])} to return (a secret admits a node only once; to replace it, "
                + "run the command there and here with a new secret)";
        }

        return cluster.View?.Members.Length != cluster.Nodes.Length || cluster.Transition is not null
            ? "the cluster to start" : setup.Witness is { } witness ? AddWitness(cluster, witness) : null;
    }

    private bool TryJoin()
    {
        foreach (var host in setup.Peers)
        {
            if (JoinRequest.TrySend(host, setup.Port, setup.Secret.JoinCode(), files.Node) is not { } access) continue;

            new SecondServer(paths, files).Install(access, host, setup.KeepFiles, plan: null);
            return HasChanged = true;
        }

        return false;
    }

    // Only one node adds it, because concurrent changes would conflict.
    private string? AddWitness(ClusterSnapshot cluster, string address)
    {
        var first = cluster.Nodes.Select(static node => node.Name).Min(StringComparer.Ordinal);
        if (first != files.Node && cluster.Arbiter is null)
            return $"the same command on {first} and on the witness {address}";
        try
        {
            HasChanged |= new ClusterWitness(paths, "setup").Ensure(address, setup.Secret.WitnessKey());
            return null;
        }
        catch (Exception error) when (error is CommandException or RequestFailedException or NotRunningException)
        {
            return $"the same command on the witness {address} ({error.Message})";
        }
    }
}
