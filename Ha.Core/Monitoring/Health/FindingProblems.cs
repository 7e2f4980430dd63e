namespace Ha.Core.Monitoring.Health;

/// <summary>Turns the nodes' service findings into cluster health warnings.</summary>
internal static class FindingProblems
{
    /// <summary>One problem for each finding. A second instance comes first, because it takes clients now.</summary>
    public static IEnumerable<VerdictProblem> Of(ClusterSnapshot cluster) => cluster.ServiceFindings
        .OrderBy(static finding => finding.Kind != ServiceFinding.SecondInstance)
        .Select(static finding =>
            Problems.Warning(finding.Resource, ClusterHealthMessages.HealthServiceFinding(finding.Sentence))
                .About(finding.Kind).On(finding.Node)
                with
            {
                Remedy = finding.Remedy,
                Topic = finding.Kind == ServiceFinding.ConfigurationConflict
                    ? "configuration" : $"{finding.Kind}/{finding.Resource}",
                Level = finding.Kind is ServiceFinding.VirtualServerDown or ServiceFinding.CertificateRejected
                    ? VerdictLevel.Down : VerdictLevel.Warning,
            });
}
