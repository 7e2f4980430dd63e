using System.Globalization;
using Ha.Core.Primitives;
using Ha.Lab.Clusters;
using Ha.Lab.Reporting;

namespace Ha.Lab.Troubles;

/// <summary>
/// Injects one fault after another into a <see cref="SiteCluster"/>. Each service's state, incidents and alerts must
/// match what its own client experienced (<see cref="ReportingRules"/>), and a fault must spare the other services.
/// </summary>
internal sealed class SiteRing(MachinePauses pauses) : IDisposable
{
    /// <summary>The deadtime of setup, the takeover, and the client's next request.</summary>
    private const double FailoverSeconds = 4;

    private const double SwitchoverSeconds = 1.5;

    /// <summary>HAProxy's checks take this long to see a server fail or return, which no probe can see sooner.
    /// </summary>
    private const double CheckSeconds = 3;

    /// <summary>The precision of guarantee 6, and the timeout of a client's request.</summary>
    private const double RecordSeconds = 0.5 + 1;

    private static readonly TimeSpan Recovery = TimeSpan.FromSeconds(40);

    private SiteCluster? kept;

    /// <summary>The violated rules; empty if the fault has passed.</summary>
    /// <param name="id">The seed and the number of the fault, for the name of the report.</param>
    internal List<string> Evaluate(SiteFault fault, SplitMix64 random, string id)
    {
        List<string> broken = [];
        try
        {
            var at = kept ??= new SiteCluster(pauses);
            broken.AddRange(at.Reporting.Prepare(fault.IsHarmless));
            if (broken.Count == 0) broken.AddRange(Inject(fault, new SiteFaults(at, random), at));
        }
        catch (Exception e) when (e is InvalidOperationException or TimeoutException or AggregateException)
        {
            broken.Add(e.Message);
        }

        if (broken.Count > 0 && kept is not null)
            Ring.SaveReport(id, [.. broken, kept.Cluster.Transcript, kept.Reports.Describe()]);
        // Its edits and moves would change what the next fault does.
        if (broken.Count > 0 || fault == SiteFaults.Overlap) Forget();
        return broken;
    }

    private void Forget()
    {
        kept?.Dispose();
        kept = null;
    }

    public void Dispose() => Forget();

    private List<string> Inject(SiteFault fault, SiteFaults faults, SiteCluster at)
    {
        using var mirrored = at.OpenMirrored();
        var began = LabClock.Now;
        fault.Happen(faults);
        var ended = LabClock.Now;
        if (!LabClock.Holds(() => at.Clients.All(client => client.Probe.LastAnswer > ended), Recovery,
            ClusterReports.PollInterval)) return ["a service has not recovered"];
        if (fault == SiteFaults.Overlap)
        {
            return at.Reporting.CheckOverlapping(
                began, service => RecordSeconds + (faults.Struck.Contains(service) ? 2 * CheckSeconds : 0));
        }

        var allowed = fault.IsHarmless ? SwitchoverSeconds : FailoverSeconds;
        return
        [
            .. from client in at.Clients
               where !faults.Struck.Contains(client.Service!)
               from outage in client.Probe.OutagesSince(began, 1000 * allowed)
               where outage.Milliseconds / 1000 > allowed + pauses.Delay(outage.From, outage.To)
               select string.Create(CultureInfo.InvariantCulture,
                   $"service {client.Service} had no fault, but an outage of {outage.Milliseconds / 1000:0.0} s"),
            .. (faults.HasStoppedAllNodes ? [] : mirrored.DescribeLost())
                .Select(static lost => $"mirrored connections did not survive: {lost}"),
            .. at.Reporting.Check(fault.IsHarmless, CheckSeconds, began),
        ];
    }
}
