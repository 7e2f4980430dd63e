using Ha.Api.Access.Masking;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Metrics;

/// <summary>
/// Prometheus metrics of this node's view. Names and labels are stable: users' alerts depend on them.
/// </summary>
internal static class MetricsEndpoint
{
    private const string ContentType = "text/plain; version=0.0.4; charset=utf-8";

    private static readonly string Version =
        typeof(MetricsEndpoint).Assembly.GetName().Version?.ToString(fieldCount: 3) ?? "";

    public static void AddTo(IServiceCollection parts) =>
        parts.AddSingleton<EventCounters>().AddHostedService<EventFeed>().AddSingleton<IncidentMetrics>()
            .AddSingleton<LoadBalancerMetrics>();

    public static void MapMetrics(this WebApplication app) => app.MapGet("/metrics", ScrapeAsync).WithName("getMetrics")
        .WithTags("Cluster").WithSummary("Get Prometheus metrics")
        .WithDescription(
            "Returns text format 0.0.4. A state metric has one series per possible state, with the value 1 for the " +
            "current state. If the agent stops reporting, the stale cluster metrics are omitted. ha_agent_up and " +
            "ha_verdict are always present. Counters start at 0 with ha-api and stay when the agent stops. Every " +
            "node counts the moves, fencing, failures and outages of the whole cluster, so aggregate them with " +
            "max, not sum. A move counts when it starts, and not again when it is replanned; a failure that " +
            "interrupts a switchover or failback also counts as a failover. Events that a node missed count if it " +
            "receives them within 15 minutes.")
        .Produces<string>(StatusCodes.Status200OK, "text/plain")
        .WithProblems(ProblemType.Unauthorized, ProblemType.TooManyRequests);

    private static async Task<ContentHttpResult> ScrapeAsync(AgentClient agent, EventCounters counters,
        IncidentMetrics incidents, LoadBalancerMetrics loadBalancer, TimeProvider clock, HttpContext context)
    {
        var managed = agent.State.IsFresh(clock) ? await loadBalancer.ReadAsync(context.RequestAborted) : "";
        var state = agent.State;
        if (await MaskFilter.ChooseAsync(context) is { } mask && state.Snapshot is { } snapshot)
            state = state with { Snapshot = mask.Snapshot(snapshot) };
        return TypedResults.Text(Of(state, counters, incidents, clock) + managed, ContentType);
    }

    private static string Of(AgentState state, EventCounters counters, IncidentMetrics incidents, TimeProvider clock)
    {
        var text = new MetricsText();
        var isFresh = state.IsFresh(clock);
        text.Family("ha_build_info", "The version of ha-api. The value is always 1.").Value(1, ("version", Version));
        text.Family("ha_agent_up", "1 if the local agent is running and reporting.").Flag(isFresh);
        var verdict = VerdictEndpoints.Of(state, clock);
        Verdict(text, verdict, isFresh);
        if (state.Age(clock) is { } age)
            text.Family("ha_state_age_seconds", "Age of the cluster state on this node, in seconds.")
                .Value(age.TotalSeconds);
        counters.Write(text,
            [.. (state.Snapshot?.Nodes ?? []).Where(static node => !node.IsLocal).Select(static node => node.Name)]);
        incidents.WriteOutages(text, state.Snapshot);
        if (!isFresh || state.Snapshot is not { } cluster) return text.ToString();
        text.Family("ha_maintenance", "1 if maintenance mode is on, which suspends monitoring and failover.")
            .Flag(cluster.Maintenance);
        incidents.WriteOpenIncidents(text);
        Nodes(text, cluster);
        Groups(text, cluster);
        Checks(text, cluster);
        Services(text, verdict?.Services ?? []);
        incidents.WriteAvailability(text, cluster);
        if (state.Alive is not { } alive) return text.ToString();
        text.Family("ha_heartbeat_lateness_seconds",
            "Maximum delay of this node's heartbeats in the last minute, in seconds.")
            .Value(alive.WorstLatenessMs / 1000);
        return text.ToString();
    }

