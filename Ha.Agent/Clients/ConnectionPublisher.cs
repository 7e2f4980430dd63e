using Ha.Agent.Netlink;

namespace Ha.Agent.Clients;

/// <summary>
/// What this node has told the others of the connections to its virtual IPs. Each look at the kernel's table yields
/// what is to be told now: changes only, and no more than <see cref="MaxMessages"/> messages; the rest comes after the
/// next look. Of many new connections only those are told that last until the next look: a stream of short ones, on
/// which nobody waits for long, costs the heartbeat nothing.
/// </summary>
/// <remarks>
/// Before each look ask <see cref="Wanted"/> for the addresses to look for. <see cref="BeginAnew"/> when somebody may
/// listen who has not heard what was told before.
/// </remarks>
internal sealed class ConnectionPublisher
{
    /// <summary>So many connections of a node are known to the others.</summary>
    public const int MaxConnections = 8192;

    /// <summary>Messages after one look.</summary>
    public const int MaxMessages = 16;

    /// <summary>So many new connections are told at once.</summary>
    public const int FewConnections = 40;

    // Whether they were told.
    private readonly Dictionary<ClientConnection, bool> known = [];
    private readonly HashSet<UInt128> held = [];
    private readonly HashSet<UInt128> leaving = [];
    private readonly HashSet<UInt128> justLeft = [];
    private ulong series;

    /// <summary>An address has left, and what is cut off is not all told yet.</summary>
    public bool IsLeaving => leaving.Count > 0;

    /// <summary>The last look found connections that are not told yet.</summary>
    public bool HasUntold { get; private set; }

    /// <summary>Everything is told again.</summary>
    /// <param name="next">Greater than all before, also than those of earlier lives.</param>
    public void BeginAnew(ulong next)
    {
        series = next;
        foreach (var one in known.Keys.ToArray()) known[one] = false;
    }

    /// <summary>Nobody listens.</summary>
    public void Forget()
    {
        known.Clear();
        HasUntold = false;
        leaving.Clear();
        justLeft.Clear();
    }

    /// <summary>The addresses whose connections are to be looked for.</summary>
    /// <param name="here">Those that this node holds.</param>
    /// <param name="gone">Those that it does not hold any more; of no interest when they were not watched.</param>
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

    /// <summary>Compares what is open with what was told.</summary>
    /// <param name="open">The connections to the wanted addresses.</param>
    /// <param name="isQuick">
    /// True between the regular looks: only connections that have lasted from one look to the next are told. The end of
    /// a connection can wait, because a needless tickle does no harm.
    /// </param>
    /// <returns>What is to be told.</returns>
    public List<ConnectionUpdate> Look(IReadOnlySet<ClientConnection> open, bool isQuick = false)
    {
        var news = new List<ConnectionUpdate>();
        var ended = known.Keys.Where(one => !open.Contains(one)).ToList();
        foreach (var one in ended.Where(one => !known[one])) known.Remove(one);
        if (!isQuick) Say(news, ClientChange.Closed, ended.Where(known.ContainsKey), one => known.Remove(one));

        var lasting = known.Where(static one => !one.Value).Select(static one => one.Key).ToList();
        // Of an address that has gone those that were told as cut are still open to the kernel here.
        var fresh = open.Where(one => !known.ContainsKey(one) && (held.Contains(one.Own) || justLeft.Contains(one.Own)))
            .Take(MaxConnections - known.Count).ToList();
        foreach (var one in fresh) known.Add(one, false);
        Say(news, ClientChange.Cut, known.Keys.Where(IsCut).ToList(), one => known.Remove(one));
        if (!isQuick && fresh.Count <= FewConnections) lasting.AddRange(fresh);
        Say(news, ClientChange.Opened, lasting.Where(one => !IsCut(one)), one => known[one] = true);
        justLeft.Clear();
        HasUntold = known.ContainsValue(false);
        if (!known.Keys.Any(IsCut)) leaving.Clear();
        return news;
    }

    /// <summary>The messages that hand connections to the next owner of their address, to be reset there.</summary>
    public List<ConnectionUpdate> Cut(IEnumerable<ClientConnection> connections)
    {
        var news = new List<ConnectionUpdate>();
        Say(news, ClientChange.Cut, connections, static _ => { });
        return news;
    }

    private bool IsCut(ClientConnection one) => leaving.Contains(one.Own);

    private void Say(List<ConnectionUpdate> news, ClientChange change, IEnumerable<ClientConnection> all,
        Action<ClientConnection> told)
    {
        foreach (var family in all.GroupBy(static one => ClientConnection.IsFour(one.Own)))
        {
            foreach (var some in family.Chunk(ConnectionUpdate.Most(family.Key)))
            {
                if (news.Count == MaxMessages) return;
                news.Add(new ConnectionUpdate(change, series, some));
                foreach (var one in some) told(one);
            }
        }
    }
}
