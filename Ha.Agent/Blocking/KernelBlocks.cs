using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Blocking;

/// <summary>Keeps the nftables table equal to the blocks, and closes the connections of blocked clients.</summary>
internal sealed class KernelBlocks : IDisposable
{
    // The kernel need not yield the processor during a transaction, not even to the heartbeat thread.
    private const int MaxElements = 2000;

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
        var chains = blocked.All.Count == 0 ? "" : BlockRules.Chains(blocked, scope);
        if (installed != (blocked.Digest, chains, revision))
        {
            var isKnown = revision != 0 && (installed.Digest, installed.Revision) == (delta.From, revision);
            if (chains.Length == 0) Run(new(BlockRules.Table.Removal));
            else if (isKnown) Change(chains, delta.Removed, delta.Added);
            else Change(BlockRules.Table.Removal + chains, [], blocked.All);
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

    private static void Change(string rules, IEnumerable<BlockNetwork> removed, IEnumerable<BlockNetwork> added)
    {
        var script = new StringBuilder(rules);
        foreach (var part in removed.Chunk(MaxElements)) Run(script.AppendElements("delete", part));
        foreach (var part in added.Chunk(MaxElements)) Run(script.AppendElements("add", part));
        if (script.Length > 0) Run(script);
    }

    private static void Run(StringBuilder script)
    {
        if (PacketFilter.Run(script.ToString(), NftTimeout) is { } error) throw new IOException(error);
        script.Clear();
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
