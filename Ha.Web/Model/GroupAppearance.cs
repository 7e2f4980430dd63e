namespace Ha.Web.Model;

/// <summary>The appearance, names and locations of groups and their resources.</summary>
public static class GroupAppearance
{
    public static Appearance Of(GroupState state) => state switch
    {
        GroupState.Unknown => new(Tone.Unknown, Shape.Diamond, "Unknown", "Node reports are missing."),
        GroupState.Active => new(Tone.Good, Shape.Disc, "Active", "All resources are running."),
        GroupState.Stopped => new(Tone.Neutral, Shape.Ring, "Stopped", "No resource is running."),
        GroupState.Moving => new(Tone.Busy, Shape.Half, "Moving", "The group is starting, stopping or moving."),
        GroupState.Failed => new(Tone.Bad, Shape.Square, "Failed", "No node can run the group."),
        GroupState.Conflict => new(Tone.Bad, Shape.Cross, "Conflict", "Split-brain: active on several nodes."),
        GroupState.Blocked =>
            new(Tone.Bad, Shape.Square, "Blocked", "A stop failed. Clear failures to let the group start."),
        GroupState.Partial => new(Tone.Warning, Shape.Triangle, "Partial", "Some resources are not running."),
    };

    /// <summary>A group that restarts in place is not shown as moving.</summary>
    public static Appearance Of(GroupSnapshot group) => group.State == GroupState.Moving && StaysInPlace(group)
        ? Of(group.State) with { Text = InPlace(group), Meaning = "The group is starting on its current node." }
            : Of(group.State);

    /// <summary>Replaces the state in maintenance mode, where the last known one may be outdated.</summary>
    public static Appearance NotWatched { get; } =
        new(Tone.Neutral, Shape.Ring, "Unmonitored", "Monitoring is suspended during maintenance.");

    private static string InPlace(GroupSnapshot group) => group.Resources
        .Any(resource => resource.Nodes.Any(on => on.Node == group.PlacedOn && on.State == ResourceState.Stopping))
        ? "Restarting" : "Starting";

    private static bool StaysInPlace(GroupSnapshot group) =>
        group.PlacedOn is { } place && group.ActiveOn.Contains(place);

    public static Appearance Of(ResourceState state) => state switch
    {
        ResourceState.Unknown => new(Tone.Unknown, Shape.Diamond, "Unknown", "No state has been reported."),
        ResourceState.Stopped => new(Tone.Neutral, Shape.Ring, "Stopped", "The resource is not running."),
        ResourceState.Starting => new(Tone.Busy, Shape.Half, "Starting", "The resource is starting."),
        ResourceState.Started => new(Tone.Good, Shape.Disc, "Started", "The resource is running."),
        ResourceState.Stopping => new(Tone.Busy, Shape.Half, "Stopping", "The resource is stopping."),
        ResourceState.Failed => new(Tone.Bad, Shape.Square, "Failed", "The last operation failed."),
    };

    /// <summary>The current or potential role of a group on one node.</summary>
    public static Appearance Slot(GroupSnapshot group, NodeSnapshot node) => node switch
    {
        _ when group.ActiveOn.Contains(node.Name) && group.State == GroupState.Active =>
            new(Tone.Good, Shape.Disc, "active", "All resources of the group are running on this node."),
        _ when group.ActiveOn.Contains(node.Name) => Of(group.State) with
            {
                Text = group.State == GroupState.Moving && StaysInPlace(group)
                    ? InPlace(group).ToLowerInvariant() : HeldWord(group.State),
            },
        { State: NodeState.Online, Product: NodeProduct.Heartbeat } =>
            new(Tone.Neutral, Shape.Ring, "ready", "This Linux-HA Heartbeat node can run the group."),
        { State: NodeState.Online, Mode: NodeMode.Active } =>
            new(Tone.Neutral, Shape.Ring, "ready", "This node can run the group."),
        _ => NodeAppearance.Of(node) with { Text = NodeAppearance.Of(node).Text.ToLowerInvariant() },
    };

    private static string HeldWord(GroupState state) => state switch
    {
        GroupState.Active => "active",
        GroupState.Conflict => "conflict",
        GroupState.Moving => "moving",
        GroupState.Blocked => "blocked",
        GroupState.Unknown or GroupState.Stopped or GroupState.Failed or GroupState.Partial => "partial",
    };

    /// <summary>The state across all nodes: failures take precedence, then transitions, then running.</summary>
    public static ResourceState Sum(ResourceSnapshot resource) => resource.Nodes
        .Select(on => on.State)
        .DefaultIfEmpty(ResourceState.Unknown)
        .MaxBy(state => state switch
        {
            ResourceState.Failed => 5,
            ResourceState.Starting or ResourceState.Stopping => 4,
            ResourceState.Started => 3,
            ResourceState.Stopped => 2,
            ResourceState.Unknown => 1,
        });

    /// <summary>The group's addresses, or its id if it has none.</summary>
    public static string Heading(GroupSnapshot group)
    {
        var addresses = group.Resources.Select(resource => resource.Vip?.Address).OfType<string>().ToList();
        return addresses.Count > 0 ? string.Join(", ", addresses) : GroupName.Of(group.Id);
    }

    /// <summary>The resource's address, its systemd unit, or its id without arguments.</summary>
    public static string Name(ResourceSnapshot resource) => resource.Vip?.Address ?? resource.Id.Split("::") switch
    {
        ["systemd", var unit, ..] => unit,
        var words => words[0],
    };

    /// <summary>For example <c>192.168.1.100 and haproxy</c>.</summary>
    public static string Names(GroupSnapshot group)
    {
        var names = group.Resources.Select(Name).ToList();
        return names.Count switch
        {
            0 => group.Id,
            1 => names[0],
            _ => $"{string.Join(", ", names.Take(names.Count - 1))} and {names[^1]}",
        };
    }

    /// <summary>Where it runs, as a phrase after its name.</summary>
    public static string Holder(GroupSnapshot group) => (group.State, group.ActiveOn.Length) switch
    {
        (GroupState.Unknown, _) => "location unknown",
        (GroupState.Moving, _) when StaysInPlace(group) => $"on {ListText.And(group.ActiveOn)}",
        (GroupState.Moving, _) => group.PlacedOn is { } target ? $"to {target}" : "stopping",
        (_, 0) => "on no node",
        (_, 1) => $"on {group.ActiveOn[0]}",
        (GroupState.Conflict, _) => $"on {ListText.And(group.ActiveOn)} at once",
        _ => $"on {ListText.And(group.ActiveOn)}",
    };
}
