using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// Finds the virtual IPs that a peer still serves although its heartbeats are lost
/// (docs/internals/partition-handling.md#ownership-of-addresses).
/// </summary>
/// <remarks>
/// Only a response to a probe after the loss counts, or the report of an owner whose heartbeats still arrive. Both
/// expire by themselves, so neither a host that fails with its agent nor a defect of the prober delays a failover.
/// </remarks>
internal sealed class ServedAddresses(EngineOptions options, EngineStep step, NodeTable nodes,
    RunningConfiguration running, LocalResourceSet local, Workload work, StalledPeer stalled, Sightings sightings)
{
    private const int ProbesPerDeadtime = 8;
    private const int ProbesPerResponse = 4;

    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan MaxInterval = TimeSpan.FromMilliseconds(100);
    private static readonly ProbeAddresses Probe = new();

    private readonly Dictionary<string, (Peer Peer, MonotonicTime Until)> responses = new(StringComparer.Ordinal);
    private readonly HashSet<string> served = new(StringComparer.Ordinal);
    private readonly HashSet<string> failing = new(StringComparer.Ordinal);
    private ulong seenServing;
    private MonotonicTime nextProbeAt = MonotonicTime.Never;

    /// <summary>Whether a node that is not a member serves a virtual IP.</summary>
    public bool Any => served.Count > 0;

    /// <summary>Whether requests fail through an address in doubt, although it accepts connections.</summary>
    public bool AnyFails => failing.Count > 0;

    public MonotonicTime NextDeadline => nextProbeAt;

    private TimeSpan Interval =>
        new(Math.Clamp(options.Deadtime.Ticks / ProbesPerDeadtime, MinInterval.Ticks, MaxInterval.Ticks));

    public bool Contains(ResourceGroup group) => Any && group.Resources.Any(vip => served.Contains(vip.Id));

    /// <summary>Whether a peer has served an address since it was last a member, and serves none now.</summary>
    public bool HasStopped(Peer peer) => (seenServing & NodeTable.Bit(peer.Index)) != 0 && !Any;

    public void Note(AddressServed response) => Note(response.Resource, response.Node, response.Validity);

    public void Note(RequestsFailed failed)
    {
        if (IsInDoubt(failed.Resource)) failing.Add(failed.Resource);
    }

    /// <summary>This node has sent no probe during its own stall.</summary>
    public void DiscountStall(TimeSpan gap)
    {
        foreach (var (resource, (peer, until)) in responses.ToList()) responses[resource] = (peer, until + gap);
    }

    /// <summary>Call in every step, before a plan. It allocates nothing while no result changes.</summary>
    public void Advance()
    {
        foreach (var peer in nodes.Peers)
        {
            if (nodes.IsMember(peer)) seenServing &= ~NodeTable.Bit(peer.Index);
        }

        if (!IsAnyInDoubt())
        {
            nextProbeAt = MonotonicTime.Never;
            responses.Clear();
            failing.Clear();
        }
        else if (nextProbeAt == MonotonicTime.Never || step.At >= nextProbeAt)
        {
            if (nextProbeAt == MonotonicTime.Never) AdoptSightings();
            nextProbeAt = step.At + Interval;
            step.Effects.Add(Probe);
        }

        if (!Any && nextProbeAt == MonotonicTime.Never) return;
        foreach (var resource in running.Active.ObservedAddresses) Review(resource);
        served.RemoveWhere(resource => !running.Active.ObservedAddresses.Contains(resource));
    }

    private void Review(string resource)
    {
        var responds = responses.TryGetValue(resource, out var last) && step.At < last.Until;
        var owner = responds ? last.Peer : PeerWithClients(resource);
        var isServed = owner is { State: not NodeState.Left } && IsInDoubt(resource) && !nodes.IsMember(owner)
            && !(responds ? IsImpaired(owner, resource) : sightings.IsUnready(owner, resource));
        if (isServed) seenServing |= NodeTable.Bit(owner!.Index);
        if (isServed ? !served.Add(resource) : !served.Remove(resource)) return;
        if (!isServed && last.Peer is { IsAlive: false } or { State: NodeState.HalfConnected })
            step.NoteCause(NodeMessages.NodeUnreachableCause([last.Peer.Name]));
        step.RequestPlan();
        step.RequestSnapshot();
    }

    private Peer? PeerWithClients(string resource)
    {
        foreach (var peer in nodes.Peers)
        {
            if (sightings.ReportsClients(peer, resource)) return peer;
        }

        return null;
    }

    private void Note(string resource, string? node, TimeSpan validity = default)
    {
        if (nextProbeAt == MonotonicTime.Never || running.Active.Find(resource) is not { } vip) return;
        var until = step.At + (validity > Interval * ProbesPerResponse ? validity : Interval * ProbesPerResponse);
        foreach (var peer in nodes.Peers)
        {
            // An unknown host is a stranger, unless a peer may have its MAC address.
            if (node is null ? !HasContact(peer) && (peer.Hardware.IsEmpty || vip.Parameters.ContainsKey("mac"))
                : node == peer.Name) responses[resource] = (peer, until);
        }
    }

    // An address that this node has just left to a lost peer must not start again before the first response.
    private void AdoptSightings()
    {
        foreach (var seen in sightings.Latest)
        {
            if (seen.Address == Sight.Served && nodes.Find(nodes.IndexOf(seen.Node)) is { } peer
                && !nodes.IsMember(peer)) Note(seen.Resource, seen.Node);
        }
    }

    // A kernel accepts connections for a hung service, and without a route to the gateway or the backend servers.
    // A node without its own address cannot connect, so its failures say nothing about the service.
    private bool IsImpaired(Peer peer, string resource) => sightings.IsUnready(peer, resource)
        || ((stalled.IsServiceHung || failing.Contains(resource)) && !sightings.LacksOwnAddress(resource));

    private bool IsAnyInDoubt()
    {
        var isAnyLost = false;
        foreach (var peer in nodes.Peers) isAnyLost |= peer.State != NodeState.Left && !HasContact(peer);
        // VRRP elects the owner while a peer runs keepalived.
        if (!isAnyLost || !running.Active.Vrrp.IsEmpty) return false;
        foreach (var resource in running.Active.ObservedAddresses)
        {
            if (IsInDoubt(resource)) return true;
        }

        return false;
    }

    // Neither this node nor a peer in contact has it.
    private bool IsInDoubt(string resource)
    {
        if (local.Find(resource) is not { MayRun: false } here || here.Phase.IsClaim()) return false;
        foreach (var peer in nodes.Peers)
        {
            if (HasContact(peer) && peer.Report?.MayServe(resource) == true) return false;
        }

        return true;
    }

    private bool HasContact(Peer peer) =>
        peer is { Product: NodeProduct.Heartbeat, IsAlive: true } || peer.HasContact(step.At, work.MaxDeadtime);
}
