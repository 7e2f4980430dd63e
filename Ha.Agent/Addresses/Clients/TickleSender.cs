using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Catalog;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Clients;

/// <param name="TickleCount">Tickle ACKs that each client gets.</param>
internal readonly record struct HeldAddress(string Resource, int InterfaceIndex, int TickleCount);

/// <summary>
/// Sends each client a few tickle ACKs at a bounded rate, then allows time for the responses. Call <see
/// cref="Advance"/> at <see cref="Next"/>.
/// </summary>
internal sealed class TickleSender : IDisposable
{
    /// <summary>The number of segments in a burst, after which <see cref="Pause"/> follows.</summary>
    public const int MaxAtOnce = 64;

    private const int MaxNamedAddresses = 3;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);

    // A client's kernel answers such segments twice a second at most.
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(550);

    private readonly PriorityQueue<(ClientConnection To, int Sent), MonotonicTime> due = new();
    private readonly Dictionary<string, Tally> reported = new(StringComparer.Ordinal);
    private readonly TickleSocket socket = new();
    private ResetWitness? witness;
    private MonotonicTime free;
    private MonotonicTime end;
    private int refused;

    public MonotonicTime Next => due.TryPeek(out _, out var next) ? MonotonicTime.Max(next, free) : end;

    /// <summary>Whether all clients have been tickled and have had time to respond.</summary>
    public bool IsOver(MonotonicTime now) => due.Count == 0 && now >= end;

    /// <param name="connections">Must not be empty.</param>
    public void Add(string peer, IReadOnlyList<ClientConnection> connections, MonotonicTime now)
    {
        witness ??= new ResetWitness(connections);
        if (!reported.TryGetValue(peer, out var clients)) reported.Add(peer, clients = new Tally());
        clients.Count += connections.Count;
        foreach (var one in connections)
        {
            clients.Addresses.Add(one.Own);
            due.Enqueue((one, 0), now);
        }
    }

    /// <summary>
    /// Adds clients on this host, or former clients of it. They are not reported, because some are connected to this
    /// node or were reset already; a tickle leaves those intact.
    /// </summary>
    public void AddLocal(IEnumerable<ClientConnection> connections, MonotonicTime now)
    {
        foreach (var connection in connections) due.Enqueue((connection, 0), now);
    }

    /// <param name="held">This node's virtual IPs; no segment is sent from another address.</param>
    /// <returns>Connections whose address has moved on before their last tickle. Its next owner must go on.</returns>
    public List<ClientConnection> Advance(IReadOnlyDictionary<UInt128, HeldAddress> held, MonotonicTime now)
    {
        List<ClientConnection> unfinished = [];
        if (now < free) return unfinished;
        for (var i = 0; i < MaxAtOnce && due.TryPeek(out _, out var at) && at <= now; i++)
        {
            var (to, sent) = due.Dequeue();
            if (!held.TryGetValue(to.Own, out var here))
            {
                unfinished.Add(to);
                continue;
            }

            // Only a firewall's rejection matters: an unreachable client is gone.
            if (socket.Send(to, here.InterfaceIndex) == Errno.OperationNotPermitted) refused++;
            if (sent + 1 < here.TickleCount) due.Enqueue((to, sent + 1), now + Interval);
            end = now + Interval;
        }

        free = now + Pause;
        return unfinished;
    }

    /// <summary>One message for each node whose clients were tickled. Valid once <see cref="IsOver"/>.</summary>
    public IEnumerable<(string Peer, bool IsBlocked, Message Message)> Result()
    {
        var isBlocked = refused > 0 || witness?.SeesNoReset() == true;
        foreach (var (peer, clients) in reported)
        {
            string[] addresses = [.. clients.Addresses.Take(MaxNamedAddresses).Select(ClientConnection.Show)];
            var hasMore = clients.Addresses.Count > addresses.Length;
            yield return (peer, isBlocked, isBlocked
                ? ClientResetMessages.ConnectionResetBlocked(clients.Count, addresses, hasMore, peer)
                : ClientResetMessages.ConnectionsReset(clients.Count, addresses, hasMore, peer));
        }
    }

    public void Dispose()
    {
        witness?.Dispose();
        socket.Dispose();
    }

    private sealed class Tally
    {
        public int Count { get; set; }

        public HashSet<UInt128> Addresses { get; } = [];
    }
}
