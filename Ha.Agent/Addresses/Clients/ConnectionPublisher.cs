using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Addresses.Clients;

/// <summary>The connections to this node's virtual IPs that its peers know. Only changes are sent.</summary>
internal sealed class ConnectionPublisher(ConnectionChannel channel)
{
    private readonly HashSet<ClientConnection> published = [];
    private volatile bool isOverLimit;

    public int Count => published.Count;

    /// <summary>Any thread: whether the last listing had more connections than are published.</summary>
    public bool IsOverLimit => isOverLimit;

    public bool Contains(ClientConnection connection) => published.Contains(connection);

    public void StartSeries(ulong next) => channel.StartSeries(next, published);

    public void Add(IEnumerable<ClientConnection> opened) => channel.Publish(ClientChange.Opened,
        [.. opened.Where(connection => Count < ClientConnection.MaxPerNode && published.Add(connection))]);

    /// <summary>Publishes the end of the connections that a listing lacks, or whose address has left.</summary>
    /// <returns>The latter, which their clients still consider open.</returns>
    public List<ClientConnection> Remove(IReadOnlySet<ClientConnection> listed, IReadOnlySet<UInt128> left)
    {
        List<ClientConnection> closed = [.. published.Where(connection => !listed.Contains(connection))];
        List<ClientConnection> cut = left.Count == 0 ? [] : [.. listed.Where(open => left.Contains(open.Own))];
        published.ExceptWith(closed.Concat(cut));
        channel.Publish(ClientChange.Closed, closed);
        channel.Publish(ClientChange.Cut, cut);
        isOverLimit = listed.Count - cut.Count > ClientConnection.MaxPerNode;
        return cut;
    }
}
