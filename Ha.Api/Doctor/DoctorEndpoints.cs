using Ha.Api.Access.Users;
using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Api.Doctor;

/// <summary>The checks for production, and the acknowledgements, which are a part of the configuration.</summary>
internal static class DoctorEndpoints
{
    public static void MapDoctor(this RouteGroupBuilder api)
    {
        // The findings are a list of weak spots.
        var doctor = api.MapGroup("/doctor").WithTags("Cluster").Need(Right.Configure)
            .WithProblems(ProblemType.AgentRefused, ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);
        doctor.MapGet("", ReadAsync)
            .WithName("getDoctorReport").WithSummary("List what the cluster lacks for production")
            .WithDescription("Returns the findings of 'ha-agent doctor' and the configuration warnings. The nodes try "
                + "each other's ports, which takes up to 5 s.");

        var changes = doctor.MapGroup("/acknowledgements").WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.NotFound, ProblemType.VersionConflict, ProblemType.InvalidConfiguration);
        changes.MapPost("", AcknowledgeAsync).WithName("acknowledgeFindings").WithSummary("Acknowledge findings")
            .WithDescription("Adds them to the cluster configuration as intended. Returns 202 with an operation to "
                + "poll, or 204 if they are acknowledged already.");
        changes.MapDelete("/{id}", WithdrawAsync).WithName("withdrawFindingAcknowledgement")
            .WithSummary("Withdraw the acknowledgement of a finding")
            .WithDescription("Returns 202 with an operation to poll.");
    }

    private static async Task<Ok<DoctorReport>> ReadAsync(Examination examination, CancellationToken cancel) =>
        TypedResults.Ok(await examination.RunAsync(cancel));

    private static async Task<Results<AcceptedOperation, NoContent, ProblemResult>> AcknowledgeAsync(
        AcknowledgeFindingsRequest request, Examination examination, AgentClient agent, CommandSender commands,
        HttpContext context)
    {
        var errors = Text.Collect(Text.CheckReason(request.Reason, "/reason"),
            request.Ids.Length is > 0 and <= AcknowledgedFinding.MaxCount ? null
                : new("/ids", $"Must name 1 to {AcknowledgedFinding.MaxCount} findings."));
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        var known = (await examination.RunAsync(context.RequestAborted)).Findings
            .Where(static finding => finding.State is FindingState.Open or FindingState.Acknowledged)
            .Select(static finding => finding.Id).ToList();
        if (request.Ids.Except(known).Any())
        {
            return new ProblemResult(ProblemType.NotFound, "An id is not that of a present finding. "
                + (known.Count == 0 ? "There are none." : $"These are: {string.Join(", ", known)}."));
        }

        var present = (await PresentCluster.FetchAsync(agent, context.RequestAborted)).Document;
        var reason = string.IsNullOrWhiteSpace(request.Reason) ? null : request.Reason;
        var added = request.Ids.Distinct().Select(id => new AcknowledgedFinding { Id = id, Reason = reason })
            .Except(present.Acknowledgements).ToList();
        if (added.Count == 0) return TypedResults.NoContent();
        // Acknowledgements of warnings that have ended stay, so the oldest make room.
        var next = present.Acknowledgements.ExceptBy(added.Select(static one => one.Id), static one => one.Id)
            .Concat(added).TakeLast(AcknowledgedFinding.MaxCount);
        var result = (await SubmitAsync(present, next, reason, commands, context)).Result;
        return result is AcceptedOperation accepted ? accepted : (ProblemResult)result;
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> WithdrawAsync(
        string id, AgentClient agent, CommandSender commands, HttpContext context)
    {
        var present = (await PresentCluster.FetchAsync(agent, context.RequestAborted)).Document;
        if (present.Acknowledgements.All(known => known.Id != id))
            return new ProblemResult(ProblemType.NotFound, "No finding with this id is acknowledged.");
        return await SubmitAsync(
            present, present.Acknowledgements.Where(known => known.Id != id), reason: null, commands, context);
    }

    private static Task<Results<AcceptedOperation, ProblemResult>> SubmitAsync(
        ConfigurationDocument present, IEnumerable<AcknowledgedFinding> next, string? reason, CommandSender commands,
        HttpContext context) => commands.SendAsync(context,
        CommandSender.Command(context, CommandKind.Configure, reason) with
        {
            Document = ConfigurationText.Write(present with { Acknowledgements = [.. next] }),
            ExpectedVersion = $"{present.Version}",
        }, $"acknowledgements {context.Request.Path} {present.Version} {reason}");
}
