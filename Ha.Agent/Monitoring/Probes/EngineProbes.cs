using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.Routing;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Carries out <see cref="ProbeHost"/> and <see cref="ProbeAddresses"/>. A peer is asked on a port of its service,
/// because a network may answer ARP for a failed host. Belongs to the prober's thread.
/// </summary>
internal sealed class EngineProbes : IDisposable
{
    /// <summary>The virtual IPs of one request. More of them take turns.</summary>
    private const int MaxAddresses = 64;

    /// <summary>Shorter than the time for which the engine counts a response.</summary>
    private static readonly TimeSpan SearchInterval = TimeSpan.FromMilliseconds(300);

    /// <summary>After this time without a segment, a firewall may have closed the port to this node.</summary>
    private static readonly TimeSpan PortValidity = TimeSpan.FromSeconds(4);

    private readonly NodeView view;
    private readonly ProbeMap map;
    private readonly ProbeWire wire;
    private readonly RouteSocket routes;
    private readonly Func<IReadOnlyList<ManagedAddress>> managed;
    private readonly Action isolated;
    private (ProbedAddress Vip, UInt128 Target)? awaited;
    private ProbedAddress? connected;
    private bool isAgentSilent;
    private bool hasUnansweredRequest;
    private int next;

    /// <param name="isolated">Called after <see cref="ManagedAddress.IsolatedUntil"/> has changed.</param>
    public EngineProbes(NodeView view, ProbeMap map, ProbeWire wire, RouteSocket routes,
        Func<IReadOnlyList<ManagedAddress>> managed, Action isolated)
    {
        (this.view, this.map, this.wire, this.routes) = (view, map, wire, routes);
        (this.managed, this.isolated) = (managed, isolated);
        Neighbours = map.NewSearch(ArpPriority.Probe);
        Connections = new(NoteProcess);
    }

    public NeighbourSearch Neighbours { get; }

    public ServiceConnections Connections { get; }

    public void Send(ProbeHost probe, MonotonicTime now)
    {
        var vip = map.Find(probe.Resource);
        if (probe.Aim == ProbeAim.Neighbour)
            AskNeighbours(vip is null ? Uplinks(probe.Resource) : [vip.Link.Device], now);
        else if (vip is { IsHeld: false }) AskHolder(vip, probe.Aim, now);
    }

    public void AskAddresses(MonotonicTime now)
    {
        for (var i = 0; i < Math.Min(map.Addresses.Count, MaxAddresses); i++)
        {
            if (map.Addresses[next = (next + 1) % map.Addresses.Count] is { IsHeld: false } vip) Ask(vip, now);
        }
    }

    /// <param name="isServed">Whether the reply shows that a client would be served.</param>
    public void NoteSegment(in SentProbe probe, in CapturedFrame reply, bool isServed)
    {
        if (probe.Purpose == ProbePurpose.Process && reply.IsAcceptance) Connections.NoteAcceptance();
        if (probe.Purpose is ProbePurpose.Kernel or ProbePurpose.Process) Report(ProbeAim.Host);
        if (probe.Purpose == ProbePurpose.Served && isServed)
        {
            view.Post(new AddressServed(
                probe.Vip.Resource, map.NodeOf(reply.Hardware) ?? map.NodeOf(probe.Hardware) ?? probe.Copy.Peer.Node));
        }
    }

    /// <summary>Takes an ARP reply or neighbour advertisement, after <see cref="ProbeRounds"/> has.</summary>
    public void NoteReply(in CapturedFrame reply, MonotonicTime now)
    {
        // A router with proxy ARP answers for a failed node too.
        var node = map.NodeOf(reply.Hardware);
        if (awaited is var (asked, target) && (asked.Link.Device.Index, target) == (reply.Link, reply.Source)
            && (node is not null || reply.Hardware == asked.VirtualMac))
        {
            awaited = null;
            Report(ProbeAim.Host);
        }

        if (map.Find(reply.Source) is not { } vip || now >= vip.SoughtUntil || vip.Link.Device.Index != reply.Link)
            return;
        var copy = vip.Resolved;
        foreach (var peers in vip.Copies)
        {
            if (peers.IsProbed && vip.HardwareOf(peers) == reply.Hardware) copy = peers;
        }

        if (copy == vip.Resolved) wire.Connect(vip, copy, ProbePurpose.Served, others: 2);
        if (!vip.ReliesOnArp(copy) || (node is null && map.KnowsHardware && reply.Hardware != vip.VirtualMac)) return;
        view.Post(new AddressServed(vip.Resource, node ?? copy.Peer.Node)
        {
            // The rate limit can hold back the next request for its whole window.
            Validity = ArpBudget.Window + SearchInterval,
        });
    }

    public void Dispose() => Connections.Dispose();

    private static bool IsRecent(MonotonicTime at, MonotonicTime now) =>
        now - at < ProbeSeries.Round * ProbeSeries.MaxMisses;

