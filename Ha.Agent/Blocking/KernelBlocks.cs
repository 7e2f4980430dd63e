using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Blocking;

/// <summary>Keeps the nftables table equal to the blocks, and closes the connections of blocked clients.</summary>
internal sealed class KernelBlocks : IDisposable
{
    private static readonly TimeSpan NftTimeout = TimeSpan.FromSeconds(30);

    private readonly RuleListing listing = new();
    private readonly ConnectionTable connections = new();
    private readonly FlowTable flows = new();
    private (ulong Digest, string Chains, long Revision) installed = (0, "", 0);
    private bool hasSurvivors;

    /// <summary>Also restores the table after another program has flushed the ruleset.</summary>
    /// <exception cref="IOException">nft has failed.</exception>
    public void Apply(BlockedSet blocked, BlockDelta delta, BlockScope scope)
    {
        var revision = listing.RevisionOf(BlockRules.Table.Id);
        var chains = blocked.All.Count == 0 ? "" : BlockRules.Chains(blocked, scope.Spared, scope.Ports);
        if (installed != (blocked.Digest, chains, revision))
        {
            var isKnown = revision != 0 && (installed.Digest, installed.Revision) == (delta.From, revision);
            Run(chains.Length == 0 ? new(BlockRules.Table.Removal)
                : isKnown ? new StringBuilder(chains).AppendElements("delete", delta.Removed)
                    .AppendElements("add", delta.Added)
                : new StringBuilder(BlockRules.Table.Removal + chains).AppendElements("add", blocked.All));
            hasSurvivors |= !isKnown || delta.Added.Count > 0 || chains != installed.Chains;
            installed = (blocked.Digest, chains, listing.RevisionOf(BlockRules.Table.Id));
        }

        if (hasSurvivors) CloseConnections(blocked, scope);
        hasSurvivors = false;
    }

    public static void Remove() => _ = PacketFilter.Run(BlockRules.Table.Removal, NftTimeout);

    public void Dispose()
    {
        listing.Dispose();
        connections.Dispose();
        flows.Dispose();
    }

    private static void Run(StringBuilder script)
    {
        if (PacketFilter.Run(script.ToString(), NftTimeout) is { } error) throw new IOException(error);
    }

    // The rules reset a connection only at its client's next packet. The kernel knows the sockets of old workers too.
    private void CloseConnections(BlockedSet blocked, BlockScope scope)
    {
        bool IsBlocked(UInt128 client) => new BlockNetwork(client, BlockNetwork.HostLength) is var host
            && blocked.Includes(host) && scope.Spared.RoleOf(host) is null;
        var ports = scope.Ports.Where(static port => port.Protocol == "tcp").ToLookup(static port => port.Port,
            static port => BindProbe.IsWildcard(port.Address) ? null : (UInt128?)BlockNetwork.Of(port.Address).Address);
        connections.Abort(scope.NodeAddresses, connection => IsBlocked(connection.Client)
            && ports[connection.OwnPort].Any(own => (own ?? connection.Own) == connection.Own),
            ClientConnection.MaxPerNode);
        if (!scope.Forwards) return;
        List<Flow> ended = [];
        flows.List(FlowMark.Prefix, FlowMark.PrefixMask, (flow, _) =>
        {
            if (IsBlocked(flow.Original.Source)) ended.Add(flow);
        });
        foreach (var flow in ended) _ = flows.Delete(flow);
    }
}
