namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// The ports that clients of one virtual IP rely on. A port that disappears stays expected, and so fails its probe,
/// until its service shows that the removal was intended.
/// </summary>
internal sealed class ExpectedPorts
{
    /// <summary>A service that restarts may open its ports one after the other.</summary>
    public static readonly TimeSpan RestartGrace = TimeSpan.FromSeconds(30);

    /// <summary>A port that only the former holder had is more likely an omission than a decision.</summary>
    public static readonly TimeSpan TakeoverGrace = TimeSpan.FromMinutes(10);

    private SortedDictionary<int, Entry> entries = [];

    /// <summary>The ports, in ascending order.</summary>
    public ImmutableArray<ServicePort> Ports =>
        [.. entries.Values.Select(static entry => entry.Port).Take(ServicePorts.MaxPorts)];

    /// <summary>Replaces the ports with those that another holder has announced.</summary>
    public void Adopt(IEnumerable<ServicePort> ports)
    {
        entries.Clear();
        foreach (var port in ports) entries[port.Number] = new Entry(port, Process: null);
    }

    /// <summary>Updates the ports while this node is the holder.</summary>
    /// <param name="found">The ports that this node offers now.</param>
    /// <param name="isRetired">Whether the missing ports of an origin are no longer wanted.</param>
    /// <param name="isConfigured">Whether an origin runs and has a readable configuration, even without ports.</param>
    /// <param name="isRequired">Whether a load-balanced service has the port, whatever HAProxy's files say.</param>
    public void Update(IReadOnlyList<FoundPort> found, Func<PortOrigin, bool> isRetired, DateTimeOffset now,
        Func<PortOrigin, bool>? isConfigured = null, Func<int, bool>? isRequired = null)
    {
        var next = new SortedDictionary<int, Entry>();
        foreach (var (port, process) in found)
        {
            var before = entries.GetValueOrDefault(port.Number);
            // A port leaves the configuration before HAProxy closes it. That makes it no other program's port.
            if (port.Origin is ProgramOrigin("haproxy" or "") && before is not null
                && isConfigured?.Invoke(before.Port.Origin) == true)
            {
                next[port.Number] = before;
                continue;
            }

            var hasListened = port.HasListened || before?.Port.HasListened == true;
            next[port.Number] = new Entry(port with { HasListened = hasListened }, process)
            {
                FirstFoundAt = before?.FirstFoundAt ?? now, LastFoundAt = now,
            };
        }

        foreach (var (number, missing) in entries)
        {
            if (isRequired?.Invoke(number) == true)
                next.TryAdd(number, missing with { Port = missing.Port with { IsListening = false } });
            if (next.ContainsKey(number) || isRetired(missing.Port.Origin)) continue;
            var others = found.Where(other => Equals(other.Port.Origin.Value, missing.Port.Origin.Value)).ToList();
            var hasConfiguration = isConfigured?.Invoke(missing.Port.Origin) == true;
            // The same process still has other ports, or the configuration no longer names it: a reload has removed it.
            if (missing.Process is not null
                && (hasConfiguration || others.Exists(other => other.Process == missing.Process))) continue;
            if (others.Count > 0 && missing.WasTemporary) continue;
            var since = others.Count > 0 || hasConfiguration ? missing.OthersListenSince ?? now : (DateTimeOffset?)null;
            if (now - since >= (missing.Process is null ? TakeoverGrace : RestartGrace)) continue;
            next[number] = missing with { Port = missing.Port with { IsListening = false }, OthersListenSince = since };
        }

        entries = next;
    }

    /// <param name="Process">As in <see cref="FoundPort"/>; null if only another node has offered the port.</param>
    private sealed record Entry(ServicePort Port, int? Process)
    {
        public DateTimeOffset? OthersListenSince { get; init; }

        public DateTimeOffset? FirstFoundAt { get; init; }

        public DateTimeOffset? LastFoundAt { get; init; }

        public bool WasTemporary => Port.Number >= ServicePort.FirstHigh && LastFoundAt - FirstFoundAt is { } lifetime
            && (lifetime < ServicePort.LongLived || Port.Number >= ServicePort.FirstEphemeral);
    }
}
