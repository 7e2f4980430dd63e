using System.Text.Json;
using Ha.Web.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using HttpResults = Microsoft.AspNetCore.Http.Results;

namespace Ha.Web.Tests;

/// <summary>What it answers under which address.</summary>
internal sealed partial class FakeApi
{
    private void Map()
    {
        app.Use(async (context, next) =>
        {
            if (context.Request.Headers.Authorization != $"Bearer {Token}")
            {
                await Problem(401, "A valid token is needed", "Send the header Authorization.").ExecuteAsync(context);
                return;
            }

            await next(context);
        });
        app.MapHub<FakeHub>("/hubs/cluster");
        app.MapGet("/api/v1/cluster", () => HttpResults.Json(snapshot, ApiSession.Json));
        app.MapGet("/api/v1/events", (HttpRequest request) =>
            HistoryFailure?.Invoke() ?? HttpResults.Json(EventsOf(History, request.Query), ApiSession.Json));
        app.MapGet("/api/v1/resources/{id}/results", (HttpResponse response) =>
        {
            response.Headers["X-Served-By"] = snapshot.Node;
            return HttpResults.Json(new Page<ResourceResult>(Results, null), ApiSession.Json);
        });
        app.MapPost("/api/v1/simulations", async (HttpRequest request) => OnSimulate(
            (await JsonSerializer.DeserializeAsync<SimulationRequest>(request.Body, ApiSession.Json))!));
        app.MapGet("/api/v1/drills", () => HttpResults.Json(new Page<DrillReport>(Drills, null), ApiSession.Json));
        app.MapPost("/api/v1/drills", (HttpRequest request) => CommandAsync("drill", request));
        MapStatistics();
        MapConfiguration();
        MapIncidents();
        MapLoadBalancer();
        app.MapGet("/api/v1/operations", () =>
            HttpResults.Json(new Page<CommandSnapshot>(snapshot.Operations, null), ApiSession.Json));
        app.MapPut("/api/v1/nodes/{node}/mode", (string node, HttpRequest request) =>
            CommandAsync($"mode {node}", request));
        app.MapGet("/api/v1/haproxy", () => HttpResults.Json(new HaproxyOverview(Haproxy, []), ApiSession.Json));
        app.MapGet("/api/v1/haproxy/differences", () =>
            HttpResults.Json(new Page<HaproxyDifference>(Differences, null), ApiSession.Json));
        app.MapGet("/api/v1/groups/{id}/moves", () =>
            HttpResults.Json(new Page<GroupMove>(Moves, null), ApiSession.Json));
        app.MapPut("/api/v1/haproxy/servers/{backend}/{server}/state",
            (string backend, string server, HttpRequest request) =>
                CommandAsync($"server {backend}/{server}", request));
        app.MapPost("/api/v1/haproxy/reload", (HttpRequest request) =>
            CommandAsync($"reload {request.Query["resource"]} on {snapshot.Node}", request));
        app.MapPut("/api/v1/maintenance", (HttpRequest request) => CommandAsync("maintenance", request));
        app.MapPost("/api/v1/groups/{id}/cleanup", (string id, HttpRequest request) =>
            CommandAsync($"cleanup {Uri.UnescapeDataString(id)}", request));
        app.MapGet("/api/v1/webhooks", () => HttpResults.Json(new Page<Webhook>(Webhooks, null), ApiSession.Json));
        app.MapGet("/api/v1/webhooks/status", () =>
            HttpResults.Json(new Page<WebhookStatus>(WebhookStatus, null), ApiSession.Json));
        app.MapPut("/api/v1/webhooks/{id}", (HttpRequest request) => CommandAsync("change webhook", request));
        app.MapPost("/api/v1/webhooks", (HttpRequest request) => CommandAsync("add webhook", request));
        app.MapPost("/api/v1/webhooks/{id}/test", (HttpRequest request) => CommandAsync("test", request));
        app.MapGet("/api/v1/webhooks/{id}/deliveries", () =>
            HttpResults.Json(new Page<WebhookDelivery>(Deliveries, null), ApiSession.Json));
        app.MapPost("/api/v1/webhooks/{id}/deliveries/{delivery}/redeliver", (long delivery, HttpRequest request) =>
            CommandAsync($"redeliver {delivery}", request));
        app.MapGet("/api/v1/alert-settings", () =>
            AlertSettings is null ? HttpResults.StatusCode(500) : HttpResults.Json(AlertSettings, ApiSession.Json));
        app.Map("/api/v1/alert-settings/{setting}/{action?}", (string setting, HttpRequest request) =>
            CommandAsync($"{request.Method} {setting}", request));
        app.MapGet("/api/v1/users", () => HttpResults.Json(new Page<Person>(People, null), ApiSession.Json));
        app.MapGet("/api/v1/accounts", () => HttpResults.Json(new Page<UserAccount>([], null), ApiSession.Json));
        app.MapGet("/api/v1/single-sign-on", () =>
            HttpResults.Json(new SingleSignOnStatus(null, HasClientSecret: false), ApiSession.Json));
        app.MapPost("/api/v1/users", (HttpRequest request) => CommandAsync("add person", request));
        app.MapPut("/api/v1/users/{id}", (HttpRequest request) => CommandAsync("change person", request));
        app.MapPost("/api/v1/accounts", (HttpRequest request) => CommandAsync("add account", request));
        app.MapGet("/api/v1/audit", (HttpResponse response) =>
        {
            response.Headers["X-Served-By"] = snapshot.Node;
            return HttpResults.Json(new Page<AuditEntry>(Audit, null), ApiSession.Json);
        });
        app.MapGet("/api/v1/audit/export", (HttpResponse response) =>
        {
            if (Caller?.Rights.Contains(Right.Administer) == false) return HttpResults.StatusCode(403);
            response.Headers["X-Served-By"] = snapshot.Node;
            return HttpResults.Text($"time,actor\r\n{snapshot.TakenAt:O},anna\r\n", "text/csv");
        });
        app.MapPost("/api/v1/backups", async (HttpRequest request) =>
        {
            var backup = await JsonSerializer.DeserializeAsync<BackupRequest>(request.Body, ApiSession.Json);
            return HttpResults.File(
                System.Text.Encoding.UTF8.GetBytes($"{snapshot.Node} {backup!.Passphrase}"), null, "ha-backup-1.enc");
        });
        app.MapPost("/api/v1/appliance/npm-imports", (string servers) => FakeLoadBalancer.Json(new NpmConversion(
            "{}", [new("proxy host 1", NpmOutcome.Translated, servers), new("proxy host 2", NpmOutcome.Closed, "")])));
        app.MapPut("/api/v1/appliance",
            () => FakeLoadBalancer.Json(new ApplyResult([new("services/shop", ObjectAction.Create, [])], [], [])));
        app.MapPost("/api/v1/support-bundles", () => HttpResults.File("bundle"u8.ToArray(), null, "ha-support.tar.gz"));
        app.MapPost("/api/v1/nodes/{node}/{action}", (string node, string action, HttpRequest request) =>
            CommandAsync($"{action} {node}", request));
        app.MapGet("/api/v1/session", () =>
            Caller is { } caller ? HttpResults.Json(caller, ApiSession.Json) : HttpResults.NotFound());
        app.MapPut("/api/v1/sign-outs/{id}", (string id) =>
        {
            if (!AcceptsSignOuts) return HttpResults.StatusCode(StatusCodes.Status503ServiceUnavailable);
            SignOuts.Enqueue(id);
            return HttpResults.NoContent();
        });
        app.MapGet("/api/v1/sign-outs", (string[] session) => HttpResults.Json(
            new Page<SignOut>([.. session.Intersect(SignOuts).Select(id => new SignOut(id))], null), ApiSession.Json));
        app.MapPost("/api/v1/takeovers", (HttpRequest request) => CommandAsync("takeover", request));
    }

