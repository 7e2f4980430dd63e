namespace Ha.Core.Model.Safety;

/// <summary>
/// The actions that a fence device supports safely, and so the way it is driven (docs/reference/fencing-reference.md).
/// </summary>
public sealed record FenceAbilities
{
    public bool CanSwitchOff { get; init; }

    /// <summary>Whether <c>on</c> restarts a node. It does not where it would lift the fence of a running node.
    /// </summary>
    public bool CanSwitchOn { get; init; }

    /// <summary>Whether a reboot is a single request instead of <c>off</c> and <c>on</c>.</summary>
    public bool Resets { get; init; }

    /// <summary>Whether <c>off</c> cuts a port or a disk and leaves the node running.</summary>
    public bool Isolates { get; init; }

    /// <summary>Whether <c>status</c> reports the state of a node.</summary>
    public bool HasStatus { get; init; }

    /// <summary>Whether <c>monitor</c> checks the device.</summary>
    public bool HasMonitor { get; init; }

    /// <summary>Why the device must not be used at all; null when it may.</summary>
    public string? Refusal { get; init; }

    /// <param name="metaData">Its metadata. Without declared actions, off, on and status are assumed.</param>
    public static FenceAbilities OfAgent(
        string agent, AgentMetaData? metaData, IReadOnlyDictionary<string, string> parameters)
    {
        if (KnownFenceAgents.Refusal(agent) is { } refusal) return new() { Refusal = refusal };
        var declared = metaData is { Actions.IsEmpty: false } ? Declared(agent, metaData, parameters)
            : new() { CanSwitchOff = true, CanSwitchOn = true, HasStatus = true };
        var isolates = declared.Isolates || KnownFenceAgents.Isolates(agent);
        return declared with
        {
            Isolates = isolates,
            CanSwitchOn = declared.CanSwitchOn && !isolates && !KnownFenceAgents.OnLeavesPowerOff(agent),
        };
    }

    /// <summary>The abilities of a cluster-glue plugin. Plugins declare no actions, but each one can reset.</summary>
    /// <param name="plugin">Its type, as <c>stonith -L</c> lists it.</param>
    public static FenceAbilities OfStonithPlugin(string plugin)
    {
        // The first two reject off and on; the others treat every request as a reset.
        var onlyResets = plugin is "external/ssh" or "external/hetzner" or "rcd_serial" or "drac3" or "meatware";
        return new()
        {
            Resets = true, HasMonitor = true, CanSwitchOff = !onlyResets,
            CanSwitchOn = !onlyResets && plugin is not ("ssh" or "suicide" or "external/sbd" or "external/kdumpcheck"),
        };
    }

    private static FenceAbilities Declared(
        string agent, AgentMetaData metaData, IReadOnlyDictionary<string, string> parameters)
    {
        AgentAction? Find(string name) => metaData.Actions.FirstOrDefault(action => action.Name == name);
        var on = Find("on");
        var (hasOff, hasReboot) = (Find("off") is not null, Find("reboot") is not null);
        if (on is { RunsOnTarget: true }) return new() { Refusal = KnownFenceAgents.NeedsUnfencing(agent) };
        if (!hasOff && !hasReboot) return new() { Refusal = $"{agent} declares neither `off` nor `reboot`" };

        // Fabric agents declare no reboot: their `on` is unfencing.
        var isolates = hasOff && on is not null && (!hasReboot || on.IsAutomatic);
        var cycles = metaData.Find("method") is { } method && string.Equals(
            parameters.GetValueOrDefault("method") ?? method.Default, "cycle", StringComparison.OrdinalIgnoreCase);
        return new()
        {
            CanSwitchOff = hasOff, CanSwitchOn = on is not null && hasReboot, Isolates = isolates,
            Resets = hasReboot && !isolates && (cycles || !hasOff || on is null),
            HasStatus = Find("status") is not null, HasMonitor = Find("monitor") is not null,
        };
    }
}

/// <summary>How the result of a successful call of a fence device differs from the request.</summary>
public enum FenceEffect
{
    AsRequested = 0,

    /// <summary>The node is stopped, and the device cannot restart it.</summary>
    LeftOff = 1,

    /// <summary>The node is cut off and may still run. The device must not be switched on again.</summary>
    Isolated = 2,

    /// <summary>The device could not power the node off and reset it instead.</summary>
    Reset = 3,
}
