using Ha.Api.Access.Audit;
using Ha.Api.Access.Masking;
using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Api.LoadBalancing.Services;

/// <summary>Submits a change once per idempotency key, and responds with its rollout.</summary>
internal sealed class ChangeSender(
    AgentQueues agent, IdempotencyKeys keys, TimeProvider clock, IHostApplicationLifetime lifetime)
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    public async Task<IResult> SendAsync(HttpContext context, ControlRequest request, ChangeQuery query)
    {
        var note = AuditNote.Of(context);
        note.Reason = query.Reason;
        request = query.AppliedTo(request);
        if (request.Force == true) note.Set("force", AuditNote.Word(true));
        var actor = context.User.Identity!.Name!;
        var key = context.Request.Headers.ContainsKey(TakesIdempotencyKey.Header)
            ? KeyReading.From(context.Request, actor, Fingerprint(request)) : KeyReading.None;
        if (key.Error is { } error) return ProblemResult.Malformed(error);
        var earlier = key.Hash is null ? EarlierRequest.None : keys.Remember(key.Hash, key.Fingerprint!);
        if (earlier.OtherRequest) return new ProblemResult(ProblemType.KeyReused, ProblemType.KeyReused.Help);

        var confirmation = ConfirmationQuery.Of(context.Request);
        if (confirmation is not null) note.Set("confirm", AuditNote.Word(true));
        var reply = earlier.ResultId is { } id ? await agent.FindRolloutAsync(id, context.RequestAborted)
            : await agent.ChangeAsync(
                request with { Actor = actor, Confirmation = confirmation }, context.RequestAborted);
        if (earlier.ResultId is not null && reply.Rejection?.Kind == ChangeRejectionKind.NotFound)
        {
            return new ProblemResult(ProblemType.Conflict,
                $"This request has already started rollout {earlier.ResultId}, whose outcome is no longer retained. " +
                "Check the current state, and use a new Idempotency-Key to repeat the change.");
        }

        if (reply.Rollout is not { } rollout) return AgentQueues.ProblemOf(reply);
        if (key.Hash is not null) keys.Complete(key.Hash, rollout.Id);
        note.Set("rollout", rollout.Id);
        context.Response.Headers.Location = $"/api/v1/rollouts/{PathId.Encode(rollout.Id)}";
        if (query.Wait == "true")
        {
            rollout = await WaitAsync(rollout, context.RequestAborted) with { Warnings = rollout.Warnings };
            if (rollout.State == RolloutState.Succeeded) return TypedResults.Ok(rollout);
            if (rollout.State != RolloutState.Running) return Failure(rollout, MaskFilter.MaskOf(context));
        }

        context.Response.Headers.RetryAfter = "1";
        return TypedResults.Accepted((string?)null, rollout);
    }

    private static string Fingerprint(ControlRequest request) => Convert.ToHexString(
        SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(request, HaJson.Default.ControlRequest)));

    private static ProblemResult Failure(Rollout rollout, SecretMask? mask)
    {
        var (type, outcome) = rollout.State == RolloutState.Rejected
            ? (ProblemType.RolloutRejected, "The change was rejected, and has reached no client.")
            : (ProblemType.RolledBack, "The change failed, and the previous version was restored.");
        if (rollout.Errors is [var first, ..])
        {
            var file = first.Path is null ? "" : $" {first.Path}:{(first.Line is { } line ? $"{line}:" : "")}";
            outcome += first.IsRegression == true
                ? $" {first.Node}: {first.Message}. Correct the change, or repeat it with force=true."
                : $" {first.Node}:{file} {(mask is null ? first.Message : SafeValues.Mask)}";
        }

        return new(type, outcome) { Rollout = rollout };
    }

    // The change is accepted whatever ends the wait, and both the response and the audit log must say so.
    private async Task<Rollout> WaitAsync(Rollout rollout, CancellationToken aborted)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(aborted, lifetime.ApplicationStopping);
        limit.CancelAfter(MaxWait);
        while (rollout.State == RolloutState.Running && !limit.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(PollInterval, clock, limit.Token);
                rollout = (await agent.FindRolloutAsync(rollout.Id, limit.Token)).Rollout ?? rollout;
            }
            catch (Exception error) when (error is AgentUnavailableException or OperationCanceledException)
            {
                // An agent that restarts learns the outcome from the other nodes.
            }
        }

        return rollout;
    }
}
