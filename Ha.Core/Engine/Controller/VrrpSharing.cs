using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Follows the driver's VRRP bridge while the peer runs keepalived: a bridged group runs here only if this node has won
/// its election. The elections have no effect while the peer is a member.
/// </summary>
internal sealed class VrrpSharing(
    EngineStep step, NodeTable nodes, RunningConfiguration running, LocalResourceSet local)
{
    private readonly Dictionary<string, VrrpOwner> owners = new(StringComparer.Ordinal);

    /// <summary>Null unless the bridge decides.</summary>
    public Peer? Peer =>
        !running.Active.Vrrp.IsEmpty && nodes.Peers is [var peer] && !nodes.IsMember(peer) ? peer : null;

    private IEnumerable<ResourceGroup> Groups =>
        running.Active.Vrrp.Select(instance => running.Active.GroupNamed(instance.Group)!).Distinct();

    public bool Elects(string group) => Peer is not null && Groups.Any(bridged => bridged.Id == group);

    public void Note(VrrpElected elected)
    {
        owners[elected.Group] = elected.Owner;
        if (Peer is not { } peer) return;
        if (elected.Owner != VrrpOwner.None)
        {
            step.NoteCause(VrrpMessages.VrrpElectionCause(
                elected.Owner == VrrpOwner.Local ? nodes.LocalName : peer.Name, elected.Group));
        }

        step.RequestPlan();
        step.RequestSnapshot();
    }

    /// <summary>Before its first election, a group stays as it is.</summary>
    public ImmutableArray<string> Ceded() => Peer is null ? [] :
    [
        .. Groups.Where(
            group => owners.TryGetValue(group.Id, out var owner) ? owner != VrrpOwner.Local : !RunsHere(group))
            .Select(static group => group.Id),
    ];

    /// <summary>Stands in for the report that keepalived does not send.</summary>
    public ResourceReport? ReportOf(int node, string resource) =>
        Peer?.Index == node && running.Active.GroupOf(resource) is { } group && IsOnPeer(group.Id) && !RunsHere(group)
            ? new() { Id = resource, State = ResourceState.Started } : null;

    public GroupPlacement Place(GroupPlacement planned) => Peer is { } peer && IsOnPeer(planned.Group)
        ? new(planned.Group, [peer.Name], Blocked: false, VrrpMessages.VrrpPeerIsMaster(peer.Name).Text) : planned;

    public ClusterSnapshot AddTo(ClusterSnapshot snapshot)
    {
        if (Peer is not { IsAlive: false } peer) return snapshot;
        var isMaster = Groups.Any(group => IsOnPeer(group.Id));
        return snapshot with
        {
            Promise = VrrpMessages.VrrpGuarantee().Text,
            Nodes = snapshot.Nodes.SetItem(peer.Index, snapshot.Nodes[peer.Index] with
            {
                Product = NodeProduct.Keepalived, State = isMaster ? NodeState.Online : NodeState.Unknown,
                MayStillServe = false, Loss = default, Links = [],
                Reason = isMaster ? "" : VrrpMessages.VrrpBackupUnobservable(peer.Name).Text,
            }),
        };
    }

    private bool IsOnPeer(string group) => owners.GetValueOrDefault(group) == VrrpOwner.Peer;

    private bool RunsHere(ResourceGroup group) =>
        group.Resources.Any(resource => local.Find(resource.Id) is { State: ResourceState.Started });
}
