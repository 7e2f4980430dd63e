using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Monitoring.Health;

/// <summary>The failed probes of a group, by what they prove.</summary>
/// <param name="OfAddresses">The failures of virtual IPs that serve no client.</param>
/// <param name="OfPorts">The failures of single ports, beside others that work.</param>
internal sealed record PortFailures(List<ServiceProbe> OfAddresses, List<ServiceProbe> OfPorts)
{
    /// <param name="probes">The result of each port of the group.</param>
    public static PortFailures Of(ClusterSnapshot cluster, List<ServiceProbe> probes)
    {
        var failures = probes.FindAll(probe => ProbeResults.IsFailure(probe) && !IsOfOneBackend(cluster, probe));
        // On a generated port HAProxy itself responds, and one that hangs still accepts connections on the others.
        var unavailable = failures.Where(failure => failure is { IsGenerated: true, IsSilent: true }
                || !probes.Exists(other => other.Problem is null && other.Address == failure.Address))
            .Select(static failure => failure.Address).ToHashSet();
        return new(failures.FindAll(failure => unavailable.Contains(failure.Address)),
            failures.FindAll(failure => !unavailable.Contains(failure.Address)));
    }

    public bool IsEmpty => OfAddresses.Count + OfPorts.Count == 0;

    /// <summary>The unavailable virtual IPs.</summary>
    public List<string> Addresses => [.. OfAddresses.Select(static failure => failure.Address).Distinct()];

    /// <summary>The failure of one of a service's ports; null if there is none.</summary>
    public ServiceProbe? Of(ServiceSnapshot service) => OfPorts.Find(service.IsTargetOf);

    // The probe has reached one backend of several: an empty one of the user's own files, or, through files that
    // release 0.2.0 has generated, that of a service.
    private static bool IsOfOneBackend(ClusterSnapshot cluster, ServiceProbe failure) => failure.IsGatewayError
        && (failure.IsGenerated || cluster.EmptyBackends.Any(empty =>
            empty.Node == failure.On && empty.IsPartial && ProxyNames.ServiceOf(empty.Backend) is null));
}
