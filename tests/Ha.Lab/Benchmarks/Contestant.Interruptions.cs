using Ha.Lab.Probing;

namespace Ha.Lab.Benchmarks;

/// <summary>The active node stops while clients keep their connections open.</summary>
internal sealed partial class Contestant
{
    internal const int KeptAlive = 20;

    /// <summary>A returning node can still cut connections for this long.</summary>
    private static readonly TimeSpan Return = TimeSpan.FromSeconds(1.5);

    /// <param name="afterFailover">Runs when another node serves, and s1 is still off.</param>
    internal Interruption PowerLoss(Action? afterFailover = null)
    {
        using var probe = Ready();
        var seen = Interrupt(probe, () =>
        {
            Lab.S1.Die();
            LabClock.WaitUntil(() => probe.LastNode != Lab.S1.Name, WaitTimeout, () => "no node has taken over");
            probe.WaitUntilServedBy(Lab.Nodes.Single(node => node.Name == probe.LastNode), WaitTimeout);
        });
        afterFailover?.Invoke();
        Lab.S1.Boot();
        Start(Lab.S1);
        Settle(probe);
        return seen;
    }

    internal Interruption MachinePause(TimeSpan time) => Suspend(time, Lab.S1.Pause);

    /// <summary>The cluster software stands still, while HAProxy and the kernel go on.</summary>
    internal Interruption DaemonStall(TimeSpan time) =>
        Suspend(time, () => ((InstalledSoftware)Software).Stall(Lab.S1));

    /// <param name="time">How long the fault lasts.</param>
    /// <param name="begin">Begins it; the result ends it.</param>
    internal Interruption Suspend(TimeSpan time, Func<Action> begin)
    {
        using var probe = Ready();
        var seen = Interrupt(probe, () =>
        {
            var end = begin();
            LabClock.Pause(time);
            end();
            LabClock.Pause(Return);
        });
        Settle(probe);
        return seen;
    }

    private Interruption Interrupt(Probe probe, Action fault)
    {
        using var clients = new ConnectedClients(Lab, KeptAlive);
        LabClock.WaitUntil(() => clients.Answers > 5, WaitTimeout, () => "connected clients got no response");
        var from = LabClock.Now;
        fault();
        var over = LabClock.Now;
        LabClock.WaitUntil(() => clients.HaveEndedWaiting(over) && probe.LastAnswer > over, WaitTimeout,
            () => "the clients still wait");
        return new(probe.Recording.LongestOutage(from)?.Milliseconds, clients.Cut, clients.LongestWaitMs, over);
    }
}

/// <summary>What an interruption of the active node cost.</summary>
/// <param name="OutageMs">The longest time without a response on a new connection.</param>
/// <param name="Cut">The kept-alive connections that broke.</param>
/// <param name="KeptAliveWaitMs">The longest wait on one of them, for a response or for its end.</param>
/// <param name="EndedAt">When it was over, by <see cref="LabClock"/>.</param>
internal sealed record Interruption(double? OutageMs, int Cut, double KeptAliveWaitMs, long EndedAt);
