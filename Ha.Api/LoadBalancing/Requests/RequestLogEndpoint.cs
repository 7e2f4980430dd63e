using Ha.Api.Access.Users;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.LoadBalancing.Services;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Microsoft.AspNetCore.Mvc;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>The request log, in pages and as CSV.</summary>
internal static class RequestLogEndpoint
{
    private const int MaxTextLength = 200, UsualClients = 10;

    private static readonly ImmutableArray<KnownParameter> Filters =
    [
        new("text", "A part of the client, method, host, path or server, in any case."),
        new("status", "A status such as 404, or a class such as 5xx."),
        new("server", "The name of a server."),
        new("failed", "Only requests with a status from 500, or with an abnormal end.", ["true", "false"]),
        new("slowerThanMs", "Only requests that took more milliseconds in total.") { IsNumber = true },
        new("from", "The earliest time, in RFC 3339."),
        new("to", "The time before which the requests ended, in RFC 3339."),
    ];

    private static readonly ImmutableArray<KnownParameter> Paging =
        [KnownParameter.Limit(RequestLogQuery.DefaultLimit, RequestLogQuery.MaxLimit), KnownParameter.Cursor];

    private static readonly KnownParameter ServiceParameter = new("service",
        $"The id of a service, or '{RequestLogQuery.NoService}' for the requests that reached none. Default: all.");

    public static void AddTo(IServiceCollection parts) => parts.AddSingleton<RequestStore>()
        .AddSingleton<ResponseTimes>().AddRunning<RequestCopies>().AddRunning<RequestReceiver>()
        .AddRunning<RequestForwarder>().AddRunning<ClusterRequests>();

    public static void MapRequestLog(this RouteGroupBuilder api)
    {
        var routes = api.MapGroup("").WithTags("Services").Need(Right.Operate)
            .WithProblems(ProblemType.MalformedRequest, ProblemType.NotFound, ProblemType.NoState);
        routes.MapGet("/services/{id}/requests", SearchAsync)
            .WithName("listServiceRequests").WithSummary("Search the request log of a service")
            .WithDescription(
                "Returns the newest matching requests of all nodes. 'skipped' and 'warnings' say what may be missing. "
                + "Without the permission 'configure', query strings are always masked.")
            .WithMetadata(new KnownQuery([.. Filters, .. Paging]));
        routes.MapGet("/requests", SearchAllAsync).WithName("listRequests").WithSummary("Search the request log")
            .WithDescription("Like listServiceRequests, for all services, unmatched requests and failed handshakes.")
            .WithMetadata(new KnownQuery([ServiceParameter, .. Filters, .. Paging]));
        routes.MapGet("/requests/clients", CountClientsAsync).WithName("listTopClients")
            .WithSummary("List the top clients")
            .WithDescription(
                "Returns the clients with the most matching requests in 'clients', and no 'items'. Without 'from', it "
                + "counts one hour.")
            .WithMetadata(new KnownQuery(
                [ServiceParameter, .. Filters, KnownParameter.Limit(UsualClients, RequestLogQuery.MaxLimit)]));
        routes.MapGet("/requests/export", Export).WithName("exportRequests").WithSummary("Export the request log")
            .WithDescription(
                $"Returns the newest {RequestCsv.MaxRequests} matches as CSV with a header row. Final rows without a "
                + "time say what may be missing. An apostrophe precedes text that a spreadsheet would evaluate.")
            .WithMetadata(new KnownQuery([ServiceParameter, .. Filters])).Produces<string>(contentType: "text/csv");
    }

    private static Task<Results<Ok<RequestLogPage>, ProblemResult>> SearchAllAsync(string? service, string? limit,
        string? cursor, [AsParameters] Search search, AgentClient agent, ClusterRequests requests,
        HttpContext context) =>
        SearchAsync(service ?? RequestLogQuery.AnyService, limit, cursor, search, agent, requests, context);

