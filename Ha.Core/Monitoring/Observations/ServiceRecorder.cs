using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Observations;

/// <summary>
/// Appends to the log when services are broken on the local node. A standby does so too, because it may get their
/// clients at any moment.
/// </summary>
internal sealed class ServiceRecorder(ObservationLog log)
{
    /// <summary>The services that can be recorded as broken at one time.</summary>
    public const int MaxBroken = 128;

    /// <summary>HAProxy's status and each port are read again within this time, also after a restart.</summary>
    private static readonly TimeSpan Rereading = TimeSpan.FromSeconds(3.5);

    public void Observe(ClusterSnapshot cluster, DateTimeOffset now)
    {
        var broken = log.Own
            .Where(static track => track.Runs.Any(static run => run is { Kind: RunKind.Broken, To: null }))
            .Select(static track => track.Subject).Where(Subjects.IsService).ToHashSet();
        if (cluster.Services.IsEmpty && broken.Count == 0) return;
        var (states, room) = (new ServiceStates(cluster), MaxBroken - broken.Count);
        var running = cluster.Groups.SelectMany(static group => group.Resources).Where(resource =>
                resource.Nodes.Any(on => on.Node == cluster.Node && on.State == ResourceState.Started))
            .Select(static resource => resource.Id).ToHashSet();
        foreach (var service in cluster.Services)
        {
            var fault = states.FaultOf(service, cluster.Node);
            if (fault is null && broken.Count == 0) continue;
            var subject = Subjects.Service(service.Id);
            var isOpen = broken.Remove(subject);
            // An HAProxy that does not run says nothing about its servers.
            if (fault is null && running.Contains(service.Resource)) log.Set(subject, RunKind.Broken, next: null, now);
            // The ports of an address that fails as a whole are not found failing at the same moment.
            else if (fault is not null && !isOpen && !(now - fault.LastSuccess < Rereading) && room-- > 0)
                Open(subject, cluster.Node, fault, now);
        }

        foreach (var removed in broken) log.Set(removed, RunKind.Broken, next: null, now);
    }

    private void Open(string subject, string node, ServiceFault fault, DateTimeOffset now)
    {
        var last = log.Find(subject)?.Runs.LastOrDefault();
        var from = Period.Later(fault.LastSuccess ?? now - fault.Age, last?.To ?? default);
        log.Put(subject, last is not null && now - last.To <= Rereading && fault.LastSuccess is null
            ? last with { To = null } : new(RunKind.Broken, node, from) { Cause = fault.Cause });
    }
}
