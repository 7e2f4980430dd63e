namespace Ha.Core.Engine.Controller;

/// <summary>
/// Pure functions that withdraw the intents of a failed command, so that it does not take effect hours later when its
/// obstacle is gone.
/// </summary>
internal static class FailedIntents
{
    /// <summary>The intents after a command has failed: those before it, except for what has taken effect.</summary>
    /// <param name="handsOff">Whether the cluster is in maintenance.</param>
    /// <param name="before">The intents before the command; <see cref="ClusterIntents.None"/> if unknown.</param>
    /// <param name="runsOn">Whether a group runs on a node as a whole.</param>
    public static ClusterIntents Withdraw(Command failed, bool handsOff, ClusterIntents present,
        ClusterIntents before, ImmutableArray<ResourceGroup> groups, Func<string, string, bool> runsOn)
    {
        var concerned = CommandRules.GroupsConcerned(failed, groups);
        switch (failed)
        {
            case Command.Move move:
                return WithoutPins(present, before, concerned, move.To, runsOn);
            case Command.Takeover { Node: var node }:
                var left = WithoutPins(present, before, concerned, node, runsOn);
                return before.Standby.Contains(node) && !concerned.Any(group => runsOn(group.Id, node))
                    ? left with { Standby = left.Standby.Add(node) } : left;
            case Command.Standby { Set: not GroupSet.All }:
                return WithoutPins(present, before, concerned, target: null, runsOn);
            // Outside maintenance mode a standby stays: it is visible, and takes effect as soon as possible.
            case Command.Standby { Node: var node } when handsOff && !before.Standby.Contains(node):
                return WithoutStandby(present, before, node);
            default:
                return present;
        }
    }

    /// <summary>The intents without a standby, takeover or move, even where it has taken effect.</summary>
    public static ClusterIntents RollBack(
        Command failed, ClusterIntents present, ClusterIntents before, ImmutableArray<ResourceGroup> groups) =>
        Withdraw(failed, handsOff: true, present, before, groups, runsOn: static (_, _) => false);

    private static ClusterIntents WithoutStandby(ClusterIntents present, ClusterIntents before, string node) =>
        present with
        {
            Standby = present.Standby.Remove(node),
            StandbyUntil = present.StandbyUntil.Remove(node),
            Pins = present.Pins.SetItems(
                before.Pins.Where(pin => pin.Value == node && !present.Pins.ContainsKey(pin.Key))),
        };

    // A pin that a later command has set is kept.
    private static ClusterIntents WithoutPins(ClusterIntents present, ClusterIntents before,
        ImmutableArray<ResourceGroup> concerned, string? target, Func<string, string, bool> runsOn)
    {
        var pins = present.Pins;
        foreach (var group in concerned)
        {
            if (!pins.TryGetValue(group.Id, out var node) || (target is not null && node != target)
                || runsOn(group.Id, node)) continue;
            pins = before.Pins.TryGetValue(group.Id, out var earlier)
                ? pins.SetItem(group.Id, earlier) : pins.Remove(group.Id);
        }

        return present with { Pins = pins };
    }
}