    private static async Task<Results<Ok<RequestLogPage>, ProblemResult>> SearchAsync(string id, string? limit,
        string? cursor, [AsParameters] Search search, AgentClient agent, ClusterRequests requests, HttpContext context)
    {
        var (errors, cluster) = (ImmutableArray.CreateBuilder<ProblemError>(), agent.State.Snapshot);
        var query = search.Read(id, context, errors);
        query = query with
        {
            To = QueryValues.Time(cursor, "?cursor", errors) ?? query.To,
            Limit = QueryValues.Limit(limit, RequestLogQuery.DefaultLimit, RequestLogQuery.MaxLimit, errors),
        };
        if (Reject(id, errors.ToImmutable(), cluster) is { } problem) return problem;

        var page = await requests.SearchAsync(query, cluster!, context.RequestAborted);
        return TypedResults.Ok(page is { HasMore: true, Items: [.., var oldest] }
            ? page with { NextLink = NextPage.Link(context.Request, oldest.At.UtcDateTime.ToString("O")) } : page);
    }

    private static async Task<Results<Ok<RequestLogPage>, ProblemResult>> CountClientsAsync(string? service,
        string? limit, [AsParameters] Search search, AgentClient agent, ClusterRequests requests, HttpContext context)
    {
        var (errors, cluster) = (ImmutableArray.CreateBuilder<ProblemError>(), agent.State.Snapshot);
        var query = search.Read(service ?? RequestLogQuery.AnyService, context, errors) with
        {
            CountsClients = true, Limit = QueryValues.Limit(limit, UsualClients, RequestLogQuery.MaxLimit, errors),
        };
        if (Reject(query.Service, errors.ToImmutable(), cluster) is { } problem) return problem;
        return TypedResults.Ok(await requests.SearchAsync(query, cluster!, context.RequestAborted));
    }

    private static IResult Export(
        string? service, [AsParameters] Search search, AgentClient agent, ClusterRequests requests, HttpContext context)
    {
        var (errors, cluster) = (ImmutableArray.CreateBuilder<ProblemError>(), agent.State.Snapshot);
        var query = search.Read(service ?? RequestLogQuery.AnyService, context, errors);
        return Reject(query.Service, errors.ToImmutable(), cluster) ?? Results.Stream(
            body => RequestCsv.WriteAsync(body, query,
                next => requests.SearchAsync(next, cluster!, context.RequestAborted)),
            Csv.MediaType, "requests.csv");
    }

    private static ProblemResult? Reject(string id, ImmutableArray<ProblemError> errors, ClusterSnapshot? cluster)
    {
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        if (cluster is null) return StateReading.NoState;

        var isKnown = id is RequestLogQuery.AnyService or RequestLogQuery.NoService
            || cluster.Services.Any(service => service.Id == id);
        return isKnown ? null : ServiceEndpoints.Unknown(id);
    }

    internal sealed class Search
    {
        [FromQuery(Name = "text")]
        public string? Text { get; init; }

        [FromQuery(Name = "status")]
        public string? Status { get; init; }

        [FromQuery(Name = "server")]
        public string? Server { get; init; }

        [FromQuery(Name = "failed")]
        public string? Failed { get; init; }

        [FromQuery(Name = "slowerThanMs")]
        public string? SlowerThanMs { get; init; }

        [FromQuery(Name = "from")]
        public string? From { get; init; }

        [FromQuery(Name = "to")]
        public string? To { get; init; }


        public RequestLogQuery Read(string service, HttpContext context, ImmutableArray<ProblemError>.Builder errors)
        {
            var query = new RequestLogQuery
            {
                Service = service, Text = Word(Text, "?text"), Server = Word(Server, "?server"),
                OnlyFailed = Failed == "true", Status = StatusRange.TryParse(Status ?? ""),
                From = QueryValues.Time(From, "?from", errors), SlowerThanMs = Unsigned.Parse<long>(SlowerThanMs),
                To = QueryValues.Time(To, "?to", errors),
                Limit = RequestLogQuery.DefaultLimit, MasksQueries = !Rights.Has(context.User, Right.Configure),
            };
            if (query.Status is null && !string.IsNullOrEmpty(Status))
                errors.Add(new("?status", "Must be a status such as 404, or a class such as 5xx."));
            if (query.SlowerThanMs is null && SlowerThanMs is not null)
                errors.Add(new("?slowerThanMs", "Must be a non-negative integer."));
            if (Failed is not (null or "true" or "false")) errors.Add(new("?failed", "One of: true, false."));
            return query;

            string? Word(string? value, string pointer)
            {
                if (value?.Length > MaxTextLength)
                    errors.Add(new(pointer, $"Must have at most {MaxTextLength} characters."));
                return string.IsNullOrEmpty(value) ? null : value;
            }
        }
    }
}
