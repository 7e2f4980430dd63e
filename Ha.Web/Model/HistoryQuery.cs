using System.Globalization;
using Ha.Core.Catalog;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Ha.Web.Model;

/// <summary>The filters of the history page. All are in its URL, so that it can be shared.</summary>
public sealed record HistoryQuery
{
    private const int IncidentsAtOnce = 25;
    private const int EventsAtOnce = 500;
    private const int ActionsAtOnce = 50;
    private const string Api = "api/v1/";

    public HistoryView View { get; init; }

    /// <summary>Matches the message or the subject.</summary>
    public string? Search { get; init; }

    /// <summary>The minimum severity of events; Info: all.</summary>
    public EventSeverity MinSeverity { get; init; }

    /// <summary>The reporting node; null for any.</summary>
    public string? Node { get; init; }

    public string? Subject { get; init; }

    /// <summary>The kind of event; null: any. Applies only to the event list.</summary>
    public EventKind? Kind { get; init; }

    /// <summary>Whether the event list is complete: routine events are shown, and repeats are not folded.</summary>
    public bool ShowRoutine { get; init; }

    public IncidentState? State { get; init; }

    /// <summary>The kind of incidents; null: all but switchovers.</summary>
    public IncidentKind? IncidentKind { get; init; }

    /// <summary>The service that the incidents concern; null: any or none.</summary>
    public string? Service { get; init; }

    /// <summary>At or after this time.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>Before this time.</summary>
    public DateTimeOffset? To { get; init; }

    /// <summary>Where the page begins; null: with the newest.</summary>
    public string? Cursor { get; init; }

    /// <summary>Whether a filter applies to the list.</summary>
    public bool IsNarrow => (From, To) != default || (View == HistoryView.Incidents
        ? (State, IncidentKind, Service) != default
        : (Search, Node, Subject, Kind) != default || MinSeverity != EventSeverity.Info);

    public string Link => QueryHelpers.AddQueryString("history", NonNull(new Dictionary<string, string?>
    {
        ["view"] = View == HistoryView.Incidents ? null : Word<HistoryView>(View),
        ["q"] = Search,
        ["least"] = MinSeverity == EventSeverity.Info ? null : Word<EventSeverity>(MinSeverity),
        ["node"] = Node,
        ["subject"] = Subject,
        ["kind"] = Word(Kind),
        ["state"] = Word(State),
        ["type"] = Word(IncidentKind),
        ["service"] = Service,
        ["routine"] = ShowRoutine ? "true" : null,
        ["from"] = Text(From),
        ["to"] = Text(To),
        ["cursor"] = Cursor,
    }));

    public string Path => View switch
    {
        HistoryView.Actions => QueryHelpers.AddQueryString($"{Api}operations", NonNull(
            new Dictionary<string, string?> { ["limit"] = $"{ActionsAtOnce}", ["cursor"] = Cursor })),
        HistoryView.Availability => $"{Api}availability",
        HistoryView.Events => EventsPath(ShowRoutine ? EventPage.MaxEntries : EventsAtOnce),
        HistoryView.Incidents => QueryHelpers.AddQueryString($"{Api}incidents", NonNull(new Dictionary<string, string?>
        {
            ["state"] = Word(State), ["kind"] = Word(IncidentKind), ["from"] = Text(From), ["to"] = Text(To),
            ["service"] = Service, ["limit"] = $"{IncidentsAtOnce}", ["cursor"] = Cursor,
        })),
    };

    /// <summary>Parses a URL, ignoring invalid parameters.</summary>
    public static HistoryQuery Parse(string address)
    {
        var words = QueryHelpers.ParseQuery(new Uri(address).Query);
        string? One(string name) =>
            words.GetValueOrDefault(name).FirstOrDefault() is { Length: > 0 } text ? text : null;
        return new HistoryQuery
        {
            View = Choice<HistoryView>(One("view")) ?? default,
            Search = One("q"),
            MinSeverity = Choice<EventSeverity>(One("least")) ?? default,
            Node = One("node"),
            Subject = One("subject"),
            Kind = Choice<EventKind>(One("kind")),
            State = Choice<IncidentState>(One("state")),
            IncidentKind = Choice<IncidentKind>(One("type")),
            Service = One("service"),
            ShowRoutine = One("routine") == "true",
            From = Time(One("from")),
            To = Time(One("to")),
            Cursor = One("cursor"),
        };
    }

    /// <summary>The API path of this many events, beginning at the cursor.</summary>
    public string EventsPath(int limit)
    {
        IEnumerable<KeyValuePair<string, StringValues>> severities = MinSeverity == EventSeverity.Info ? [] :
        [
            new("severity", Enum.GetValues<EventSeverity>().Where(severity => severity >= MinSeverity)
                .Select(static severity => Word<EventSeverity>(severity)).ToArray()),
        ];
        var path = QueryHelpers.AddQueryString($"{Api}events", severities);
        return QueryHelpers.AddQueryString(path, NonNull(new Dictionary<string, string?>
        {
            ["q"] = Search, ["node"] = Node, ["subject"] = Subject, ["from"] = Text(From), ["to"] = Text(To),
            ["kind"] = Word(Kind), ["limit"] = $"{limit}", ["cursor"] = Cursor,
        }));
    }

    /// <summary>The API path of the first events that match, oldest first.</summary>
    public string OldestEventsPath(int limit) => QueryHelpers.AddQueryString(EventsPath(limit), "order", "oldest");

    /// <summary>Whether the list hides the event as routine. A search or a filter by kind hides nothing.</summary>
    public bool Hides(ClusterEvent happened) =>
        !ShowRoutine && Search is null && Kind is null && EventDetail.IsRoutine(happened);

    /// <summary>The query for the API's next link; null on the last page.</summary>
    public HistoryQuery? After(string? nextLink) =>
        nextLink?.Split('?', 2) is [_, var query]
        && QueryHelpers.ParseQuery(query).GetValueOrDefault("cursor") is [{ } cursor]
            ? this with { Cursor = cursor } : null;

    private static Dictionary<string, string?> NonNull(Dictionary<string, string?> values) =>
        values.Where(pair => pair.Value is not null).ToDictionary();

    private static string? Word<TEnum>(TEnum? value)
        where TEnum : struct, Enum => value is null ? null : JsonNamingPolicy.CamelCase.ConvertName($"{value}");

    private static TEnum? Choice<TEnum>(string? word)
        where TEnum : struct, Enum =>
        Enum.TryParse<TEnum>(word, ignoreCase: true, out var value) && Enum.IsDefined(value) ? value : null;

    private static string? Text(DateTimeOffset? time) => time?.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.FFFFFF'Z'");

    private static DateTimeOffset? Time(string? text) => DateTimeOffset.TryParse(
        text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;
}

public enum HistoryView
{
    Incidents,

    Events,

    /// <summary>Operator commands.</summary>
    Actions,

    Availability,
}

public enum IncidentState
{
    /// <summary>A problem or an outage is active.</summary>
    Open,

    /// <summary>All problems and outages have ended.</summary>
    Resolved,
}
