using Ha.Agent.Linux.Hosting;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Monitoring.Readiness;

namespace Ha.Agent.Commands;

/// <summary>The default output of <c>ha-agent status</c>: cluster health, nodes, groups and active problems.</summary>
internal static class StatusSummary
{
    private const int MaxEvents = 5;

    /// <param name="open">The warnings and errors that still apply, oldest first.</param>
    /// <param name="acknowledged">The ids of intended warnings. Read only if there is a warning.</param>
    /// <param name="backends">Those of this node's HAProxy. Read only if a server has an override.</param>
    public static string Of(ClusterSnapshot cluster, IReadOnlyList<JournalEntry> open, DateTimeOffset now,
        Func<IEnumerable<string>>? acknowledged = null, Func<IEnumerable<HaproxyBackend>>? backends = null)
    {
        var verdict = VerdictRules.Of(cluster, now);
        var events = open.Select(static entry => entry.Event).Where(static reported => !IsRejectedChange(reported))
            .ToLookup(static reported => reported.Kind == EventKind.ConfigurationWarning);
        var text = new StringBuilder().AppendLine($"{Level(verdict.Level)}: {verdict.Sentence}");
        text.AppendTable(["NODE", "STATE", "DETAILS"], cluster.Nodes.Select(node => NodeRow(node, now)));
        AppendGroups(text, cluster.Groups, now);
        AppendServices(text, verdict.Services);
        AppendDrained(text, cluster, backends);
        if (!cluster.VirtualServers.IsEmpty)
        {
            text.AppendTable(["VIRTUAL SERVER", "REAL SERVER", "STATE", "WEIGHT", "CONNECTIONS", "DETAILS"],
                cluster.VirtualServers.SelectMany(static service => service.Servers, ServerRow));
        }

        text.AppendSection("Problems",
            [.. verdict.Problems.SelectMany(problem => WithRemedy(problem, now)), .. Causes(cluster)]);
        text.AppendSection("In progress", Progress(cluster, now));
        text.AppendSection("Recent warnings and errors", Events([.. events[false]]));
        if (ConfigurationNotices.Of(cluster, open).Select(static warning => warning.Id).ToList() is [_, ..] warnings
            && warnings.Except(acknowledged?.Invoke() ?? []).Any())
            text.AppendLine().AppendLine("There are configuration warnings; see 'ha-agent doctor'.");
        return text.ToString();
    }

    // Its author got the cause. What such a change has broken has events of its own.
    private static bool IsRejectedChange(ClusterEvent reported) => reported.Kind == EventKind.CommandRefused
        || (reported.Kind == EventKind.CommandFailed
            && reported.Data.GetValueOrDefault("command") == ValueText.Of(CommandKind.Configure));

    // What runs on every node for another group, such as HAProxy, is a part of that group's row while it works.
    private static void AppendGroups(StringBuilder text, ImmutableArray<GroupSnapshot> groups, DateTimeOffset now)
    {
        var parts = groups.Where(group => group.State == GroupState.Active
            && groups.Any(other => other.Needs.Contains(group.Id))).ToList();
        if (groups.Except(parts).ToList() is not [_, ..] listed) return;
        text.AppendTable(["GROUP", "STATE", "NODES", "DURATION", "RESOURCES"], listed.Select(group => GroupRow(
            group, parts.Where(part => group.Needs.Contains(part.Id)).SelectMany(static part => part.Resources), now)));
    }

    // Counts all services, and gives those with the same exception one row.
    private static void AppendServices(StringBuilder text, ImmutableArray<ServiceHealth> services)
    {
        if (services.IsEmpty) return;
        var counts = services.CountBy(static service => service.State).OrderBy(static count => count.Key)
            .Select(static count => $"{count.Value} {ValueText.Of(count.Key)}");
        text.AppendLine().AppendLine($"Services: {string.Join(", ", counts)}");
        var exceptions = services.Where(static service =>
                service is not { State: ServiceState.Online, Mirroring: null or MirrorState.InSync })
            .GroupBy(static service => (service.State, Details: Details(service)), static service => service.Id)
            .Select(static same => new[] { ValueText.Some([.. same]), ValueText.Of(same.Key.State), same.Key.Details })
            .ToList();
        if (exceptions.Count > 0) text.AppendTable(["SERVICE", "STATE", "DETAILS"], exceptions);
    }

    // An override outlives its server, so only HAProxy knows which still count.
    private static void AppendDrained(
        StringBuilder text, ClusterSnapshot cluster, Func<IEnumerable<HaproxyBackend>>? backends)
    {
        var overridden = cluster.Groups.SelectMany(static group => group.Resources)
            .SelectMany(static resource => resource.ServerIntents ?? [])
            .Where(static intent => intent.State is HaproxyServerAdmin.Drain or HaproxyServerAdmin.Maintenance)
            .Select(static intent => (intent.Backend, intent.Server)).ToHashSet();
        if (overridden.Count == 0 || backends is null) return;
        List<string> drained = [.. from backend in backends() from server in backend.Servers
            where overridden.Contains((backend.Name, server.Name))
            select $"{ProxyNames.WholeServiceOf(backend.Name) ?? backend.Name}/{server.Name}"];
        if (drained.Count > 0) text.AppendLine().AppendLine($"Drained or disabled servers: {ValueText.Some(drained)}");
    }

