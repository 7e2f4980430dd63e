using Ha.Api.Access.Users;
using Ha.Api.Alerts.Webhooks.Services;
using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

internal static class WebhookEndpoints
{
    private const string Path = "/api/v1/webhooks/";

    private static ProblemResult LimitReached => new(ProblemType.Conflict,
        $"The limit of {WebhookStore.MaxWebhooks} webhooks is reached. Delete a webhook first.");

    public static void MapWebhooks(this RouteGroupBuilder api)
    {
        var webhooks = api.MapGroup("/webhooks").WithTags("Webhooks")
            .Need(Right.Configure).WithProblems(ProblemType.StorageUnavailable);
        webhooks.MapGet("", List).WithName("listWebhooks").WithSummary("List webhooks")
            .WithDescription(
                "Every node has the same list. The message counts are those of the local node; '/webhooks/status' " +
                "has those of the cluster.");
        webhooks.MapStatus();
        webhooks.MapPost("", Create).WithName("createWebhook").WithSummary("Create a webhook")
            .WithDescription(
                "Sends incidents or events to a URL, signed according to Standard Webhooks. If 'secret' is omitted, " +
                "one is generated and returned only in this response. Messages to Telegram, Discord, ntfy and " +
                "PagerDuty are not signed.")
            .WithMetadata(TakesIdempotencyKey.Yes)
            .WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge,
                ProblemType.Conflict, ProblemType.KeyReused);
        webhooks.MapGet("/{id}", Find).WithName("getWebhook").WithSummary("Get a webhook")
            .WithDescription("Includes the counts of pending messages and dead letters, but never the secret.")
            .WithProblems(ProblemType.NotFound);
        webhooks.MapPut("/{id}", Put).WithName("replaceWebhook").WithSummary("Change a webhook")
            .WithMetadata(new AcceptsResponse(typeof(Webhook))).WithProblems(ProblemType.Conflict)
            .WithDescription(
                "Replaces all settings. If 'name', 'content' or 'secret' is omitted, the stored value is kept. " +
                "Pending messages are retried immediately. The path may have the name instead of the id; a new name " +
                "creates the webhook.")
            .WithProblems(ProblemType.NotFound, ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType,
                ProblemType.TooLarge);
        webhooks.MapDelete("/{id}", Remove).WithName("deleteWebhook").WithSummary("Delete a webhook")
            .WithDescription("Also deletes the webhook's pending messages.").WithProblems(ProblemType.NotFound);
        webhooks.MapPost("/{id}/test", TestAsync).WithName("testWebhook").WithSummary("Send a test message")
            .WithDescription(
                "Sends one message of type 'ha.test' from the local node, bypassing the outbox and without retries. " +
                "PagerDuty gets a change event, which pages no one. After a failed test, the webhook's status is " +
                "'failing' until a delivery succeeds or its URL or secret changes.")
            .WithProblems(ProblemType.NotFound);
    }

    internal static ProblemResult Unknown(string id) => new(ProblemType.NotFound, $"Webhook '{id}' does not exist.");

    private static Ok<Page<Webhook>> List(WebhookStore store, SqliteFile<WebhooksContext> file) =>
        TypedResults.Ok(new Page<Webhook>([.. store.All().Select(row => Show(file, row))], null));

    private static Results<Ok<Webhook>, ProblemResult> Find(
        string id, WebhookStore store, SqliteFile<WebhooksContext> file) =>
        store.Find(PathId.Decode(id)) is { } row ? TypedResults.Ok(Show(file, row)) : Unknown(id);

    private static Results<Created<Webhook>, ProblemResult> Create(WebhookSettings settings, WebhookStore store,
        SqliteFile<WebhooksContext> file, TargetGuard guard, IdempotencyKeys keys, HttpContext context)
    {
        var errors = WebhookValidation.Check(settings, stored: null, guard);
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);

        var key = KeyReading.From(context.Request, context.User.Identity?.Name ?? "",
            "webhook " + JsonSerializer.Serialize(settings, ApiJson.Shared.WebhookSettings));
        if (key.Error is { } error) return ProblemResult.Malformed([error]);
        var earlier = key.Hash is null ? EarlierRequest.None : keys.Remember(key.Hash, key.Fingerprint!);
        if (earlier.OtherRequest) return new ProblemResult(ProblemType.KeyReused, ProblemType.KeyReused.Help);
        if (earlier.ResultId is { } id && store.Find(id) is { } known)
            return TypedResults.Created(Path + id, Show(file, known));

        if (store.Create(settings, isByName: false) is not { } made) return LimitReached;
        if (key.Hash is not null) keys.Complete(key.Hash, made.Id);
        return ShowNew(file, made, settings);
    }

    private static Results<Ok<Webhook>, Created<Webhook>, ProblemResult> Put(
        string id, WebhookSettings settings, WebhookStore store, SqliteFile<WebhooksContext> file, TargetGuard guard)
    {
        ImmutableArray<ProblemError> errors = [];
        id = PathId.Decode(id).Trim();
        if (store.Find(id) is { } stored)
        {
            return store.Replace(stored.Id, Validated) is { } row ? TypedResults.Ok(Show(file, row))
                : errors.IsEmpty ? Unknown(id) : ProblemResult.Malformed(errors);
        }

        // A deleted webhook must not return under its id as a name.
        if (id.StartsWith(WebhookStore.IdPrefix, StringComparison.Ordinal) || (settings.Name ?? id) != id)
            return Unknown(id);
        settings = settings with { Name = id };
        if (Validated(null) is null) return ProblemResult.Malformed(errors);
        return store.Create(settings, isByName: true) is { } made ? ShowNew(file, made, settings) : LimitReached;

        WebhookSettings? Validated(WebhookRow? row)
        {
            var url = AlertService.Of(row?.Format)?.Unmask(settings.Url, row!.Url) ?? settings.Url;
            errors = WebhookValidation.Check(settings with { Url = url }, row, guard);
            return errors.IsEmpty ? settings with { Url = url } : null;
        }
    }

    private static Results<NoContent, ProblemResult> Remove(string id, WebhookStore store) =>
        store.Find(PathId.Decode(id)) is { } row && store.Remove(row.Id) ? TypedResults.NoContent() : Unknown(id);

    private static async Task<Results<Ok<WebhookTestResult>, ProblemResult>> TestAsync(
        string id, WebhookStore store, DeliveryAttempts attempts, DueAlerts alerts, AgentClient agent,
        TimeProvider clock, CancellationToken cancel)
    {
        var webhook = store.Find(PathId.Decode(id));
        if (webhook is null) return Unknown(id);
        var node = agent.State.Snapshot?.Node ?? Environment.MachineName;
        var message = new WebhookMessage { Type = "ha.test", Timestamp = clock.GetUtcNow() };
        var began = clock.GetTimestamp();
        var result = await attempts.SendAsync(webhook, $"test/{node}/{Guid.NewGuid():N}",
            WebhookBody.Of(webhook.Format, message, agent.State.Snapshot?.Cluster ?? node), cancel);
        var duration = clock.GetElapsedTime(began);
        alerts.NoteTested(webhook, result.Error);
        return TypedResults.Ok(new WebhookTestResult
        {
            Delivered = result.IsSuccess,
            Status = result.Response?.Status,
            Error = result.Error,
            Note = result.Response is { IsUnconfirmed: true }
                ? "The receiver accepted the message and processes it later. Check that it arrives." : null,
            DurationMs = (long)duration.TotalMilliseconds,
        });
    }

    private static Created<Webhook> ShowNew(SqliteFile<WebhooksContext> file, WebhookRow row, WebhookSettings given) =>
        TypedResults.Created(Path + row.Id,
            Show(file, row) with { Secret = given.Secret is null && row.Secret.Length > 0 ? row.Secret : null });

    private static Webhook Show(SqliteFile<WebhooksContext> file, WebhookRow row)
    {
        // One query: between two, a pending message could become a dead letter and count twice.
        var counts = file.Use(outbox => outbox.Deliveries.Where(message => message.WebhookId == row.Id)
            .GroupBy(message => message.State, (state, messages) => new { State = state, Count = messages.Count() })
            .ToDictionary(static group => group.State, static group => group.Count));
        return new()
        {
            Id = row.Id,
            Name = row.Name,
            Url = AlertService.Of(row.Format)?.Mask(row.Url) ?? row.Url,
            Format = row.Format,
            Content = row.Content,
            Enabled = row.Enabled,
            DisabledReason = row.DisabledReason,
            MinimumSeverity = row.MinimumSeverity,
            Kinds = row.KindsOrAll(),
            CreatedAt = UnixTime.FromMicroseconds(row.CreatedAtMicroseconds),
            Pending = counts.GetValueOrDefault(DeliveryState.Pending),
            DeadLetters = counts.GetValueOrDefault(DeliveryState.Dead),
        };
    }
}
