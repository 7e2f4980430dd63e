using Ha.Core.Configuration;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>
/// Another configuration is supposed to hold: what nodes report then, as their
/// <c>Executor.LocalResourceSet</c> takes it on. What only gets another id runs on under that, what is
/// gone is stopped in the order of its group, and what has failed has failed with the parameters that it had.
/// </summary>
public static class OtherConfiguration
{
    /// <summary>The state as soon as it holds.</summary>
    /// <param name="present">The configuration that holds.</param>
    /// <param name="next">The one that is to take its place.</param>
    /// <param name="state">What runs where.</param>
    public static ClusterState Adopt(ActiveConfiguration present, ActiveConfiguration next, ClusterState state) =>
        ReferenceEquals(present, next) ? state : state with
        {
            Nodes = [.. state.Nodes.Select(node => node with { Resources = Reports(present, next, node.Resources) })],
        };

    private static ImmutableArray<ResourceReport> Reports(
        ActiveConfiguration present, ActiveConfiguration next, ImmutableArray<ResourceReport> reports)
    {
        var added = next.Groups.SelectMany(static group => group.Resources)
            .Where(one => present.Find(one.Id) is null).ToList();
        return [.. reports.Select(Report).OfType<ResourceReport>()];

        ResourceReport? Report(ResourceReport report)
        {
            if (present.Find(report.Id) is not { } before) return report;
            if (next.Find(report.Id) is { } same)
                return same.Digest == before.Digest ? report : report with { Failures = [], Detail = "" };
            if (report.State == ResourceState.Started && added.Find(before.GoesOnAs) is { } renamed)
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
