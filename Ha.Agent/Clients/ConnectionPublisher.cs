namespace Ha.Agent.Clients;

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
    public bool HasUntold { get; private set; }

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
        HasUntold = false;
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
        var news = new List<ConnectionUpdate>();
        var ended = known.Keys.Where(one => !open.Contains(one)).ToList();
        foreach (var one in ended.Where(one => !known[one])) known.Remove(one);
        if (!isQuick) Publish(news, ClientChange.Closed, ended.Where(known.ContainsKey), one => known.Remove(one));

        var lasting = known.Where(static one => !one.Value).Select(static one => one.Key).ToList();
        // The kernel still lists the connections of a departed address that were published as dropped.
        var fresh = open.Where(one => !known.ContainsKey(one) && (held.Contains(one.Own) || justLeft.Contains(one.Own)))
            .Take(MaxConnections - known.Count).ToList();
        foreach (var one in fresh) known.Add(one, false);
        Publish(news, ClientChange.Cut, known.Keys.Where(IsCut).ToList(), one => known.Remove(one));
        if (!isQuick && fresh.Count <= FewConnections) lasting.AddRange(fresh);
        Publish(news, ClientChange.Opened, lasting.Where(one => !IsCut(one)), one => known[one] = true);
        justLeft.Clear();
        HasUntold = known.ContainsValue(false);
        if (!known.Keys.Any(IsCut)) leaving.Clear();
        return news;
    }

    /// <summary>The messages that hand connections to the next owner of their address, to be reset there.</summary>
    public List<ConnectionUpdate> Cut(IEnumerable<ClientConnection> connections)
    {
        var news = new List<ConnectionUpdate>();
        Publish(news, ClientChange.Cut, connections, static _ => { });
        return news;
    }

    private bool IsCut(ClientConnection one) => leaving.Contains(one.Own);

    private void Publish(List<ConnectionUpdate> news, ClientChange change, IEnumerable<ClientConnection> all,
        Action<ClientConnection> told)
    {
        foreach (var family in all.GroupBy(static one => ClientConnection.IsIPv4(one.Own)))
        {
            foreach (var some in family.Chunk(ConnectionUpdate.MaxConnections(family.Key)))
            {
                if (news.Count == MaxMessages) return;
                news.Add(new ConnectionUpdate(change, series, some));
                foreach (var one in some) told(one);
            }
        }
    }
}
