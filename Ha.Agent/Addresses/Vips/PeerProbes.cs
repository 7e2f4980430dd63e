using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.Routing;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Carries out <see cref="ProbeHost"/>. The peer is asked on a port of its service, because a network may answer ARP
/// for a failed host. Belongs to the keeper's thread, except for <see cref="Request"/>.
/// </summary>
internal sealed class PeerProbes : IDisposable
{
    private readonly ManagedAddresses addresses;
    private readonly KeeperCallbacks callbacks;
    private readonly RouteSocket routes;
    private readonly FrameSocket frames;
    private readonly VirtualIpResource resource;
    private readonly NeighbourProbes neighbours;
    private readonly ProbeHost?[] requested = new ProbeHost?[3];
    private (ManagedAddress Vip, IPAddress Target, int Link)? awaited;
    private IPEndPoint? reached;
    private bool isAgentSilent;
    private bool hasUnansweredRequest;

    public PeerProbes(ManagedAddresses addresses, KeeperCallbacks callbacks, RouteSocket routes, FrameSocket frames,
        VirtualIpResource resource)
    {
        (this.addresses, this.callbacks, this.routes) = (addresses, callbacks, routes);
        (this.frames, this.resource) = (frames, resource);
        neighbours = new(addresses, callbacks, routes, frames);
        Connections = new(NoteAnswer);
    }

    public LivenessConnections Connections { get; }

    /// <summary>Any thread. A request with the same aim that has not been sent yet is replaced.</summary>
    public void Request(ProbeHost probe) => Volatile.Write(ref requested[(int)probe.Aim], probe);

    public void Advance(MonotonicTime now)
    {
        for (var aim = 0; aim < requested.Length; aim++)
        {
            if (Interlocked.Exchange(ref requested[aim], null) is { } probe) Send(probe, now);
        }

        Connections.Advance(now);
    }

    /// <summary>Whether a frame of the host with this address may be a response.</summary>
    public bool Awaits(ReadOnlyMemory<byte> address) => neighbours.IsWaiting(LoopClocks.Monotonic)
        || awaited?.Target.Equals(new IPAddress(address.Span)) == true;

    public void Note(NeighbourClaim claim)
    {
        neighbours.Note(claim);
        // A router with proxy ARP answers for a failed node too.
        if (awaited is not var (vip, target, link) || claim.InterfaceIndex != link || !target.Equals(claim.Address)
            || (callbacks.Peers.NodeOf(claim.HardwareText) is null
                && vip.Settings.Mac?.Bytes.SequenceEqual(claim.HardwareAddress) != true)) return;
        awaited = null;
        Report(ProbeAim.Host);
    }

    public void Dispose() => Connections.Dispose();

    // A node that drains has the address too, and reaches itself unless its own connections are redirected.
    private bool LeadsToPeer(IPEndPoint port) =>
        Array.Find(addresses.All, vip => vip.Settings.Address.Equals(port.Address))
            is { Phase: AddressPhase.Absent } or { Phase: AddressPhase.Draining, Left.IsRedirected: true };

    private void Send(ProbeHost probe, MonotonicTime now)
    {
        if (Array.Find(addresses.All, vip => vip.Resource == probe.Resource) is not { } vip) return;
        var link = resource.FindPlacement(vip).Link;
        if (probe.Aim == ProbeAim.Neighbour) neighbours.Send(link is { IsShared: true } ? [link] : Uplinks(vip), now);
        else if (link is { IsShared: true }) AskPeer(probe, vip, link, now);
    }

    // The clients of a routed address arrive through the BGP neighbours or the default gateway.
    private List<NetworkInterface> Uplinks(ManagedAddress vip)
    {
        var active = callbacks.Configuration();
        IEnumerable<IPAddress> routers = active.Find(vip.Resource)?.AddressKind switch
        {
            AddressKind.Bgp => NodeRouting.Of(active, callbacks.Peers.Cluster()?.Node ?? "")?.Neighbors
                .Select(static neighbor => IPAddress.Parse(neighbor.Address)) ?? [],
            AddressKind.Cloud or AddressKind.External => [RouteSocket.FarFour, RouteSocket.FarSix],
            AddressKind.Link or null => [],
        };
        return
        [
            .. routers.Select(router => routes.FindRoute(router)?.InterfaceIndex).OfType<int>().Distinct()
                .Select(routes.FindInterface).OfType<NetworkInterface>().Where(static link => link.IsShared),
        ];
    }

    private void AskPeer(ProbeHost probe, ManagedAddress vip, NetworkInterface link, MonotonicTime now)
    {
        (awaited, isAgentSilent) = (null, probe.Aim == ProbeAim.Service);
        // A firewall may close the port to this node, so its silence counts only once it has responded.
        if (callbacks.Peers.ServedPorts().FirstOrDefault(LeadsToPeer) is { } port
            && Connections.TryOpen(port, probe.Aim, now) && port.Equals(reached)) return;
        if (vip.Phase is AddressPhase.Absent or AddressPhase.Draining) Solicit(vip, link);
    }

    private void Solicit(ManagedAddress vip, NetworkInterface link)
    {
        var (target, hardware) = (vip.Settings.Address, vip.Reported?.Hardware ?? "");
        // OVN takes a solicitation of the virtual IP for a claim, so another address of the peer is asked for.
        if (target.AddressFamily == AddressFamily.InterNetworkV6)
            target = routes.ListNeighbours(link.Index, hardware.Equals).Find(addresses.IsHostAddress) ?? target;
        var frame = routes.BuildNeighbourRequest(target, link);
        // Most switches answer only broadcasts from their cache.
        if (callbacks.Peers.NodeOf(hardware) is not null)
            Convert.FromHexString(hardware.Replace(":", "", StringComparison.Ordinal)).CopyTo(frame, 0);
        awaited = (vip, target, link.Index);
        if (frames.Send(link.Index, frame, ArpPriority.Repeat) != FrameSocket.OverBudget) hasUnansweredRequest = true;
        else if (!hasUnansweredRequest) callbacks.Post(new ProbeWithheld());
    }

    private void NoteAnswer(IPEndPoint port, ProbeAim by)
    {
        if (!LeadsToPeer(port)) return;
        reached = port;
        Report(callbacks.Peers.HasFailedService() ? ProbeAim.Host : by);
    }

    private void Report(ProbeAim by)
    {
        hasUnansweredRequest = false;
        callbacks.Post(new ProbeAnswered(by));
        if (!isAgentSilent) return;
        var until = LoopClocks.Monotonic + callbacks.Configuration().StallTolerance.Configured;
        foreach (var vip in addresses.All.Where(static vip => vip.Phase != AddressPhase.Held))
            vip.PeerLeaseUntil = until;
    }
}
