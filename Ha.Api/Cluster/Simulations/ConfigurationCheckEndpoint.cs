using Ha.Api.Access.Masking;
using Ha.Api.Access.Users;
using Ha.Api.Cluster.Configuration;
using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using Ha.Core.Primitives;

namespace Ha.Api.Cluster.Simulations;

/// <summary>Validates a proposed cluster configuration and reports what it would change.</summary>
internal static class ConfigurationCheckEndpoint
{
    private static readonly KnownParameter Force =
        new("force", "Omit the errors that a forced replaceConfiguration overrides.", ["true", "false"]);

    public static void MapConfigurationCheck(this RouteGroupBuilder api) =>
        api.MapPost("/configuration/check", CheckAsync).WithName("checkConfiguration").WithTags("Configuration")
            .WithMetadata(ChangesNothing.Yes)
            .WithSummary("Validate a cluster configuration")
            .WithDescription(
                "Performs a dry run and returns all errors, the differences from the current configuration, and the " +
                "actions that the cluster would take. *** represents the stored secret. With the permission " +
                "'configure', all nodes validate it, and each cause for which they would reject it is an error.")
            .Accepts<ConfigurationDocument>("application/json")
            .WithMetadata(new BodyLimit(ConfigurationReader.MaxBytes), new KnownQuery([Force]))
            .WithProblems(ProblemType.UnsupportedMediaType, ProblemType.TooLarge, ProblemType.Busy,
                ProblemType.AgentRefused, ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);

    private static async Task<Results<Ok<ConfigurationCheck>, ProblemResult>> CheckAsync(
        string? force, AgentClient agent, AgentQueues queues, DocumentLimiter turns, HttpContext context)
    {
        if (!context.Request.HasJsonContentType())
            return new ProblemResult(ProblemType.UnsupportedMediaType, ProblemType.UnsupportedMediaType.Help);
        if (!turns.TryBegin()) return DocumentLimiter.Busy;
        try
        {
            var text = await DocumentLimiter.ReadConfigurationAsync(context.Request);
            var cluster = await PresentCluster.FetchAsync(agent, context.RequestAborted);
            // HAProxy validates raw lines as root, which lesser roles must not cause.
            if (MaskFilter.MaskOf(context) is not null) return TypedResults.Ok(CheckWithoutSecrets(text, cluster));
            var check = Check(text, cluster);
            if (check.Remarks.Any(static remark => remark.IsMistake)) return TypedResults.Ok(check);
            var command = CommandSender.Command(context, CommandKind.Configure, null) with
            {
                Document = HiddenSecrets.Restore(text, cluster.Text.Span, ImmutableArray.CreateBuilder<ProblemError>()),
                Force = force == "true",
            };
            var reply = await queues.DryRunAsync(
                new(ControlMethod.CheckConfiguration) { Command = command }, context.RequestAborted);
            return reply.Answer is not { } answer ? AgentQueues.ProblemOf(reply) : TypedResults.Ok(check with
            {
                Remarks = [.. answer.Rejection?.ToRemarks() ?? [], .. check.Remarks],
                Risks = reply.Review?.Risks ?? [], BaseVersion = reply.Review?.BaseVersion,
            });
        }
        finally
        {
            turns.End();
        }
    }

    // The response must neither quote a masked value nor confirm a guess of one. So each value that the caller wrote in
    // place of a mask counts as a change, and is not simulated.
    private static ConfigurationCheck CheckWithoutSecrets(ReadOnlyMemory<byte> text, PresentCluster cluster)
    {
        var guessed = HiddenSecrets.HideWritten(cluster.Text.Span, text.Span);
        var check = Check(
            text, guessed is null ? cluster : cluster with { Document = ConfigurationText.Read(guessed) });
        var masked = HiddenSecrets.MaskedPointers(text.Span);
        return check with
        {
            Remarks = [.. check.Remarks.Select(remark => masked.Contains(remark.Pointer) ? remark with
            {
                Problem = "this concerns a masked value", Advice = "check it with the permission 'configure'",
            } : remark)],
            Simulation = guessed is null ? check.Simulation : null,
        };
    }

    private static ConfigurationCheck Check(ReadOnlyMemory<byte> text, PresentCluster cluster)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        if (HiddenSecrets.MayHide(text.Span)) text = HiddenSecrets.Restore(text, cluster.Text.Span, errors);
        var reading = DataRisks.RejectNew(
            ConfigurationReader.Read(text, cluster.Facts), cluster.Document, cluster.Facts.Nodes);
        ImmutableArray<DocumentRemark> remarks =
        [
            .. errors.Select(error =>
                new DocumentRemark(error.Pointer, IsMistake: true, error.Detail, "enter the real value")),
            .. reading.Findings.Select(finding => new DocumentRemark(
                finding.Pointer, finding.Severity == FindingSeverity.Error, finding.Problem, finding.Advice)),
        ];
        if (errors.Count > 0 || reading is not { Document: { } next, Active: { } active })
            return new ConfigurationCheck { Remarks = remarks, Differences = [] };
        return new ConfigurationCheck
        {
            Remarks = remarks,
            Differences = [.. ConfigurationDiff.Between(cluster.Document, next)
                .Select(change => new ConfigurationDifference(change.Pointer, change.Old, change.New))],
            Simulation = cluster.Situation.Coordinator is null ? null
                : cluster.Simulate(active, cluster.Situation.State, ["this configuration is applied"]),
        };
    }
}
