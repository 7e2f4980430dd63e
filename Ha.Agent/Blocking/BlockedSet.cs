namespace Ha.Agent.Blocking;

/// <summary>The difference between two states of a <see cref="BlockedSet"/>.</summary>
/// <param name="From">The digest of the earlier one.</param>
internal sealed record BlockDelta(ulong From, List<BlockNetwork> Added, List<BlockNetwork> Removed);

/// <summary>The networks that are blocked at the moment. Pure.</summary>
internal sealed class BlockedSet
{
    private readonly HashSet<BlockNetwork> networks = [];
    private readonly Dictionary<(bool IsIPv4, byte Length), int> counts = [];

    public IReadOnlyCollection<BlockNetwork> All => networks;

    /// <summary>The prefix lengths in use, each of which costs a lookup.</summary>
    public IEnumerable<(bool IsIPv4, byte Length)> Lengths =>
        counts.Where(static length => length.Value > 0).Select(static length => length.Key);

    public ulong Digest { get; private set; }

    public bool Includes(BlockNetwork host) => Lengths.Any(one => networks.Contains(host.Widen(one.Length)));

    /// <param name="changed">The networks whose entries have changed.</param>
    /// <param name="haveEnded">Whether other blocks may have ended.</param>
    public BlockDelta Follow(BlockTable table, IEnumerable<BlockNetwork> changed, bool haveEnded, long now)
    {
        var delta = new BlockDelta(Digest, [], []);
        bool IsBlocked(BlockNetwork network) => table.Find(network)?.Until > now;
        foreach (var network in haveEnded ? changed.Concat([.. networks.Where(one => !IsBlocked(one))]) : changed)
        {
            var isBlocked = IsBlocked(network);
            if (!(isBlocked ? networks.Add(network) : networks.Remove(network))) continue;
            (isBlocked ? delta.Added : delta.Removed).Add(network);
            CollectionsMarshal.GetValueRefOrAddDefault(counts, (network.IsIPv4, network.Length), out _) +=
                isBlocked ? 1 : -1;
            Digest ^= network.Hash;
        }

        return delta;
    }
}
