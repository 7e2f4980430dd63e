using Ha.Agent.Commands.Witness;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands;

/// <summary>
/// The output of <c>ha-agent status --verbose</c>, and its parts <c>nodes</c> and <c>resources</c>. Scripts match
/// these lines.
/// </summary>
internal static class StatusText
{
    public static string Of(ClusterSnapshot cluster, IReadOnlyList<JournalEntry> warnings, DateTimeOffset now)
    {
        var text = new StringBuilder();
        var verdict = VerdictRules.Of(cluster, now);
        text.AppendLine(verdict.Sentence);
        foreach (var problem in verdict.Problems)
            if (problem.Remedy is { } remedy) text.AppendLine($"  {problem.Subject}: {remedy}");
        var age = now - cluster.TakenAt;
        text.AppendLine($"Cluster {cluster.Cluster} as seen by {cluster.Node} {ValueText.Duration(age)} ago");
        if (age > VerdictRules.Stale)
            text.AppendLine(
                $"STALE: the heartbeat loop of {cluster.Node} has not responded for {ValueText.Duration(age)}");
        text.Append(Groups(cluster, now)).AppendLine();
        text.Append(Nodes(cluster, now));
        text.AppendSection("Services", verdict.Services.Select(static service =>
            $"{service.Id}  {ValueText.Of(service.State)}{(service.Node is { } node ? $" on {node}" : "")}"
            + (service.Cause is { } cause ? $": {cause}" : "")));
        text.AppendSection("Problems", verdict.Problems.Select(problem => Describe(problem, now)));
        Work(text, cluster, now);
        text.AppendLine().AppendLine($"Guarantee: {cluster.Promise}");
        if (cluster.EarlyTakeover is { } early) text.AppendLine($"Early takeover: {early.Summary}");
        if (cluster.Arbiter is { Witness: not null } witness) text.AppendLine(WitnessListing.Describe(witness));
        else if (cluster.Arbiter is { Problem: null, AnsweredAt: not null } arbiter)
            text.AppendLine($"Arbiter: {arbiter.Holder ?? "no node"} holds the grant");
        foreach (var warning in cluster.Warnings) text.AppendLine($"Configuration: {warning}");
        if (warnings.Count > 0) text.AppendLine().AppendLine("Active warnings and errors");
        foreach (var entry in warnings) text.AppendLine($"  {ValueText.Line(entry)}");
        return text.ToString();
    }

    public static string Groups(ClusterSnapshot cluster, DateTimeOffset now)
    {
        var text = new StringBuilder();
        if (cluster.Groups.IsEmpty) text.AppendLine("No resource groups are configured")
            .AppendLine($"  {EmptyCluster.Advice(cluster)}");
        var resources = cluster.Groups.SelectMany(static group => group.Resources).ToList();
        var ids = resources.Select(static other => other.Id.Length).DefaultIfEmpty().Max();
        var types = resources.Select(static other => other.Type.Length).DefaultIfEmpty().Max();
        foreach (var group in cluster.Groups)
        {
            var where = group.ActiveOn.IsEmpty ? "on no node" : $"on {ListText.And(group.ActiveOn)}";
            text.AppendLine($"{Name(group)}  {State(group)} {where}, for {ValueText.Duration(now - group.Since)}");
            if (group.Reason.Length > 0) text.AppendLine($"  {group.Reason}");
            foreach (var resource in group.Resources)
            {
                var states = string.Join("  ", resource.Nodes.Select(on => State(on, now)));
                text.AppendLine($"  {resource.Id.PadRight(ids)}  {resource.Type.PadRight(types)}  {states}");
            }
        }

        return text.ToString();
    }

    public static string Nodes(ClusterSnapshot cluster, DateTimeOffset now)
    {
        var text = new StringBuilder();
        foreach (var node in cluster.Nodes)
        {
            var mode = Standby(node) is { } standby ? $", {standby}" : "";
            var coordinator = node.IsCoordinator ? ", coordinator" : "";
            var product = node.Product == NodeProduct.Heartbeat ? ", Linux-HA Heartbeat"
                : node.Product == NodeProduct.Keepalived ? ", keepalived" : "";
            var seen = node.IsLocal ? "this node" : LastSeen(node.LastHeardAt, now);
            text.AppendLine($"Node {node.Name}  {State(node)}{mode}{coordinator}{product}, {seen}");
            if (node.Reason.Length > 0) text.AppendLine($"  {node.Reason}");
            foreach (var link in node.Links)
                text.AppendLine($"  link {link.Medium}  {State(link.State)}, {LastSeen(link.LastHeardAt, now)}");
        }

        foreach (var one in cluster.PingNodes)
            text.AppendLine($"Ping node {one.Name}  {string.Join("  ", one.Nodes.Select(PingResult))}");
        return text.ToString();
    }

