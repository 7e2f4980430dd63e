using Ha.Simulation.Faults;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>Guarantees 1 to 3 and 11 of docs/concepts/guarantees.md, for one virtual IP and one fault.</summary>
internal sealed class GuaranteeRule(SimulationProfile profile, string address)
{
    /// <summary>A lost heartbeat is repeated, and a restarted agent joins, within this time.</summary>
    private const long Latency = 50 * Micros.Millisecond;

    private Fault? fault;
    private int active;
    private int servingAtEnd;
    private long outage;
    private bool hasCutActive;
    private bool hitsOtherOwner;

    private bool IsRequested => fault?.Kind is FaultKind.Command or FaultKind.GracefulStop;

    private string Situation => $"({address}, {profile.Nodes} nodes, {profile.Mode}, {Name(active)} active): {fault}";

    internal bool IsOfHost => fault is { IsOfHost: true };

    private bool SparesActive => fault is not null && !IsRequested && fault.Peer != active
        && fault.Kind != FaultKind.MediumDown && (fault.Node != active || (IsOfHost && MayKeep(HostPaths.Of(fault))));

    // Of two owners that are cut apart, the one without the witness's grant releases its address. That is not the
    // same node in each run, so an address is compared with the one that has fared worst.
    private bool IsDecidedByGrant => profile.Safety.HasArbiter && fault is { Kind: FaultKind.CutPair };

    // A failover with a witness also waits for the lease of an owner that cannot return its grant.
    private long MaxOutage => Micros.From(profile.Deadtime) + Micros.Second
        + (profile.Safety.HasArbiter && !HostPaths.Of(fault!).ReachesWitness
            ? Micros.From(profile.Safety.ArbiterLease) : 0);

    // An owner that has lost one of several peers keeps its majority, so nothing is taken early.
    private bool IsShort => fault is { Kind: not FaultKind.PowerLost } && fault.Duration < Micros.From(
        profile.EarlyTakeover is null || (profile.Nodes > 2 && fault.Kind == FaultKind.CutPair)
            ? profile.Deadtime - (profile.Keepalive * 3 / 2) : profile.Deadtime) - Latency;

    /// <param name="serving">The node that serves this address. For it, every other node is a standby.</param>
    /// <param name="isOfOtherOwner">Whether the fault's node serves another address.</param>
    internal void Begin(Fault next, int serving, bool isOfOtherOwner)
    {
        (fault, active, hitsOtherOwner) = (next, serving, isOfOtherOwner);
        (servingAtEnd, outage, hasCutActive) = (-1, 0, false);
    }

    internal void Taken(long now, int node)
    {
        if (SparesActive) Fail("G1 move", now, $"{Name(node)} takes the address");
    }

    internal void Drains(long now, int node, bool hasDeadline)
    {
        if (hasDeadline != IsRequested)
            Fail("G2 deadline", now, $"the drain on {Name(node)} has {(hasDeadline ? "a" : "no")} deadline");
    }

    internal void Served(long now, int node)
    {
        if (now < fault?.End) servingAtEnd = node;
    }

    internal void Unserved(long now)
    {
        outage += SimulatedClients.Interval;
        if (SparesActive) Fail(hitsOtherOwner ? "G1 other address" : "G1 outage", now, "a new client is not served");
        if (profile.IsLeased && fault is { Kind: FaultKind.PowerLost }
            && outage > Micros.From(profile.EarlyTakeover!.Value) + (2 * Latency))
            Fail("L11 lease", now, "no successor serves");
        if (IsOfHost && outage > MaxOutage) Fail("G11 outage", now, "a new client is not served");
        if (now > fault?.End + Micros.From(3 * profile.Deadtime)) Fail("L1 clients", now, "the outage continues");
    }

    /// <summary>A node that does not serve answers ARP for the address, beside one that does.</summary>
    internal void Misleads(long now, int node)
    {
        if (IsOfHost && now > fault!.At + MaxOutage) Fail("G11 second owner", now, $"{Name(node)} draws clients away");
    }

    internal void Cut(long now, int node)
    {
        hasCutActive |= node == active;
        var what = $"the connections on {Name(node)} are cut";
        if (IsShort) Fail("G2 cut", now, what);
        if (SparesActive && node != fault!.Node && node != fault.Peer) Fail("G1 cut", now, what);
        if (now > fault?.End && fault is { Node: >= 0, Peer: < 0 } && node != fault.Node && node == servingAtEnd)
            Fail("G1 displaced", now, what);
    }

    /// <summary>Runs the same plan as after <c>ha-agent early-takeover off</c>, and compares its last fault.</summary>
    internal static Violation? CompareWithoutEarlyTakeover(SimulatedWorld world, FaultPlan plan, ulong seed, long until)
    {
        if (world.Profile is not
            { IsFromSetup: true, EarlyTakeover: not null, IsTracked: false, HasOverlappingFaults: false }) return null;
        var off = new SimulatedWorld(
            world.Profile with { EarlyTakeover = null, StallTolerance = null }, plan, seed, new Trace(null));
        if (off.Run(until) is { } broken) return broken with { Sentence = $"with off: {broken.Sentence}" };
        foreach (var (with, without) in world.Clients.Zip(off.Clients))
        {
            var rule = with.Rule!;
            if (rule.active != without.Rule!.active) continue;
            var counterpart = rule.IsDecidedByGrant ? off.Clients.MaxBy(static one => one.Rule!.outage)! : without;
            if (rule.Compare(counterpart.Rule!, off.Now) is { } worse) return worse;
        }

        return null;
    }

    private Violation? Compare(GuaranteeRule off, long now)
    {
        // The phase of the heartbeats decides when a deadtime ends. A deaf owner also waits for guarantee 2.
        var isDeaf = fault is not null && (fault.Kind == FaultKind.Deaf || !HostPaths.Of(fault).ReceivesHeartbeats);
        var limit = Math.Max(off.outage + Micros.From(profile.Keepalive),
            isDeaf ? Micros.From(profile.Deadtime + (profile.Keepalive * 7 / 5)) : 0);
        if (outage > limit)
        {
            return new("G3 outage", now,
                $"{Micros.Text(outage)}, but {Micros.Text(off.outage)} with off {Situation}");
        }

        return hasCutActive && !off.hasCutActive ? new("G3 cut", now, $"off cuts no connection {Situation}") : null;
    }

    // Protection comes first: an owner without quorum, or with neither its peer nor the witness, releases.
    private bool MayKeep(HostPaths paths) => paths.Serves
        && (paths is { ReceivesHeartbeats: true, SendsHeartbeats: true }
            || (profile.Nodes == 2 && (!profile.Safety.HasArbiter || paths.ReachesWitness)));

    private static string Name(int node) => SimulationProfile.NodeName(node);

    private void Fail(string rule, long now, string what)
    {
        if (profile.HasOverlappingFaults) return;
        throw new ViolationException(new(rule, now, $"{what} {Situation}"));
    }
}
