using Ha.Api.Access.Users;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Mvc;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>The request log of a service.</summary>
internal static class RequestLogEndpoint
{
    private const int MaxTextLength = 200;

    private static readonly KnownQuery Parameters = new(
    [
        new("text", "A part of the client, method, host, path or server, in any case."),
        new("status", "A status such as 404, or a class such as 5xx."),
        new("server", "The name of a server."),
        new("failed", "Only requests with a status from 500, or with an abnormal end.", ["true", "false"]),
        new("from", "The earliest time, in RFC 3339."),
        new("to", "The time before which the requests ended, in RFC 3339."),
        KnownParameter.Limit(RequestLogQuery.DefaultLimit, RequestLogQuery.MaxLimit),
        KnownParameter.Cursor,
    ]);

    public static void AddTo(IServiceCollection parts) => parts.AddSingleton<RequestStore>()
        .AddRunning<RequestCopies>().AddRunning<RequestReceiver>().AddRunning<ClusterRequests>();

    public static void MapRequestLog(this RouteGroupBuilder api) => api.MapGet("/services/{id}/requests", SearchAsync)
        .WithTags("Services").WithName("listServiceRequests").WithSummary("Search the request log of a service")
        .WithDescription(
            "Returns the newest matching requests of all nodes. 'skipped' and 'warnings' say what may be missing. " +
            "Without the permission 'configure', query strings are always masked.")
        .Need(Right.Operate).WithMetadata(Parameters)
        .WithProblems(ProblemType.MalformedRequest, ProblemType.NotFound, ProblemType.NoState);

    private static async Task<Results<Ok<RequestLogPage>, ProblemResult>> SearchAsync(
        string id, [AsParameters] Search search, AgentClient agent, ClusterRequests requests, HttpContext context)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        var query = search.Read(id, errors) with { MasksQueries = !Rights.Has(context.User, Right.Configure) };
        if (errors.Count > 0) return ProblemResult.Malformed(errors.ToImmutable());
        if (agent.State.Snapshot is not { } cluster) return StateReading.NoState;
        if (!cluster.Services.Any(service => service.Id == id))
        {
            return new ProblemResult(ProblemType.NotFound,
                $"Service '{id}' does not exist. GET /api/v1/services lists the services.");
        }

        var page = await requests.SearchAsync(query, cluster, context.RequestAborted);
        return TypedResults.Ok(page is { HasMore: true, Items: [.., var oldest] }
            ? page with { NextLink = NextPage.Link(context.Request, oldest.At.UtcDateTime.ToString("O")) } : page);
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

        [FromQuery(Name = "from")]
        public string? From { get; init; }

        [FromQuery(Name = "to")]
        public string? To { get; init; }

        [FromQuery(Name = "limit")]
        public string? Limit { get; init; }

        [FromQuery(Name = "cursor")]
        public string? Cursor { get; init; }

        public RequestLogQuery Read(string service, ImmutableArray<ProblemError>.Builder errors)
        {
            var query = new RequestLogQuery
            {
                Service = service, Text = Word(Text, "?text"), Server = Word(Server, "?server"),
                OnlyFailed = Failed == "true", Status = StatusRange.TryParse(Status ?? ""),
                From = QueryValues.Time(From, "?from", errors),
                To = QueryValues.Time(Cursor, "?cursor", errors) ?? QueryValues.Time(To, "?to", errors),
                Limit = QueryValues.Limit(Limit, RequestLogQuery.DefaultLimit, RequestLogQuery.MaxLimit, errors),
            };
            if (query.Status is null && !string.IsNullOrEmpty(Status))
                errors.Add(new("?status", "Must be a status such as 404, or a class such as 5xx."));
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
