using Ha.Agent.Linux.Netlink;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Clients;

/// <summary>
/// Stores the connections that peers publish, until this node takes over the address and resets them.
/// </summary>
internal sealed class PeersClients
{
    /// <summary>The total for all peers; further connections are ignored.</summary>
    public const int MaxConnections = 2 * ClientConnection.MaxPerNode;

    /// <summary>How long a lost node's connections and dropped ones are kept if no node takes their address.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, Known> peers = new(StringComparer.Ordinal);

    public void Receive(string peer, ConnectionUpdate updates, MonotonicTime now)
    {
        if (!peers.TryGetValue(peer, out var known) || updates.Series > known.Series)
            peers[peer] = known = new Known(updates.Series);
        if (updates.Series < known.Series) return;
        var isCut = updates.Change == ClientChange.Cut;
        if (isCut) known.EndedAt = now;
        var count = peers.Values.Sum(static other => other.Sets.Values.Sum(static set => set.Count));
        foreach (var one in updates.Connections)
        {
            if (known.Remove(one, isCut: false) || known.Remove(one, isCut: true)) count--;
            if (updates.Change == ClientChange.Closed || count >= MaxConnections) continue;
            known.SetOf(one.Own, isCut).Add(one);
            count++;
        }
    }

    /// <summary>
    /// Treats a node's connections to an address as dropped, because their packets no longer reach it.
    /// </summary>
    public void Abandon(string peer, UInt128 address, MonotonicTime now)
    {
        if (!peers.TryGetValue(peer, out var known)) return;
        known.EndedAt = now;
        if (known.Sets.Remove((address, IsCut: false), out var open)) known.SetOf(address, isCut: true).AddRange(open);
    }

    public IEnumerable<UInt128> ClientsOf(UInt128 address) => peers.Values
        .SelectMany(static known => known.Sets).Where(set => set.Key.Address == address)
        .SelectMany(static set => set.Value).Select(static connection => connection.Client);

    /// <summary>
    /// Removes and returns the connections to reset: those to a local virtual IP whose node is lost or has dropped
    /// them. A live node closes the others itself before it releases the address.
    /// </summary>
    /// <param name="isGone">Whether a node left without a graceful shutdown.</param>
    public List<(string Peer, List<ClientConnection> Connections)> Take(
        Func<UInt128, bool> isHeld, Func<string, bool> isGone, MonotonicTime now)
    {
        var all = new List<(string, List<ClientConnection>)>();
        foreach (var (peer, known) in peers)
        {
            if (known.Sets.Count == 0) continue;
            var gone = isGone(peer);
            if (gone && !known.IsGone) known.EndedAt = now;
            known.IsGone = gone;
            var isOld = now - known.EndedAt > Retention;
            var taken = new List<ClientConnection>();
            foreach (var (key, connections) in known.Sets)
            {
                if (!key.IsCut && !gone) continue;
                if (isHeld(key.Address)) taken.AddRange(connections);
                else if (!isOld) continue;
                known.Sets.Remove(key);
            }

            if (taken.Count > 0) all.Add((peer, taken));
        }

        return all;
    }

    private sealed class Known(ulong series)
    {
        public ulong Series => series;

        /// <summary>By address, so that no decision visits single connections. No set is empty.</summary>
        public Dictionary<(UInt128 Address, bool IsCut), HashSet<ClientConnection>> Sets { get; } = [];

        public bool IsGone { get; set; }

        public MonotonicTime EndedAt { get; set; }

        public HashSet<ClientConnection> SetOf(UInt128 address, bool isCut) =>
            Sets.TryGetValue((address, isCut), out var set) ? set : Sets[(address, isCut)] = [];

        public bool Remove(ClientConnection connection, bool isCut)
        {
            if (!Sets.TryGetValue((connection.Own, isCut), out var set) || !set.Remove(connection)) return false;
            if (set.Count == 0) Sets.Remove((connection.Own, isCut));
            return true;
        }
    }
}