    public static string State(GroupSnapshot group) =>
        group is { State: GroupState.Moving, PlacedOn: { } place } && group.ActiveOn.Contains(place)
            ? "STARTING OR STOPPING" : ValueText.Of(group.State).ToUpperInvariant();

    public static string State(NodeSnapshot node) =>
        NodeStates.Name(node).ToUpperInvariant() + node.Loss switch
        {
            NodeLoss.Isolated => ", ISOLATED",
            NodeLoss.Partitioned => ", PARTITIONED",
            NodeLoss.Unclear => ", possibly partitioned",
            NodeLoss.None or NodeLoss.Dead => "",
        };

    public static string? Standby(NodeSnapshot node) => node.Mode != NodeMode.Standby ? null
        : node.StandbyUntil is { } end ? $"standby until {end.UtcDateTime:yyyy-MM-dd HH:mm} UTC" : "standby";

    public static string LastSeen(DateTimeOffset? last, DateTimeOffset now) =>
        last is { } at ? $"last seen {ValueText.Duration(now - at)} ago" : "never seen";

    public static bool IsInProgress(CommandSnapshot operation) =>
        operation.State is CommandState.Queued or CommandState.Running;

    public static string Describe(CommandSnapshot operation, DateTimeOffset now) =>
        $"Command: {operation.Title}  {ValueText.Of(operation.State)}, requested by {operation.Actor} "
            + $"{ValueText.Duration(now - operation.RequestedAt)} ago{Because(operation.Reason)}"
            + (operation.Steps is [{ State: StepState.Running, Detail: { Length: > 0 } wait }] ? $"; {wait}" : "");

    /// <summary>A problem in one line, with its duration and its incident if they are known.</summary>
    public static string Describe(VerdictProblem problem, DateTimeOffset now) => problem switch
    {
        { Since: { } since, Incident: { } id } =>
            $"{problem.Sentence} (for {ElapsedText.Of(now - since)}, incident {id})",
        { Since: { } since } => $"{problem.Sentence} (for {ElapsedText.Of(now - since)})",
        _ => problem.Sentence,
    };

    private static string State(LinkState state) => state switch
    {
        LinkState.Dead => "down",
        LinkState.OneWay => "one-way",
        LinkState.Unknown or LinkState.Up or LinkState.Late => ValueText.Of(state),
    };

    private static string PingResult(PingOnNode on) => on.State switch
    {
        PingState.Unknown => $"{on.Node}: name does not resolve",
        PingState.Awaited => $"{on.Node}: no reply yet",
        PingState.Answers or PingState.Late => $"{on.Node}: up",
        PingState.Dead => $"{on.Node}: DOWN",
        PingState.Returning => $"{on.Node}: up again",
        PingState.Own => $"{on.Node}: own address",
    };

    private static void Work(StringBuilder text, ClusterSnapshot cluster, DateTimeOffset now)
    {
        if (cluster.Transition is { } transition)
        {
            text.AppendLine().AppendLine($"Transition {transition.Id}: {transition.Why}");
            foreach (var step in transition.Actions)
                text.AppendLine(
                    $"  {ValueText.Of(step.Operation)} {step.Resource} on {step.Node}  {ValueText.Of(step.State)}");
        }

        foreach (var target in cluster.Fencing?.Nodes ?? [])
        {
            if (target.Sentence.Length > 0) text.AppendLine().AppendLine($"Fencing: {target.Sentence}");
        }

        foreach (var operation in cluster.Operations.Where(IsInProgress))
        {
            text.AppendLine().AppendLine(Describe(operation, now));
            foreach (var step in operation.Steps) text.AppendLine($"  {step.Title}  {ValueText.Of(step.State)}");
        }
    }

    private static string State(ResourceOnNode on, DateTimeOffset now)
    {
        var what = on.Drain?.Describe(now) ?? (on.WaitsFor is { } missing ? $"waiting for {missing}" : on.Detail);
        var detail = what.Length > 0 ? $" ({what.ReplaceLineEndings(" / ")})" : "";
        return $"{on.Node} {ValueText.Of(on.State)}{detail}";
    }

    private static string Because(string reason) => reason.Length > 0 ? $": {reason}" : "";

    private static string Name(GroupSnapshot group)
    {
        var vips = group.Resources.Where(static resource => resource.Vip is not null)
            .Select(static resource => resource.Vip!.PrefixLength == 0 ? resource.Vip.Address
                : $"{resource.Vip.Address}/{resource.Vip.PrefixLength}").ToArray();
        return vips.Length > 0 ? $"VIP {string.Join(", ", vips)}" : $"Group {group.Id}";
    }
}
