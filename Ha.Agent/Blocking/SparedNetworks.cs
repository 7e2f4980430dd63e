namespace Ha.Agent.Blocking;

/// <summary>The addresses that no block affects, because the cluster needs them. Pure.</summary>
internal sealed class SparedNetworks
{
    private readonly Dictionary<BlockNetwork, string> roles = [];
    private readonly List<byte> lengths = [];

    /// <param name="networks">Each with what it is, such as <c>a trusted proxy of service shop</c>.</param>
    public SparedNetworks(IEnumerable<(BlockNetwork Network, string Role)> networks)
    {
        // nft rejects overlapping networks in a set. A service that trusts every sender must not disable all blocks.
        foreach (var (given, role) in networks.OrderBy(static one => one.Network.Length))
        {
            var network = given.Widen(given.Length);
            if (network.Contains(BlockNetwork.AllIPv4) || RoleOf(network) is not null) continue;
            roles.Add(network, role);
            if (!lengths.Contains(network.Length)) lengths.Add(network.Length);
            Digest ^= BlockNetwork.Mix(network.Hash);
        }
    }

    public IReadOnlyDictionary<BlockNetwork, string> All => roles;

    public ulong Digest { get; }

    /// <summary>Null unless the whole network is spared.</summary>
    public string? RoleOf(BlockNetwork network)
    {
        foreach (var length in lengths)
        {
            if (length <= network.Length && roles.TryGetValue(network.Widen(length), out var role)) return role;
        }

        return null;
    }
}
