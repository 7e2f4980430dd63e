namespace Ha.Core.Monitoring.Health;

/// <summary>Whether the virtual IPs of a group are available, according to one snapshot.</summary>
/// <param name="Node">The node that runs all of the group and the clones that it needs; null if none.</param>
/// <param name="Fault">Why a virtual IP serves no client although the group may be running; null if unknown.</param>
/// <param name="Probes">The result of each port.</param>
internal sealed record ServiceCondition(
    string? Node, VerdictProblem? Fault, List<ServiceProbe> Probes, PortFailures Failures)
{
    /// <summary>The virtual IPs that serve no client.</summary>
    public required List<string> Unavailable { get; init; }

    /// <summary>The last success before the probes began to fail; null if none fails or it is not known.</summary>
    public DateTimeOffset? LastSuccess => Failures.OfAddresses
        .Concat(Failures.OfPorts.Where(port => Fault is not null && (port.IsGatewayError || port.IsSilent)))
        .Max(static probe => probe.Since == default ? (DateTimeOffset?)null : probe.Since);

    /// <summary>The time from which all ports have responded; null if no probe succeeds.</summary>
    public DateTimeOffset? FirstSuccess =>
        Probes.Where(static probe => probe.Problem is null).Max(static probe => (DateTimeOffset?)probe.Since);

    /// <summary>Whether the fault is only a symptom, whose cause may become known later.</summary>
    public bool IsSymptom => Fault is { } fault && (fault.Is(nameof(ClusterHealthMessages.HealthServiceProbeFailed))
        || fault.Is(nameof(ClusterHealthMessages.HealthServiceAbsent)));

    /// <summary>Whether the fault is one of the node, which also makes its backends seem to fail.</summary>
    public bool IsOfHost => Fault?.Is(nameof(ClusterHealthMessages.HealthServiceFinding)) == true;

    /// <param name="holder">The node that counts if several run the group, as at the end of a partition.</param>
    public static ServiceCondition Of(ClusterSnapshot cluster, GroupSnapshot group, string? holder = null)
    {
        var parts = Redundancy.WithClones(cluster, group).SelectMany(static part => part.Resources).ToList();
        var node = group.ActiveOn.OrderBy(node => node != holder).FirstOrDefault(node => parts.TrueForAll(resource =>
            resource.Nodes.Any(there => there.Node == node && there.State == ResourceState.Started)));
        var probes = ProbeResults.OfService(cluster, group);
        var failures = PortFailures.Of(cluster, probes);
        // The most specific fault comes first.
        var fault = ClientProblems.Isolation(cluster)
            ?? (failures.IsEmpty ? null : FindingProblems.FullConntrack(cluster, group))
            ?? cluster.EmptyBackends.Where(empty => BackendProblems.Affects(empty, cluster, group))
                .Select(new BackendProblems(cluster).Of).FirstOrDefault()
            ?? cluster.Checks.Where(check => check.Group == group.Id)
                .Select(check => ClientProblems.Check(cluster, check))
                .FirstOrDefault(static problem => problem?.Level == VerdictLevel.Down);
        return new(node, fault ?? ClientProblems.OfAddresses(group, failures), probes, failures)
        {
            Unavailable = fault is not null || node is null || failures is { OfAddresses.Count: > 0, Addresses: [] }
                ? [.. ServiceName.AddressesOf(group)] : failures.Addresses,
        };
    }

    /// <summary>Whether a probe that began after the given time has succeeded, and nothing fails.</summary>
    public bool IsConfirmedAfter(DateTimeOffset time) =>
        Fault is null && Probes.Exists(probe => probe.Problem is null && probe.ProbedAt > time);
}
