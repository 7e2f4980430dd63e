using Ha.Api.Access.Users;
using Ha.Api.Cluster.Configuration;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Scheduling.WhatIf;

namespace Ha.Api.Cluster.Simulations;

/// <summary>What-if simulations, computed in this process from the agent's state.</summary>
internal static class SimulationEndpoints
{
    private const int MaxAssumptions = 64;

    public static void MapSimulations(this RouteGroupBuilder api) =>
        api.MapPost("/simulations", SimulateAsync).WithName("simulate").WithTags("Simulations")
            .WithMetadata(ChangesNothing.Yes)
            .WithSummary("Run a what-if analysis")
            .WithDescription(
                "Runs the policy engine on the current state with the given failures and mode changes. Nothing is " +
                "changed. For each group, returns the effect on clients, where it would run and why, and the reasons " +
                "against each other node. The steps assume that every action succeeds.")
            .WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge,
                ProblemType.NotReady, ProblemType.Busy, ProblemType.AgentRefused, ProblemType.AgentNotRunning,
                ProblemType.AgentNoAnswer);

    private static async Task<Results<Ok<Simulation>, ProblemResult>> SimulateAsync(
        SimulationRequest request, AgentClient agent, DocumentLimiter turns, CancellationToken cancel)
    {
        var errors = Check(request);
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        if (!turns.TryBegin()) return DocumentLimiter.Busy;
        try
        {
            var cluster = await PresentCluster.FetchAsync(agent, cancel);
            if (cluster.Situation.Coordinator is null)
                return new ProblemResult(ProblemType.NotReady, "This node has not joined yet. Retry shortly.");
            var (state, words, refusal) = Assumptions.Apply(cluster.Active, cluster.Situation.State, request);
            return state is null ? ProblemResult.Malformed([new("", $"Cannot simulate this scenario: {refusal}.")])
                : TypedResults.Ok(cluster.Simulate(cluster.Active, state, words));
        }
        finally
        {
            turns.End();
        }
    }

    private static ImmutableArray<ProblemError> Check(SimulationRequest request)
    {
        (string Pointer, ImmutableArray<string>? Names)[] all =
        [
            ("/failNodes", request.FailNodes), ("/failResources", request.FailResources),
            ("/standby", request.Standby), ("/online", request.Online),
        ];
        return
        [
            .. all.Where(one => one.Names is { Length: > MaxAssumptions })
                .Select(one => new ProblemError(one.Pointer, $"Must be at most {MaxAssumptions} names.")),
            .. all.SelectMany(one => (one.Names ?? []).Take(MaxAssumptions).Select((name, at) =>
                Text.CheckId(name ?? "", $"{one.Pointer}/{at}"))).OfType<ProblemError>(),
        ];
    }
}
