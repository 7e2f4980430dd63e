using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Lab.Running;

/// <summary>Tells on the terminal, as it happens, who holds the address and what the client felt of it.</summary>
internal sealed class Narrator(Laboratory lab)
{
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan ProbeLife = TimeSpan.FromHours(1);

    /// <summary>
    /// Near a change of the owner every hole of this length is told; at other times only long ones are.
    /// </summary>
    private const double MinOutageMs = 40;

    private const double MinUnexplainedOutageMs = 250;
    private const double NearMs = 2000;

    private int changesReported;
    private long reportedUntil;

    /// <summary>Tells until it is asked to stop.</summary>
    internal void Report(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            using var probe = new Probe(lab, Pace, ProbeLife);
            reportedUntil = 0;
            var renewAt = LabClock.Now + (long)(ProbeLife.TotalMilliseconds * 0.9e6);
            while (LabClock.Now < renewAt && !stop.WaitHandle.WaitOne(TimeSpan.FromMilliseconds(100)))
            {
                PrintOwners();
                PrintOutages(probe);
            }
        }
    }

    private void PrintOwners()
    {
        var ownership = lab.Vip.Ownership;
        foreach (var change in ownership.Changes.Skip(changesReported))
        {
            var action = change.Holds ? "added to" : "removed from";
            Say(change.At, $"virtual IP {Laboratory.VirtualAddress} {action} {change.Node}");
        }
        changesReported = ownership.Changes.Count;
    }

    private void PrintOutages(Probe probe)
    {
        if (reportedUntil == 0)
        {
            reportedUntil = probe.LastAnswer;
        }
        // Only the tail is read: the answers since the last look.
        foreach (var outage in probe.OutagesSince(reportedUntil, MinOutageMs).Where(IsNotable))
        {
            Say(outage.To, $"service restored on {probe.LastNode}; "
                + $"the client waited {outage.Milliseconds:0} ms");
        }
        reportedUntil = Math.Max(reportedUntil, probe.LastAnswer);
    }

    private bool IsNotable(Outage outage) => outage.Milliseconds >= MinUnexplainedOutageMs
        || lab.Vip.Ownership.Changes.Any(c => Math.Abs(LabClock.Milliseconds(c.At, outage.To)) < NearMs);

    private static void Say(long at, string what)
    {
        var wall = DateTime.Now - TimeSpan.FromMilliseconds(LabClock.Milliseconds(at, LabClock.Now));
        Console.WriteLine($"{wall:HH:mm:ss.fff}  {what}");
    }
}
