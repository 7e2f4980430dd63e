using Ha.Api.Access.Audit;
using Ha.Api.Cluster.History;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Drills;

/// <summary>Takeover drills on the live cluster. Their reports are built from the event history.</summary>
internal static class DrillEndpoints
{
    private const string Path = "/api/v1/drills";
    private const int Usual = 20;
    private const int MaxDrills = 100;
    private const int HighestPort = 65535;

    private static readonly KnownQuery Known = new([KnownParameter.Limit(Usual, MaxDrills)]);

    public static void MapDrills(this RouteGroupBuilder api)
    {
        var drills = api.MapGroup("/drills").WithTags("Drills");
        drills.MapPost("", Begin).WithName("beginDrill")
            .WithSummary("Start a failover drill")
            .WithDescription(
                "Tests the running cluster. The drill performs a switchover ('move'), kills the agent or HAProxy on " +
                "the active node ('killAgent', 'killHaproxy'), or isolates that node for a few seconds ('cut'). " +
                "Meanwhile another node opens client connections to measure the downtime. Groups that moved are " +
                "moved back afterwards. The drill is rejected if no other node could take over. Returns the initial " +
                "report; poll its location until 'endedAt' is set.")
            .WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge,
                ProblemType.UnknownGroup, ProblemType.NotReady, ProblemType.NoOtherNode, ProblemType.CannotBeFenced,
                ProblemType.Busy, ProblemType.AgentRefused, ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);
        drills.MapGet("", List).WithName("listDrills").WithMetadata(Known)
            .WithSummary("List failover drills")
            .WithDescription(
                "Returns recent drills and their effect on clients, newest first. A drill is listed while its events " +
                "are in this node's history.")
            .WithProblems(ProblemType.MalformedRequest, ProblemType.StorageUnavailable);
        drills.MapGet("/{id}", Find).WithName("getDrill")
            .WithSummary(
                "Get a drill report").WithDescription(
                    "If 'endedAt' is missing, the drill is still running or its end was never reported.")
            .WithProblems(ProblemType.NotFound, ProblemType.StorageUnavailable);
    }

    private static async Task<Results<Created<DrillReport>, ProblemResult>> Begin(
        DrillRequest request, AgentClient agent, HttpContext context)
    {
        var errors = Text.Collect(Text.CheckId(request.Group, "/group"), Text.CheckReason(request.Reason, "/reason"),
            request.Port is < 1 or > HighestPort
                ? new ProblemError("/port", $"Must be a number from 1 to {HighestPort}.") : null);
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        AuditCommands.Record(context, request);
        var reply = await agent.RequestAsync(
            new(ControlMethod.Drill) { Drill = request, Actor = context.User.Identity?.Name }, context.RequestAborted);
        if (reply.Answer?.Rejection is { } rejection) return rejection.ToProblem();
        return reply.Drill is { } begun ? TypedResults.Created($"{Path}/{begun.Id}", begun)
            : new ProblemResult(ProblemType.AgentRefused, "The local agent did not confirm the start of the drill.");
    }

    private static Results<Ok<Page<DrillReport>>, ProblemResult> List(string? limit, SqliteFile<HistoryContext> file)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        var max = QueryValues.Limit(limit, Usual, MaxDrills, errors);
        if (errors.Count > 0) return ProblemResult.Malformed(errors.ToImmutable());
        return TypedResults.Ok(new Page<DrillReport>([.. Read(file, max)], null));
    }

    private static Results<Ok<DrillReport>, ProblemResult> Find(string id, SqliteFile<HistoryContext> file) =>
        Read(file, MaxDrills).FirstOrDefault(report => report.Id == id) is { } found ? TypedResults.Ok(found)
            : new ProblemResult(ProblemType.NotFound,
                $"Drill '{id}' is not among the last {MaxDrills} drills on this node.");

    // A drill has a start event and, unless its node died, an end event.
    private static IEnumerable<DrillReport> Read(SqliteFile<HistoryContext> file, int most) => file.Use(history =>
            Last(history, EventKind.DrillBegan, most).Concat(Last(history, EventKind.DrillEnded, most)).ToList())
        .Select(static row => DrillReport.Of(row.ToEvent())).OfType<DrillReport>()
        .GroupBy(static other => other.Id).Select(static one => one.MaxBy(static report => report.EndedAt.HasValue)!)
        .OrderByDescending(static other => other.StartedAt).Take(most);

    private static List<EventRow> Last(HistoryContext history, EventKind kind, int most) =>
    [
        .. history.Events.AsNoTracking().Where(row => row.Kind == kind)
            .OrderByDescending(static row => row.AtMicroseconds).Take(most),
    ];
}
