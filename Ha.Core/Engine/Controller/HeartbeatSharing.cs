using Ha.Core.Compatibility.HeartbeatPeer;
using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;
using Ha.Core.Policy.Model;

namespace Ha.Core.Engine.Controller;

/// <summary>Shares the groups of a pair with a Linux-HA Heartbeat peer, which is never a member of a view.</summary>
internal sealed class HeartbeatSharing(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender,
    EventLog events, RunningConfiguration running, ResourceExecutor executor, IntentStore intents)
{
    private static readonly TimeSpan GiftPause = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan IdlePause = TimeSpan.FromSeconds(1);

    private ActiveConfiguration? evaluated;
    private string? unfollowed;
    private ImmutableArray<string> ownGroups = [];
    private ImmutableArray<string> theirGroups = [];
    private bool servesAlone;
    private MonotonicTime nextGift;
    private MonotonicTime? idleSince;
    private bool hasDemanded;
    private long sharedVersion;

    /// <summary>Which groups each of the two holds; null while there is no Heartbeat.</summary>
    public ResourceSharing? Agreement { get; private set; }

    /// <summary>
    /// The Heartbeat that groups are shared with; null when there is none, or it could not follow what is configured.
    /// </summary>
    public Peer? Peer => Agreement is not null && unfollowed is null
        && nodes.Peers[0] is { Product: NodeProduct.Heartbeat, IsAlive: true } peer ? peer : null;

    public void Advance()
    {
        if (!nodes.IsPair || nodes.View is null) return;
        var peer = nodes.Peers[0];
        if (!peer.IsAlive)
        {
            servesAlone = true;
            Agreement?.PeerGone();
        }
        else if (peer.Product != NodeProduct.Heartbeat)
        {
            servesAlone = false;
            Agreement = null;
        }
        else if (MayFollow())
        {
            Agreement ??= Begin(peer);
            Agreement.Advance(Situation(peer));
        }

        if (Agreement is not null) Flush(Agreement, peer);
    }

    public HeldSets SetOf(ResourceGroup group) =>
        group.PreferredNode == nodes.LocalName ? HeldSets.Local : HeldSets.Foreign;

    public void Receive(Peer peer, in HeartbeatMessage message)
    {
        if (peer != Peer || !ResourceMessage.TryRead(message, out var received)) return;
        Agreement!.Receive(received);
    }

    public ImmutableArray<string> HeldByPeer() => Peer is null ? []
        : [.. running.Active.Groups.Where(group => !Agreement!.Ours.HasFlag(SetOf(group))).Select(group => group.Id)];

    /// <summary>Heartbeat reports no resource states, so the groups that it owns count as running.</summary>
    public ResourceReport? ReportOf(int node, string resource)
    {
        if (Peer is not { } peer || peer.Index != node || running.Active.GroupOf(resource) is not { } group)
            return null;
        return new ResourceReport
        {
            Id = resource,
            State = Agreement!.Theirs.HasFlag(SetOf(group)) ? ResourceState.Started : ResourceState.Stopped,
        };
    }

    /// <summary>A decision as operators read it: what the Heartbeat holds is placed there.</summary>
    public GroupPlacement Place(GroupPlacement placement)
    {
        if (Peer is not { } peer || Agreement!.Ours == HeldSets.All
            || running.Active.Groups.FirstOrDefault(other => other.Id == placement.Group) is not { } group
            || Agreement.Ours.HasFlag(SetOf(group))) return placement;
        var isThere = Agreement.Theirs.HasFlag(SetOf(group));
        return new GroupPlacement(group.Id, isThere ? [peer.Name] : [], Blocked: false,
            MixedClusterMessages.MixedClusterPeerOwnsGroup(peer.Name, isThere).Text);
    }

    /// <summary>
    /// Hands failed groups to the peer, as Heartbeat does. A wait condition gets a deadtime to end first.
    /// </summary>
    public void GiveWhatCannotRun(ImmutableArray<GroupPlacement> placements)
    {
        List<ResourceGroup> idle = Peer is null || Agreement!.IsByName || intents.HandsOff ? []
            : [.. running.Active.Groups.Where(group => IsIdle(group, placements))];
        if (idle.Count == 0)
        {
            idleSince = null;
            hasDemanded = false;
            return;
        }

        idleSince ??= step.At;
        var waits = idle.TrueForAll(WaitsHere);
        var due = waits ? MonotonicTime.Max(nextGift, idleSince.Value + options.Deadtime) : nextGift;
        if (step.At < due || !Agreement!.IsAtRest)
        {
            step.RequestPlanBy(MonotonicTime.Max(due, step.At + IdlePause));
            return;
        }

        nextGift = step.At + GiftPause;
        var sets = idle.Aggregate(HeldSets.None, (sum, group) => sum | SetOf(group));
        // A Heartbeat that was killed and restarted does not know the addresses that its host has kept. It releases
        // them on request; groups without failback are handed to it instead.
        hasDemanded = !hasDemanded && waits && sets == HeldSets.Local && idle[0].Stickiness < Score.Infinity;
        if (hasDemanded)
        {
            Agreement.Take(sets, operation: null);
            return;
        }

        events.Warn(EventKind.NodeStatus, nodes.Peers[0].Name,
            MixedClusterMessages.MixedClusterGroupHandedOver(idle[0].Id, nodes.LocalName, nodes.Peers[0].Name));
        Agreement.Give(sets, operation: null);
    }

    /// <summary>Whether the peer reports which groups it owns.</summary>
    public bool ReportsOwnership(Peer peer) =>
        peer == Peer && !(Agreement!.IsByName && Agreement.MayDecide);

    public Message WhyNot(Peer peer) =>
        unfollowed is not null ? MixedClusterMessages.MixedClusterUnsupportedConfiguration(peer.Name, unfollowed)
        : !nodes.IsPair ? MixedClusterMessages.MixedClusterTooManyNodes(peer.Name)
        : Agreement?.IsUnanswered == true ? MixedClusterMessages.MixedClusterPeerNotReporting(peer.Name)
        : MixedClusterMessages.MixedClusterAwaitsPeer(peer.Name);

    private bool MayFollow()
    {
        if (!ReferenceEquals(evaluated, running.Active))
        {
            evaluated = running.Active;
            unfollowed = FollowableConfiguration.FindObstacle(running.Active);
            ownGroups = NamesOf(HeldSets.Local);
            theirGroups = NamesOf(HeldSets.Foreign);
        }

        return unfollowed is null;
    }

    // A node that has served alone owns all groups.
    private ResourceSharing Begin(Peer peer)
    {
        var shared = new ResourceSharing(peer.Name, options.Deadtime)
        {
            IsByName = options.AutoFailback == AutoFailback.Legacy,
        };
        if (servesAlone) shared.PeerGone();
        sharedVersion = shared.Version;
        step.RequestPlan();
        return shared;
    }

    private SharingSituation Situation(Peer peer)
    {
        var (runs, complete, unserved, failsBack) = (HeldSets.None, HeldSets.All, HeldSets.None, false);
        foreach (var group in running.Active.Groups)
        {
            var set = SetOf(group);
            failsBack |= set == HeldSets.Foreign && group.Stickiness < Score.Infinity;
            foreach (var resource in group.Resources)
            {
                if (executor.Resources.Find(resource.Id) is not { } here) continue;
                if (here.MayRun) runs |= set;
                if (here.State != ResourceState.Started) complete &= ~set;
                if (executor.IsUnanswered(resource.Id)) unserved |= set;
            }
        }

        return new SharingSituation
        {
            Now = step.At, PeerGeneration = peer.Generation, PeerIsActive = peer.Status == HeartbeatStatus.Active,
            Running = runs, Complete = complete, Unserved = unserved, FailsBack = failsBack,
            OwnGroups = ownGroups, TheirGroups = theirGroups,
            MayTake = !intents.Current.Standby.Contains(nodes.LocalName) && !intents.HandsOff,
        };
    }

    private void Flush(ResourceSharing shared, Peer peer)
    {
        while (shared.TryTakeMessage(out var message))
        {
            sender.Begin(message.Type);
            message.WriteTo(sender.Encoder);
            sender.Send(message.IsAddressed ? peer : null);
        }

        while (shared.TryTakeWarning(out var note)) events.Warn(EventKind.NodeStatus, peer.Name, note);
        if (shared.Version != sharedVersion)
        {
            sharedVersion = shared.Version;
            if (peer.IsAlive)
                step.NoteCause(MixedClusterMessages.MixedClusterRedistributedCause(peer.Name, nodes.LocalName));
            step.RequestPlan();
            step.RequestSnapshot();
        }
    }

    private bool IsIdle(ResourceGroup group, ImmutableArray<GroupPlacement> placements) =>
        Agreement!.Ours.HasFlag(SetOf(group)) && placements.Any(placement =>
            placement.Group == group.Id && !placement.Blocked
            && (placement.NextTryOn is not null || (placement.Node is null && WaitsHere(group))));

    private bool WaitsHere(ResourceGroup group) =>
        group.Resources.Any(resource => executor.Resources.Find(resource.Id) is { WaitsFor.Length: > 0 });

    private ImmutableArray<string> NamesOf(HeldSets set) =>
        [.. running.Active.Groups.Where(group => SetOf(group) == set).Select(group => group.Id)];
}
