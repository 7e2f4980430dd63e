using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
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

    /// <summary>Bounds the waits that no service's timeout does: for a server to return, or in a user's backend.
    /// </summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(1);

    private readonly NodeView view;
    private readonly HaproxyInstances haproxies;
    private readonly Func<string, ServiceDefinition?> findService;
    private readonly OnDemandThread thread;
    private readonly BlockingCollection<SideMessageReceived> inbox = new(MaxInbox);
    private Dictionary<string, (MonotonicTime Began, MonotonicTime Due)> polls = [];

    public ServerCommandFeature(NodeView view, HaproxyInstances haproxies, Func<string, ServiceDefinition?> findService)
    {
        (this.view, this.haproxies, this.findService) = (view, haproxies, findService);
        thread = new("server commands", Turn, view.Warn);
    }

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
        if (view.Cluster() is not { } cluster) return LongestWait;
        var (now, statuses) = (LoopClocks.Monotonic, new Lazy<ImmutableArray<HaproxyStatus>>(haproxies.Status));
        var outcome = new ServerOutcome(cluster, (change, nodes) => Read(change, nodes, statuses));
        polls = Running(cluster).ToDictionary(static operation => operation.Id, operation =>
        {
            var (began, due) = polls.GetValueOrDefault(operation.Id, (now, now));
            if (now < due) return (began, due);
            var (progress, detail) = outcome.Of(operation.Command!);
            if (progress == ServerProgress.Pending && now - began >= LimitOf(operation.Command!.Server!))
                (progress, detail) = (ServerProgress.Failed, ServerMessages.ServerChangeOverdue(detail));
            view.Post(new ServerChangeObserved(operation.Id, progress, detail));
            // Each poll reads all statistics on every node, so a long wait polls less often.
            var pause = Math.Clamp((now - began).Ticks / 10, Interval.Ticks, PeerTimeout.Ticks);
            return (began, LoopClocks.Monotonic + TimeSpan.FromTicks(pause));
        }, StringComparer.Ordinal);
        return polls.Count == 0 ? LongestWait : Interval;
    }

    private TimeSpan LimitOf(ServerChange change) => change.Graceful != true ? OverrideLimit
        : change.IsDrain() && ProxyNames.ServiceOf(change.Backend) is { } id && findService(id) is { } service
            ? OverrideLimit + ServiceTimes.ToCloseIdle(service) : LongestWait;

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
