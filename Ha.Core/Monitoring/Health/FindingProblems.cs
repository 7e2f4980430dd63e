namespace Ha.Core.Monitoring.Health;

/// <summary>Turns the nodes' service findings into problems of cluster health.</summary>
internal static class FindingProblems
{
    /// <summary>One problem for each finding. A second instance comes first, because it takes clients now.</summary>
    public static IEnumerable<VerdictProblem> Of(ClusterSnapshot cluster) => cluster.ServiceFindings
        .OrderBy(static finding => finding.Kind != ServiceFinding.SecondInstance)
        .Select(finding => IsOutage(cluster, finding) ? Of(finding) with { Level = VerdictLevel.Down } : Of(finding));

    /// <summary>The full conntrack table of a group's node, as the cause of an outage; null if it is not full.
    /// </summary>
    public static VerdictProblem? FullConntrack(ClusterSnapshot cluster, GroupSnapshot group) =>
        group.ActiveOn.Select(node => Find(cluster, ServiceFinding.ConntrackFull, node)).OfType<ServiceFinding>()
            .Select(finding => Of(finding) with { Level = VerdictLevel.Down, Group = group.Id }).FirstOrDefault();

    /// <summary>A node's finding about its own host.</summary>
    public static ServiceFinding? Find(ClusterSnapshot cluster, string kind, string node) =>
        cluster.ServiceFindings.FirstOrDefault(found => (found.Kind, found.Node, found.Resource) == (kind, node, node));

    // With a peer, a lost configuration is about to be replaced.
    private static bool IsOutage(ClusterSnapshot cluster, ServiceFinding finding) =>
        finding.Kind == ServiceFinding.ConfigurationLost ? cluster is { Groups.IsEmpty: true, View.Members.Length: 1 }
            : finding.HasExpired && HasClients(cluster, finding.Node);

    private static bool HasClients(ClusterSnapshot cluster, string node) =>
        Redundancy.Movable(cluster).Exists(group => group.ActiveOn.Contains(node));

    private static VerdictProblem Of(ServiceFinding finding)
    {
        var problem = Problems.Warning(finding.Resource, ClusterHealthMessages.HealthServiceFinding(finding.Sentence))
            .About(finding.Kind);
        // A server's failures stay the same problem when its clients move to another node.
        problem = (finding.Kind == ServiceFinding.RequestsFailing ? problem : problem.On(finding.Node)) with
        {
            Node = finding.Node, Remedy = finding.Remedy, RemedyCode = finding.Kind, Title = finding.Title,
            IsUrgent = finding.IsUrgent, IsPlanned = finding.Kind == ServiceFinding.CertificatePending,
            Topic = finding.Kind switch
            {
                ServiceFinding.ConfigurationConflict => "configuration",
                // It belongs to the incident of the outage that it causes.
                ServiceFinding.ConntrackFull => null,
                var kind => $"{kind}/{finding.Resource}",
            },
            Level = finding.Kind is ServiceFinding.VirtualServerDown or ServiceFinding.CertificateRejected
                or ServiceFinding.RouteNotAnnounced or ServiceFinding.CloudAddressMisdirected
                or ServiceFinding.NoListener or ServiceFinding.NotForwarded
                ? VerdictLevel.Down : VerdictLevel.Warning,
        };
        return finding.Kind == ServiceFinding.RequestsFailing ? problem.OfService(finding.Resource)
            : finding.Services is [var first, ..] ? problem.OfService(first) : problem;
    }
}
