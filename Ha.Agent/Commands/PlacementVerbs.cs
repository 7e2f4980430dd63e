using System.CommandLine;
using System.CommandLine.Parsing;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

internal static class PlacementVerbs
{
    private static readonly Option<GroupSet> Kind = new("--kind")
    {
        Description = "Select groups relative to the node. Default: all", HelpName = "all|local|foreign|failback",
        CustomParser = static result => Set(result),
    };

    private static readonly Option<bool> Force =
        Flag("--force", "Proceed even if the target's files or routes differ, or the service needs this node's vote");

    public static IEnumerable<Command> Build()
    {
        // Shell completion needs the CLI spelling, not the enum's names.
        Kind.CompletionSources.Clear();
        Kind.CompletionSources.Add("all", "local", "foreign", "failback");
        var node = Optional("NODE", "Node name. Default: this node");
        var group = Required("GROUP", "Group ID, as shown by 'ha-agent status'");
        var anyGroup = Optional("GROUP", "Group ID. Default: all groups");
        var to = new Option<string>("--to")
        {
            Description = "Move the group to this node", HelpName = "NODE", Required = true,
        };

        yield return Switchover();
        yield return Operation(
            "standby", "Put a node in standby, or move only some groups off it", CommandKind.Standby,
            (command, line) => command with
            {
                Node = line.GetValue(node), Set = line.GetValue(Kind), Force = line.GetValue(Force),
                Until = DateTimeOffset.UtcNow + line.GetValue(For),
            }, Kind, For, Force, node);
        yield return Operation("online", "Take a node out of standby", CommandKind.Online,
            (command, line) => command with { Node = line.GetValue(node), Force = line.GetValue(Force) }, Force, node);
        yield return Operation("takeover", "Move groups to this node", CommandKind.Takeover,
            static (command, line) => command with { Set = line.GetValue(Kind), Force = line.GetValue(Force) },
            Kind, Force);
        yield return Operation("move", "Move a group to a node", CommandKind.Move,
            (command, line) => command with
            {
                Group = line.GetValue(group), To = line.GetValue(to), Force = line.GetValue(Force),
            }, to, Force, group);
        yield return Operation("cleanup", "Clear a group's failures and probe its resources", CommandKind.Cleanup,
            (command, line) => command with { Group = line.GetValue(anyGroup) }, anyGroup);
        yield return Drill();
        yield return RebootCommand.Build();
    }

    private static Command Switchover()
    {
        var group = Optional("GROUP", "Group ID. Default: all groups on the active node");
        var from = Valued("--from", "NODE", "Move the groups of this node. Default: the only node that runs groups");
        var to = Valued("--to", "NODE", "Move them to this node. Default: the first node that is ready");
        return Verb("switchover", "Move the active services to another node and report the outcome",
            (paths, line) => SwitchoverCommand.Run(paths,
                new SwitchoverRequest(line.GetValue(group), line.GetValue(from)?.ToLowerInvariant(),
                    line.GetValue(to)?.ToLowerInvariant(), line.GetValue(Force), line.GetValue(Reason) ?? ""),
                TimeSpan.FromSeconds(line.GetValue(WaitTimeout))),
            from, to, Force, Reason, Wait, WaitTimeout, group);
    }

    private static Command Drill()
    {
        var words = Enum.GetValues<DrillKind>()
            .ToDictionary(static kind => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString()));
        var kind = Required("KIND", "Action to apply to the active node");
        kind.AcceptOnlyFromAmong([.. words.Keys]);
        var group = Valued("--group", "GROUP", "Measure this group. Default: the first group with a virtual IP");
        var port = Valued<int?>("--port", "N", "Connect to this TCP port. Default: one of HAProxy's, else 80");
        port.Validators.Add(static result =>
        {
            if (result.Tokens is [{ Value: var word }]
                && !(int.TryParse(word, out var number) && number is > 0 and < 65536))
                result.AddError("--port must be a number from 1 to 65535.");
        });
        var force = Flag("--force", "Proceed even if the node may be fenced or reset");
        return Verb("drill", "Test a failover on the live cluster and measure client downtime",
            (paths, line) => DrillCommand.Run(paths, new DrillRequest
            {
                Kind = words[line.GetRequiredValue(kind)], Group = line.GetValue(group), Port = line.GetValue(port),
                Force = line.GetValue(force), Reason = line.GetValue(Reason),
            }, line.GetValue(AsJson)),
            group, port, force, Reason, AsJson, kind);
    }

    private static GroupSet Set(ArgumentResult result)
    {
        if (result.Tokens is [{ Value: "all" or "local" or "foreign" or "failback" } token])
            return Enum.Parse<GroupSet>(token.Value, ignoreCase: true);
        if (result.Tokens.Count > 0) result.AddError("--kind must be one of all, local, foreign, failback.");
        return GroupSet.All;
    }
}
