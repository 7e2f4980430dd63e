namespace Ha.Core.Contracts;

/// <summary>The titles of commands in operations and events.</summary>
public static class CommandText
{
    /// <summary>A short imperative phrase, for example <c>put s1 in standby</c>.</summary>
    public static string Title(OperatorCommand command) => command.Kind switch
    {
        CommandKind.Standby when command.ForReboot == true => $"drain {command.Node} for a reboot",
        CommandKind.Standby when command.Set == GroupSet.All => $"put {command.Node} in standby{Until(command)}",
        CommandKind.Standby when command.Set == GroupSet.Failback => $"fail back foreign groups from {command.Node}",
        CommandKind.Standby => $"move {Word(command.Set)} groups off {command.Node}",
        CommandKind.Online => $"bring {command.Node} online",
        CommandKind.Takeover when command.Set == GroupSet.Failback => $"move all groups to {command.Node}",
        CommandKind.Takeover => $"move {Word(command.Set)} groups to {command.Node}",
        CommandKind.Move => $"move {GroupName.Of(command.Group)} to {command.To}",
        CommandKind.Cleanup => $"clear the failures of {GroupName.Of(command.Group) ?? "all groups"}",
        CommandKind.Maintenance => $"{(command.Enabled == true ? "start" : "end")} maintenance mode{Until(command)}",
        CommandKind.Configure => $"update the cluster configuration (based on version {command.ExpectedVersion})",
        CommandKind.RollBack => $"roll back the cluster configuration to version {command.ToVersion}",
        CommandKind.SetServer => Title(command.Server!),
        CommandKind.ConfirmOff => $"confirm that {command.Node} (generation {command.Generation}) is off",
        CommandKind.StartAlone => $"start {command.Node} without waiting for its peers",
        CommandKind.Fence => $"fence {command.Node} ({(command.Fence == FenceAction.Off ? "power off" : "reboot")})",
    };

    private static string Until(OperatorCommand command) =>
        command is { Until: { } end } and ({ Enabled: true } or { Kind: CommandKind.Standby })
            ? $" until {end.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC" : "";

    private static string Word(GroupSet set) => set.ToString().ToLowerInvariant();

    /// <summary>The title of a server change.</summary>
    private static string Title(ServerChange change)
    {
        var words = new List<string>();
        if (change.State is { } state) words.Add(Word(state));
        if (change.Weight is { } weight) words.Add($"weight {weight}");
        if (change.ConfiguredWeight) words.Add("its configured weight");
        var until = change.Until is { } end ? $" until {end.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC" : "";
        var resource = change.Resource is null ? "" : $" in {change.Resource}";
        if (change.Graceful == true)
            return $"{(change.IsDrain() ? "drain" : "enable")} {change.Backend}/{change.Server}{resource}{until}";
        return $"set server {change.Backend}/{change.Server}{resource} to {string.Join(" and ", words)}{until}";
    }

    /// <summary>HAProxy's keyword for a state.</summary>
    public static string Word(HaproxyServerAdmin state) => state switch
    {
        HaproxyServerAdmin.Ready => "ready",
        HaproxyServerAdmin.Drain => "drain",
        HaproxyServerAdmin.Maintenance => "maint",
    };
}