    /// <summary>As the real one answers: filtered, and a page at a time.</summary>
    internal static Page<ClusterEvent> EventsOf(ImmutableArray<ClusterEvent> history, IQueryCollection query)
    {
        bool Has(string name, string value) => query[name] is { Count: 0 } || query[name].Contains(value);
        DateTimeOffset? Time(string name) => query[name] is [{ } text] ? DateTimeOffset.Parse(text) : null;
        var found = history.Where(one => Has("severity", one.Severity.ToString().ToLowerInvariant())
            && Has("kind", JsonNamingPolicy.CamelCase.ConvertName(one.Kind.ToString()))
            && Has("node", one.Node) && Has("subject", one.Subject)
            && one.Sentence.Contains(query["q"].ToString(), StringComparison.OrdinalIgnoreCase)
            && !(one.At < Time("from")) && !(one.At >= Time("to"))).ToList();
        if (query["order"] == "oldest")
        {
            found.Reverse();
        }

        var limit = int.Parse(query["limit"]!);
        var begin = query["cursor"] is [{ } cursor] ? found.FindIndex(one => one.Id == cursor) + 1 : 0;
        return new Page<ClusterEvent>([.. found.Skip(begin).Take(limit)],
            begin + limit < found.Count ? $"/api/v1/events?limit={limit}&cursor={found[begin + limit - 1].Id}" : null);
    }

    private async Task<IResult> CommandAsync(string what, HttpRequest request)
    {
        var body = request.ContentLength > 0 || request.Headers.TransferEncoding.Count > 0
            ? await JsonSerializer.DeserializeAsync<JsonElement>(request.Body) : default;
        var command = new ReceivedCommand(what, body, request.Headers["Idempotency-Key"].ToString());
        commands.Enqueue(command);
        return OnCommand(command);
    }
}
