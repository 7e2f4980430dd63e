namespace Ha.Core.Monitoring.Health;

/// <summary>Whether the clients of a group are served, according to one snapshot.</summary>
/// <param name="Node">The node that runs all of the group and the clones that it needs; null if none.</param>
/// <param name="Fault">Why clients are not served although the group may be running; null if unknown.</param>
/// <param name="Probes">The result of each port.</param>
internal sealed record ServiceCondition(string? Node, VerdictProblem? Fault, List<ServiceProbe> Probes)
{
    /// <summary>The last success before the probes began to fail; null if none fails or it is not known.</summary>
    public DateTimeOffset? LastSuccess => Probes.Where(ProbeResults.IsFailure)
        .Min(static probe => probe.Since == default ? (DateTimeOffset?)null : probe.Since);

    /// <summary>The time from which all ports have responded; null if no probe succeeds.</summary>
    public DateTimeOffset? FirstSuccess =>
        Probes.Where(static probe => probe.Problem is null).Max(static probe => (DateTimeOffset?)probe.Since);

    public static ServiceCondition Of(ClusterSnapshot cluster, GroupSnapshot group)
    {
        var parts = Redundancy.WithClones(cluster, group).SelectMany(static part => part.Resources).ToList();
        var node = group.ActiveOn.FirstOrDefault(node => parts.TrueForAll(resource =>
            resource.Nodes.Any(there => there.Node == node && there.State == ResourceState.Started)));
        // The most specific fault comes first.
        var fault = ClientProblems.Isolation(cluster)
            ?? cluster.EmptyBackends.Where(empty => ClientProblems.Affects(empty, cluster, group))
                .Select(empty => ClientProblems.Backend(cluster, empty)).FirstOrDefault()
            ?? cluster.Checks.Where(check => check.Group == group.Id)
                .Select(check => ClientProblems.Check(cluster, check)).Append(ClientProblems.Probes(cluster, group))
                .FirstOrDefault(static problem => problem?.Level == VerdictLevel.Down);
        return new(node, fault, ProbeResults.OfService(cluster, group));
    }

    /// <summary>Whether a probe that began after the given time has succeeded, and nothing fails.</summary>
    public bool IsConfirmedAfter(DateTimeOffset time) =>
        Fault is null && Probes.Exists(probe => probe.Problem is null && probe.ProbedAt > time);

    /// <summary>Whether the fault is only a symptom, whose cause may become known later.</summary>
    public bool IsSymptom => Fault is { } fault && (fault.Is(nameof(ClusterHealthMessages.HealthServiceProbeFailed))
        || fault.Is(nameof(ClusterHealthMessages.HealthServiceAbsent)));
}
