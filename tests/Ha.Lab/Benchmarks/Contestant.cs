using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Lab.Benchmarks;

/// <summary>One cluster software on a lab of its own, brought from one measurement to the next.</summary>
internal sealed partial class Contestant : IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(90);

    /// <summary>Heartbeat announces a longer deadtime for the first seconds of its life.</summary>
    private static readonly TimeSpan Youth = TimeSpan.FromSeconds(7);

    /// <summary>So long after the new node serves a wait is still put down to the move.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromMilliseconds(250);

    private readonly TimeSpan pace;
    private long startedAt;

    /// <param name="software">What is measured.</param>
    /// <param name="timers">Its times.</param>
    /// <param name="pace">How often the client asks; null: <see cref="Probe.DefaultInterval"/>.</param>
    /// <param name="nodes">The number of nodes.</param>
    internal Contestant(IClusterSoftware software, TimerProfile timers, TimeSpan? pace = null, int nodes = 2)
    {
        this.pace = pace ?? Probe.DefaultInterval;
        Software = software;
        Timers = timers;
        Lab = new Laboratory(software.Folders, nodes);
        foreach (var node in Lab.Nodes)
        {
            node.Boot();
            software.Install(node, timers);
        }
    }

    internal IClusterSoftware Software { get; }

    internal TimerProfile Timers { get; }

    internal Laboratory Lab { get; }

    /// <summary>Both nodes are switched on anew and the software is started on both.</summary>
    /// <returns>From the start of the software to the first answer of the service, ms.</returns>
    internal double ColdStart()
    {
        foreach (var node in Lab.Nodes)
        {
            node.Die();
            node.Boot();
        }
        using var probe = new Probe(Lab, pace);
        var from = LabClock.Now;
        foreach (var node in Lab.Nodes)
        {
            Start(node);
        }
        LabClock.WaitUntil(() => probe.LastAnswer > from, WaitTimeout, () => $"{Software.Name} did not start serving");
        Settle(probe);
        return LabClock.Milliseconds(from, probe.Recording.Records.First(r => r.IsAnswered && r.End > from).End);
    }

    /// <summary>s1 dies; then it comes back and takes its resources again.</summary>
    /// <returns>The outage, ms.</returns>
    internal double? Death()
    {
        using var probe = Ready();
        var from = Lab.S1.Die();
        probe.WaitUntilServedBy(Lab.S2, WaitTimeout);
        var outage = probe.Recording.LongestOutage(from)?.Milliseconds;
        Lab.S1.Boot();
        Start(Lab.S1);
        Settle(probe);
        return outage;
    }

    /// <summary>s1 hands over on request while clients are connected, then takes back.</summary>
    /// <param name="count">How many clients are connected.</param>
    /// <param name="apart">Whether the cluster software and all the rest have processors of their own.</param>
    internal HandedOver HandOver(int count, bool apart = false)
    {
        using var probe = Ready();
        using var clients = new ConnectedClients(Lab, count, TimeSpan.FromMilliseconds(500));
        LabClock.WaitUntil(() => clients.Answers > 1, WaitTimeout, () => "connected clients got no response");
        using var split = !apart ? null
            : new ProcessorSplit(Lab, Lab.Nodes.SelectMany(node => node.Processes(Software.Process)));
        var from = LabClock.Now;
        Software.Standby(Lab.S1);
        probe.WaitUntilServedBy(Lab.S2, WaitTimeout);
        LabClock.Pause(Aftermath);
        var to = LabClock.Now;
        // Each has asked again by then.
        LabClock.Pause(TimeSpan.FromMilliseconds(Math.Max(1000, LabClock.Milliseconds(from, to))));
        var recording = probe.Recording;
        var handed = new HandedOver(clients.Cut, recording.Failures(from),
            recording.Until(to).LongestOutage(from)?.Milliseconds,
            recording.LongestOutage(LabClock.Now - (to - from))?.Milliseconds);
        clients.Dispose();
        split?.Dispose();
        Software.Return(Lab.S1);
        Settle(probe);
        return handed;
    }

    /// <summary>s1 dies while clients wait for an answer; then it comes back.</summary>
    /// <param name="count">How many wait.</param>
    /// <returns>The outage, and how many know a second after the death that nobody will answer them.</returns>
    internal (double? OutageMs, int Told) DeathWithWaitingClients(int count)
    {
        using var clients = new WaitingClients(Lab.S1, count);
        using var probe = Ready();
        LabClock.Pause(TimeSpan.FromSeconds(2));
        var from = Lab.S1.Die();
        LabClock.Pause(TimeSpan.FromMilliseconds(Math.Max(0, 1000 - LabClock.Milliseconds(from, LabClock.Now))));
        var reported = clients.Told;
        probe.WaitUntilServedBy(Lab.S2, WaitTimeout);
        var outage = probe.Recording.LongestOutage(from)?.Milliseconds;
        Lab.S1.Boot();
        Start(Lab.S1);
        Settle(probe);
        return (outage, reported);
    }

    /// <summary>The software on s1 is stopped gracefully, then started again.</summary>
    /// <returns>Outage of the stop, ms.</returns>
    internal double? GracefulStop()
    {
        using var probe = Ready();
        var from = LabClock.Now;
        Software.Stop(Lab.S1);
        probe.WaitUntilServedBy(Lab.S2, WaitTimeout, TimeSpan.FromSeconds(1));
        var outage = probe.Recording.LongestOutage(from)?.Milliseconds;
        LabClock.WaitUntil(() => Software.HasStopped(Lab.S1), WaitTimeout, () => $"{Software.Name} did not stop");
        Start(Lab.S1);
        Settle(probe);
        return outage;
    }

    /// <summary>s1 is cut off, so that s2 serves too; then the cut heals and s1 goes on alone.</summary>
    internal Heal CutAndHeal(TimeSpan cut)
    {
        using var probe = Ready();
        Lab.Switch.Cut(Lab.S1);
        probe.WaitUntilServedBy(Lab.S2, WaitTimeout);
        LabClock.Pause(cut);
        // Before the program that heals is started: some milliseconds of what is counted are its own.
        var healed = LabClock.Now;
        Lab.Switch.Heal();
        Settle(probe);
        return new Heal(
            Lab.Vip.Ownership.WithSeveralOwners(healed, LabClock.Now)
                .Select(one => LabClock.Milliseconds(healed, one.To)).DefaultIfEmpty(0).Max(),
            probe.Recording.LongestOutage(healed)?.Milliseconds);
    }

    /// <summary>What the software on s1 holds, and has used so far.</summary>
    internal ProcessCost Cost() => ProcessCost.Of(Lab.S1.Processes(Software.Process));

    public void Dispose() => Lab.Dispose();

    /// <summary>s1 serves and the cluster is at rest; the probe runs.</summary>
    private Probe Ready()
    {
        var probe = new Probe(Lab, pace);
        Settle(probe);
        var young = Youth.TotalMilliseconds - LabClock.Milliseconds(startedAt, LabClock.Now);
        // What follows meets heartbeats and monitors at any moment of their second.
        LabClock.Pause(TimeSpan.FromMilliseconds(Math.Max(0, young) + Random.Shared.Next(1000)));
        return probe;
    }

    private void Settle(Probe probe)
    {
        Software.FailBack(Lab);
        probe.WaitUntilServedBy(Lab.S1, WaitTimeout, TimeSpan.FromSeconds(1));
        LabClock.WaitUntil(() => Software.IsSettled(Lab), WaitTimeout, () => $"{Software.Name} did not stabilize");
    }

    private void Start(LabNode node)
    {
        Software.Start(node);
        startedAt = LabClock.Now;
    }
}

/// <summary>What a planned move cost.</summary>
/// <param name="Cut">Connections that were open and broke.</param>
/// <param name="Failed">New ones that got no answer.</param>
/// <param name="LongestMs">The longest time without an answer.</param>
/// <param name="CalmMs">The same in as long a time afterwards: what the machine and the client's pace make.</param>
internal sealed record HandedOver(int Cut, int Failed, double? LongestMs, double? CalmMs);

/// <summary>What the end of a cut cost.</summary>
/// <param name="TwoOwnersMs">From the end of the cut until one node held the address, and only one ever
/// since.</param>
/// <param name="OutageMs">The client's longest outage that ended after it; null when the service did not come
/// back.</param>
internal sealed record Heal(double TwoOwnersMs, double? OutageMs);
