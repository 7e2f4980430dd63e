using static Ha.Core.Primitives.TimeText;

namespace Ha.Core.Model.Safety;

/// <summary>
/// The inequality that makes it safe to take over from a node that must have fenced itself
/// (docs/internals/partition-handling.md): <c>D (1
/// - rho) &gt;= (A + J + W + epsilon) (1 + rho) + M</c>. All values are whole microseconds, rounded to the safe side.
/// </summary>
/// <remarks>
/// A holder acts for A after sending the newest packet that the peer has echoed. It then stops feeding its watchdog,
/// which resets the machine within J + W + epsilon. The peer cannot have received that packet before it was sent, so D
/// after the last packet received the holder is down, whatever the network did and without a common clock.
/// </remarks>
public static class SelfFencing
{
    /// <summary>Maximum rate error of a node's monotonic clock (rho).</summary>
    public const long DriftPpm = 500;

    private const long Million = 1_000_000;

    /// <summary>Maximum delay in feeding the watchdog (J).</summary>
    public static readonly TimeSpan KickJitter = TimeSpan.FromMilliseconds(100);

    /// <summary>Safety margin (M).</summary>
    public static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(500);

    /// <summary>The minimum usable part of an arbiter's lease: enough for three renewal attempts.</summary>
    public static readonly TimeSpan MinLeaseValidity = TimeSpan.FromSeconds(1);

    /// <param name="takeoverDelay">D, of the node that would take over.</param>
    /// <param name="authorityValidity">A, of the holder.</param>
    /// <param name="watchdog">W and epsilon, of the holder.</param>
    public static bool Holds(TimeSpan takeoverDelay, TimeSpan authorityValidity, WatchdogSettings watchdog) =>
        (Int128)Micros(takeoverDelay) * (Million - DriftPpm) >= Needed(authorityValidity, watchdog);

    /// <summary>The shortest D with which the inequality holds.</summary>
    /// <param name="authorityValidity">A, of the holder.</param>
    /// <param name="watchdog">W and epsilon, of the holder.</param>
    public static TimeSpan MinTakeoverDelay(TimeSpan authorityValidity, WatchdogSettings watchdog) =>
        FromMicros(DivideUp(Needed(authorityValidity, watchdog), Million - DriftPpm));

    /// <summary>The longest time until a holder without authority is certainly gone, on any node's clock.</summary>
    /// <param name="authorityValidity">A, of the holder.</param>
    /// <param name="watchdog">W and epsilon, of the holder.</param>
    public static TimeSpan GoneWithin(TimeSpan authorityValidity, WatchdogSettings watchdog) =>
        FromMicros(DivideUp(Gone(authorityValidity, watchdog), Million));

    /// <summary>The longest W with which the inequality holds; zero or less when none does.</summary>
    /// <param name="takeoverDelay">D.</param>
    /// <param name="authorityValidity">A.</param>
    /// <param name="resetLatency">Epsilon.</param>
    public static TimeSpan MaxWatchdogTimeout(TimeSpan takeoverDelay, TimeSpan authorityValidity, TimeSpan resetLatency)
    {
        var left = ((Int128)Micros(takeoverDelay) * (Million - DriftPpm)) - ((Int128)Micros(Margin) * Million);
        var sum = left < 0 ? -1 : left / (Million + DriftPpm);
        return FromMicros(sum - Micros(authorityValidity) - Micros(KickJitter) - Micros(resetLatency));
    }

    /// <summary>
    /// How long a holder may act after it sent the newest renewal that the arbiter granted:
    /// L - W - epsilon - J - M, less the drift; zero or less when the lease is too short.
    /// </summary>
    /// <param name="lease">L.</param>
    /// <param name="watchdog">W and epsilon; null when the node does not fence itself: then L - J - M.</param>
    public static TimeSpan LeaseValidity(TimeSpan lease, WatchdogSettings? watchdog)
    {
        var after = Micros(KickJitter) + (watchdog is null
            ? 0 : Micros(watchdog.Timeout) + Micros(watchdog.ResetLatency));
        var left = ((Int128)Micros(lease) * (Million - DriftPpm)) - ((Int128)after * (Million + DriftPpm))
            - ((Int128)Micros(Margin) * Million);
        // Round a surplus towards zero and a deficit away from zero.
        return FromMicros(left >= 0 ? left / (Million + DriftPpm) : -DivideUp(-left, Million));
    }

