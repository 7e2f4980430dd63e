namespace Ha.Core.Monitoring.Health;

/// <summary>Decides whether a snapshot proves that all clients are served.</summary>
internal static class ClientEvidence
{
    /// <summary>Other findings can fail clients in ways that no probe notices, such as a service that is missing.
    /// </summary>
    private static readonly ImmutableArray<string> HarmlessFindings =
    [
        ServiceFinding.CertificateExpiry, ServiceFinding.ManagedCertificateExpiry, ServiceFinding.CertificateOrder,
        ServiceFinding.AcmeClientMissing, ServiceFinding.OutdatedProgram, ServiceFinding.DiskFull,
        ServiceFinding.DiskStalled, ServiceFinding.TooManyConnections, ServiceFinding.BackupFailed,
        ServiceFinding.ProxiesUnnamed,
    ];

    /// <summary>Whether another node reaches every virtual IP, and nothing that clients use has a fault.</summary>
    public static bool AreServed(ClusterSnapshot cluster)
    {
        var groups = cluster.Groups.Where(static group => !group.IsDisabled && ServiceName.AddressesOf(group).Any())
            .ToList();
        return groups.Count > 0 && groups.TrueForAll(group => IsReached(cluster, group))
            && cluster is { HasConfigurationConflict: false, Duplicates.IsEmpty: true }
            && cluster.ServiceFindings.All(static found => HarmlessFindings.Contains(found.Kind) && !found.HasExpired)
            && cluster.Checks.All(check => ClientProblems.Check(cluster, check) is null)
            && new BackendProblems(cluster) is var backends && !backends.Empty().Concat(backends.DownServers()).Any();
    }

    // A node's own probe passes neither its firewall nor the network.
    private static bool IsReached(ClusterSnapshot cluster, GroupSnapshot group) =>
        ServiceCondition.Of(cluster, group) is { Node: not null, Fault: null, Failures.IsEmpty: true } condition
        && ServiceName.AddressesOf(group).All(address => condition.Probes.Exists(probe =>
            probe.Problem is null && probe.From != probe.On && probe.Address == address));
}
