using Ha.Api.Access.Masking;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.History;

internal static class EventEndpoints
{
    public static void MapEvents(this RouteGroupBuilder api)
    {
        var events = api.MapGroup("/events").WithTags("Events").WithProblems(ProblemType.StorageUnavailable);
        events.MapGet("", List).WithName("listEvents")
            .WithSummary("List cluster events")
            .WithDescription(
                "Returns the events of all nodes, newest first by the clocks of the reporting nodes. An event must " +
                "match all filters; a repeated parameter matches any of its values. 'nextLink' points to the next " +
                "page and is omitted on the last page.")
            .WithMetadata(EventQueryText.Known)
            .WithProblems(ProblemType.MalformedRequest, ProblemType.CursorExpired);
        events.MapGet("/{**id}", Find).WithName("getEvent")
            .WithSummary("Get an event")
            .WithDescription(
                "An id has the form node/generation/number, for example s1/5/123. Percent-encoding of slashes is " +
                "optional.")
            .WithProblems(ProblemType.NotFound);
    }

    private static Results<Ok<Page<ClusterEvent>>, ProblemResult> List(
        [AsParameters] EventQueryText text, SqliteFile<HistoryContext> file, ApiOptions options, HttpRequest request)
    {
        var mask = MaskFilter.MaskOf(request.HttpContext);
        if (mask is not null && text.Subject is { } subjects)
            text = text with { Subject = [.. subjects.Select(mask.Ids.Resolve)] };
        var (query, errors) = EventQuery.Parse(text);
        if (query is null) return ProblemResult.Malformed(errors);
        return file.Use<Results<Ok<Page<ClusterEvent>>, ProblemResult>>(history =>
        {
            var epoch = history.Marks.AsNoTracking().SingleOrDefault()?.Epoch;
            if (query.Cursor is { } cursor && cursor.Epoch != epoch)
                return new ProblemResult(ProblemType.CursorExpired, ProblemType.CursorExpired.Help);
            if (QueryLimit.Run(history, TimeSpan.FromSeconds(options.SearchSeconds),
                () => Read(query, history, mask))
                is not { } rows)
            {
                return ProblemResult.Malformed([new("?q",
                    $"The search timed out after {options.SearchSeconds} s. Narrow it with from, to, kind, node or " +
                    "subject.")]);
            }
            var more = rows.Count > query.Limit;
            if (more) rows.RemoveAt(query.Limit);
            return TypedResults.Ok(new Page<ClusterEvent>([.. rows.Select(row => row.ToEvent())], more
                ? NextPage.Link(request, new EventCursor(epoch!, rows[^1].RowId, rows[^1].AtMicroseconds).ToString())
                : null));
        });
    }

    // A match in masked text is no match: otherwise a search would reveal a secret letter by letter.
    private static List<EventRow> Read(EventQuery query, HistoryContext history, SecretMask? mask)
    {
        var rows = query.Apply(history.Events.AsNoTracking());
        if (mask is null || query.Search is not { } search) return [.. rows.Take(query.Limit + 1)];
        return
        [
            .. rows.AsEnumerable()
                .Where(row => mask.Text(row.Sentence).Contains(search, StringComparison.OrdinalIgnoreCase)
                    || mask.Name(row.Subject).Contains(search, StringComparison.OrdinalIgnoreCase))
                .Take(query.Limit + 1),
        ];
    }

    private static Results<Ok<ClusterEvent>, ProblemResult> Find(string id, SqliteFile<HistoryContext> file)
    {
        var eventId = PathId.Decode(id);
        return file.Use(history => history.Events.AsNoTracking().SingleOrDefault(row => row.EventId == eventId))
            is { } found
            ? TypedResults.Ok(found.ToEvent())
            : new ProblemResult(ProblemType.NotFound,
                $"Event '{eventId}' is not in this node's history. It may have expired.");
    }
}
