using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Asks hosts outside the cluster, to show that this node's network works. It uses ARP or neighbour discovery, which an
/// IP firewall does not filter. Belongs to the prober's thread.
/// </summary>
internal sealed class NeighbourSearch(
    Func<IPAddress, bool> isHostAddress, AddressPeers peers, RouteSocket routes, FrameSocket frames,
    ArpPriority priority)
{
    public static readonly TimeSpan IsolationTime = TimeSpan.FromSeconds(1);

    private const int MaxAsked = 3;

    private readonly Queue<IPAddress> asked = new();
    private IPAddress? responder;
    private IPAddress? overheard;
    private MonotonicTime askedAt;
    private int link;
    private int responderLink;
    private int unanswered;
    private int searches;

    /// <summary>Whether the ARP rate limit has dropped all requests of the last search.</summary>
    public bool WasWithheld { get; private set; }

    /// <summary>Asks the host that responded last, and in turn with it the others while it does not.</summary>
    /// <param name="links">Where clients arrive. The search for other hosts takes them in turn.</param>
    /// <returns>The index of the link if the neighbours have stopped responding; otherwise null.</returns>
    public int? Send(List<NetworkInterface> links, MonotonicTime now)
    {
        if (links.Count == 0) return null;
        var known = Math.Max(0, links.FindIndex(one => one.Index == responderLink));
        var on = links[unanswered % 2 == 0 ? known : (known + 1 + (unanswered / 2)) % links.Count];
        int? isolated = responder is not null && IsWaiting(now) ? on.Index : null;
        var hosts = responder is null ? FindOthers(on).Take(MaxAsked)
            : unanswered % 2 == 0 ? [responder] : FindOthers(on).DefaultIfEmpty(responder).Take(MaxAsked - 1);
        WasWithheld = false;
        foreach (var (turn, host) in hosts.Index())
        {
            if (frames.Send(on.Index, routes.BuildNeighbourRequest(host, on), priority) == FrameSocket.OverBudget)
            {
                WasWithheld = turn == 0;
                // A request that was not sent begins no silence of the known host.
                if (responder is not null && unanswered == 0) return null;
                break;
            }

            if (asked.Count == MaxAsked) asked.Dequeue();
            asked.Enqueue(host);
        }

        if (overheard is not null && asked.Contains(overheard)) overheard = null;
        (link, askedAt, unanswered) = (on.Index, now, unanswered + 1);
        return isolated;
    }

    /// <summary>Whether a response is awaited, so that the frames of all hosts are of interest.</summary>
    public bool IsWaiting(MonotonicTime now) => unanswered > 0 && now - askedAt < IsolationTime;

    /// <returns>Whether it is the response of a neighbour.</returns>
    public bool Note(NeighbourClaim claim)
    {
        if (unanswered == 0 || claim.InterfaceIndex != link || claim.Address.Equals(IPAddress.Any)
            || !isHostAddress(claim.Address) || peers.NodeOf(claim.HardwareText) is not null) return false;
        // A request shows only that this node receives. Its sender is asked next, in case all known hosts have failed.
        if (!claim.IsReply || !asked.Contains(claim.Address))
        {
            overheard = claim.Address;
            return false;
        }

        // If the peer passed for a neighbour, its failure would look like this node's isolation, and get no failover.
        if (!peers.KnowsHardware() || MayBePeer(claim)) return false;
        (responder, responderLink, unanswered) = (claim.Address, link, 0);
        return true;
    }

    // A peer does not report the virtual MAC addresses of its keepalived instances. Redundant routers have one too.
    private bool MayBePeer(NeighbourClaim claim) => HostHardware.IsVirtual(claim.HardwareAddress)
        && !claim.Address.Equals(routes.FindDefaultGateway(claim.Address.AddressFamily, link));

    // The default gateway, and each time other hosts that the kernel knows.
    private IEnumerable<IPAddress> FindOthers(NetworkInterface on)
    {
        var known = routes.ListNeighbours(on.Index, hardware => peers.NodeOf(hardware) is null);
        var first = known.Count == 0 ? 0 : searches = (searches + 1) % known.Count;
        var gateway = routes.FindDefaultGateway(AddressFamily.InterNetwork, on.Index)
            ?? routes.FindDefaultGateway(AddressFamily.InterNetworkV6, on.Index);
        return new[] { gateway, overheard }.OfType<IPAddress>().Concat(known[first..]).Concat(known[..first])
            .Where(host => !host.Equals(responder) && isHostAddress(host)).Distinct();
    }
}
