namespace Ha.Core.Engine.State;

/// <summary>A validated command, with exactly the fields of its kind. The hierarchy is closed.</summary>
internal abstract record Command
{
    private const int MaxNameLength = 256;
    private const int MaxReasonLength = 1024;

    private Command()
    {
    }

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
        if (command is { ForReboot: true } and not { Kind: CommandKind.Standby or CommandKind.Online, Until: not null })
            return Malformed("a reboot requires a standby with an end time");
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
        if (command.Group is { } group && groups.All(other => other.Id != group))
        {
            return new(RejectionCode.UnknownGroup, $"unknown group {group}; configured groups: "
                + string.Join(", ", groups.Select(static other => GroupName.Of(other.Id))));
        }

        return null;
    }

    /// <summary>Converts a command that has passed <see cref="Check"/>.</summary>
    public static Command Of(OperatorCommand wire)
    {
        var node = wire.Node ?? "";
        return wire switch
        {
            { Kind: CommandKind.Standby } => new Standby(node, wire.Set, wire.Until, wire.Force),
            { Kind: CommandKind.Online } => new Online(node),
            // hb_takeover passes "failback" on as an empty argument, which means all (docs/internals/wire-format.md).
            { Kind: CommandKind.Takeover, Set: GroupSet.Failback } => new Takeover(node, GroupSet.All),
            { Kind: CommandKind.Takeover } => new Takeover(node, wire.Set),
            { Kind: CommandKind.Move, Group: { } group, To: { } to } => new Move(group, to, wire.From),
            { Kind: CommandKind.Cleanup } => new Cleanup(wire.Group),
            { Kind: CommandKind.Maintenance, Enabled: { } enabled } => new Maintenance(enabled, wire.Until),
            { Kind: CommandKind.Configure or CommandKind.RollBack } => new Reconfigure(),
            { Kind: CommandKind.SetServer, Server: { } change } =>
                new SetServer([change, .. wire.FurtherServers ?? []], wire.Actor, wire.Reason),
            { Kind: CommandKind.ConfirmOff, Generation: { } seen } => new ConfirmOff(node, seen, wire.Actor),
            { Kind: CommandKind.Fence, Fence: { } action } => new Fence(node, action, wire.Actor),
            { Kind: CommandKind.StartAlone } => new StartAlone(node, wire.Actor, wire.Reason),
            _ => throw new InvariantBrokenException($"a command of kind {wire.Kind} was not validated"),
        };
    }

    public static CommandRejection Malformed(string detail) => new(RejectionCode.Malformed, detail);

    private static CommandRejection UnknownNode(string node, ImmutableArray<string> nodes) =>
        new(RejectionCode.UnknownNode, $"unknown node {node}; configured nodes: {string.Join(", ", nodes)}");

    public sealed record Standby(string Node, GroupSet Set, DateTimeOffset? Until, bool Force) : Command;

    public sealed record Online(string Node) : Command;

    public sealed record Takeover(string Node, GroupSet Set) : Command;

    public sealed record Move(string Group, string To, string? From) : Command;

    /// <param name="Group">Null for all groups.</param>
    public sealed record Cleanup(string? Group) : Command;

    public sealed record Maintenance(bool Enabled, DateTimeOffset? Until) : Command;

    /// <summary>
    /// A change or rollback. Its document travels separately, and the configuration store validates it.
    /// </summary>
    public sealed record Reconfigure : Command;

    public sealed record SetServer(ImmutableArray<ServerChange> Changes, string Actor, string Reason) : Command;

    public sealed record ConfirmOff(string Node, uint Generation, string Actor) : Command;

    public sealed record Fence(string Node, FenceAction Action, string Actor) : Command;

    public sealed record StartAlone(string Node, string Actor, string Reason) : Command;
}