    /// <summary>
    /// How long a node without watchdogs waits between the arbiter's grant and the takeover (row 14): the former
    /// holder's whole lease plus a margin. This does not bound the time with two owners.
    /// </summary>
    /// <param name="lease">L.</param>
    public static TimeSpan LeaseWait(TimeSpan lease) =>
        FromMicros(DivideUp((Int128)Micros(lease) * (Million + DriftPpm), Million - DriftPpm)) + Margin;

    /// <summary>Finds unsafe settings. Call it when loading a configuration, and reject that on any finding.</summary>
    /// <param name="deadtime">Used as D if no takeover delay is set.</param>
    public static ImmutableArray<SafetyFinding> Check(SafetySettings safety, TimeSpan deadtime, TimeSpan keepalive)
    {
        var findings = ImmutableArray.CreateBuilder<SafetyFinding>();
        if (safety.Watchdog is not null) CheckWatchdog(safety, safety.Watchdog, deadtime, keepalive, findings);
        if (safety.HasArbiter) CheckLease(safety, findings);
        return findings.ToImmutable();
    }

    /// <summary>
    /// Checks each side's D against the other's A, W and epsilon. Call it with the values that a peer announces, before
    /// admitting the peer to a view.
    /// </summary>
    public static PeerProtection AgainstPeer(SafetyTimes own, SafetyTimes peer, string peerName)
    {
        if (own.Watchdog is null || peer.Watchdog is null) return PeerProtection.None;
        if (!Holds(own.TakeoverDelay, peer.AuthorityValidity, peer.Watchdog))
        {
            return new(IsFull: false,
                AuthorityMessages.AuthorityLocalDelayTooShort(peerName, own.TakeoverDelay, DelayNeededFor(peer)));
        }

        return Holds(peer.TakeoverDelay, own.AuthorityValidity, own.Watchdog) ? PeerProtection.Full
            : new(IsFull: false,
                AuthorityMessages.AuthorityPeerDelayTooShort(peerName, peer.TakeoverDelay, DelayNeededFor(own)));
    }

    private static Message DelayNeededFor(SafetyTimes owner) => AuthorityMessages.AuthorityDelayNeeded(
        owner.AuthorityValidity, owner.Watchdog!.Timeout, owner.Watchdog.ResetLatency,
        MinTakeoverDelay(owner.AuthorityValidity, owner.Watchdog));

    private static void CheckWatchdog(SafetySettings safety, WatchdogSettings watchdog, TimeSpan deadtime,
        TimeSpan keepalive, ImmutableArray<SafetyFinding>.Builder findings)
    {
        if (watchdog.Timeout <= TimeSpan.Zero || watchdog.ResetLatency < TimeSpan.Zero)
        {
            findings.Add(new("/fencing/watchdog", "the watchdog timeout must be positive and the reset latency must "
                + $"not be negative (found {Exact(watchdog.Timeout)} and {Exact(watchdog.ResetLatency)})",
                "set the device's actual timeout and the maximum time that a reset takes"));
            return;
        }

        // In a healthy cluster the newest echoed packet is up to two keepalives old.
        var minValidity = keepalive + keepalive + KickJitter;
        if (safety.AuthorityValidity < minValidity)
        {
            findings.Add(new("/fencing/authorityValidity",
                $"authorityValidity is {Exact(safety.AuthorityValidity)}, but with a keepalive of {Exact(keepalive)} "
                    + $"a renewal can take {Exact(minValidity)}",
                $"set it to at least {Exact(minValidity)}, or reduce keepalive"));
        }

        var delay = TakeoverDelayOf(safety, deadtime);
        if (Holds(delay, safety.AuthorityValidity, watchdog)) return;
        var longest = MaxWatchdogTimeout(delay, safety.AuthorityValidity, watchdog.ResetLatency);
        findings.Add(new("/fencing/watchdog/timeout",
            $"a node can keep running for {Exact(GoneWithin(safety.AuthorityValidity, watchdog))} after it loses "
                + $"contact, but its peer takes over after {Exact(delay)}",
            "set takeoverDelay (or deadtime) to at least "
                + Exact(MinTakeoverDelay(safety.AuthorityValidity, watchdog))
                + (longest > TimeSpan.Zero ? $", or the watchdog timeout to at most {Exact(longest)}" : "")));
    }

