using Ha.Core.Configuration;
using Ha.Core.Driver;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>Simulates the nodes' reports after an action has succeeded.</summary>
public static class SimulatedOutcome
{
    public static ClusterState Apply(ActiveConfiguration configuration, ClusterState state, TransitionAction action)
    {
        if (action.Kind == OperationKind.Announce) return state;
        if (action.Kind == OperationKind.Fence) return Fenced(state, action.Node);
        var before = state.Find(action.Node, action.Resource)
            ?? new ResourceReport { Id = action.Resource, State = ResourceState.Unknown };
        var digest = configuration.Find(action.Resource)?.Digest ?? "";
        var after = action.Kind switch
        {
            // Only resources of unknown state are probed, and they are assumed to be stopped.
            OperationKind.Probe => Once(before, OperationKind.Probe, OperationOutcome.NotRunning, digest) with
            {
                State = before.State == ResourceState.Unknown ? ResourceState.Stopped : before.State,
            },
            OperationKind.Start => Once(before, OperationKind.Start, OperationOutcome.Succeeded, digest) with
            {
                State = ResourceState.Started, Detail = "", ActiveForMs = 0,
            },
            OperationKind.Stop => Once(before, OperationKind.Stop, OperationOutcome.Succeeded, digest) with
            {
                State = ResourceState.Stopped, Detail = "", ActiveForMs = 0, StopFailure = null,
            },
            OperationKind.Monitor => before with
            {
                History = [.. WithoutMonitor(before, action.IntervalMs), new OperationReport(OperationKind.Monitor,
                    action.IntervalMs, OperationOutcome.Succeeded, 0, digest, IsLastFailure: false)],
            },
            OperationKind.Cancel => before with { History = [.. WithoutMonitor(before, action.IntervalMs)] },
            OperationKind.Announce or OperationKind.Fence =>
                throw new System.Diagnostics.UnreachableException($"{action.Kind} was handled before"),
        };
        return state.Replace(action.Node, after with { Busy = null });
    }

    private static ClusterState Fenced(ClusterState state, string node) => state with
    {
        Nodes = [.. state.Nodes.Select(situation => situation.Name != node ? situation : situation with
        {
            Presence = NodePresence.Off, Resources = [],
            WhyAbsent = new NodeReason(NodeReasonKind.Fenced).Describe().Text,
        })],
    };

    // Start and stop cancel the monitors; one failure record is kept.
    private static ResourceReport Once(
        ResourceReport before, OperationKind kind, OperationOutcome outcome, string digest)
    {
        var failure = before.History.FirstOrDefault(report => report.IsLastFailure)
            ?? before.History.LastOrDefault(report => OperationText.IsFailure(report.Kind, report.Outcome));
        var once = new OperationReport(kind, 0, outcome, 0, digest, IsLastFailure: false);
        return before with
        {
            History = failure is null ? [once] : [failure with { IsLastFailure = true }, once],
        };
    }

    private static IEnumerable<OperationReport> WithoutMonitor(ResourceReport report, long intervalMs) =>
        report.History.Where(other => other.Kind != OperationKind.Monitor || other.IntervalMs != intervalMs
            || other.IsLastFailure);
}
