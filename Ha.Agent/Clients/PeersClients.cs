using Ha.Agent.Netlink;

namespace Ha.Agent.Clients;

/// <summary>
/// What other nodes have told of the connections to their virtual IPs, until this node has one of these addresses
/// itself and tells the clients.
/// </summary>
internal sealed class PeersClients
{
    /// <summary>So many connections are remembered in all; more are left alone.</summary>
    public const int MaxConnections = 2 * ConnectionPublisher.MaxConnections;

    /// <summary>
    /// So long it is remembered what a node had that is gone, and what it has cut off: nobody took the address over.
    /// </summary>
    public static readonly TimeSpan Memory = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, Known> peers = new(StringComparer.Ordinal);
    private int count;

    /// <summary>Takes a message of another node.</summary>
    public void Hear(string peer, ConnectionUpdate news, MonotonicTime now)
    {
        if (!peers.TryGetValue(peer, out var known)) peers.Add(peer, known = new Known());
        if (news.Series < known.Series) return;
        if (news.Series > known.Series)
        {
            known.Series = news.Series;
            count -= known.Connections.Count;
            known.Connections.Clear();
        }

        if (news.Change == ClientChange.Cut) known.EndedAt = now;
        foreach (var one in news.Connections)
        {
            if (news.Change == ClientChange.Closed) count -= known.Connections.Remove(one) ? 1 : 0;
            else if (known.Connections.ContainsKey(one)) known.Connections[one] = news.Change == ClientChange.Cut;
            else if (count < MaxConnections)
            {
                known.Connections.Add(one, news.Change == ClientChange.Cut);
                count++;
            }
        }
    }

    /// <summary>Treats a node's clients of an address as cut off: their packets do not reach it any more.</summary>
    public void Abandon(string peer, UInt128 address, MonotonicTime now)
    {
        if (!peers.TryGetValue(peer, out var known)) return;
        known.EndedAt = now;
        foreach (var connection in known.Connections.Keys.Where(connection => connection.Own == address).ToList())
            known.Connections[connection] = true;
    }

    /// <summary>Who is connected to an address on another node.</summary>
    public IEnumerable<UInt128> ClientsOf(UInt128 address) => peers.Values
        .SelectMany(static known => known.Connections.Keys).Where(one => one.Own == address)
        .Select(static one => one.Client);

    /// <summary>
    /// Takes out whom this node has to tell: clients of an address that it holds, when the other node is gone or has
    /// cut them off itself. A node that lives closes what it can before it gives an address up: those are left alone.
    /// </summary>
    /// <param name="isHeld">Whether this node holds an address.</param>
    /// <param name="isGone">Whether a node is gone without a good-bye.</param>
    /// <param name="now">The time.</param>
    /// <returns>The connections of each node that has any.</returns>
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
            var isOld = now - known.EndedAt > Memory;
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
