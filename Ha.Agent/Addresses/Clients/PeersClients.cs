using Ha.Agent.Linux.Netlink;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Clients;

/// <summary>
/// Stores the connections that peers publish, until this node takes over the address and resets them.
/// </summary>
internal sealed class PeersClients
{
    /// <summary>The total for all peers; further connections are ignored.</summary>
    public const int MaxConnections = 2 * ConnectionPublisher.MaxConnections;

    /// <summary>How long a lost node's connections and dropped ones are kept if no node takes their address.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, Known> peers = new(StringComparer.Ordinal);
    private int count;

    public void Receive(string peer, ConnectionUpdate updates, MonotonicTime now)
    {
        if (!peers.TryGetValue(peer, out var known)) peers.Add(peer, known = new Known());
        if (updates.Series < known.Series) return;
        if (updates.Series > known.Series)
        {
            known.Series = updates.Series;
            count -= known.Connections.Count;
            known.Connections.Clear();
        }

        if (updates.Change == ClientChange.Cut) known.EndedAt = now;
        foreach (var one in updates.Connections)
        {
            if (updates.Change == ClientChange.Closed) count -= known.Connections.Remove(one) ? 1 : 0;
            else if (known.Connections.ContainsKey(one)) known.Connections[one] = updates.Change == ClientChange.Cut;
            else if (count < MaxConnections)
            {
                known.Connections.Add(one, updates.Change == ClientChange.Cut);
                count++;
            }
        }
    }

    /// <summary>
    /// Treats a node's connections to an address as dropped, because their packets no longer reach it.
    /// </summary>
    public void Abandon(string peer, UInt128 address, MonotonicTime now)
    {
        if (!peers.TryGetValue(peer, out var known)) return;
        known.EndedAt = now;
        foreach (var connection in known.Connections.Keys.Where(connection => connection.Own == address).ToList())
            known.Connections[connection] = true;
    }

    public IEnumerable<UInt128> ClientsOf(UInt128 address) => peers.Values
        .SelectMany(static known => known.Connections.Keys).Where(connection => connection.Own == address)
        .Select(static connection => connection.Client);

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
            if (known.Connections.Count == 0) continue;
            var gone = isGone(peer);
            if (gone && !known.IsGone) known.EndedAt = now;
            known.IsGone = gone;
            var isOld = now - known.EndedAt > Retention;
            var taken = new List<ClientConnection>();
            foreach (var (one, isCut) in known.Connections)
            {
                if (!isCut && !gone) continue;
                if (isHeld(one.Own)) taken.Add(one);
                else if (!isOld) continue;
                known.Connections.Remove(one);
                count--;
            }

            if (taken.Count > 0) all.Add((peer, taken));
        }

        return all;
    }

    private sealed class Known
    {
        public ulong Series { get; set; }

        /// <summary>Whether each was cut off.</summary>
        public Dictionary<ClientConnection, bool> Connections { get; } = [];

        public bool IsGone { get; set; }

        public MonotonicTime EndedAt { get; set; }
    }
}
