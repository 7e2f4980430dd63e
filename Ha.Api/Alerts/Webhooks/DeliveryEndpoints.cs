using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Microsoft.AspNetCore.Mvc;

namespace Ha.Api.Alerts.Webhooks;

internal static class DeliveryEndpoints
{
    private const int DefaultLimit = 50;
    private const int MaxLimit = 500;

    public static void MapDeliveries(this RouteGroupBuilder api)
    {
        var deliveries = api.MapGroup("/webhooks/{id}/deliveries").WithTags("Webhooks")
            .Need(Right.Configure)
            .WithProblems(ProblemType.NotFound, ProblemType.StorageUnavailable);
        deliveries.MapGet("", List).WithName("listDeliveries").WithSummary("List a webhook's deliveries")
            .WithDescription(
                "Returns pending messages, the last 1,000 delivered messages and the last 1,000 dead letters, newest " +
                "first.")
            .WithMetadata(new KnownQuery(
            [
                new("state", "Filter by delivery state.", QueryValues.Of<DeliveryState>()),
                KnownParameter.Cursor, KnownParameter.Limit(DefaultLimit, MaxLimit),
            ]))
            .WithProblems(ProblemType.MalformedRequest);
        deliveries.MapPost("/{delivery}/redeliver", Redeliver).WithName("redeliver").WithSummary("Redeliver a message")
            .WithDescription(
                "Returns a delivered message or dead letter to the outbox, with its original position and id.")
            .WithProblems(ProblemType.Conflict);
    }

    private static Results<Ok<Page<WebhookDelivery>>, ProblemResult> List(
        string id, [FromQuery] string[]? state, string? cursor, string? limit, SqliteFile<WebhooksContext> file)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        var states = QueryValues.Parse<DeliveryState>(state, "?state", errors);
        var max = QueryValues.Limit(limit, DefaultLimit, MaxLimit, errors);
        var before = long.MaxValue;
        if (cursor is not null && !Unsigned.TryParse(cursor, out before))
            errors.Add(new("?cursor", "Invalid cursor. Use the cursor from a page's 'nextLink'."));
        if (errors.Count > 0) return ProblemResult.Malformed(errors.ToImmutable());
        var rows = file.Use(outbox =>
        {
            if (!outbox.Webhooks.Any(webhook => webhook.Id == id)) return null;
            var query = outbox.Deliveries.AsNoTracking().Where(row => row.WebhookId == id && row.Id < before);
            if (!states.IsEmpty) query = query.Where(row => states.ToArray().Contains(row.State));
            return query.OrderByDescending(row => row.Id).Take(max + 1).ToList();
        });
        if (rows is null) return WebhookEndpoints.Unknown(id);
        var shown = rows.Take(max).Select(row => row.ToDelivery()).ToImmutableArray();
        var filter = string.Concat((state ?? []).Select(word => $"&state={word}"));
        return TypedResults.Ok(new Page<WebhookDelivery>(shown, rows.Count > max
            ? $"/api/v1/webhooks/{id}/deliveries?limit={max}{filter}&cursor={shown[^1].Id}" : null));
    }

    private static Results<Ok<WebhookDelivery>, ProblemResult> Redeliver(
        string id, long delivery, SqliteFile<WebhooksContext> file, WebhookOptions options, OutboxSignal signal,
        IncidentSender incidents, TimeProvider clock)
    {
        var result = file.Use<Results<Ok<WebhookDelivery>, ProblemResult>>(outbox =>
        {
            if (outbox.Deliveries.SingleOrDefault(row => row.Id == delivery && row.WebhookId == id) is not { } row)
                return new ProblemResult(ProblemType.NotFound, $"The webhook '{id}' has no delivery {delivery}.");
            if (row.State == DeliveryState.Pending)
                return new ProblemResult(ProblemType.Conflict, "This message is already queued for delivery.");
            // A refused incident alert is still due, and its delivery must reach the ledger.
            if (row is not { Origin: DeliveryOrigin.Incident, State: DeliveryState.Dead })
                row.Origin = DeliveryOrigin.Redelivery;
            row.State = DeliveryState.Pending;
            row.DeadlineMicroseconds = clock.GetUtcNow().AddSeconds(options.GiveUpAfterSeconds).ToMicroseconds();
            outbox.SaveChanges();
            return TypedResults.Ok(row.ToDelivery());
        });
        signal.Raise();
        incidents.Retry(id);
        return result;
    }
}
