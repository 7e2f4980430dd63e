using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;
using Ha.Lab.Probing;
using Ha.Lab.Watching;

namespace Ha.Lab.Troubles;

/// <summary>What the clients, the switch and an operator have seen of one fault.</summary>
/// <param name="Active">The source address of the node that served before the fault.</param>
/// <param name="Connections">Those that were open at the fault or later, and that no requested drain limits.</param>
/// <param name="ArpBurst">The most ARP frames that one node has sent within a second.</param>
internal sealed record Experience(Stretch Fault, string Active, string Victim, Stretch Outage,
    IReadOnlyList<HeldConnection> Connections, IReadOnlyList<Incident> Incidents, IReadOnlyList<Frame> ArpBurst)
{
    internal int ArpRate => ArpBurst.Count;

    internal int CutOnActive => Connections.Count(one => one.CutAt is not null && one.Via == Active);
}

/// <summary>Gives a cluster its history, injects the fault, and waits until every timer has expired.</summary>
internal sealed class GuaranteeTrial(GuaranteePlan plan, GuaranteeCluster at)
{
    /// <summary>The announcements of a move have ended after this time.</summary>
    private const double SettleSeconds = 3;

    private Laboratory Lab => at.Lab;

    internal Experience Run()
    {
        at.AwaitReady();
        if (plan.History == ClusterHistory.Switchover) Switchover();
        if (plan.History == ClusterHistory.Failover) Last(4, Inject(Disturbance.PowerLost, Lab.S1));
        using var clients = new HoldingClients(Lab.Client, at.Service);
        Settle();
        if (plan.History == ClusterHistory.RequestedDrain) Switchover();
        if (plan.History == ClusterHistory.EarlierPause) Last(0.7, Inject(Disturbance.Paused, Lab.S1));
        if (plan.History >= ClusterHistory.RequestedDrain) Settle();

        var source = clients.Held is [.., var last] ? last.Via : throw new TimeoutException("no client is served");
        var victim = Lab.Nodes.First(node => at.SourceOf(node) == source == plan.StrikesActive);
        var captures = Lab.Nodes.Select(CaptureArp).ToList();
        try
        {
            var began = LabClock.Now;
            Last(plan.Seconds, Inject(plan.Fault, victim));
            var fault = new Stretch(began, LabClock.Now);
            Settle();
            Last(GuaranteeCluster.DrainSeconds);
            return new(fault, source, at.SourceOf(victim), clients.LongestOutage(began),
                [.. clients.Held.Where(one => (plan.History != ClusterHistory.RequestedDrain && !plan.IsRouted)
                    || one.OpenedAt > began || one.Via == source)],
                ControlClient.Incidents(Lab.S1), LargestBurst(captures));
        }
        finally
        {
            captures.ForEach(static capture => capture.Dispose());
        }
    }

    private static PacketCapture CaptureArp(LabNode node)
    {
        byte[] sourceAndType = [.. Convert.FromHexString(node.HardwareAddress.Replace(":", "")), 0x08, 0x06];
        return PacketCapture.AtPortOf(node, frame => frame.Bytes.AsSpan(6).StartsWith(sourceAndType));
    }

    private static List<Frame> LargestBurst(List<PacketCapture> captures) => (
        from frames in captures.Select(static capture => capture.Frames)
        from first in frames
        select frames.Where(frame => LabClock.Milliseconds(first.At, frame.At) is >= 0 and < 1000).ToList())
        .MaxBy(static burst => burst.Count) ?? [];

    private static void Last(double seconds, Action? end = null)
    {
        LabClock.Pause(TimeSpan.FromSeconds(seconds));
        end?.Invoke();
    }

    private void Settle()
    {
        at.AwaitReady();
        Last(SettleSeconds);
    }

    private void Switchover() => at.Run(Lab.S2, "takeover", "--wait");

    /// <returns>What ends the fault.</returns>
    private Action? Inject(Disturbance fault, LabNode victim)
    {
        switch (fault)
        {
            case Disturbance.Isolated or Disturbance.AllBlocked:
                return Lab.Switch.Disturb([.. Lab.Nodes.Where(node => node == victim || fault == Disturbance.AllBlocked)
                    .SelectMany(static node =>
                        new[] { $"iifname \"{node.Port}\" drop", $"oifname \"{node.Port}\" drop" })]);
            case Disturbance.PausedBehindCache when plan.StrikesActive:
                Lab.Switch.SuppressArp(victim, Laboratory.VirtualAddress);
                return victim.Pause();
            case Disturbance.Paused or Disturbance.PausedBehindCache:
                return victim.Pause();
            case Disturbance.Hung:
                return victim.Hang();
            case Disturbance.AgentStalled:
                at.SignalAgent(victim, Libc.SigStop);
                return () =>
                {
                    victim.Thaw(HaNode.AgentProcess);
                    at.SignalAgent(victim, Libc.SigCont);
                };
            case Disturbance.AgentRestarted:
                ControlClient.Request(victim, new(ControlMethod.PrepareRestart));
                at.SignalAgent(victim, Libc.SigKill);
                return null;
            case Disturbance.PowerLost:
                victim.Die();
                return () => at.Boot(victim);
            default:
                at.Witness!.Stop();
                return at.Witness.Start;
        }
    }
}
