using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Cluster.Operations;

internal static class OperationEndpoints
{
    public const string Path = "/api/v1/operations/";
    private const int DefaultLimit = 50;
    private const int MaxLimit = 500;

    public static void MapOperations(this RouteGroupBuilder api)
    {
        var operations = api.MapGroup("/operations").WithTags("Operations")
            .WithProblems(ProblemType.StorageUnavailable);
        operations.MapGet("", List).WithName("listOperations")
            .WithSummary("List operations")
            .WithDescription(
                "Returns pending and finished operator commands, newest first. They are retained as long as events.")
            .WithMetadata(new KnownQuery([KnownParameter.Cursor, KnownParameter.Limit(DefaultLimit, MaxLimit)]))
            .WithProblems(ProblemType.MalformedRequest);
        operations.MapGet("/{**id}", Find).WithName("getOperation")
            .WithSummary("Get an operation")
            .WithDescription(
                "Poll until the state changes from 'queued' or 'running' to 'succeeded' or 'failed', which are " +
                "final. 'steps' lists the actions taken.")
            .WithProblems(ProblemType.NotFound);
    }

    internal static Results<Ok<CommandSnapshot>, ProblemResult> Find(string id, OperationLog log)
    {
        var operationId = PathId.Decode(id);
        return log.Find(operationId) is { } found
            ? TypedResults.Ok(found)
            : new ProblemResult(ProblemType.NotFound, $"Operation '{operationId}' was not found on this node.");
    }

    private static Results<Ok<Page<CommandSnapshot>>, ProblemResult> List(
        string? cursor, string? limit, OperationLog log)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        var before = Cursor(cursor, errors);
        var max = QueryValues.Limit(limit, DefaultLimit, MaxLimit, errors);
        if (errors.Count > 0) return ProblemResult.Malformed(errors.ToImmutable());
        var found = log.List(before, max + 1);
        if (found.Count <= max) return TypedResults.Ok(new Page<CommandSnapshot>([.. found], null));
        var last = found[max - 1];
        var next = $"{last.RequestedAt.ToMicroseconds()}-{PathId.Encode(last.Id)}";
        return TypedResults.Ok(new Page<CommandSnapshot>(
            [.. found.Take(max)], $"{Path.TrimEnd('/')}?limit={max}&cursor={next}"));
    }

    private static OperationCursor? Cursor(string? text, ImmutableArray<ProblemError>.Builder errors)
    {
        if (text is null) return null;
        if (text.Split('-', 2) is [var time, { Length: > 0 } id]
            && Unsigned.TryParse(time, out long requestedAt))
            return new(requestedAt, id);
        errors.Add(new("?cursor", "Invalid cursor. Use the cursor from a page's 'nextLink'."));
        return null;
    }
}
