using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands.Witness;

/// <param name="State"><c>waiting</c> until the cluster's first request, <c>active</c> or <c>damaged</c>.</param>
internal sealed record WitnessedCluster(string Id, string Name, string State, DateTimeOffset? AddedAt);

/// <summary>The output of <c>witness list</c>. A node of one cluster can be the witness of others.</summary>
/// <param name="Witness">The witness of this node's cluster; null if none is in use.</param>
/// <param name="Clusters">The clusters that this machine serves.</param>
/// <param name="UnusedWitness">As <see cref="ClusterSnapshot.UnusedWitness"/>.</param>
internal sealed record WitnessListing(ArbiterSnapshot? Witness, List<WitnessedCluster> Clusters, string? UnusedWitness)
{
    public static int Print(AgentPaths paths, WitnessHost host, bool json)
    {
        var clusters = host.List();
        // Without its agent, a node cannot say that it has no witness.
        var isNode = File.Exists(Path.Join(paths.ConfigDirectory, "ha.cf"));
        var own = isNode && clusters.Count == 0 ? ControlClient.ReadSnapshot(paths)
            : ControlClient.TryReadSnapshot(paths);
        var listing = new WitnessListing(
            own?.Arbiter is { Witness: not null } witness ? witness : null, clusters, own?.UnusedWitness);
        if (json) Console.Out.WriteLine(JsonSerializer.Serialize(listing, WitnessListingJson.Default.WitnessListing));
        else Console.Out.Write(listing.Text(own is not null));
        return ExitCode.Done;
    }

    public static string Describe(ArbiterSnapshot witness) => $"Witness {witness.Witness}: " + witness switch
    {
        { UnreachableFrom: [_, ..] nodes } => $"not responding to {string.Join(" and ", nodes)}",
        { Problem: not null } or { AnsweredAt: null } => "waiting for a response",
        _ => $"{witness.Holder ?? "no node"} holds the grant",
    };

    private string Text(bool isNode)
    {
        var text = new StringBuilder();
        if (Witness is not null) text.AppendLine(Describe(Witness));
        else if (UnusedWitness is not null)
            text.AppendLine($"Witness {UnusedWitness}: unused until the cluster has exactly two nodes");
        else if (isNode) text.AppendLine("This cluster has no witness. To add one: ha-agent witness add HOST");
        else if (Clusters.Count == 0) text.AppendLine("This machine is not the witness of any cluster.");
        if (Clusters.Count == 0) return text.ToString();
        text.AppendTable(["ID", "CLUSTER", "STATE", "ADDED"], Clusters.Select(static cluster => (string[])
            [cluster.Id, cluster.Name, cluster.State, $"{cluster.AddedAt?.ToLocalTime():yyyy-MM-dd HH:mm}"]));
        return text.ToString();
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(WitnessListing))]
internal sealed partial class WitnessListingJson : JsonSerializerContext;
