namespace Ha.Core.Monitoring.Health;

/// <summary>
/// Remembers the ports of this node that other hosts could not reach while it was active. The node's own probes
/// cannot see that fault, so the group would return, fail and leave again.
/// </summary>
internal sealed class BlockedPorts
{
    /// <summary>A shorter failure is not the reason why the group has left.</summary>
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(10);

    /// <summary>The same while another port answers, which rules out a pause or a fault of the link.</summary>
    private static readonly TimeSpan MinPartialDuration = TimeSpan.FromSeconds(2);

    private readonly CleanupDetector cleanups = new();
    private Dictionary<(string Address, int Port), Entry> entries = [];

    /// <summary>The first failure that is not known to be repaired; null if none.</summary>
    public ServiceProbe? First =>
        entries.Values.FirstOrDefault(static entry => entry is { HasLasted: true, IsOnTrial: false })?.Failure;

    /// <summary>Whether this node is active, and its firewall has closed only some of its ports.</summary>
    public bool IsPartlyClosed { get; private set; }

    /// <summary>Records the confirmed results while this node is active.</summary>
    public void RecordActive(ClusterSnapshot cluster, List<ServiceProbe> results, bool isStarting, MonotonicTime now)
    {
        // A trial ends only after some time, because the first result may be this node's own.
        entries = entries.Where(entry => (entry.Value.IsOnTrial && isStarting)
            || results.Exists(port => port.Problem is not null && entry.Key == (port.Address, port.Port)))
            .ToDictionary();
        cleanups.HasNew(cluster);
        var isPartial = results.Exists(static port => port.Problem is null);
        foreach (var port in results.Where(port => ConfirmedPorts.IsBlocked(cluster, port)))
        {
            var entry = entries.GetValueOrDefault((port.Address, port.Port));
            if (entry is null or { IsOnTrial: true })
                entry = new Entry(port, now) { HasFailedTrial = entry is not null };
            entries[(port.Address, port.Port)] =
                entry with { HasLasted = now - entry.At >= (isPartial ? MinPartialDuration : MinDuration) };
        }

        IsPartlyClosed = isPartial && First is not null;
    }

    /// <summary>Looks for a sign of repair while this node is a standby.</summary>
    public void RecordStandby(ClusterSnapshot cluster)
    {
        IsPartlyClosed = false;
        if (cleanups.HasNew(cluster)) entries.Clear();
        foreach (var (key, entry) in entries.ToList())
        {
            if (!entry.HasLasted) entries.Remove(key);
            else if (SeemsRepaired(cluster, entry)) entries[key] = entry with { IsOnTrial = true };
        }
    }

    // A rule may block only the virtual IP, so a port that has responded all along gets a single trial.
    private static bool SeemsRepaired(ClusterSnapshot cluster, Entry entry) => cluster.ServiceProbes.Any(probe =>
        probe is { IsStandby: true, Problem: null } && probe.On == cluster.Node && probe.From != probe.On
        && NodeService.IsSamePort(probe, entry.Failure)
        && (!entry.HasFailedTrial || probe.Since > entry.Failure.Since + MinDuration));

    private sealed record Entry(ServiceProbe Failure, MonotonicTime At)
    {
        public bool HasLasted { get; init; }

        /// <summary>Whether the port seems repaired, which only the group's return can verify.</summary>
        public bool IsOnTrial { get; init; }

        public bool HasFailedTrial { get; init; }
    }
}
