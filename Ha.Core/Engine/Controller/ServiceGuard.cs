using Ha.Core.Policy.Model;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>A node whose resources are unknown, or that runs another configuration.</summary>
/// <param name="Resources">From its last report of any view.</param>
/// <param name="IsKnown">Whether that is all that runs or may begin there.</param>
/// <param name="MayServe">Whether it may have started services without reporting them.</param>
internal sealed record OpenNode(
    string Name, ImmutableArray<ResourceReport> Resources, bool IsKnown, bool MayServe, NodeReasonKind Why);

/// <summary>
/// Restricts the coordinator while a node is joining, has not reported, or runs another configuration: services on the
/// other nodes keep running, and nothing starts that such an open node may run.
/// </summary>
internal sealed class ServiceGuard(NodeTable nodes, RunningConfiguration running, ActiveTransition transition,
    KnownCluster cluster)
{
    /// <summary>In the data of a transition's event: nodes that were not waited for.</summary>
    public const string WithoutNodes = "without";

    /// <summary>After so long operators' commands that cannot be carried out end with the reason.</summary>
    public static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(2);

    // Groups that run on the other nodes: what of them this guard has stopped, it may start again.
    private readonly HashSet<string> kept = new(StringComparer.Ordinal);
    private MonotonicTime? since;
    private int knownPauses;

    /// <summary>The transition that this guard has begun; null when none.</summary>
    public TransitionEngine? Walking { get; set; }

    /// <summary>The names of the open nodes.</summary>
    public string Without { get; private set; } = "";

    /// <summary>The grace period covers two heartbeats, so that a report in transit can arrive.</summary>
    public bool IsDue(MonotonicTime now, TimeSpan keepalive, out MonotonicTime dueAt)
    {
        since ??= now;
        dueAt = since.Value + (keepalive * 2 > GracePeriod ? keepalive * 2 : GracePeriod);
        return now >= dueAt;
    }

    public bool IsLong(MonotonicTime now) => since is { } begun && now - begun >= CommandTimeout;

    public void End()
    {
        since = null;
        Without = "";
        kept.Clear();
        Walking = null;
    }

    /// <summary>During a pause of this node an open node may have taken over what this guard has stopped.</summary>
    public void NotePauses(int longPauses)
    {
        if (longPauses != knownPauses) kept.Clear();
        knownPauses = longPauses;
    }

    /// <summary>The state as if open nodes were off; what runs elsewhere stays, whatever operators want.</summary>
    public ClusterState Narrow(ClusterState state, ActiveConfiguration configuration, ImmutableArray<OpenNode> open)
    {
        var others = state.Nodes.Where(node =>
            node.Presence == NodePresence.Member && !IsOpen(open, node.Name)).ToList();
        // An unprobed resource may be running, and an unknown one may be the same service under another name.
        var allKnown = open.All(node => node.IsKnown && node.Resources.All(candidate =>
            candidate.State != ResourceState.Unknown
                && (!MayRun(candidate) || configuration.Find(candidate.Id) is not null)));
        foreach (var group in configuration.Groups)
        {
            var isThere = open.Any(node => node.MayServe || group.Resources.Any(resource =>
                node.Resources.Any(report => report.Id == resource.Id && MayRun(report))));
            if (isThere) kept.Remove(group.Id);
            else if (group.IsClone || allKnown || others.Count(node => Holds(node, group)) == 1) kept.Add(group.Id);
        }

        Without = string.Join(' ', open.Select(node => node.Name));
        var serving = others.Where(node => node.Resources.Any(MayRun)).Select(node => node.Name);
        return state with
        {
            Nodes = [.. state.Nodes.Select(
                node => open.FirstOrDefault(candidate => candidate.Name == node.Name) is { } other
                ? node with
                {
                    Presence = NodePresence.Off, Resources = [], Checks = [],
                    WhyAbsent = new NodeReason(other.Why).Describe().Text,
                }
                : node with { Leaving = false })],
            Intents = state.Intents with { Standby = state.Intents.Standby.Except(serving) },
        };
    }

    /// <summary>Only the actions of the groups that are kept running.</summary>
    public TransitionGraph Filter(TransitionGraph planned) => planned.Where(action => kept.Contains(action.Group));

    public bool Keeps(string group) => kept.Contains(group);

    public ImmutableArray<OpenNode> FindOpen()
    {
        ImmutableArray<OpenNode>.Builder? open = null;
        var id = nodes.AgreedView.Id.ToString();
        // A reachable peer that still counts as lost blocks nothing.
        var anyUndecided = cluster.FindUndecided() is not null;
        foreach (var peer in nodes.Peers)
        {
            var isMember = nodes.IsMember(peer);
            if (!isMember && !(anyUndecided && peer.IsAlive)) continue;
            var hasReported = peer.Report?.View == id;
            var isRecalled = transition.IsRecalled(peer);
            if (isMember && hasReported && !isRecalled
                && (cluster.Refuses(peer.Index) || running.Matches(peer.Report!))) continue;
            open ??= ImmutableArray.CreateBuilder<OpenNode>();
            // What it was ordered to start may run there, although its report does not say so yet.
            var ordered = transition.MayStartOn(peer);
            open.Add(new OpenNode(peer.Name, [.. ((peer.Report ?? peer.Past.Report)?.Resources ?? []).Select(report =>
                    ordered.Contains(report.Id) ? report with { Busy = OperationKind.Start } : report)],
                IsKnown: isMember && hasReported && !isRecalled,
                MayServe: peer.MayHaveStarted || (!isMember && peer.Report is null && peer.AnnouncedView.Exists),
                Why: !isMember ? NodeReasonKind.NotJoined
                    : hasReported && !isRecalled ? NodeReasonKind.OtherConfiguration : NodeReasonKind.NotReported));
        }

        return open?.ToImmutable() ?? [];
    }

    private static bool IsOpen(ImmutableArray<OpenNode> open, string name) => open.Any(node => node.Name == name);

    private static bool MayRun(ResourceReport report) =>
        report.State is not (ResourceState.Stopped or ResourceState.Unknown) || report.Busy == OperationKind.Start;

    // No resource of the group was stopped on purpose, so no other node has an action to start it.
    private static bool Holds(NodeSituation node, ResourceGroup group) => group.Resources.All(resource =>
        node.Resources.Any(reported => reported.Id == resource.Id && reported.StopFailure is null
            && reported.State is ResourceState.Started or ResourceState.Failed));
}
