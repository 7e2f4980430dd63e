using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Commands;

/// <summary>The arguments of <c>ha-agent switchover</c>. The plan chooses those that are null.</summary>
internal sealed record SwitchoverRequest(
    string? Group = null, string? From = null, string? To = null, bool Force = false, string Reason = "");

/// <summary>Which groups a switchover moves to which node, and the commands that do it.</summary>
internal sealed record SwitchoverPlan
{
    /// <summary>Why the switchover is rejected, with the remedy; null if it can proceed.</summary>
    public string? Rejection { get; private init; }

    public string From { get; private init; } = "";

    public string To { get; private init; } = "";

    public ImmutableArray<string> Groups { get; private init; } = [];

    /// <summary>The commands, in order; empty if the groups already run on the target.</summary>
    public ImmutableArray<OperatorCommand> Commands { get; private init; } = [];

    /// <param name="clones">IDs of the clones, which never move. A snapshot does not identify them.</param>
    public static SwitchoverPlan Of(
        ClusterSnapshot cluster, IReadOnlyCollection<string> clones, SwitchoverRequest request)
    {
        if (GroupName.Resolve(request.Group, cluster.Groups.Select(static group => group.Id)) is { } id
            && clones.Contains(id))
            return Reject($"{request.Group} runs on several nodes at once. To empty a node, run 'ha-agent standby'");
        var running = cluster.Groups.Where(group => !clones.Contains(group.Id) && group.ActiveOn.Length == 1
            && (request.Group ?? group.Id) == group.Id && (request.From is null || group.ActiveOn[0] == request.From))
            .ToList();
        if (running.Count == 0)
        {
            return Reject($"no group{(request.Group is null ? "" : $" named {request.Group}")} runs on "
                + $"{request.From ?? "a single node"}. See 'ha-agent status'");
        }

        var moving = running.FindAll(group => group.ActiveOn[0] != request.To);
        if (moving.Count == 0)
            return new() { To = request.To!, Groups = [.. running.Select(static group => group.Id)] };
        var sources = moving.Select(static group => group.ActiveOn[0]).Distinct().ToList();
        if (sources is not [var from])
            return Reject($"groups run on {ListText.And(sources)}. Name a group, or a node with --from");

        var candidates = moving.SelectMany(group => FailoverCandidates.Of(cluster, group)).ToList();
        if ((request.To ?? ChooseTarget(cluster, candidates, request.Force)) is not { } to)
        {
            var obstacles = candidates.Select(static candidate => candidate.Against).OfType<string>().Distinct()
                .DefaultIfEmpty("the cluster has only one node");
            return Reject($"no node can take over from {from}: {string.Join("; ", obstacles)}. See 'ha-agent status'");
        }

        // Groups that must run together can only move in one command, but a takeover claims every group.
        IEnumerable<OperatorCommand> commands = moving.Count > 1 && IsAvailable(cluster, to)
            && cluster.Groups.All(group => moving.Contains(group) || group.ActiveOn.Contains(to))
            ? [OperatorCommands.New(CommandKind.Takeover) with { Node = to }]
            : moving.Select(group =>
                OperatorCommands.New(CommandKind.Move) with { Group = group.Id, From = from, To = to });
        return new()
        {
            From = from, To = to, Groups = [.. moving.Select(static group => group.Id)],
            Commands = [.. commands.Select(command => command with { Force = request.Force, Reason = request.Reason })],
        };
    }

    private static string? ChooseTarget(ClusterSnapshot cluster, List<FailoverCandidate> candidates, bool force)
    {
        var nodes = candidates.GroupBy(static candidate => candidate.Node).ToList();
        return nodes.Find(static node => node.All(static candidate => candidate.Against is null))?.Key
            ?? nodes.Find(node => force && IsAvailable(cluster, node.Key))?.Key;
    }

    // A takeover would end the standby of its node; a move is rejected there.
    private static bool IsAvailable(ClusterSnapshot cluster, string name) =>
        cluster.Nodes.Any(node => node.Name == name && node is { State: NodeState.Online, Mode: NodeMode.Active });

    private static SwitchoverPlan Reject(string why) => new() { Rejection = why };
}
