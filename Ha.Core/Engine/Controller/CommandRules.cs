namespace Ha.Core.Engine.Controller;

/// <summary>Pure functions that determine which groups a command affects and how it changes the intents.</summary>
internal static class CommandRules
{
    private const int MaxNameLength = 256;
    private const int MaxReasonLength = 1024;

    /// <summary>Rejects a command that is invalid in any cluster state.</summary>
    public static CommandRejection? Check(
        OperatorCommand command, ImmutableArray<string> nodes, ImmutableArray<ResourceGroup> groups)
    {
        if (command.Id.Length is 0 or > 64) return Malformed("id must have 1 to 64 characters");
        if (command.Actor.Length is 0 or > MaxNameLength)
            return Malformed($"actor must have 1 to {MaxNameLength} characters");
        if (command.Reason.Length > MaxReasonLength)
            return Malformed($"reason must have at most {MaxReasonLength} characters");
        if (command.Node is { } node && !nodes.Contains(node)) return UnknownNode(node, nodes);
        if (command.Kind == CommandKind.Move && (command.Group is null || command.To is null))
            return Malformed("a move requires a group and a target node");
        if (command.Kind == CommandKind.Maintenance && command.Enabled is null)
            return Malformed("maintenance mode must be set to on or off");
        if (command is { Kind: CommandKind.Standby, Until: not null, Set: not GroupSet.All })
            return Malformed("an end time is allowed only for a standby of all groups");
        if (command.Kind == CommandKind.ConfirmOff && command.Generation is null)
            return Malformed("confirming that a node is off requires its last seen generation");
        if (command.Kind == CommandKind.Fence && command.Fence is not (FenceAction.Reboot or FenceAction.Off))
            return Malformed("the fence action must be reboot or off");
        if (command.Kind == CommandKind.StartAlone && string.IsNullOrWhiteSpace(command.Reason))
            return Malformed("starting a node without its peers requires a reason, which is shown in events");
        if (command.Kind == CommandKind.SetServer && command.Server is null)
            return Malformed("a server change requires a backend, a server, and a state or weight");
        if (command.To is { } to && !nodes.Contains(to)) return UnknownNode(to, nodes);
        if (command.From is { } from && !nodes.Contains(from)) return UnknownNode(from, nodes);
        if (command.Group is { } group && groups.All(one => one.Id != group))
        {
            return new(RejectionCode.UnknownGroup,
                $"unknown group {group}; configured groups: {string.Join(", ", groups.Select(one => one.Id))}");
        }

        return null;
    }

    /// <summary>The groups a set names, relative to a node. A clone is neither local nor foreign.</summary>
    public static IEnumerable<ResourceGroup> GroupsOf(
        GroupSet set, string node, ImmutableArray<ResourceGroup> groups) =>
        groups.Where(group => set switch
        {
            GroupSet.All => true,
            GroupSet.Local => !group.IsClone && group.PreferredNode == node,
            GroupSet.Foreign or GroupSet.Failback => !group.IsClone && group.PreferredNode != node,
        });

    /// <summary>The groups a command is about.</summary>
    public static ImmutableArray<ResourceGroup> GroupsConcerned(
        OperatorCommand command, ImmutableArray<ResourceGroup> groups) =>
        command.Kind switch
        {
            CommandKind.Standby => [.. GroupsOf(command.Set, command.Node!, groups)],
            CommandKind.Takeover => [.. GroupsOf(TakeoverSet(command.Set), command.Node!, groups)],
            CommandKind.Move => [.. groups.Where(group => group.Id == command.Group)],
            CommandKind.Cleanup => [.. groups.Where(group => command.Group is null || group.Id == command.Group)],
            CommandKind.Online or CommandKind.Maintenance or CommandKind.Configure or CommandKind.RollBack
                or CommandKind.ConfirmOff or CommandKind.Fence or CommandKind.StartAlone => groups,
            CommandKind.SetServer => [],
        };

    /// <summary>The intents after a command.</summary>
    /// <param name="command">A command that was accepted.</param>
    /// <param name="intents">The intents before the command.</param>
    /// <param name="groups">All groups.</param>
    /// <param name="otherNode">Where a group goes that must leave a node; null when nowhere.</param>
    public static ClusterIntents Apply(
        OperatorCommand command, ClusterIntents intents, ImmutableArray<ResourceGroup> groups,
        Func<ResourceGroup, string, string?> otherNode)
    {
        var concerned = GroupsConcerned(command, groups);
        var node = command.Node!;
        switch (command.Kind)
        {
            case CommandKind.Standby when command.Set == GroupSet.All:
                return intents with
                {
                    Standby = intents.Standby.Add(node),
                    StandbyUntil = command.Until is { } end
                        ? intents.StandbyUntil.SetItem(node, end) : intents.StandbyUntil.Remove(node),
                    Pins = intents.Pins.RemoveRange(
                        intents.Pins.Where(pin => pin.Value == node).Select(pin => pin.Key)),
                };
            case CommandKind.Standby:
                return intents with
                {
                    Pins = intents.Pins.SetItems(concerned.Select(group => (group, Other: otherNode(group, node)))
                        .Where(pair => pair.Other is not null)
                        .Select(pair => KeyValuePair.Create(pair.group.Id, pair.Other!))),
                };
            case CommandKind.Online:
                return EndStandby(intents, node, groups);
            case CommandKind.Takeover:
                return intents with
                {
                    Standby = intents.Standby.Remove(node),
                    StandbyUntil = intents.StandbyUntil.Remove(node),
                    Pins = intents.Pins.SetItems(concerned.Select(group => KeyValuePair.Create(group.Id, node))),
                };
            case CommandKind.Move:
                return intents with { Pins = intents.Pins.SetItem(command.Group!, command.To!) };
            case CommandKind.Cleanup:
                return ForgetFailures(intents, concerned);
            case CommandKind.Maintenance:
                var begins = command.Enabled == true;
                return intents with { Maintenance = begins, MaintenanceUntil = begins ? command.Until : null };
            default:
                throw new System.Diagnostics.UnreachableException($"command {command.Kind}");
        }
    }

    /// <summary>The intents after a node has come online.</summary>
    public static ClusterIntents EndStandby(
        ClusterIntents intents, string node, ImmutableArray<ResourceGroup> groups) => ForgetFailures(intents with
        {
            Standby = intents.Standby.Remove(node),
            StandbyUntil = intents.StandbyUntil.Remove(node),
            Pins = intents.Pins.RemoveRange(
                groups.Where(group => group.PreferredNode == node).Select(group => group.Id)),
        }, groups);

    private static ClusterIntents ForgetFailures(ClusterIntents intents, ImmutableArray<ResourceGroup> groups) =>
        intents with
        {
            Cleanups = intents.Cleanups.SetItems(
                groups.Select(group => KeyValuePair.Create(group.Id, intents.Version + 1))),
        };

    // hb_takeover failback hands an empty argument on, which means all (docs/wire-format.md).
    private static GroupSet TakeoverSet(GroupSet set) => set == GroupSet.Failback ? GroupSet.All : set;

    internal static CommandRejection Malformed(string detail) => new(RejectionCode.Malformed, detail);

    private static CommandRejection UnknownNode(string node, ImmutableArray<string> nodes) =>
        new(RejectionCode.UnknownNode, $"unknown node {node}; configured nodes: {string.Join(", ", nodes)}");
}