    private static void Verdict(MetricsText text, ClusterVerdict? verdict, bool isFresh)
    {
        var level = isFresh && verdict is not null ? verdict.Level : VerdictLevel.Unknown;
        text.Family("ha_verdict", "Cluster health, as returned by GET /api/v1/health.").State(level);
        var problems = isFresh && verdict is not null ? verdict.Problems : [];
        CountByLevel(text.Family("ha_problems", "Number of active problems at each level."), problems);
        CountByLevel(text.Family("ha_unplanned_problems", "Number of active problems not caused by planned work."),
            problems.RemoveAll(static problem => problem.IsPlanned));
    }

    private static void Services(MetricsText text, ImmutableArray<ServiceHealth> services)
    {
        if (services.IsEmpty) return;
        text.Family("ha_service_state", "State of the load-balanced service, as its clients experience it.");
        foreach (var service in services) text.State(service.State, ("service", service.Id));
        text.Family("ha_service_servers_down", "Number of the service's servers that are down on the active node.");
        foreach (var service in services) text.Value(service.ServersDown, ("service", service.Id));
    }

    private static void CountByLevel(MetricsText text, ImmutableArray<VerdictProblem> problems)
    {
        foreach (var level in Enum.GetValues<VerdictLevel>().Where(static level => level != VerdictLevel.Well))
            text.Value(problems.Count(problem => problem.Level == level), ("level", MetricsText.Word(level)));
    }

    private static void Nodes(MetricsText text, ClusterSnapshot cluster)
    {
        text.Family("ha_node_state", "Membership state of the node.");
        foreach (var node in cluster.Nodes) text.State(node.State, ("node", node.Name));
        text.Family("ha_node_standby", "1 if the node is in standby.");
        foreach (var node in cluster.Nodes) text.Flag(node.Mode == NodeMode.Standby, ("node", node.Name));
        text.Family("ha_node_coordinator", "1 if the node is the coordinator.");
        foreach (var node in cluster.Nodes) text.Flag(node.IsCoordinator, ("node", node.Name));
        text.Family("ha_link_state", "State of the heartbeat link from a peer to this node.");
        foreach (var node in cluster.Nodes)
            foreach (var link in node.Links.DistinctBy(link => link.Medium))
                text.State(link.State, ("node", node.Name), ("link", link.Medium));
    }

    private static void Groups(MetricsText text, ClusterSnapshot cluster)
    {
        text.Family("ha_group_state", "State of the resource group.");
        foreach (var group in cluster.Groups) text.State(group.State, ("group", group.Id));
        text.Family("ha_group_active", "1 if the group is running on the node.");
        foreach (var group in cluster.Groups)
            foreach (var node in cluster.Nodes)
                text.Flag(group.ActiveOn.Contains(node.Name), ("group", group.Id), ("node", node.Name));
        text.Family("ha_resource_state", "State of the resource on the node.");
        foreach (var group in cluster.Groups)
            foreach (var resource in group.Resources)
                foreach (var on in resource.Nodes)
                    text.State(on.State, ("group", group.Id), ("resource", resource.Id), ("node", on.Node));
        text.Family("ha_vip_held", "1 if the node holds the virtual IP.");
        foreach (var resource in cluster.Groups.SelectMany(group => group.Resources))
            foreach (var on in resource.Nodes)
                if (resource.Vip is { } vip)
                    text.Flag(on.State is ResourceState.Started or ResourceState.Stopping,
                        ("address", vip.Address), ("resource", resource.Id), ("node", on.Node));
    }

    private static void Checks(MetricsText text, ClusterSnapshot cluster)
    {
        text.Family("ha_check_state", "State of the health check on each node that runs it.");
        foreach (var check in cluster.Checks)
            foreach (var on in check.Nodes) text.State(on.State, ("check", check.Id), ("node", on.Node));
        text.Family("ha_ping_node_state", "Reachability of the ping node from the node.");
        foreach (var ping in cluster.PingNodes)
            foreach (var on in ping.Nodes) text.State(on.State, ("ping_node", ping.Name), ("node", on.Node));
        text.Family("ha_fence_device_answers",
            "1 if the fence device responded to a node's status query about the target.");
        foreach (var device in (cluster.Fencing?.Devices ?? [])
            .DistinctBy(other => (other.Device, other.Target, other.By)))
            text.Flag(device.Answers, ("device", device.Device), ("target", device.Target), ("by", device.By));
    }
}
