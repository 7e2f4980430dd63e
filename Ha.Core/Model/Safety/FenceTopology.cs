namespace Ha.Core.Model.Safety;

/// <summary>A fencing level with its devices resolved for one node.</summary>
/// <param name="Index">1 to 9 as configured; without configured levels, the position of its only device.</param>
/// <param name="Devices">All must succeed, in this order.</param>
public sealed record FenceStage(int Index, ImmutableArray<FenceDevice> Devices)
{
    public string Names => string.Join(" and ", Devices.Select(device => device.Id));

    /// <summary>Whether no device of the level fences: its success proves nothing about the node.</summary>
    public bool HasOnlyHeuristics => Devices.All(static device => KnownFenceAgents.IsHeuristic(device.Agent));

    /// <summary>
    /// Whether all devices power off before any powers on. False if only heuristics precede the last.
    /// </summary>
    public bool SwitchesTogether =>
        Devices.SkipLast(1).Any(static device => !KnownFenceAgents.IsHeuristic(device.Agent));

    /// <summary>Whether a node that this level has fenced may still run.</summary>
    /// <param name="isolates">Whether a device cuts a node off without stopping it.</param>
    public bool OnlyIsolates(Func<FenceDevice, bool> isolates) => Devices.Any(isolates)
        && Devices.All(device => isolates(device) || KnownFenceAgents.IsHeuristic(device.Agent));
}

public static class FenceTopology
{
    /// <summary>
    /// The levels of a node, in the order tried. Without configured levels, each device with a plug for the node is its
    /// own level. A level with a missing device or plug can never succeed and is omitted.
    /// </summary>
    public static ImmutableArray<FenceStage> Of(SafetySettings safety, string node)
    {
        var levels = safety.Levels.Where(level => level.Node == node).OrderBy(level => level.Index).ToArray();
        if (levels.Length == 0)
        {
            return [.. safety.Devices.Where(device => device.Plugs.ContainsKey(node))
                .Select((device, place) => new FenceStage(place + 1, [device]))];
        }

        return
        [
            .. levels.Where(level => !level.Devices.IsEmpty)
                .Select(level => (level.Index, Devices: level.Devices.Select(id => Find(safety, id, node)).ToArray()))
                .Where(level => level.Devices.All(device => device is not null))
                .Select(level => new FenceStage(level.Index, [.. level.Devices.Select(device => device!)])),
        ];
    }

    private static FenceDevice? Find(SafetySettings safety, string id, string node) =>
        safety.Devices.FirstOrDefault(device => device.Id == id && device.Plugs.ContainsKey(node));
}

/// <summary>The delays that prevent a fence race (docs/internals/partition-handling.md).</summary>
public static class FenceDelay
{
    private static readonly TimeSpan MinMargin = TimeSpan.FromSeconds(5);

    /// <summary>The static delay of a level: that of its slowest device.</summary>
    public static TimeSpan Of(FenceStage stage) => stage.Devices.Max(device => device.Delay);

    /// <summary>
    /// How much longer a node without resources waits before fencing the owner, so that the owner's call takes effect
    /// first: the greater of 5 s and twice the longest successful call, plus the owner's possible detection lag.
    /// </summary>
    /// <param name="longestCall">Longest successful call seen; zero when none.</param>
    /// <param name="deadtimeSpread">Difference of the two nodes' deadtimes.</param>
    public static TimeSpan RaceMargin(TimeSpan longestCall, TimeSpan deadtimeSpread, TimeSpan keepalive)
    {
        var twice = longestCall + longestCall;
        return (twice > MinMargin ? twice : MinMargin) + deadtimeSpread.Duration() + keepalive;
    }

    /// <summary>
    /// The extra delay before fencing the peer: zero for the owner, the race margin for the other node. Without an
    /// owner, the first node in ha.cf has no delay.
    /// </summary>
    /// <param name="holds">Whether this node holds resources that must run only once.</param>
    /// <param name="peerHeld">Whether the peer held any when it was last seen.</param>
    /// <param name="comesFirst">Whether this node precedes the peer in ha.cf.</param>
    /// <remarks>If both own resources (a conflict), the first in ha.cf counts as the owner.</remarks>
    public static TimeSpan Extra(bool holds, bool peerHeld, bool comesFirst, TimeSpan raceMargin) =>
        (holds == peerHeld ? comesFirst : holds) ? TimeSpan.Zero : raceMargin;
}
