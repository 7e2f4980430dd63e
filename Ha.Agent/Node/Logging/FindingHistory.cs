using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Node.Logging;

/// <summary>
/// This node's active findings. A finding begins or ends only when two consecutive searches agree, so that a start or
/// an upgrade raises no warning. Belongs to one thread.
/// </summary>
/// <param name="post">Takes the events.</param>
internal sealed class FindingHistory(Action<ClusterInput> post)
{
    private ImmutableArray<ServiceFinding> previous = [], holding = [];

    /// <summary>A warning, or the event that ends the warnings with the same key.</summary>
    public static ShellReported Event(string resource, string key, Message message, bool ends) => new()
    {
        Kind = ends ? EventKind.ConfigurationMended : EventKind.ConfigurationWarning,
        Severity = ends ? EventSeverity.Info : EventSeverity.Warning,
        Subject = resource,
        Message = message,
        Data = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal)
            .Add(ServiceFinding.EventKey, key),
    };

    /// <summary>Takes the result of a search, and returns the active findings.</summary>
    public ImmutableArray<ServiceFinding> Update(ImmutableArray<ServiceFinding> found)
    {
        ImmutableArray<ServiceFinding> next =
        [
            .. found.Where(finding => Has(previous, finding) || Has(holding, finding)),
            .. holding.Where(finding => !Has(found, finding) && Has(previous, finding)),
        ];
        foreach (var begun in next.Where(finding => !Has(holding, finding)))
            Report(begun, ends: false);
        foreach (var ended in holding.Where(finding => !Has(next, finding)))
            Report(ended, ends: true);
        (previous, holding) = (found, next);
        return next;
    }

    private static bool Has(ImmutableArray<ServiceFinding> findings, ServiceFinding wanted) =>
        findings.Any(finding => finding.Resource == wanted.Resource && finding.Kind == wanted.Kind);

    // Each certificate has events of its own.
    private void Report(ServiceFinding finding, bool ends)
    {
        if (finding.Kind is ServiceFinding.CertificateExpiry or ServiceFinding.CertificatePending) return;
        var message = ends ? ServiceMessages.ServiceFindingCleared(finding.Resource, finding.Node, finding.Sentence)
            : ServiceMessages.ServiceFindingRaised(finding.Resource, finding.Node, finding.Sentence, finding.Remedy);
        post(Event(finding.Resource, $"{finding.Node} {finding.Kind}", message, ends));
    }
}
