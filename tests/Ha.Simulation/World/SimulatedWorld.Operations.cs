using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Simulation.World;

/// <summary>Operations on resources, from their order to their result.</summary>
public sealed partial class SimulatedWorld
{
    // As the agent's loop does with what has ended when it wakes.
    private const long GatherResultsFor = Micros.Millisecond;

    private readonly ImmutableArray<List<OperationRun>> ended;

    private void RunOperation(long at, SimulatedNode node, RunOperation request)
    {
        Trace.Operation(at, node.Index, request);
        Checker.OperationAsked(at, node.Index, request);
        var (run, duration) = node.Host.Begin(at, request, Checker.Cluster.IndexOf(request.Resource.Id),
            node.Generation);
        if (run is { Kind: OperationKind.Start, WaitsFor.IsNone: true })
            node.LeaseOf(run.ResourceIndex)?.Add(run.Resource);
        Queue.Schedule(at + duration, WorldEventKind.OperationEnds, node.Index, 0, run);
    }

    // Without an operation: what has been gathered is told at once.
    private void EndOperation(SimulatedNode node, OperationRun? run)
    {
        if (!Profile.ResultsTogether)
        {
            if (Complete(node, run!) is { } result) node.Input(now, result);
            return;
        }

        if (run is not null)
        {
            ended[node.Index].Add(run);
            if (ended[node.Index].Count == 1)
                Queue.Schedule(now + GatherResultsFor, WorldEventKind.OperationEnds, node.Index, 0);
            return;
        }

        ImmutableArray<OperationCompleted> results =
            [.. ended[node.Index].Select(one => Complete(node, one)).OfType<OperationCompleted>()];
        ended[node.Index].Clear();
        if (results.Length == 1) node.Input(now, results[0]);
        else if (results.Length > 1) node.Input(now, new OperationsCompleted(results));
    }

    // Null: it was killed with its agent, or by the loss of power.
    private OperationCompleted? Complete(SimulatedNode node, OperationRun run)
    {
        if (!node.Host.End(run)) return null;
        node.LeaseOf(run.ResourceIndex)?.Complete(run);
        Trace.Ended(now, node.Index, run);
        Checker.OperationEnded(now, node.Index, run);
        if (Clients.IsEmpty) LeaveClients(node, run);
        else ClientsOf(run.ResourceIndex)?.Complete(node, run);
        CheckOneAccepts();
        return new OperationCompleted
        {
            Number = run.Number,
            Outcome = run.Outcome,
            Output = run.Outcome == OperationOutcome.Failed ? "simulated failure" : "",
            WaitsFor = run.WaitsFor,
            Duration = Micros.Span(now - run.BeganAt),
        };
    }
}
