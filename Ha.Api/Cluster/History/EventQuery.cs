using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Cluster.History;

/// <summary>Query parameters of the event list as they come in. A repeated parameter means one or the other.</summary>
/// <remarks>Properties, because the request delegate generator fails on a constructor with nullable strings.</remarks>
internal sealed record EventQueryText
{
    public static readonly KnownQuery Known = new(
    [
        new("kind", "Filter by event kind.", QueryValues.Of<EventKind>()),
        new("severity", "Filter by severity.", QueryValues.Of<EventSeverity>()),
        new("node", "Filter by the node that reported the event."),
        new("subject", "Filter by subject: a node, link, group or resource."),
        new("from", "Return events at or after this time (RFC 3339)."),
        new("to", "Return events before this time (RFC 3339)."),
        new("q", "Search the message and the subject for this text, ignoring case."),
        new("order", "The sort order. Default: newest.", ["newest", "oldest"]),
        KnownParameter.Cursor,
        KnownParameter.Limit(EventQuery.DefaultLimit, EventQuery.MaxLimit),
    ]);

    public string[]? Kind { get; init; }
    public string[]? Severity { get; init; }
    public string[]? Node { get; init; }
    public string[]? Subject { get; init; }
    public string? From { get; init; }
    public string? To { get; init; }
    public string? Q { get; init; }
    public string? Order { get; init; }
    public string? Cursor { get; init; }
    public string? Limit { get; init; }
}

internal sealed record EventQuery
{
    public const int DefaultLimit = 100;
    public const int MaxLimit = 500;
    private const int MaxWords = 50;

    public required ImmutableArray<EventKind> Kinds { get; init; }
    public required ImmutableArray<EventSeverity> Severities { get; init; }
    public required ImmutableArray<string> Nodes { get; init; }
    public required ImmutableArray<string> Subjects { get; init; }
    public required DateTimeOffset? From { get; init; }
    public required DateTimeOffset? To { get; init; }
    public required string? Search { get; init; }
    public required bool OldestFirst { get; init; }
    public required EventCursor? Cursor { get; init; }
    public required int Limit { get; init; }

    public static (EventQuery? Query, ImmutableArray<ProblemError> Errors) Parse(EventQueryText text)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        var query = new EventQuery
        {
            Kinds = QueryValues.Parse<EventKind>(text.Kind, "?kind", errors),
            Severities = QueryValues.Parse<EventSeverity>(text.Severity, "?severity", errors),
            Nodes = ReadNames(text.Node, "?node", errors),
            Subjects = ReadNames(text.Subject, "?subject", errors),
            From = QueryValues.Time(text.From, "?from", errors),
            To = QueryValues.Time(text.To, "?to", errors),
            Search = text.Q is { Length: > 0 } ? text.Q : null,
            OldestFirst = text.Order == "oldest",
            Cursor = EventCursor.Parse(text.Cursor, errors),
            Limit = QueryValues.Limit(text.Limit, DefaultLimit, MaxLimit, errors),
        };
        if (text.Q is { Length: > Text.MaxId }) errors.Add(new("?q", $"Must be at most {Text.MaxId} characters."));
        if (text.Order is not (null or "newest" or "oldest")) errors.Add(new("?order", "One of: newest, oldest."));
        return errors.Count == 0 ? (query, []) : (null, errors.ToImmutable());
    }

    public IQueryable<EventRow> Apply(IQueryable<EventRow> rows)
    {
        if (!Kinds.IsEmpty) rows = rows.Where(row => Kinds.ToArray().Contains(row.Kind));
        if (!Severities.IsEmpty) rows = rows.Where(row => Severities.ToArray().Contains(row.Severity));
        if (!Nodes.IsEmpty) rows = rows.Where(row => Nodes.ToArray().Contains(row.Node));
        if (!Subjects.IsEmpty) rows = rows.Where(row => Subjects.ToArray().Contains(row.Subject));
        if (From?.ToMicroseconds() is { } from) rows = rows.Where(row => row.AtMicroseconds >= from);
        if (To?.ToMicroseconds() is { } to) rows = rows.Where(row => row.AtMicroseconds < to);
        if (Search is not null)
        {
            var pattern = $"%{Search.Replace(@"\", @"\\").Replace("%", @"\%").Replace("_", @"\_")}%";
            rows = rows.Where(row =>
                EF.Functions.Like(row.Sentence, pattern, @"\") || EF.Functions.Like(row.Subject, pattern, @"\"));
        }
        // Sorted by time, not arrival: a node that was offline receives events late.
        if (Cursor is { RowId: var last, At: var at })
        {
            // A separate bound on the time lets SQLite seek to the start of the page in the index.
            rows = OldestFirst
                ? rows.Where(row => row.AtMicroseconds >= at && (row.AtMicroseconds > at || row.RowId > last))
                : rows.Where(row => row.AtMicroseconds <= at && (row.AtMicroseconds < at || row.RowId < last));
        }

        return OldestFirst
            ? rows.OrderBy(row => row.AtMicroseconds).ThenBy(row => row.RowId)
            : rows.OrderByDescending(row => row.AtMicroseconds).ThenByDescending(row => row.RowId);
    }

    private static ImmutableArray<string> ReadNames(
        string[]? values, string pointer, ImmutableArray<ProblemError>.Builder errors)
    {
        if (values is { Length: > MaxWords } || values?.Any(value => value.Length is 0 or > Text.MaxId) == true)
            errors.Add(new(pointer, $"Must be at most {MaxWords} values of 1 to {Text.MaxId} characters."));
        return values is null ? [] : [.. values];
    }
}

/// <summary>The last row of a page of events.</summary>
/// <param name="Epoch">Identifies the database instance in which the row id is valid.</param>
/// <param name="At">Its time.</param>
internal sealed record EventCursor(string Epoch, long RowId, long At)
{
    public static EventCursor? Parse(string? text, ImmutableArray<ProblemError>.Builder errors)
    {
        if (text is null) return null;
        if (text.Split('-') is [{ Length: 8 } historyId, var number, var time]
            && Unsigned.TryParse(number, out long id)
            && Unsigned.TryParse(time, out long at))
            return new(historyId, id, at);
        errors.Add(new("?cursor", "Invalid cursor. Use the cursor from a page's 'nextLink'."));
        return null;
    }

    public override string ToString() => $"{Epoch}-{RowId}-{At}";
}
