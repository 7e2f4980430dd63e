using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.Vrrp;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Roles;
using Ha.Core.Primitives;
using Ha.Core.Scheduling;

namespace Ha.Agent.Addresses.Vrrp;

/// <summary>
/// Speaks VRRP with a peer that still runs keepalived (docs/getting-started/migrating-from-keepalived.md). It reports
/// the winner of each election to the engine, and holds back the stop of a virtual IP until keepalived has taken it.
/// While the peer is a member, the cluster decides alone; the coordinator then turns the bridge off, which closes its
/// sockets.
/// </summary>
internal sealed class VrrpBridge : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan IdleInterval = TimeSpan.FromHours(1);

    /// <summary>Limits the share of a CPU that a flood of packets can take.</summary>
    private static readonly TimeSpan MinTurnGap = TimeSpan.FromMilliseconds(2);

    /// <summary>
    /// Long enough for a joining node to stop its keepalived, and for a leaving node to stop its agent.
    /// </summary>
    private static readonly TimeSpan SwitchOffDelay = TimeSpan.FromSeconds(10);

    private readonly NodeView view;
    private readonly VirtualIpKeeper keeper;
    private readonly Func<OperatorCommand, bool> execute;
    private readonly Action switchOff;
    private readonly OnDemandThread thread;
    private readonly ConcurrentQueue<(string Resource, Action Stop)> requested = new();
    private readonly Dictionary<string, BridgedGroup> groups = new(StringComparer.Ordinal);
    private RouteSocket? routes;
    private MonotonicTime? switchOffAt;
    private MonotonicTime lastTurn;

    /// <param name="switchOff">Turns the bridge off in the cluster configuration. Must not block.</param>
    public VrrpBridge(NodeView view, VirtualIpKeeper keeper, Func<OperatorCommand, bool> execute, Action switchOff)
    {
        (this.view, this.keeper, this.execute, this.switchOff) = (view, keeper, execute, switchOff);
        thread = new("vrrp", Turn, view.Warn);
    }

    public ImmutableArray<ServiceFinding> Findings { get; private set; } = [];

    /// <summary>Loop: there is a new snapshot.</summary>
    public void Observe()
    {
        if (thread.IsStarted || !view.Configuration().Vrrp.IsEmpty) thread.Wake();
    }

    /// <summary>Whether keepalived may also claim a virtual IP.</summary>
    public bool Shares(string resource) => thread.IsStarted && view.Configuration() is { Vrrp.IsEmpty: false } active
        && view.Cluster()?.View is not { Members.Length: > 1 }
        && active.Vrrp.Any(instance => ReferenceEquals(active.GroupNamed(instance.Group), active.GroupOf(resource)));

    /// <summary>Loop: calls <paramref name="stop"/> once keepalived has the virtual IP, or has not responded.</summary>
    public void HandOver(string resource, Action stop)
    {
        requested.Enqueue((resource, stop));
        thread.Wake();
    }

    public void Dispose()
    {
        thread.Dispose();
        foreach (var link in groups.Values.SelectMany(static group => group.Links)) link.Dispose();
        routes?.Dispose();
        routes = null;
    }

    private static bool IsSame(VrrpInstance left, VrrpInstance right) =>
        left.Addresses.SequenceEqual(right.Addresses) && left == right with { Addresses = left.Addresses };

    private TimeSpan Turn()
    {
        if (LoopClocks.Monotonic < lastTurn + MinTurnGap) Thread.Sleep(MinTurnGap);
        var (configuration, now) = (view.Configuration(), lastTurn = LoopClocks.Monotonic);
        if (view.Cluster() is not { } cluster) return PollInterval;
        Configure(configuration);
        while (requested.TryDequeue(out var request))
        {
            if (groups.TryGetValue(configuration.GroupOf(request.Resource)?.Id ?? "", out var group))
                group.HandOver(request.Stop, now);
            else request.Stop();
        }

        foreach (var (id, group) in groups) Advance(id, group, cluster, now);
        SwitchOffWhenComplete(configuration, cluster, now);
        var links = groups.Values.SelectMany(static group => group.Links).ToList();
        Findings = [.. links.Select(static link => link.FindProblem()).OfType<ServiceFinding>()];
        thread.Descriptors = [.. links.Select(static link => link.Descriptor)];
        return configuration.Vrrp.IsEmpty ? IdleInterval
            : links.Select(static link => link.Router.NextDeadline).Append(now + PollInterval).Min() - now;
    }

    private void Configure(ActiveConfiguration configuration)
    {
        var wanted = configuration.Vrrp.Where(instance => instance.Node == view.Node)
            .ToLookup(instance => configuration.GroupNamed(instance.Group)!.Id, StringComparer.Ordinal);
        foreach (var (id, group) in groups)
        {
            if (wanted[id].Count() == group.Links.Count
                && wanted[id].Zip(group.Links).All(static pair => IsSame(pair.First, pair.Second.Instance))) continue;
            group.Release();
            group.Links.ForEach(static link => link.Dispose());
            groups.Remove(id);
        }

        // A router begins as the master if the probes have found its addresses here.
        foreach (var instances in wanted.Where(group => !groups.ContainsKey(group.Key) && group.All(IsProbed)))
            groups[instances.Key] =
                new([.. instances.Select(other => new RouterLink(other, Holds(other), routes ??= new()))]);
    }

    private void Advance(string id, BridgedGroup group, ClusterSnapshot cluster, MonotonicTime now)
    {
        var standing = NodeStanding.Of(view.Configuration(), id, cluster);
        var local = cluster.Nodes.First(static node => node.IsLocal);
        var isReady = local is { State: NodeState.Online, Mode: NodeMode.Active } && !cluster.Maintenance
            && standing is { IsKnown: true, IsBanned: false };
        foreach (var link in group.Links)
        {
            var holds = Holds(link.Instance);
            var facts = new RouterFacts(holds, isReady, standing.IsBanned ? 1 : standing.Lower(link.Instance.Priority))
            {
                IsCutOff = cluster.Groups.Any(state => state.Id == id && RoleTracker.LacksLink(state, view.Node)),
                // In maintenance mode the engine stops nothing, so an owner must not lose the election.
                IsOverridden = cluster.View is { Members.Length: > 1 } || (holds && cluster.Maintenance),
            };
            var (wasClaimed, hasAdvertised) = link.Advance(facts, now);
            if (wasClaimed) keeper.Announce(AddressesOf(link.Instance));
            // keepalived advertises from the virtual MAC address, which corrects the port that a switch has learned.
            if (hasAdvertised && link.Router.State == RouterState.Master)
                keeper.ClaimVirtualMacs(AddressesOf(link.Instance));
        }

        ReportOwner(id, group, cluster, now);
        if (!group.HasPendingStops || group.Links.Exists(static link => link.Router.IsResigning)) return;
        if (group.Has(RouterState.Master))
        {
            view.Report(
                EventKind.VrrpChanged, EventSeverity.Warning, id, VrrpMessages.VrrpHandoverUnanswered(view.Node, id));
            if (local.Mode == NodeMode.Standby) CancelStandby();
        }

        group.Release();
    }

    private void ReportOwner(string id, BridgedGroup group, ClusterSnapshot cluster, MonotonicTime now)
    {
        var owner = group.OwnerAt(now);
        if (owner == group.Reported || !view.Post(new VrrpElected(id, owner))) return;
        group.Reported = owner;
        if (owner == VrrpOwner.None || cluster.View is { Members.Length: > 1 }) return;
        var master = cluster.Nodes.First(node => node.IsLocal == (owner == VrrpOwner.Local)).Name;
        view.Report(
            EventKind.VrrpChanged, EventSeverity.Info, id, VrrpMessages.VrrpMasterChanged(view.Node, id, master));
    }

    // The stop cannot be withdrawn, but the engine then starts the group again at once.
    private void CancelStandby()
    {
        execute(new()
        {
            Id = Guid.NewGuid().ToString("N"), Kind = CommandKind.Online, Node = view.Node, Actor = "VRRP bridge",
            Reason = "keepalived did not take over",
        });
        SpinWait.SpinUntil(() => view.Cluster()!.Nodes.All(static node => node.Mode == NodeMode.Active), PollInterval);
    }

    private void SwitchOffWhenComplete(ActiveConfiguration configuration, ClusterSnapshot cluster, MonotonicTime now)
    {
        var isComplete = !configuration.Vrrp.IsEmpty && cluster.View?.Coordinator == view.Node
            && cluster.Nodes.All(static node => node is { State: NodeState.Online, Product: NodeProduct.HaAppliance });
        switchOffAt = isComplete ? switchOffAt ?? now + SwitchOffDelay : null;
        if (switchOffAt is not { } due || now < due) return;
        switchOffAt = null;
        switchOff();
    }

    private List<ManagedAddress> AddressesOf(VrrpInstance instance) => [.. keeper.Managed.Where(vip =>
        view.Configuration().GroupNamed(instance.Group)?.IndexOf(vip.Resource) >= 0
            && instance.Addresses.Contains(vip.AddressText))];

    private bool IsProbed(VrrpInstance instance) =>
        AddressesOf(instance).Count(static vip => vip.Phase != AddressPhase.Unknown) >= instance.Addresses.Length;

    private bool Holds(VrrpInstance instance) =>
        AddressesOf(instance).Exists(static vip => vip.Phase == AddressPhase.Held);

    /// <summary>The routers of one group. As in a sync group, the node is the master of all or of none.</summary>
    private sealed class BridgedGroup(List<RouterLink> links)
    {
        private readonly List<Action> stops = [];

        public List<RouterLink> Links => links;

        public VrrpOwner? Reported { get; set; }

        public bool HasPendingStops => stops.Count > 0;

        public bool Has(RouterState state) => links.Exists(link => link.Router.State == state);

        public VrrpOwner OwnerAt(MonotonicTime now) => links.Select(link => link.Router.OwnerAt(now))
            .Where(static owner => owner != VrrpOwner.Local).DefaultIfEmpty(VrrpOwner.Local).Max();

        public void HandOver(Action stop, MonotonicTime now)
        {
            stops.Add(stop);
            foreach (var link in links) link.Router.HandOver(now);
        }

        public void Release()
        {
            foreach (var stop in stops) stop();
            stops.Clear();
        }
    }
}
