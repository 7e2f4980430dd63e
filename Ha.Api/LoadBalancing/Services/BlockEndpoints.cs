using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Cluster.Configuration;
using Ha.Api.Cluster.Operations;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.LoadBalancing.Services;

/// <summary>The clients that no service admits.</summary>
internal static class BlockEndpoints
{
    private const int MaxAudited = 10;

    public static void MapBlocks(this RouteGroupBuilder api)
    {
        var blocks = api.MapGroup("/blocks").WithTags("Services").Need(Right.Operate);
        blocks.MapGet("", ListAsync).WithName("listBlocks").WithSummary("List blocked clients")
            .WithDescription("Returns the blocks that are in effect, newest first.")
            .WithMetadata(new KnownQuery(
            [
                new("search", "An address or network that the blocks overlap, or a part of their text."),
                KnownParameter.Limit(BlockQuery.DefaultLimit, BlockQuery.MaxLimit), KnownParameter.Cursor,
            ])).Produces<BlockPage>();
        blocks.MapPost("", AddAsync).WithName("blockClients").WithSummary("Block clients")
            .WithDescription(
                "Rejects the addresses in all services on all nodes, and closes their connections. Responds when all "
                + "members have applied it. Nodes and trusted proxies are skipped; 409 if nothing else is left.")
            .WithMetadata(new BodyLimit(FileSet.MaxFileBytes)).Produces<BlockOutcome>()
            .WithProblems(ProblemType.InvalidChange, ProblemType.Conflict, ProblemType.TooLarge,
                ProblemType.UnsupportedMediaType);
        blocks.MapDelete("", LiftAsync).WithName("unblockClients").WithSummary("Unblock clients")
            .WithDescription("Lifts one block, all blocks with a reason, or all blocks.")
            .WithMetadata(new KnownQuery(
            [
                new("address", "The address or network, as it was blocked."),
                new("withReason", "Lifts only blocks with exactly this reason."),
                new("all", "Lifts all blocks. It excludes the other parameters.", ["true"]),
            ])).Produces<BlockOutcome>().WithProblems(ProblemType.InvalidChange);
    }

    private static async Task<IResult> ListAsync(
        string? search, string? limit, string? cursor, AgentQueues agent, HttpContext context)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        var count = QueryValues.Limit(limit, BlockQuery.DefaultLimit, BlockQuery.MaxLimit, errors);
        if (!Unsigned.TryParse(cursor ?? "0", out int skip)) errors.Add(new("?cursor", "Must come from 'nextLink'."));
        if (errors.Count > 0) return ProblemResult.Malformed(errors.ToImmutable());
        var reply = await agent.ReadAsync(
            new(ControlMethod.Blocks) { Blocks = new ListBlocks(new(search, skip, count)) },
            context.RequestAborted);
        return reply.Blocks is not { } page ? AgentQueues.ProblemOf(reply) : TypedResults.Ok(page.Total - skip <= count
            ? page : page with { NextLink = NextPage.Link(context.Request, $"{skip + count}") });
    }

    private static async Task<IResult> AddAsync(BlockRequest request, AgentQueues agent, HttpContext context)
    {
        if (Text.CheckReason(request.Reason, "/reason") is { } error) return ProblemResult.Malformed(error);
        var note = AuditNote.Of(context);
        note.Reason = request.Reason;
        note.Set("until", request.Until?.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'"));
        return await ChangeAsync(new AddBlocks(request), request.Addresses, agent, context);
    }

    private static async Task<IResult> LiftAsync(
        string? address, string? withReason, string? all, AgentQueues agent, HttpContext context)
    {
        if ((address is null && withReason is null) != (all is not null))
            return ProblemResult.Malformed(new ProblemError("?all", "Give either all=true, or address or withReason."));
        if (Text.CheckReason(withReason, "?withReason") is { } error) return ProblemResult.Malformed(error);
        AuditNote.Of(context).Set("withReason", withReason);
        var lift = new UnblockRequest(address is null ? null : [address], withReason);
        return await ChangeAsync(new LiftBlocks(lift), lift.Addresses ?? [], agent, context);
    }

    private static async Task<IResult> ChangeAsync(
        BlockCall call, ImmutableArray<string> addresses, AgentQueues agent, HttpContext context)
    {
        var reply = await agent.ChangeAsync(
            new(ControlMethod.Blocks) { Blocks = call, Actor = context.User.Identity?.Name }, context.RequestAborted);
        if (reply.BlockOutcome is not { } outcome) return AgentQueues.ProblemOf(reply);
        var note = AuditNote.Of(context);
        note.Set("addresses", addresses.IsEmpty ? null
            : string.Join(' ', addresses.Take(MaxAudited)) + (addresses.Length > MaxAudited ? " …" : ""));
        note.Set("changed", $"{outcome.Changed}");
        return TypedResults.Ok(outcome);
    }
}