    private void Ask(ProbedAddress vip, MonotonicTime now)
    {
        var (isServed, isResolvedAsked) = (false, false);
        foreach (var copy in vip.Copies)
        {
            if (!copy.IsProbed) continue;
            isResolvedAsked |= vip.HardwareOf(copy) == vip.Resolved.Peer.Hardware;
            if (!copy.Peer.IsUnresolved) isServed |= Ask(vip, copy, now);
        }

        if (!isResolvedAsked && now - vip.ResolvedAt < ProbeSeries.Validity) Ask(vip, vip.Resolved, now);
        // The address may be on a host that this node has never met.
        if (isServed || now < vip.NextSearchAt || !wire.Resolve(vip.Link, vip.Address, hardware: 0)) return;
        vip.SoughtUntil = vip.NextSearchAt = now + SearchInterval;
    }

    private bool Ask(ProbedAddress vip, AddressCopy copy, MonotonicTime now)
    {
        var isServed = IsRecent(copy.Address.SegmentAt, now);
        wire.Connect(vip, copy, ProbePurpose.Served, others: isServed ? 0 : 1);
        return isServed;
    }

    private void AskHolder(ProbedAddress vip, ProbeAim aim, MonotonicTime now)
    {
        (awaited, isAgentSilent) = (null, aim == ProbeAim.Service);
        var holder = HolderOf(vip);
        var served = vip.HasPorts || !isAgentSilent ? vip : FindPortsOn(holder.Peer.Node) ?? vip;
        var copy = HolderOf(served);
        if (isAgentSilent && served.HasPorts) OpenConnection(served, copy, now);
        var purpose = isAgentSilent ? ProbePurpose.Process : ProbePurpose.Kernel;
        if (wire.Connect(served, copy, purpose, others: 0) && now - copy.Address.SegmentAt < PortValidity) return;

        // OVN takes a solicitation of the virtual IP for a claim, so another address of the peer is asked for.
        var isOwn = !ClientConnection.IsIPv4(vip.Address) && holder.Peer.Address != 0;
        awaited = (vip, isOwn ? holder.Peer.Address : vip.Address);
        var hardware = holder.IsHolder && vip.VirtualMac == 0 ? holder.Peer.Hardware : 0;
        if (wire.Resolve(vip.Link, awaited.Value.Target, hardware)) hasUnansweredRequest = true;
        else if (!hasUnansweredRequest && holder.Peer.Resolution.Misses == 0) view.Post(new ProbeWithheld());
    }

    private static AddressCopy HolderOf(ProbedAddress vip) =>
        vip.Copies.Find(static copy => copy.IsHolder) ?? (vip.Copies is [var only] ? only : vip.Resolved);

    private ProbedAddress? FindPortsOn(string? node) =>
        map.Addresses.Find(other => other is { HasPorts: true, IsHeld: false }
            && HolderOf(other) is { IsHolder: true } holder && holder.Peer.Node == node);

    // A node that drains has the address too, and reaches itself unless its own connections are redirected.
    private void OpenConnection(ProbedAddress vip, AddressCopy copy, MonotonicTime now)
    {
        if (vip.Local is not ({ Phase: AddressPhase.Absent }
            or { Phase: AddressPhase.Draining, Left.IsRedirected: true })) return;
        var address = ClientConnection.AddressOf(vip.Address);
        if (address.IsIPv6LinkLocal) address.ScopeId = vip.Link.Device.Index;
        connected = vip;
        Connections.Open(new(address, copy.Address.Port == 0 ? vip.Ports[0] : copy.Address.Port), now);
    }

    // After an early takeover, this node itself answers the connections that are still open.
    private void NoteProcess()
    {
        if (connected is { IsHeld: true }) return;
        Report(new AddressPeers(view.Cluster).HasFailedService() ? ProbeAim.Host : ProbeAim.Service);
    }

    private void AskNeighbours(List<NetworkInterface> links, MonotonicTime now)
    {
        // A link without a carrier shows its loss by itself.
        links = [.. links.Select(link => routes.FindInterface(link.Index)).OfType<NetworkInterface>()
            .Where(static link => link.IsShared)];
        if (Neighbours.Send(links, now) is not { } silent) return;
        foreach (var vip in managed().Where(vip => vip.IsServing && vip.PlaceIndex == silent))
            vip.IsolatedUntil = now + NeighbourSearch.IsolationTime;
        isolated();
    }

    // The clients of a routed address arrive through the BGP neighbours or the default gateway.
    private List<NetworkInterface> Uplinks(string resource)
    {
        var active = view.Configuration();
        IEnumerable<IPAddress> routers = active.Find(resource)?.AddressKind switch
        {
            AddressKind.Bgp => NodeRouting.Of(active, view.Node)?.Neighbors
                .Select(static neighbor => IPAddress.Parse(neighbor.Address)) ?? [],
            AddressKind.Cloud or AddressKind.External => [RouteSocket.FarFour, RouteSocket.FarSix],
            AddressKind.Link or null => [],
        };
        return
        [
            .. routers.Select(router => routes.FindRoute(router)?.InterfaceIndex).OfType<int>().Distinct()
                .Select(routes.FindInterface).OfType<NetworkInterface>(),
        ];
    }

    private void Report(ProbeAim by)
    {
        hasUnansweredRequest = false;
        view.Post(new ProbeAnswered(by));
        if (!isAgentSilent) return;
        var until = LoopClocks.Monotonic + view.Configuration().StallTolerance.Configured;
        foreach (var vip in managed().Where(static vip => vip.Phase != AddressPhase.Held)) vip.PeerLeaseUntil = until;
    }
}
