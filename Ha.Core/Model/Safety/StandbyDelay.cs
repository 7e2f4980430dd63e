namespace Ha.Core.Model.Safety;

/// <summary>
/// The fencing delay of a first node that runs only clones while its peer serves. That peer counts the clones and waits
/// one race margin, so the standby waits two. The delays then differ even if the reports of both nodes are outdated.
/// </summary>
public static class StandbyDelay
{
    /// <summary>The extra delay after which the peer's own call must have taken effect.</summary>
    /// <param name="standby">This node.</param>
    /// <param name="peer">The node to be fenced.</param>
    /// <param name="raceMargin">The greater <see cref="FenceDelay.RaceMargin"/> of the two nodes.</param>
    public static TimeSpan Extra(SafetySettings safety, string standby, string peer, TimeSpan raceMargin) =>
        Outwait(safety, standby, peer, raceMargin + raceMargin);

    /// <summary>
    /// Extends the wait of the node that should lose a fence race. A longer device delay on the winner's side would
    /// otherwise use up the margin between the two calls, and both nodes would be powered off.
    /// </summary>
    public static TimeSpan Outwait(SafetySettings safety, string node, string peer, TimeSpan wait)
    {
        var headStart = DeviceDelay(safety, node) - DeviceDelay(safety, peer);
        return wait > TimeSpan.Zero && headStart > TimeSpan.Zero ? wait + headStart : wait;
    }

    /// <summary>The longest successful call in a peer's report, which lengthens that peer's race margin.</summary>
    /// <param name="safety">Devices; their timeouts limit the effect of a clock that was set during a call.</param>
    /// <param name="records">The reported calls.</param>
    public static TimeSpan LongestCall(SafetySettings safety, ImmutableArray<FenceRecord> records)
    {
        var longest = records.Where(static record => record.Outcome == FenceOutcome.Succeeded)
            .Select(static record => record.EndedUnixMs - record.StartedUnixMs).DefaultIfEmpty().Max();
        var limit = safety.Devices.Select(static device => device.Timeout).DefaultIfEmpty().Max();
        return TimeSpan.FromMilliseconds(Math.Clamp(longest, 0, (long)limit.TotalMilliseconds));
    }

    private static TimeSpan DeviceDelay(SafetySettings safety, string target) =>
        FenceTopology.Of(safety, target) is [var first, ..] ? FenceDelay.Of(first) : TimeSpan.Zero;
}
