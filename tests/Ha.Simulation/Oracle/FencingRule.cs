using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// Who may fence whom, and what must have been fenced before anything is recovered (S3, S4, L2a), from the power of the
/// machines and the wires only.
/// </summary>
public sealed class FencingRule(ClusterRecords cluster) : SafetyRule(cluster)
{
    /// <summary>More calls than this against one life of a node in ten minutes are a storm, not an attempt.</summary>
    public const int FenceCallsLimit = 40;

    private const long FenceWindow = 10 * Micros.Minute;
    private readonly List<FenceCallRecords> fenceCalls = [];

    private readonly List<(long At, int Caller, int Target, bool Late)> fencings = [];

    /// <summary>
    /// Whether nothing but clean cuts has happened for a while: then two nodes must not fence each other.
    /// </summary>
    public bool RacesAreFair { get; set; } = true;

    /// <summary>An agent calls a fence device.</summary>
    public void FenceAsked(long now, int node, int target, FenceNode request)
    {
        // They may have met in this very moment, and one be asked to fence the other for a failed stop.
        NoteMeetings(now);
        fenceCalls.RemoveAll(call => call.At < now - FenceWindow && !call.UnderWay);
        if (request.Action == FenceAction.Monitor) return;
        if (node == target) Fail("S3 fence", now, $"{Name(node)} fences itself by {request.Device.Id}");
        var same = fenceCalls.FindAll(call => call.Node == node && call.Target == target);
        // What an earlier life began ended with it, as far as its agent is concerned.
        if (same.Exists(call => call.UnderWay && call.Device == request.Device.Id
            && call.Generation == Nodes[node].Generation))
            Fail("S3 fence", now, $"{Name(node)} calls {request.Device.Id} against {Name(target)} twice at a time");
        var incarnation = Nodes[target].Generation;
        if (same.Count(call => call.TargetLife == incarnation) >= FenceCallsLimit)
            Fail("S3 fence storm", now,
                $"{Name(node)} called devices against {Name(target)} {FenceCallsLimit} times in ten minutes");
        if (request.Action != FenceAction.On) CheckFenceReason(now, node, target);
        fenceCalls.Add(new FenceCallRecords(
            now, node, target, Nodes[node].Generation, request.Number, request.Device.Id, incarnation)
        {
            UnderWay = true,
        });
    }

    /// <summary>A device has cut the power of a node; the machine's own books are already closed.</summary>
    /// <param name="now">World time.</param>
    /// <param name="caller">Who called the device.</param>
    /// <param name="target">Who is off now.</param>
    /// <param name="late">
    /// The device acted after its caller had given the call up: that is no answer to what the other does now.
    /// </param>
    public void Fenced(long now, int caller, int target, bool late = false)
    {
        // Whoever was off already because of a late call is silent for that reason only.
        if (Profile.Nodes == 2 && RacesAreFair && !late && !WasHitLate(now, target) && fencings.Exists(
            one => !one.Late && one.Caller == target && one.Target == caller && now - one.At < Micros.Minute))
        {
            Fail("L2a both fenced", now, $"{Name(target)} and {Name(caller)} have fenced each other: nobody is left");
        }

        fencings.RemoveAll(one => one.At < now - FenceWindow);
        fencings.Add((now, caller, target, late));
    }

    private bool WasHitLate(long now, int target) =>
        fencings.Exists(one => one.Late && one.Target == target && now - one.At < Micros.Minute);

    /// <summary>A call ended and its agent, still in the life that called, is told.</summary>
    public void FenceEnded(long now, FenceCall call)
    {
        foreach (var one in fenceCalls)
        {
            if (one.Node == call.Caller && one.Generation == call.Generation && one.Number == call.Number)
                one.UnderWay = false;
        }

        Cluster.LastLifeChange = now;
        if (call.Outcome != FenceOutcome.Succeeded || call.Action is FenceAction.Monitor or FenceAction.On) return;
        Array.Clear(Nodes[call.Target].HeldWhenLost);
    }

    /// <summary>An agent extends its own permission to act.</summary>
    public void AuthorityRenewed(long now, int node, long until)
    {
        var longest = Math.Max(Micros.From(Profile.Safety.AuthorityValidity), Micros.From(Profile.Safety.ArbiterLease));
        // Rates of clocks differ by up to 0.05 %.
        if (until - now <= longest + (longest / 500) + Micros.Millisecond) return;
        Fail("S12 authority", now, $"{Name(node)} gives itself authority for "
            + $"{(until - now) / (double)Micros.Second:0.000} s, longer than any proof of it lasts");
    }

    private void CheckFenceReason(long now, int node, int target)
    {
        // Before it has met the others since its boot, a node knows of nobody that he is missing (wait for all, L3a).
        if (Profile.Safety.WaitForAll && !Nodes[node].MetAllSinceBoot)
            Fail("S3 fence authority", now,
                $"{Name(node)} fences {Name(target)} without having met all nodes since its boot");
        var silent = Profile.Nodes == 2
            ? Hearing.MayHoldForLost(now, node, target) : Hearing.AnyoneMayHoldForLost(now);
        var neverSeen = !Hearing.SeenInThisGeneration(node, target);
        if (silent || neverSeen || Nodes[target].StopFailedSince >= 0 || !Nodes[target].Alive) return;
        Fail("S3 fence reason", now,
            $"{Name(node)} fences {Name(target)}, which it hears, which hears it, and which failed no stop");
    }

    /// <summary>S4: what was lost with a machine is recovered only when the loss is confirmed.</summary>
    public void CheckFencedBefore(long now, int node, int resource)
    {
        for (var other = 0; other < Nodes.Length; other++)
        {
            var books = Nodes[other];
            if (other == node || !books.HeldWhenLost[resource] || (books.Alive && books.Probed[resource])) continue;
            Fail("S4 fence before recover", now, $"{Name(node)} starts {Places[resource].Id}, which was lost with "
                + $"{Name(other)}: no device has confirmed that {Name(other)} is off");
        }
    }

    /// <summary>The nodes that a node has met, for S3: noted while it hears all others.</summary>
    public void NoteMeetings(long now)
    {
        for (var node = 0; node < Nodes.Length; node++)
        {
            if (Nodes[node].MetAllSinceBoot || !Nodes[node].Alive) continue;
            var all = true;
            for (var other = 0; other < Nodes.Length && all; other++)
                all = other == node || (Hearing.SeenInThisGeneration(node, other)
                    && !Hearing.SilentNow(now, node, other));
            Nodes[node].MetAllSinceBoot = all;
        }
    }

    private sealed record FenceCallRecords(
        long At, int Node, int Target, uint Generation, long Number, string Device, uint TargetLife)
    {
        public bool UnderWay { get; set; }
    }

    /// <summary>Whether a device is at work.</summary>
    public bool IsAnyUnderWay => fenceCalls.Exists(call => call.UnderWay);
}
