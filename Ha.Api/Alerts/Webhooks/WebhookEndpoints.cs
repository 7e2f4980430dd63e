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
    private const int MaxWebhooks = 50;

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
                "PagerDuty are not signed. Nodes of version 0.1.0 neither list these four formats nor send to them, " +
                "and send events whatever 'content' is.")
            .WithMetadata(TakesIdempotencyKey.Yes)
            .WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge,
                ProblemType.Conflict, ProblemType.KeyReused);
        webhooks.MapGet("/{id}", Find).WithName("getWebhook").WithSummary("Get a webhook")
            .WithDescription("Includes the counts of pending messages and dead letters, but never the secret.")
            .WithProblems(ProblemType.NotFound);
        webhooks.MapPut("/{id}", Replace).WithName("replaceWebhook").WithSummary("Change a webhook")
            .WithDescription(
                "Replaces all settings. If 'name', 'content' or 'secret' is omitted, the stored value is kept. " +
                "Pending messages are retried immediately.")
            .WithProblems(ProblemType.NotFound, ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType,
                ProblemType.TooLarge);
        webhooks.MapDelete("/{id}", Remove).WithName("deleteWebhook").WithSummary("Delete a webhook")
            .WithDescription("Also deletes the webhook's pending messages.").WithProblems(ProblemType.NotFound);
        webhooks.MapPost("/{id}/test", TestAsync).WithName("testWebhook").WithSummary("Send a test message")
            .WithDescription(
                "Sends one message of type 'ha.test' from the local node, bypassing the outbox and without retries. " +
                "PagerDuty gets a change event, which pages no one.")
            .WithProblems(ProblemType.NotFound);
    }

    internal static ProblemResult Unknown(string id) => new(ProblemType.NotFound, $"Webhook '{id}' does not exist.");

    private static Ok<Page<Webhook>> List(SqliteFile<WebhooksContext> file) => TypedResults.Ok(file.Use(outbox =>
        new Page<Webhook>([.. outbox.Webhooks.AsNoTracking().OrderBy(row => row.CreatedAtMicroseconds).ToList()
            .Select(row => Show(outbox, row))], null)));

    private static Results<Ok<Webhook>, ProblemResult> Find(string id, SqliteFile<WebhooksContext> file) =>
        file.Use(outbox => outbox.Webhooks.AsNoTracking().SingleOrDefault(row => row.Id == id) is { } row
            ? Show(outbox, row) : null)
            is { } found ? TypedResults.Ok(found) : Unknown(id);

    private static Results<Created<Webhook>, ProblemResult> Create(
        WebhookSettings settings, SqliteFile<WebhooksContext> file, TargetGuard guard, IdempotencyKeys keys,
        HttpContext context, TimeProvider clock, SharedWebhooks shared)
    {
        var errors = WebhookValidation.Check(settings, stored: null, guard);
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        var key = KeyReading.From(context.Request, context.User.Identity?.Name ?? "",
            "webhook " + JsonSerializer.Serialize(settings, ApiJson.Shared.WebhookSettings));
        if (key.Error is { } error) return ProblemResult.Malformed([error]);
        var earlier = key.Hash is null ? EarlierRequest.None : keys.Remember(key.Hash, key.Fingerprint!);
        if (earlier.OtherRequest) return new ProblemResult(ProblemType.KeyReused, ProblemType.KeyReused.Help);
        var made = file.Use(outbox => Made(outbox, earlier.ResultId) ?? Make(outbox, settings, clock));
        if (made is null)
        {
            return new ProblemResult(
                ProblemType.Conflict, $"The limit of {MaxWebhooks} webhooks is reached. Delete a webhook first.");
        }
        if (key.Hash is not null) keys.Complete(key.Hash, made.Id);
        shared.Announce();
        return TypedResults.Created(Path + made.Id, made);
    }

    private static Webhook? Made(WebhooksContext outbox, string? id) =>
        id is not null && outbox.Webhooks.AsNoTracking().SingleOrDefault(row => row.Id == id) is { } row
            ? Show(outbox, row) : null;

    private static Webhook? Make(WebhooksContext outbox, WebhookSettings settings, TimeProvider clock)
    {
        if (outbox.Webhooks.Count() >= MaxWebhooks) return null;
        var generated = settings.Secret is null && AlertService.Of(settings.Format) is null
            ? WebhookRequest.NewSecret() : null;
        var now = clock.GetUtcNow().ToMicroseconds();
        var row = new SharedWebhook($"wh-{Guid.NewGuid():N}", settings.Url, settings.Secret ?? generated ?? "",
            settings.Enabled ?? true, DisabledReason: null, settings.MinimumSeverity ?? EventSeverity.Info,
            WebhookRow.KindsText(settings.Kinds ?? []), now, now) { Format = settings.Format }.ToRow();
        WebhookRecord.Rename(row, now, settings.Name);
        WebhookRecord.SetContent(row, now, settings.Content);
        outbox.Webhooks.Add(row);
        outbox.SaveChanges();
        return Show(outbox, row) with { Secret = generated };
    }

    private static Results<Ok<Webhook>, ProblemResult> Replace(
        string id, WebhookSettings settings, SqliteFile<WebhooksContext> file, TargetGuard guard,
        WebhookSender sender, SharedWebhooks shared, TimeProvider clock)
    {
        var result = file.Use<Results<Ok<Webhook>, ProblemResult>>(outbox =>
        {
            using var transaction = outbox.Database.BeginTransaction(); // no merge between reading and writing
            if (outbox.Webhooks.Find(id) is not { } row) return Unknown(id);
            var url = AlertService.Of(row.Format)?.Unmask(settings.Url, row.Url) ?? settings.Url;
            var errors = WebhookValidation.Check(settings with { Url = url }, row, guard);
            if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
            var now = clock.GetUtcNow().ToMicroseconds();
            WebhookRecord.Rename(row, now, settings.Name);
            WebhookRecord.SetContent(row, now, settings.Content);
            WebhookRecord.Edit(row, now, own => own with
            {
                Url = url, Secret = settings.Secret ?? own.Secret, Enabled = settings.Enabled ?? true,
                DisabledReason = null, Format = settings.Format == WebhookFormat.Signed ? null : settings.Format,
                MinimumSeverity = settings.MinimumSeverity ?? EventSeverity.Info,
                Kinds = WebhookRow.KindsText(settings.Kinds ?? []),
            });
            outbox.SaveChanges();
            transaction.Commit();
            return TypedResults.Ok(Show(outbox, row));
        });
        if (result.Result is ProblemResult) return result;
        sender.Restart(id);
        shared.Announce();
        return result;
    }

    private static Results<NoContent, ProblemResult> Remove(
        string id, SqliteFile<WebhooksContext> file, WebhookSender sender, SharedWebhooks shared, TimeProvider clock)
    {
        var removed = file.Use(outbox =>
        {
            using var transaction = outbox.Database.BeginTransaction();
            if (outbox.Webhooks.Find(id) is not { } webhook) return false;
            outbox.Deliveries.Where(row => row.WebhookId == id).ExecuteDelete();
            outbox.Webhooks.Remove(webhook);
            outbox.Removed.Add(new RemovedWebhook { Id = id, AtMicroseconds = clock.GetUtcNow().ToMicroseconds() });
            outbox.SaveChanges();
            transaction.Commit();
            return true;
        });
        if (!removed) return Unknown(id);
        sender.Restart(id);
        shared.Announce();
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<WebhookTestResult>, ProblemResult>> TestAsync(
        string id, SqliteFile<WebhooksContext> file, DeliveryAttempts attempts, DueAlerts alerts, AgentClient agent,
        TimeProvider clock, CancellationToken cancel)
    {
        var webhook = file.Use(outbox => outbox.Webhooks.AsNoTracking().SingleOrDefault(row => row.Id == id));
        if (webhook is null) return Unknown(id);
        var node = agent.State.Snapshot?.Node ?? Environment.MachineName;
        var message = new WebhookMessage { Type = "ha.test", Timestamp = clock.GetUtcNow() };
        var began = clock.GetTimestamp();
        var result = await attempts.SendAsync(webhook, $"test/{node}/{Guid.NewGuid():N}",
            WebhookBody.Of(webhook.Format, message, agent.State.Snapshot?.Cluster ?? node), cancel);
        var duration = clock.GetElapsedTime(began);
        if (result.IsSuccess) alerts.NoteTested(id);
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

    private static Webhook Show(WebhooksContext outbox, WebhookRow row)
    {
        // One query: between two, a pending message could become a dead letter and count twice.
        var counts = outbox.Deliveries.Where(message => message.WebhookId == row.Id)
            .GroupBy(message => message.State, (state, messages) => new { State = state, Count = messages.Count() })
            .ToDictionary(static group => group.State, static group => group.Count);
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
