using System.Security.Cryptography;
using Ha.Api.Agent;
using Ha.Api.Operations;
using Ha.Api.People;
using Ha.Api.Problems;
using Ha.Api.Requests;
using Ha.Core.ClusterConfiguration.Documents;
using Ha.Core.ClusterConfiguration.Reading;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ha.Api.Configuration;

/// <summary>The cluster configuration: read, replaced as a whole, compared, rolled back.</summary>
internal static class ConfigurationEndpoints
{
    private static readonly KnownParameter From =
        new("from", "The older version, epoch.update; without it the one before 'to'.");
    private static readonly KnownParameter To = new("to", "The newer version; without it the present one.");
    private static readonly KnownParameter Why = new("reason", "Why; kept with the version. At most 512 characters.");
    private static readonly KnownParameter Force = new(
        "force", "Although the agents of this node do not accept a parameter, or groups would stop that run now.",
        ["true", "false"]);

    public static void MapConfiguration(this RouteGroupBuilder api)
    {
        var configuration = api.MapGroup("/configuration").WithTags("Configuration").NeedForChanges(Right.Configure)
            .WithProblems(ProblemType.AgentRefused, ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);
        configuration.MapGet("", Present).WithName("getConfiguration")
            .WithSummary("The cluster configuration that holds")
            .WithDescription("The header ETag has its version. Secrets are shown as ***; without the permission " +
                "'configure', so are all arguments and parameter values that are not known to be safe.");
        configuration.MapPut("", Replace).WithName("replaceConfiguration")
            .WithSummary("Let a document take the place of the cluster configuration")
            .WithDescription(
                "Send back what getConfiguration gave, with your change in it, and its ETag in the header If-Match: " +
                "when somebody else was quicker nothing is changed. *** means the secret that was there. All " +
                "mistakes are told at once. Answers 202 with an operation to follow.")
            .Accepts<ConfigurationDocument>("application/json")
            .WithMetadata(
                new BodyLimit(ConfigurationReader.MaxBytes), new KnownQuery([Why, Force]), TakesIdempotencyKey.Yes)
            .WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.VersionNeeded, ProblemType.VersionConflict, ProblemType.InvalidConfiguration,
                ProblemType.ServiceWouldStop, ProblemType.KeyReused);
        configuration.MapGet("/history", History).WithName("listConfigurationVersions")
            .WithSummary("The versions that are kept, newest first")
            .WithDescription("Who made each, when and why; without the documents themselves.");
        configuration.MapGet("/history/{version}", Earlier).WithName("getConfigurationVersion")
            .WithSummary("One version of the cluster configuration")
            .WithDescription("As getConfiguration, of any version that is kept.")
            .WithProblems(ProblemType.UnknownVersion);
        configuration.MapGet("/differences", Differences).WithName("compareConfigurations")
            .WithSummary("What differs between two versions")
            .WithDescription("At most 1,000 places, each with its JSON pointer, old and new value; secrets as ***.")
            .WithMetadata(new KnownQuery([From, To]))
            .WithProblems(ProblemType.UnknownVersion, ProblemType.MalformedRequest);
        configuration.MapPost("/rollback", RollBack).WithName("rollBackConfiguration")
            .WithSummary("Go back to an earlier version")
            .WithDescription("Makes a new version with the old content. Answers 202 with an operation to follow.")
            .WithMetadata(TakesIdempotencyKey.Yes)
            .WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.UnknownVersion, ProblemType.InvalidConfiguration, ProblemType.ServiceWouldStop,
                ProblemType.KeyReused);
    }

    private static async Task<DocumentResult> Present(AgentClient agent, CancellationToken cancel) =>
        new(await AskAsync(agent, null, cancel));

    private static async Task<Results<DocumentResult, ProblemResult>> Earlier(
        string version, AgentClient agent, CancellationToken cancel) =>
        await FindMissing(agent, [version], cancel) is { } missing
            ? missing : new DocumentResult(await AskAsync(agent, version, cancel));

    private static async Task<Ok<Page<ConfigurationView>>> History(AgentClient agent, CancellationToken cancel) =>
        TypedResults.Ok(new Page<ConfigurationView>(await HistoryAsync(agent, cancel), null));

    private static async Task<Results<Ok<Page<ConfigurationDifference>>, ProblemResult>> Differences(
        string? from, string? to, AgentClient agent, CancellationToken cancel)
    {
        if (await FindMissing(agent, [from, to], cancel) is { } missing) return missing;
        var reply = await agent.AskAsync(new ControlRequest
        {
            Id = 1, Method = ControlMethod.ConfigurationDifferences, Version = from, ToVersion = to,
        }, cancel);
        return TypedResults.Ok(new Page<ConfigurationDifference>(reply.Differences ?? [], null));
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> Replace(
        string? reason, string? force, CommandSender commands, AgentClient agent, DocumentTurns turns,
        HttpContext context)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        if (Text.CheckReason(reason, "?reason") is { } unfit) errors.Add(unfit);
        if (force is not (null or "true" or "false")) errors.Add(new("?force", "true or false."));
        var expected = context.Request.Headers.IfMatch.ToString().Trim('"');
        if (expected.Length == 0) return new ProblemResult(ProblemType.VersionNeeded, ProblemType.VersionNeeded.Help);
        if (!ConfigurationVersion.TryParse(expected, out _))
            errors.Add(new("If-Match", "The ETag of the configuration that yours was made from, for example \"2.0\"."));
        if (!context.Request.HasJsonContentType())
            return new ProblemResult(ProblemType.UnsupportedMediaType, ProblemType.UnsupportedMediaType.Help);
        if (errors.Count > 0) return ProblemResult.Malformed(errors.ToImmutable());

        if (!turns.TryBegin()) return DocumentTurns.Busy;
        try
        {
            return await ReplaceAsync(reason, force, expected, commands, agent, context);
        }
        finally
        {
            turns.End();
        }
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> ReplaceAsync(string? reason, string? force,
        string expected, CommandSender commands, AgentClient agent, HttpContext context)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        var document = await DocumentTurns.ReadAsync(context.Request);
        var fingerprint =
            $"configure {expected} {force} {reason} {Convert.ToHexString(SHA256.HashData(document.Span))}";
        if (HiddenSecrets.MayHide(document.Span))
        {
            if (await FindMissing(agent, [expected], context.RequestAborted) is { } missing)
                return new ProblemResult(ProblemType.VersionConflict, missing.Detail);
            var known = await AskAsync(agent, expected, context.RequestAborted);
            document = HiddenSecrets.Restore(document, known.Document!.Value.Span, errors);
            if (errors.Count > 0)
                return new ProblemResult(ProblemType.InvalidConfiguration, "A secret is missing; nothing was changed.")
                {
                    Errors = errors.ToImmutable(),
                };
        }

        var command = CommandSender.Command(context, CommandKind.Configure, reason) with
        {
            Document = document, ExpectedVersion = expected, Force = force == "true",
        };
        return Answer(await commands.SendAsync(context, command, fingerprint));
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> RollBack(
        RollBackRequest request, CommandSender commands, HttpContext context)
    {
        var errors = Text.Collect(Text.CheckReason(request.Reason, "/reason"),
            ConfigurationVersion.TryParse(request.Version, out _)
                ? null : new("/version", "A version, for example 2.0."));
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        return Answer(await commands.SendAsync(context,
            CommandSender.Command(context, CommandKind.RollBack, request.Reason) with
            {
                ToVersion = request.Version, Force = request.Force == true,
            },
            $"rollback {request.Version} {request.Reason}{(request.Force == true ? " forced" : "")}"));
    }

    private static Results<AcceptedOperation, ProblemResult> Answer(CommandResult result) => result switch
    {
        { Accepted: { } accepted } => accepted,
        { Problem: var problem } => problem!,
    };

    private static async Task<ConfigurationView> AskAsync(AgentClient agent, string? version, CancellationToken cancel)
    {
        var request = new ControlRequest { Id = 1, Method = ControlMethod.Configuration, Version = version };
        return (await agent.AskAsync(request, cancel)).Configuration
            ?? throw new AgentUnavailableException(AgentFault.Refused, "The agent answered without a configuration.");
    }

    private static async Task<ImmutableArray<ConfigurationView>> HistoryAsync(
        AgentClient agent, CancellationToken cancel)
    {
        var request = new ControlRequest { Id = 1, Method = ControlMethod.ConfigurationHistory };
        return (await agent.AskAsync(request, cancel)).History ?? [];
    }

    private static async Task<ProblemResult?> FindMissing(
        AgentClient agent, ImmutableArray<string?> versions, CancellationToken cancel)
    {
        if (versions.All(version => version is null)) return null;
        var kept = await HistoryAsync(agent, cancel);
        var unknown = versions.FirstOrDefault(version =>
            version is not null && kept.All(one => one.Version != version));
        return unknown is null ? null : new ProblemResult(ProblemType.UnknownVersion,
            $"Version {unknown} is not kept on this node; the newest are "
            + $"{string.Join(", ", kept.Take(10).Select(one => one.Version))}.");
    }
}
