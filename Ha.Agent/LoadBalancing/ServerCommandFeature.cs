using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing;

/// <summary>On the coordinator, polls the members' HAProxies for each running command for backend servers.</summary>
internal sealed class ServerCommandFeature : Feature
{
    private const int MaxInbox = 64;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100), PeerTimeout = TimeSpan.FromSeconds(2);

    /// <summary>An HAProxy takes an override at once, unless it is reloading.</summary>
    private static readonly TimeSpan OverrideLimit = TimeSpan.FromSeconds(10);

    /// <summary>The default timeout of idle WebSockets and TCP connections.</summary>
    private static readonly TimeSpan GracefulLimit = TimeSpan.FromHours(1);

    private readonly NodeView view;
    private readonly HaproxyInstances haproxies;
    private readonly OnDemandThread thread;
    private readonly BlockingCollection<SideMessageReceived> inbox = new(MaxInbox);
    private Dictionary<string, (MonotonicTime Began, MonotonicTime Due)> polls = [];

    public ServerCommandFeature(NodeView view, HaproxyInstances haproxies) =>
        (this.view, this.haproxies, thread) = (view, haproxies, new("server commands", Turn, view.Warn));

    public override void Register(FeatureRoutes routes) =>
        routes.OnMessage(PeerTopics.ServerStateResponse, response => inbox.TryAdd(response));

    public override void Observe(ClusterSnapshot snapshot)
    {
        if (Running(snapshot).Any()) thread.Wake();
    }

    public override void Dispose()
    {
        thread.Dispose();
        inbox.Dispose();
    }

    private static IEnumerable<CommandSnapshot> Running(ClusterSnapshot cluster) =>
        cluster.View?.Coordinator != cluster.Node ? [] : cluster.Operations.Where(static operation =>
            operation is { State: CommandState.Running, Kind: CommandKind.SetServer, Command.Server: not null });

    private TimeSpan Turn()
    {
        if (view.Cluster() is not { } cluster) return GracefulLimit;
        var (now, statuses) = (LoopClocks.Monotonic, new Lazy<ImmutableArray<HaproxyStatus>>(haproxies.Status));
        var outcome = new ServerOutcome(cluster, (change, nodes) => Read(change, nodes, statuses));
        polls = Running(cluster).ToDictionary(static operation => operation.Id, operation =>
        {
            var (began, due) = polls.GetValueOrDefault(operation.Id, (now, now));
            if (now < due) return (began, due);
            var (progress, detail) = outcome.Of(operation.Command!);
            if (progress == ServerProgress.Pending
                && now - began >= (operation.Command!.Server!.Graceful == true ? GracefulLimit : OverrideLimit))
                (progress, detail) = (ServerProgress.Failed, ServerMessages.ServerChangeOverdue(detail));
            view.Post(new ServerChangeObserved(operation.Id, progress, detail));
            // Each poll reads all statistics on every node, so a long wait polls less often.
            var pause = Math.Clamp((now - began).Ticks / 10, Interval.Ticks, PeerTimeout.Ticks);
            return (began, LoopClocks.Monotonic + TimeSpan.FromTicks(pause));
        }, StringComparer.Ordinal);
        return polls.Count == 0 ? GracefulLimit : Interval;
    }

    private Dictionary<string, ServerStateResponse> Read(
        ServerChange change, List<string> nodes, Lazy<ImmutableArray<HaproxyStatus>> statuses)
    {
        var request = new ServerStateRequest($"{Guid.NewGuid():N}", change.Resource!, change.Backend, change.Server);
        var text = JsonSerializer.Serialize(request, HaJson.Default.ServerStateRequest);
        foreach (var peer in nodes.Where(node => node != view.Node))
            view.Post(new SendSideMessage(peer, PeerTopics.ServerStateRequest, text));
        var reports = new Dictionary<string, ServerStateResponse>(StringComparer.Ordinal);
        if (nodes.Contains(view.Node)) reports[view.Node] = request.Respond(statuses.Value);
        var until = LoopClocks.Monotonic + PeerTimeout;
        while (!nodes.TrueForAll(reports.ContainsKey) && until - LoopClocks.Monotonic is { Ticks: > 0 } left
            && inbox.TryTake(out var message, left))
        {
            if (HaJson.Default.ServerStateResponse.ParseOrDefault(message.Text) is { } response
                && response.Id == request.Id) reports[message.Peer] = response;
        }

        return reports;
    }
}
