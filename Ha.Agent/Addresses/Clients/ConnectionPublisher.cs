using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Addresses.Clients;

/// <summary>
/// Tracks which connections to this node's virtual IPs its peers know. Each scan yields only changes, in at most <see
/// cref="MaxMessages"/> messages; the rest follows the next scan. When many connections are new, only those that
/// survive a scan are published, so short-lived ones do not load the heartbeat links.
/// </summary>
/// <remarks>
/// Call <see cref="Wanted"/> before each scan, and <see cref="StartSeries"/> when a peer may have missed earlier
/// updates.
/// </remarks>
internal sealed class ConnectionPublisher
{
    /// <summary>The limit of published connections per node.</summary>
    public const int MaxConnections = 8192;

    public const int MaxMessages = 16;

    /// <summary>Up to this many new connections are published immediately.</summary>
    public const int FewConnections = 40;

    // The value is whether the connection has been published.
    private readonly Dictionary<ClientConnection, bool> known = [];
    private readonly HashSet<UInt128> held = [];
    private readonly HashSet<UInt128> leaving = [];
    private readonly HashSet<UInt128> justLeft = [];
    private ulong series;

    /// <summary>An address has left, and some of its dropped connections are still unpublished.</summary>
    public bool IsLeaving => leaving.Count > 0;

    /// <summary>The last scan found connections that are still unpublished.</summary>
    public bool HasUnpublished { get; private set; }

    /// <summary>Starts a new series, in which all connections are republished.</summary>
    /// <param name="next">Must exceed every earlier series, also those of earlier generations.</param>
    public void StartSeries(ulong next)
    {
        series = next;
        foreach (var one in known.Keys.ToArray()) known[one] = false;
    }

    /// <summary>Clears the state while no peer is listening.</summary>
    public void Forget()
    {
        known.Clear();
        HasUnpublished = false;
        leaving.Clear();
        justLeft.Clear();
    }

    /// <param name="gone">Addresses that this node has released; ignored unless they were tracked.</param>
    public IReadOnlySet<UInt128> Wanted(IEnumerable<UInt128> here, IEnumerable<UInt128> gone)
    {
        justLeft.UnionWith(gone.Where(held.Contains));
        held.Clear();
        held.UnionWith(here);
        justLeft.ExceptWith(held);
        leaving.UnionWith(justLeft);
        leaving.ExceptWith(held);
        return leaving.Count == 0 ? held : held.Union(leaving).ToHashSet();
    }

    /// <summary>Returns the difference between the open and the published connections.</summary>
    /// <param name="isQuick">True between regular scans: publishes only connections seen in two consecutive scans.
    /// Closes can wait, because a needless tickle is harmless.</param>
    public List<ConnectionUpdate> CollectUpdates(IReadOnlySet<ClientConnection> open, bool isQuick = false)
    {
        var updates = new List<ConnectionUpdate>();
        var ended = known.Keys.Where(connection => !open.Contains(connection)).ToList();
        foreach (var one in ended.Where(connection => !known[connection])) known.Remove(one);
        if (!isQuick) Publish(updates, ClientChange.Closed, ended.Where(known.ContainsKey),
            connection => known.Remove(connection));

        var lasting = known.Where(static pair => !pair.Value).Select(static pair => pair.Key).ToList();
        // The kernel still lists the connections of a departed address that were published as dropped.
        var fresh = open.Where(connection =>
            !known.ContainsKey(connection) && (held.Contains(connection.Own) || justLeft.Contains(connection.Own)))
            .Take(MaxConnections - known.Count).ToList();
        foreach (var one in fresh) known.Add(one, false);
        Publish(updates, ClientChange.Cut, known.Keys.Where(IsCut).ToList(), connection => known.Remove(connection));
        if (!isQuick && fresh.Count <= FewConnections) lasting.AddRange(fresh);
        Publish(updates, ClientChange.Opened, lasting.Where(connection => !IsCut(connection)),
            connection => known[connection] = true);
        justLeft.Clear();
        HasUnpublished = known.ContainsValue(false);
        if (!known.Keys.Any(IsCut)) leaving.Clear();
        return updates;
    }

    /// <summary>The messages that hand connections to the next owner of their address, to be reset there.</summary>
    public List<ConnectionUpdate> Cut(IEnumerable<ClientConnection> connections)
    {
        var updates = new List<ConnectionUpdate>();
        Publish(updates, ClientChange.Cut, connections, static _ => { });
        return updates;
    }

    private bool IsCut(ClientConnection one) => leaving.Contains(one.Own);

    private void Publish(List<ConnectionUpdate> updates, ClientChange change, IEnumerable<ClientConnection> all,
        Action<ClientConnection> reported)
    {
        foreach (var family in all.GroupBy(static connection => ClientConnection.IsIPv4(connection.Own)))
        {
            foreach (var some in family.Chunk(ConnectionUpdate.MaxConnections(family.Key)))
            {
                if (updates.Count == MaxMessages) return;
                updates.Add(new ConnectionUpdate(change, series, some));
                foreach (var one in some) reported(one);
            }
        }
    }
}
