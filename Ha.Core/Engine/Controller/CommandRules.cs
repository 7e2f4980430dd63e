namespace Ha.Core.Engine.Controller;

/// <summary>Pure functions that determine which groups a command affects and how it changes the intents.</summary>
internal static class CommandRules
{
    /// <summary>The groups a set names, relative to a node. A clone is neither local nor foreign.</summary>
    public static IEnumerable<ResourceGroup> GroupsOf(
        GroupSet set, string node, ImmutableArray<ResourceGroup> groups) =>
        groups.Where(group => set switch
        {
            GroupSet.All => true,
            GroupSet.Local => !group.IsClone && group.PreferredNode == node,
            GroupSet.Foreign or GroupSet.Failback => !group.IsClone && group.PreferredNode != node,
        });

    public static ImmutableArray<ResourceGroup> GroupsConcerned(
        Command command, ImmutableArray<ResourceGroup> groups) => command switch
    {
        Command.Standby standby => [.. GroupsOf(standby.Set, standby.Node, groups)],
        Command.Takeover takeover => [.. GroupsOf(takeover.Set, takeover.Node, groups)],
        Command.Move move => [.. groups.Where(group => group.Id == move.Group)],
        Command.Cleanup { Group: { } id } => [.. groups.Where(group => group.Id == id)],
        Command.SetServer => [],
        _ => groups,
    };

    /// <param name="otherNode">Where a group goes that must leave a node; null when nowhere.</param>
    public static ClusterIntents Apply(
        Command command, ClusterIntents intents, ImmutableArray<ResourceGroup> groups,
        Func<ResourceGroup, string, string?> otherNode)
    {
        var concerned = GroupsConcerned(command, groups);
        switch (command)
        {
            case Command.Standby { Set: GroupSet.All, Node: var node } standby:
                return intents with
                {
                    Standby = intents.Standby.Add(node),
                    StandbyUntil = standby.Until is { } end
                        ? intents.StandbyUntil.SetItem(node, end) : intents.StandbyUntil.Remove(node),
                    Pins = intents.Pins.RemoveRange(
                        intents.Pins.Where(pin => pin.Value == node).Select(pin => pin.Key)),
                };
            case Command.Standby { Node: var node }:
                return intents with
                {
                    Pins = intents.Pins.SetItems(concerned.Select(group => (group, Other: otherNode(group, node)))
                        .Where(pair => pair.Other is not null)
                        .Select(pair => KeyValuePair.Create(pair.group.Id, pair.Other!))),
                };
            case Command.Online(var node):
                return EndStandby(intents, node, groups);
            case Command.Takeover { Node: var node }:
                return intents with
                {
                    Standby = intents.Standby.Remove(node),
                    StandbyUntil = intents.StandbyUntil.Remove(node),
                    Pins = intents.Pins.SetItems(concerned.Select(group => KeyValuePair.Create(group.Id, node))),
                };
            case Command.Move move:
                return intents with { Pins = intents.Pins.SetItem(move.Group, move.To) };
            case Command.Cleanup:
                return ForgetFailures(intents, concerned);
            case Command.Maintenance(var begins, var until):
                return intents with { Maintenance = begins, MaintenanceUntil = begins ? until : null };
            default:
                throw new System.Diagnostics.UnreachableException($"command {command}");
        }
    }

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
}
