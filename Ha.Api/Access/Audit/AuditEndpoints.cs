using Ha.Api.Access.Masking;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Access.Audit;

/// <summary>The audit log of all nodes, in pages and as CSV.</summary>
internal static class AuditEndpoints
{
    private const int DefaultLimit = 50;
    private const int MaxLimit = 500;
    private const int MaxTextLength = 100;

    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(1);

    public static void MapAudit(this RouteGroupBuilder api)
    {
        var audit = api.MapGroup("/audit").WithTags("Users").Need(Right.Administer)
            .WithProblems(ProblemType.StorageUnavailable);
        audit.MapGet("", List).WithName("listAudit").WithSummary("List audit log entries")
            .WithDescription(
                "Returns the requests to all nodes that changed something or were rejected, with user, source " +
                "address, target, changes and reason, by descending 'id': the entry that this node stored last is " +
                "first. The nodes replicate their entries, so an old one can arrive late. Identify entries by " +
                "'uid'. The last 100,000 accepted changes are retained, and separately the last 10,000 " +
                "rejected requests and sign-outs.")
            .WithMetadata(new KnownQuery([
                new("actor", "Return only this user's entries."),
                new("node", "Return only the requests that this node received."),
                new("text", "Words that must all occur in the user, action, target, reason or source address."),
                new("order", "'arrival' (default), or 'time': newest first, without entries that are dated more " +
                    "than a minute in the future. Only a cursor for 'time' is valid on every node.",
                    ["arrival", "time"]),
                KnownParameter.Cursor, KnownParameter.Limit(DefaultLimit, MaxLimit),
            ]))
            .WithProblems(ProblemType.MalformedRequest);
        audit.MapGet("/export", Export).WithName("exportAudit").WithSummary("Export the audit log")
            .WithDescription(
                "Returns the entries of all nodes as CSV with a header row, the last one stored first. Later " +
                "versions may append columns.")
            .Produces<string>(contentType: "text/csv");
    }

    private static Results<Ok<Page<AuditEntry>>, ProblemResult> List(
        string? actor, string? node, string? text, string? order, string? cursor, string? limit, AuditStore store,
        AgentClient agent, TimeProvider clock)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        var max = QueryValues.Limit(limit, DefaultLimit, MaxLimit, errors);
        if (order is not (null or "arrival" or "time")) errors.Add(new("?order", "Must be 'arrival' or 'time'."));
        if (text?.Length > MaxTextLength) errors.Add(new("?text", $"Must have at most {MaxTextLength} characters."));
        if (errors.Count > 0) return ProblemResult.Malformed(errors.ToImmutable());
        var filter = new AuditFilter(LocalNode(agent), actor, node, text);
        var byTime = order == "time";
        var rows = byTime ? ByTime(cursor, max + 1, filter, store, clock) : ByArrival(cursor, max + 1, filter, store);
        if (rows is null)
        {
            return ProblemResult.Malformed(
                new ProblemError("?cursor", "Invalid cursor. Use the cursor from a page's 'nextLink'."));
        }

        var shown = rows.Take(max).Select(row => row.ToEntry(filter.LocalNode)).ToImmutableArray();
        var query = Parameter("actor", actor) + Parameter("node", node) + Parameter("text", text)
            + Parameter("order", order);
        return TypedResults.Ok(new Page<AuditEntry>(shown, rows.Count > max
            ? $"/api/v1/audit?limit={max}{query}&cursor={(byTime ? shown[^1].Uid : $"{shown[^1].Id}")}" : null));
    }

    private static IResult Export(AuditStore store, AgentClient agent, HttpContext context)
    {
        var mask = MaskFilter.MaskOf(context);
        var localNode = LocalNode(agent);
        // Read before the response starts, so that a storage fault is reported as a problem.
        var rows = store.PageByArrival(long.MaxValue, MaxLimit, new(localNode));
        return Results.Stream(WriteAsync, Csv.MediaType, "audit.csv");

        async Task WriteAsync(Stream body)
        {
            await body.WriteAsync(Encoding.UTF8.GetBytes(AuditCsv.Header + "\r\n"), context.RequestAborted);
            for (; rows.Count > 0; rows = store.PageByArrival(rows[^1].Id, MaxLimit, new(localNode)))
            {
                var lines = rows.Select(row => row.ToEntry(localNode))
                    .Select(entry => AuditCsv.Line(mask?.Apply(entry) ?? entry) + "\r\n");
                await body.WriteAsync(Encoding.UTF8.GetBytes(string.Concat(lines)), context.RequestAborted);
            }
        }
    }

    private static List<AuditRow>? ByArrival(string? cursor, int limit, AuditFilter filter, AuditStore store)
    {
        var before = long.MaxValue;
        return cursor is null || Unsigned.TryParse(cursor, out before)
            ? store.PageByArrival(before, limit, filter) : null;
    }

    private static List<AuditRow>? ByTime(
        string? cursor, int limit, AuditFilter filter, AuditStore store, TimeProvider clock)
    {
        var before = cursor is null
            ? new AuditKey((clock.GetUtcNow() + ClockTolerance).ToMicroseconds(), 0) : AuditKey.Parse(cursor);
        return before is { } key ? store.PageByTime(key, limit, filter) : null;
    }

    private static string Parameter(string name, string? value) =>
        value is null ? "" : $"&{name}={Uri.EscapeDataString(value)}";

    private static string LocalNode(AgentClient agent) => agent.State.Snapshot?.Node ?? Environment.MachineName;
}
