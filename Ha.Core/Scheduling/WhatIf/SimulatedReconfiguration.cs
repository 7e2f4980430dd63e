using Ha.Core.Configuration;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>
/// Simulates the nodes' reports after their <c>Executor.LocalResourceSet</c> adopts another configuration. Renamed
/// resources keep running, removed ones stop in group order, and failures keep their old parameters.
/// </summary>
public static class SimulatedReconfiguration
{
    public static ClusterState Adopt(ActiveConfiguration present, ActiveConfiguration next, ClusterState state) =>
        ReferenceEquals(present, next) ? state : state with
        {
            Nodes = [.. state.Nodes.Select(node => node with { Resources = Reports(present, next, node.Resources) })],
        };

    private static ResourceReport Changed(ResourceReport report, ResourceDefinition before, ResourceDefinition after) =>
        report with
        {
            Failures = [], Detail = "",
            History = !before.ChangesInPlaceTo(after) ? report.History
                : [.. from done in report.History where !done.IsLastFailure select done with { Digest = after.Digest }],
        };

    private static ImmutableArray<ResourceReport> Reports(
        ActiveConfiguration present, ActiveConfiguration next, ImmutableArray<ResourceReport> reports)
    {
        var added = next.Groups.SelectMany(static group => group.Resources)
            .Where(resource => present.Find(resource.Id) is null).ToList();
        return [.. reports.Select(Report).OfType<ResourceReport>()];

        ResourceReport? Report(ResourceReport report)
        {
            if (present.Find(report.Id) is not { } before) return report;
            if (next.Find(report.Id) is { } same)
                return same.Digest == before.Digest ? report : Changed(report, before, same);
            if (report.State == ResourceState.Started && added.Find(before.ContinuesAs) is { } renamed)
            {
                added.Remove(renamed);
                return new ResourceReport
                {
                    Id = renamed.Id, State = ResourceState.Started, ActiveForMs = report.ActiveForMs,
                    History =
                    [
                        new(OperationKind.Probe, 0, OperationOutcome.Succeeded, 0,
                            renamed.Digest, IsLastFailure: false),
                    ],
                };
            }

            return report.State == ResourceState.Stopped ? null
                : report with { FormerGroup = present.GroupOf(report.Id)!.Id };
        }
    }
}
