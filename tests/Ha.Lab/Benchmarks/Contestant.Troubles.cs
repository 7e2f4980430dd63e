using Ha.Core.Contracts;
using Ha.Lab.Clusters;

namespace Ha.Lab.Benchmarks;

/// <summary>HAProxy or the agent itself fails on the active node.</summary>
internal sealed partial class Contestant
{
    /// <summary>Every process of HAProxy on s1 is killed; afterwards s1 serves again.</summary>
    /// <returns>Outage, ms.</returns>
    internal double? HaproxyKilled()
    {
        using var probe = Ready();
        var from = LabClock.Now;
        Software.KillHaproxy(Lab.S1);
        LabClock.WaitUntil(() => probe.LastFailure > from, WaitTimeout, () => "no request failed");
        LabClock.WaitUntil(() => LabClock.Milliseconds(probe.LastFailure, probe.LastAnswer) > 500, WaitTimeout,
            () => "the service did not recover");
        var outage = probe.Recording.LongestOutage(from)?.Milliseconds;
        Software.RepairHaproxy(Lab.S1);
        Settle(probe);
        return outage;
    }

    /// <summary>Every process of HAProxy on s1 is stopped (SIGSTOP); it is started anew there.</summary>
    /// <returns>Until the agent's event says so, and the client's outage, ms.</returns>
    internal (double? NoticedMs, double? OutageMs) HaproxyFrozen()
    {
        using var probe = Ready();
        var from = LabClock.Now;
        Lab.S1.Freeze("haproxy");
        LabClock.WaitUntil(() => probe.Recording.Failures(from) > 0, WaitTimeout, () => "no request failed");
        probe.WaitUntilServedBy(Lab.S1, WaitTimeout, TimeSpan.FromSeconds(1));
        var outage = probe.Recording.LongestOutage(from)?.Milliseconds;
        var noticed = new HaNode(Lab.S1).Events.Where(e => e.Node == Lab.S1.Name && e.Subject == "haproxy"
                && e.Kind is EventKind.ResourceDisturbed or EventKind.OperationFailed)
            .Select(e => (long?)(e.MonotonicMicroseconds * 1000)).FirstOrDefault(at => at > from);
        Software.RepairHaproxy(Lab.S1);
        Settle(probe);
        return (noticed is { } at ? LabClock.Milliseconds(from, at) : null, outage);
    }

    /// <summary>Both nodes lose their carrier for some time, as when their switch restarts.</summary>
    internal Darkness Dark(TimeSpan time)
    {
        var observed = TimeSpan.FromSeconds(20);
        using var probe = Ready();
        foreach (var node in Lab.Nodes) Lab.Switch.PortDown(node);
        LabClock.Pause(time);
        var back = LabClock.Now;
        foreach (var node in Lab.Nodes) Lab.Switch.PortUp(node);
        if (!LabClock.Holds(() => probe.LastAnswer > back, TimeSpan.FromSeconds(60))) return new Darkness(null, null);
        LabClock.Pause(observed);
        var first = probe.Recording.Records.First(record => record.IsAnswered && record.End > back).End;
        var holes = probe.OutagesSince(first, 0).Where(hole => hole.From >= first).Select(hole => hole.Milliseconds)
            .Append(LabClock.Milliseconds(Math.Max(first, probe.LastAnswer), LabClock.Now));
        return new Darkness(LabClock.Milliseconds(back, first), holes.Max());
    }

    /// <summary>The agent of s1 is killed, or stopped (SIGSTOP), and nobody helps; then it is started anew.</summary>
    internal AgentLoss AgentLost(bool frozen)
    {
        using var probe = Ready();
        var from = LabClock.Now;
        _ = frozen ? Lab.S1.Freeze(HaNode.AgentProcess) : Lab.S1.Kill(HaNode.AgentProcess);
        probe.WaitUntilServedBy(Lab.S2, WaitTimeout, TimeSpan.FromSeconds(1));
        LabClock.WaitUntil(() => Lab.Vip.IsOnlyOn(Lab.S2), WaitTimeout, () => "the virtual IP stayed on s1");
        var renewed = Lab.Vip.LastRenewal(Lab.S1);
        var ownership = Lab.Vip.Ownership;
        var gone = ownership.Changes.Last(change => change.Node == Lab.S1.Name && !change.Holds).At;
        var loss = new AgentLoss(
            LabClock.Milliseconds(renewed, gone),
            ownership.WithSeveralOwners(from, LabClock.Now).Sum(one => one.Milliseconds),
            probe.Recording.LongestOutage(from)?.Milliseconds);
        if (frozen) Lab.S1.Kill(HaNode.AgentProcess);
        Start(Lab.S1);
        Settle(probe);
        return loss;
    }
}

/// <summary>What the loss of the active node's agent cost.</summary>
/// <param name="HeldMs">From the last renewal of the address's lease until the node did not have it any more.</param>
/// <param name="TwoOwnersMs">How long both nodes had it.</param>
/// <param name="OutageMs">The client's outage; null when the service did not come back.</param>
internal sealed record AgentLoss(double HeldMs, double TwoOwnersMs, double? OutageMs);

/// <summary>What a time without any carrier cost.</summary>
/// <param name="AnsweredMs">From the return of the carriers to the first answer; null: none within a minute.</param>
/// <param name="HoleMs">The longest time without an answer in the 20 s after it.</param>
internal sealed record Darkness(double? AnsweredMs, double? HoleMs);