    private static void CheckLease(SafetySettings safety, ImmutableArray<SafetyFinding>.Builder findings)
    {
        var validity = LeaseValidity(safety.ArbiterLease, safety.Watchdog);
        if (validity >= MinLeaseValidity) return;
        findings.Add(new(safety.Witness is null ? "/fencing/arbiter/lease" : "/fencing/witness/lease",
            $"a lease of {Exact(safety.ArbiterLease)} leaves its holder only {Exact(validity)} to serve, because the "
                + "holder must have stopped or been reset before the lease expires",
            $"set it to at least {Exact(MinLease(safety.Watchdog))}"));
    }

    /// <summary>The shortest lease that leaves <see cref="MinLeaseValidity"/>.</summary>
    /// <param name="watchdog">W and epsilon; null when nodes do not fence themselves.</param>
    public static TimeSpan MinLease(WatchdogSettings? watchdog)
    {
        var used = Micros(MinLeaseValidity) + Micros(KickJitter)
            + (watchdog is null ? 0 : Micros(watchdog.Timeout) + Micros(watchdog.ResetLatency));
        return FromMicros(DivideUp(
            ((Int128)used * (Million + DriftPpm)) + ((Int128)Micros(Margin) * Million), Million - DriftPpm));
    }

    /// <summary>The default lease with a witness: the shortest in whole seconds that leaves some reserve.</summary>
    /// <param name="watchdog">W and epsilon; null when nodes do not fence themselves.</param>
    public static TimeSpan WitnessLease(WatchdogSettings? watchdog) =>
        TimeSpan.FromSeconds(Math.Ceiling((MinLease(watchdog) + (MinLeaseValidity / 4)).TotalSeconds));

    /// <summary>D: the takeover delay that is set, at least deadtime.</summary>
    public static TimeSpan TakeoverDelayOf(SafetySettings safety, TimeSpan deadtime) =>
        safety.TakeoverDelay is { } set && set > deadtime ? set : deadtime;

    private static Int128 Gone(TimeSpan authorityValidity, WatchdogSettings watchdog) =>
        ((Int128)Micros(authorityValidity) + Micros(KickJitter) + Micros(watchdog.Timeout)
            + Micros(watchdog.ResetLatency)) * (Million + DriftPpm);

    private static Int128 Needed(TimeSpan authorityValidity, WatchdogSettings watchdog) =>
        Gone(authorityValidity, watchdog) + ((Int128)Micros(Margin) * Million);

    private static Int128 DivideUp(Int128 value, long by) => (value + by - 1) / by;

    private static long Micros(TimeSpan time) => time.Ticks / TimeSpan.TicksPerMicrosecond;

    private static TimeSpan FromMicros(Int128 micros) =>
        TimeSpan.FromTicks((long)micros * TimeSpan.TicksPerMicrosecond);
}

/// <summary>The times that a node announces so that its peers can check the inequality.</summary>
/// <param name="TakeoverDelay">D: <see cref="SelfFencing.TakeoverDelayOf"/>.</param>
/// <param name="AuthorityValidity">A.</param>
/// <param name="Watchdog">Its armed watchdog; null when it has none or could not arm it.</param>
public sealed record SafetyTimes(TimeSpan TakeoverDelay, TimeSpan AuthorityValidity, WatchdogSettings? Watchdog);

/// <summary>Whether two nodes can rely on each other's watchdogs.</summary>
/// <param name="IsFull">Both are armed and the inequality holds both ways: the table's watchdog column.</param>
/// <param name="Refusal">Why the peer must not join; null when it may.</param>
public sealed record PeerProtection(bool IsFull, Message? Refusal)
{
    public static readonly PeerProtection Full = new(IsFull: true, Refusal: null);

    /// <summary>A watchdog is missing: the peer may join, but no failover relies on a reset.</summary>
    public static readonly PeerProtection None = new(IsFull: false, Refusal: null);
}

/// <summary>A setting that is rejected as unsafe.</summary>
/// <param name="Path">JSON pointer of the setting in the cluster configuration.</param>
/// <param name="Problem">Without a final period.</param>
/// <param name="Advice">The remedy, without a final period.</param>
public sealed record SafetyFinding(string Path, string Problem, string Advice)
{
    public override string ToString() => $"{Path}: {Problem}; {Advice}";
}
