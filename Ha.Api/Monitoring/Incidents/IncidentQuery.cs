using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>The query parameters of the incident list, before validation.</summary>
/// <remarks>Properties, because the request delegate generator fails on a constructor with nullable strings.</remarks>
internal sealed record IncidentQueryText
{
    public static readonly KnownQuery Known = new(
    [
        new("state", "Filter by state. An incident is open until it has 'endedAt'.", QueryValues.Of<IncidentState>()),
        new("kind", "Filter by kind. Default: every kind but switchover.", QueryValues.Of<IncidentKind>()),
        new("service", "Return incidents that concern this load-balanced service, or an outage of its virtual IPs."),
        new("from", "Return incidents that are open, or ended at or after this time (RFC 3339)."),
        new("to", "Return incidents that started before this time (RFC 3339)."),
        KnownParameter.Cursor,
        KnownParameter.Limit(IncidentQuery.DefaultLimit, IncidentQuery.MaxLimit),
    ]);

    public string[]? State { get; init; }
    public string[]? Kind { get; init; }
    public string? Service { get; init; }
    public string? From { get; init; }
    public string? To { get; init; }
    public string? Cursor { get; init; }
    public string? Limit { get; init; }
}

internal enum IncidentState
{
    Open,
    Resolved,
}

internal sealed record IncidentQuery(
    ImmutableArray<IncidentState> States, ImmutableArray<IncidentKind> Kinds, DateTimeOffset? From, DateTimeOffset? To,
    IncidentCursor? Cursor, int Limit)
{
    public const int DefaultLimit = 50;
    public const int MaxLimit = 500;

    public string? Service { get; init; }

    public static (IncidentQuery? Query, ImmutableArray<ProblemError> Errors) Parse(IncidentQueryText text)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        var query = new IncidentQuery(
            QueryValues.Parse<IncidentState>(text.State, "?state", errors),
            QueryValues.Parse<IncidentKind>(text.Kind, "?kind", errors),
            QueryValues.Time(text.From, "?from", errors), QueryValues.Time(text.To, "?to", errors),
            IncidentCursor.Parse(text.Cursor, errors), QueryValues.Limit(text.Limit, DefaultLimit, MaxLimit, errors))
        {
            Service = text.Service,
        };
        return errors.Count == 0 ? (query, []) : (null, errors.ToImmutable());
    }

    public bool Matches(Incident incident, ClusterSnapshot cluster) =>
        (Service is null || Concerns(incident, cluster))
        && (States.IsEmpty || States.Contains(incident.EndedAt is null ? IncidentState.Open : IncidentState.Resolved))
        && (Kinds.IsEmpty ? incident.Kind != IncidentKind.Switchover : Kinds.Contains(incident.Kind))
        && (From is null || incident.EndedAt is null || incident.EndedAt >= From)
        && (To is null || incident.StartedAt < To)
        && (Cursor is null || Cursor.Precedes(incident));

    // An incident lists only the first services of an address that was unavailable.
    private bool Concerns(Incident incident, ClusterSnapshot cluster) => incident.Services.Contains(Service!)
        || (incident.Services.Length == Incident.MaxServices && cluster.Services.Any(service => service.Id == Service
            && incident.Outages.Any(outage =>
                outage.Service == Service || outage.Addresses.Intersect(service.Addresses()).Any())));
}

/// <summary>The last incident of a page. It is valid on every node, also after that incident is gone.</summary>
internal sealed record IncidentCursor(long StartedAtTicks, string Id)
{
    public static IncidentCursor Of(Incident incident) => new(incident.StartedAt.UtcTicks, incident.Id);

    public static IncidentCursor? Parse(string? text, ImmutableArray<ProblemError>.Builder errors)
    {
        if (text is null) return null;
        if (text.Split('-', 2) is [var time, { Length: > 0 } id]
            && Unsigned.TryParse(time, out long ticks))
            return new(ticks, id);
        errors.Add(new("?cursor", "Invalid cursor. Use the cursor from a page's 'nextLink'."));
        return null;
    }

    /// <summary>Whether an incident belongs to a later page.</summary>
    public bool Precedes(Incident incident) => incident.StartedAt.UtcTicks < StartedAtTicks
        || (incident.StartedAt.UtcTicks == StartedAtTicks && string.CompareOrdinal(incident.Id, Id) < 0);

    public override string ToString() => $"{StartedAtTicks}-{Id}";
}
