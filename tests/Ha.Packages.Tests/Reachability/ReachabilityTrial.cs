using System.Net;
using Ha.Core.Configuration.Setup;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Probing;
using Ha.Lab.Troubles;
using Ha.Lab.Watching;

namespace Ha.Packages.Tests.Reachability;

/// <summary>Applies one fault to a cluster that is ready, undoes it, and judges by what the clients have got.</summary>
/// <param name="clientHosts">One on the link, and one with large requests behind the gateway.</param>
internal sealed class ReachabilityTrial(
    ClusterShape shape, IReadOnlyList<Server> nodes, IReadOnlyList<LabHost> clientHosts, MachinePauses pauses)
{
    private const double PrecisionSeconds = 0.5, WitnessLeaseSeconds = 2, ShortSeconds = 7;

    /// <summary>Beyond initdead, and beyond the 13 s for which a pair tolerates missing heartbeats.</summary>
    private const double LongSeconds = 16;

    private static readonly TimeSpan Recovery = TimeSpan.FromSeconds(45), MaxFlapping = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(200);

    private Laboratory Lab => nodes[0].Host.Lab;

    private double FailoverSeconds =>
        SetupTimers.Deadtime.TotalSeconds + 1 + (shape == ClusterShape.Witness ? WitnessLeaseSeconds : 0);

    /// <summary>Waits until one node holds the virtual IP, and all nodes agree that each other could take it.</summary>
    internal bool BecomesReady() => LabClock.Holds(() => Lab.Vip.Holders.Count == 1 && nodes.All(node =>
        ControlClient.Snapshot(node.Host) is { Transition: null, View: { } view } cluster
        && view.Members.Length == nodes.Count
        && cluster.Arbiter is null or { Holder: not null, UnreachableFrom: [] }
        && cluster.Groups.All(static group => group.State == GroupState.Active)
        && FailoverCandidates.Of(cluster, cluster.Groups.Single(static group => group.Id == "vip"))
            .All(static other => other.Obstacle is null)
        && cluster.ServiceProbes.Any(static probe =>
            probe is { IsStandby: false, Problem: null, Port: HostFault.ServicePort })), Recovery, Pace);

    /// <summary>Returns what was measured, and adds each violated rule to <paramref name="broken"/>.</summary>
    internal string Run(ReachabilityCase plan, List<string> broken)
    {
        var service = new IPEndPoint(IPAddress.Parse(Laboratory.VirtualAddress), plan.Fault.Port);
        if (service.Port != HostFault.ForwardedPort) return Run(plan, service, broken);
        nodes[0].Run("ha-agent", "service", "add", "forwarded", "--mode", "forward", "--listen", $"{service}",
            "--server", WebServers.Address(1), "--wait");
        try
        {
            return Run(plan, service, broken);
        }
        finally
        {
            nodes[0].Run("ha-agent", "service", "remove", "forwarded", "--wait");
        }
    }

    private string Run(ReachabilityCase plan, IPEndPoint service, List<string> broken)
    {
        var owner = nodes.Single(node => Lab.Vip.IsOnlyOn(node.Host));
        var victim = plan.StrikesOwner ? owner : nodes.First(node => node != owner);
        using HoldingClients near = new(clientHosts[0], service, perSecond: 10, maxHeld: 1),
            far = new(clientHosts[1], service, perSecond: 10, maxHeld: 1, padding: 2000);
        HoldingClients[] clients = [near, far];
        LabClock.WaitUntil(() => near.Held.Count > 0 && far.Held.Count > 0, Recovery,
            static () => "the clients are not served before the fault");

        var (began, stays) = (LabClock.Now, plan.LeavesOwnerServing(shape));
        if (plan.AtBoot)
        {
            victim.Host.Die();
            victim.Host.Boot();
        }

        try
        {
            plan.Fault.Apply(victim);
            if (plan.AtBoot) victim.StartSystemd();
            Last(plan, clients);
            if (!plan.StrikesOwner && plan.Fault.Heartbeats == Heartbeats.Blocked)
                broken.AddRange(CheckHealth(owner, victim));
        }
        finally
        {
            plan.Fault.Undo(victim);
        }

        var undone = LabClock.Now;
        // A check that an earlier case has failed too is held back on purpose.
        LabClock.Holds(() => !IsFlapping(victim), MaxFlapping, Pace);
        if (!BecomesReady()) broken.Add("the cluster does not recover");
        var gaps = Array.ConvertAll(clients, client => client.LongestOutage(began));
        var limit = stays ? 0 : FailoverSeconds + plan.Fault.ExtraSeconds;
        if (gaps.Any(gap => Exceeds(gap, limit)))
            broken.Add(stays ? "new clients had to wait" : $"new clients waited more than {limit:0} s");
        if (stays) broken.AddRange(CheckUndisturbed(owner, clients, began, undone));
        return $"{(stays ? "must stay" : "may move")}; longest wait {gaps[0].Milliseconds / 1000:0.00} s on the link, "
            + $"{gaps[1].Milliseconds / 1000:0.00} s behind the gateway; owners [{Lab.Vip.Ownership.Since(began)}]";
    }

    private static bool IsFlapping(Server node) => ControlClient.Snapshot(node.Host) is { } cluster
        && cluster.Checks.SelectMany(static check => check.Nodes).Any(static on => on.State == CheckState.Flapping);

    private static IEnumerable<string> CheckHealth(Server owner, Server standby)
    {
        var name = standby.Host.Name;
        if (!Problems(owner).Any(problem => problem.Node == name || problem.Subject == name))
            yield return "health does not name the standby";
        if (Problems(standby).FirstOrDefault(static problem => problem is { Level: VerdictLevel.Down, Group: not null })
            is { } outage) yield return $"the standby's health reports an outage ({outage.Code})";

        static IEnumerable<VerdictProblem> Problems(Server on) => ControlClient.Snapshot(on.Host) is { } cluster
            ? VerdictRules.Of(cluster, cluster.TakenAt).Problems
            : throw new InvalidOperationException($"the agent on {on.Host.Name} does not respond");
    }

    private void Last(ReachabilityCase plan, HoldingClients[] clients)
    {
        var isSlow = plan.AtBoot || (shape == ClusterShape.Pair && plan.Fault.Heartbeats != Heartbeats.Pass);
        LabClock.Pause(TimeSpan.FromSeconds((isSlow ? LongSeconds : ShortSeconds) + plan.Fault.ExtraSeconds));
        // So that a late failover is measured too.
        var now = LabClock.Now;
        LabClock.Holds(() => Array.TrueForAll(clients, client => client.Served.Any(one => one.OpenedAt > now)),
            TimeSpan.FromSeconds(ShortSeconds), Pace);
    }

    // Only the pauses in which the cluster had to react count, or a busy machine would excuse any outage.
    private bool Exceeds(Stretch gap, double limit) => gap.Milliseconds / 1000
        > limit + PrecisionSeconds + pauses.Delay(gap.From, Math.Min(gap.To, gap.From + (long)((limit + 2) * 1e9)));

    private IEnumerable<string> CheckUndisturbed(Server owner, HoldingClients[] clients, long began, long undone)
    {
        if (Lab.Vip.Ownership.Changes.Any(change => change.At > began && change.Node == owner.Host.Name)
            || clients.SelectMany(static client => client.Served).DistinctBy(static one => one.Via).Count() > 1)
            yield return "the address has moved";
        var held = Array.ConvertAll(clients, static client => client.Held[0]);
        LabClock.Holds(() => Array.TrueForAll(held, one => one.RespondedAt > undone || one.CutAt is not null),
            TimeSpan.FromSeconds(ShortSeconds));
        if (held.Any(one => one.CutAt is not null || one.RespondedAt < undone))
            yield return "a held connection was cut, or hangs";
        // An outage is dated from the last sign of life. That of the previous case may still be open.
        var since = LabClock.ToUtc(began) - SetupTimers.Deadtime;
        foreach (var node in nodes.Where(node => ControlClient.Incidents(node.Host)
            .SelectMany(static incident => incident.Outages).Any(outage => outage.From > since)))
            yield return $"{node.Host.Name} has recorded an outage";
    }
}