    private static string Details(ServiceHealth service) =>
        service.Cause ?? (service.Mirroring is { } state ? ForwardingMessages.MirrorSummary(state).Text : "");

    private static string Level(VerdictLevel level) => level switch
    {
        VerdictLevel.Well => "OK",
        VerdictLevel.Warning => "WARNING",
        VerdictLevel.Down => "CRITICAL",
        VerdictLevel.Unknown => "UNKNOWN",
    };

    private static string[] NodeRow(NodeSnapshot node, DateTimeOffset now)
    {
        string?[] details =
        [
            StatusText.Standby(node),
            node.Product == NodeProduct.Heartbeat ? "Linux-HA Heartbeat" : null,
            node.Product == NodeProduct.Keepalived ? "keepalived" : null,
            node.IsLocal ? "this node"
                : node.State == NodeState.Online || node.Product == NodeProduct.Keepalived ? null
                    : StatusText.LastSeen(node.LastHeardAt, now),
        ];
        return [node.Name, StatusText.State(node), string.Join(", ", details.OfType<string>())];
    }

    private static string[] ServerRow(VirtualServerStatus service, RealServerStatus server) =>
    [
        service.Id, server.Address, server.IsUp ? "UP" : "DOWN", $"{server.Weight}", $"{server.ActiveConnections}",
        server.Detail ?? (server.IsBackup ? "backup" : ""),
    ];

    private static string[] GroupRow(GroupSnapshot group, IEnumerable<ResourceSnapshot> needed, DateTimeOffset now) =>
    [
        GroupName.Of(group.Id), StatusText.State(group),
        group.ActiveOn.IsEmpty ? "-" : string.Join(' ', group.ActiveOn), ValueText.Duration(now - group.Since),
        string.Join(", ", group.Resources.Concat(needed).Select(static one => one.Vip?.Address ?? one.Id)),
    ];

    private static IEnumerable<string> WithRemedy(VerdictProblem problem, DateTimeOffset now)
    {
        yield return StatusText.Describe(problem with { Incident = null }, now);
        if (problem.Remedy is { } remedy) yield return $"  Remedy: {remedy}";
    }

    // The health names the effect on clients, and some of its remedies refer to this output for the cause.
    private static IEnumerable<string> Causes(ClusterSnapshot cluster)
    {
        if (cluster.Nodes.FirstOrDefault(static node => node is { IsLocal: true, Reason.Length: > 0 }) is { } local)
            yield return $"{local.Name} {local.Reason}";
        foreach (var target in cluster.Fencing?.Nodes ?? [])
        {
            if (target is { Sentence.Length: > 0, IsFrozen: false, IsQuarantined: false })
                yield return $"Fencing: {target.Sentence}";
        }

        var affected = cluster.Groups.Where(static group => group.State != GroupState.Active);
        foreach (var (resource, on) in Instances(affected))
        {
            if (on.WaitsFor is { } missing) yield return $"{resource} on {on.Node} is waiting for {missing}";
            else if (on.Detail.Length > 0) yield return $"{resource} on {on.Node}: {on.Detail}";
        }
    }

    private static IEnumerable<string> Progress(ClusterSnapshot cluster, DateTimeOffset now)
    {
        foreach (var operation in cluster.Operations.Where(StatusText.IsInProgress))
            yield return StatusText.Describe(operation, now);
        if (cluster.Transition is { } transition)
        {
            yield return $"Transition: {transition.Why}";
            foreach (var step in transition.Actions.Where(static step => step.State == StepState.Running))
                yield return $"  {ValueText.Of(step.Operation)} {step.Resource} on {step.Node}";
        }

        foreach (var (resource, on) in Instances(cluster.Groups))
            if (on.Drain is { } drain) yield return $"{resource} on {on.Node}: {drain.Describe(now)}";
    }

    private static IEnumerable<string> Events(List<ClusterEvent> open)
    {
        foreach (var shown in open.TakeLast(MaxEvents))
            yield return $"{shown.At.ToLocalTime():MM-dd HH:mm:ss} {shown.Node}: {shown.Sentence}";
        if (open.Count > MaxEvents) yield return $"{open.Count - MaxEvents} earlier events; see 'ha-agent events'";
    }

    private static IEnumerable<(string Resource, ResourceOnNode On)> Instances(IEnumerable<GroupSnapshot> groups) =>
        groups.SelectMany(static group => group.Resources)
            .SelectMany(static resource => resource.Nodes, static (resource, on) => (resource.Id, on));
}
