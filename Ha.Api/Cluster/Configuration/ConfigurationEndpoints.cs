using Ha.Api.Access.Users;
using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using static Ha.Api.Rest.Requests.ConfirmationQuery;

namespace Ha.Api.Cluster.Configuration;

/// <summary>The cluster configuration: read, replaced as a whole, compared, rolled back.</summary>
internal static class ConfigurationEndpoints
{
    private const int MaxNameLength = 1024;

    private static readonly KnownParameter From =
        new("from", "The older version, as epoch.update. Default: the version before 'to'.");
    private static readonly KnownParameter To = new("to", "The newer version. Default: the current version.");
    private static readonly KnownParameter Why = new("reason",
        "The reason, stored with the version. At most 512 characters.");
    private static readonly KnownParameter Force = new(
        "force",
            "Apply the configuration even if this node's resource agents reject a parameter or running groups would " +
            "stop.",
        ["true", "false"]);

    public static void MapConfiguration(this RouteGroupBuilder api)
    {
        var configuration = api.MapGroup("/configuration").WithTags("Configuration").NeedForChanges(Right.Configure)
            .WithProblems(ProblemType.AgentRefused, ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);
        configuration.MapGet("", Present).WithName("getConfiguration")
            .WithSummary("Get the cluster configuration")
            .WithDescription(
                "The ETag header contains the version. While versions are not merged, each node returns its own " +
                "version, which may not be the one in use, and the ETag also names the node: \"6.0@s2\". Secrets are " +
                "masked as ***. Without the permission 'configure', so are all arguments and parameter values that " +
                "are not known to be safe.");
        configuration.MapPut("", Replace).WithName("replaceConfiguration")
            .WithSummary("Replace the cluster configuration")
            .WithDescription(
                "Send the edited result of getConfiguration, with its ETag in the If-Match header. If the " +
                "configuration has changed in the meantime, the request is rejected. *** keeps the stored secret. " +
                "All errors are reported together. An object with an open conflict cannot be changed. If the nodes " +
                "cannot merge their versions, read the one to keep from its node and send it back to the same node. " +
                "Returns 202 with an operation to poll.")
            .Accepts<ConfigurationDocument>("application/json")
            .WithMetadata(
                new BodyLimit(ConfigurationReader.MaxBytes), new KnownQuery([Why, Force, Confirm, BaseVersion]),
                TakesIdempotencyKey.Yes,
                new KnownHeader("If-Match", "The ETag of getConfiguration, such as \"2.0\".", IsRequired: true))
            .WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.VersionNeeded, ProblemType.VersionConflict, ProblemType.InvalidConfiguration,
                ProblemType.ServiceWouldStop, ProblemType.ConfirmationNeeded, ProblemType.KeyReused);
        configuration.MapGet("/history", History).WithName("listConfigurationVersions")
            .WithSummary("List configuration versions")
            .WithDescription(
                "Returns the author, time and reason of each retained version, newest first, without its content.");
        configuration.MapGet("/history/{version}", Earlier).WithName("getConfigurationVersion")
            .WithSummary("Get a configuration version")
            .WithDescription("Returns a retained version in the format of getConfiguration.")
            .WithProblems(ProblemType.UnknownVersion);
        configuration.MapGet("/history/{version}/risks", Risks).WithName("reviewRollback").Need(Right.Configure)
            .WithSummary("Get the risks of a rollback")
            .WithDescription("Returns who would gain access to what by a rollback to this version.")
            .WithProblems(ProblemType.UnknownVersion, ProblemType.InvalidConfiguration, ProblemType.VersionConflict);
        configuration.MapGet("/differences", Differences).WithName("compareConfigurations")
            .WithSummary("Compare two configuration versions")
            .WithDescription(
                "Returns up to 1,000 differences, each with its JSON pointer, old value and new value. Secrets are " +
                "masked as ***.")
            .WithMetadata(new KnownQuery([From, To]))
            .WithProblems(ProblemType.UnknownVersion, ProblemType.MalformedRequest);
        configuration.MapPost("/rollback", RollBack).WithName("rollBackConfiguration")
            .WithSummary("Roll back the cluster configuration")
            .WithDescription(
                "Creates a new version with the content of an earlier one. Returns 202 with an operation to poll, " +
                "or 404 for a version that cannot exist. An earlier version that this node lacks is requested from " +
                "the coordinator, and the operation fails if it is not retained there either.")
            .WithMetadata(new KnownQuery([Confirm, BaseVersion]), TakesIdempotencyKey.Yes)
            .WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.UnknownVersion, ProblemType.VersionConflict, ProblemType.InvalidConfiguration,
                ProblemType.ServiceWouldStop, ProblemType.ConfirmationNeeded, ProblemType.KeyReused);
        configuration.MapGet("/conflicts", Conflicts).WithName("listConfigurationConflicts")
            .WithSummary("List open configuration conflicts")
            .WithDescription(
                "Returns up to 100 objects that nodes changed differently while they were out of contact, each with " +
                "the differences from the version in use. Secrets are masked as ***.");
        configuration.MapPost("/conflicts/resolve", Resolve).WithName("resolveConfigurationConflicts")
            .WithSummary("Resolve configuration conflicts")
            .WithDescription(
                "Keeps one node's version of one or all objects in conflict, and changes nothing else. Returns 202 " +
                "with an operation to poll, or 404 if no open conflict has such a version.")
            .WithMetadata(new KnownQuery([Confirm, BaseVersion]), TakesIdempotencyKey.Yes)
            .WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.UnknownVersion, ProblemType.VersionConflict, ProblemType.InvalidConfiguration,
                ProblemType.ServiceWouldStop, ProblemType.ConfirmationNeeded, ProblemType.KeyReused);
    }

    private static async Task<Ok<Page<ObjectConflict>>> Conflicts(AgentClient agent, CancellationToken cancel) =>
        TypedResults.Ok(new Page<ObjectConflict>(
            (await agent.RequestAsync(new(ControlMethod.ConfigurationConflicts), cancel)).Conflicts ?? [], null));

    private static async Task<Results<AcceptedOperation, ProblemResult>> Resolve(
        ResolveRequest request, CommandSender commands, HttpContext context)
    {
        var errors = Text.Collect(Text.CheckReason(request.Reason, "/reason"),
            request.Node is { Length: > 0 and <= MaxNameLength } ? null : new("/node", "Must be a node's name."),
            request.Name is null or { Length: <= MaxNameLength } ? null : new("/name", "Must be an object's name."));
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        return await commands.SendAsync(context,
            CommandSender.Command(context, CommandKind.Configure, request.Reason) with
            {
                Resolves = new(request.Node, request.Name), Force = request.Force == true,
            },
            $"resolve {request.Node} {request.Name} {request.Force == true} {request.Reason}");
    }

    private static async Task<DocumentResult> Present(AgentClient agent, CancellationToken cancel) =>
        new(await FetchAsync(agent, null, cancel), agent.State.Snapshot);

    private static async Task<Results<DocumentResult, ProblemResult>> Earlier(
        string version, AgentClient agent, CancellationToken cancel) =>
        await FindMissing(agent, [version], cancel) is { } missing
            ? missing : new DocumentResult(await FetchAsync(agent, version, cancel), agent.State.Snapshot);

    private static async Task<Results<Ok<RiskReview>, ProblemResult>> Risks(
        string version, AgentClient agent, AgentQueues queues, HttpContext context)
    {
        if (await FindMissing(agent, [version], context.RequestAborted) is { } missing) return missing;
        var command = CommandSender.Command(context, CommandKind.RollBack, null)
            with { ToVersion = version, Force = true };
        return await queues.DryRunAsync(
            new(ControlMethod.CheckConfiguration) { Command = command }, context.RequestAborted) switch
        {
            { Answer.Rejection: { } rejection } => rejection.ToProblem(),
            { Review: { } review } => TypedResults.Ok(review),
            { Answer: not null } =>
                new ProblemResult(ProblemType.VersionConflict, "The configuration has just changed. Retry."),
            var other => AgentQueues.ProblemOf(other),
        };
    }

    private static async Task<Ok<Page<ConfigurationView>>> History(AgentClient agent, CancellationToken cancel) =>
        TypedResults.Ok(new Page<ConfigurationView>(await HistoryAsync(agent, cancel), null));

    private static async Task<Results<Ok<Page<ConfigurationDifference>>, ProblemResult>> Differences(
        string? from, string? to, AgentClient agent, CancellationToken cancel)
    {
        if (await FindMissing(agent, [from, to], cancel) is { } missing) return missing;
        var reply = await agent.RequestAsync(
            new(ControlMethod.ConfigurationDifferences) { Version = from, ToVersion = to }, cancel);
        return TypedResults.Ok(new Page<ConfigurationDifference>(reply.Differences ?? [], null));
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> Replace(
        string? reason, string? force, CommandSender commands, AgentClient agent, DocumentLimiter turns,
        HttpContext context)
    {
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        if (Text.CheckReason(reason, "?reason") is { } unfit) errors.Add(unfit);
        if (force is not (null or "true" or "false")) errors.Add(new("?force", "Must be true or false."));
        var expected = context.Request.Headers.IfMatch.ToString().Trim('"');
        if (expected.Length == 0) return new ProblemResult(ProblemType.VersionNeeded, ProblemType.VersionNeeded.Help);
        var tag = ConfigurationTag.Parse(expected);
        if (tag is null)
            errors.Add(new("If-Match", "Must be the ETag of the configuration that you edited, for example \"2.0\"."));
        if (!context.Request.HasJsonContentType())
            return new ProblemResult(ProblemType.UnsupportedMediaType, ProblemType.UnsupportedMediaType.Help);
        if (errors.Count > 0) return ProblemResult.Malformed(errors.ToImmutable());
        // Masks would be filled with the secrets of this node's side of the conflict.
        if (tag!.Node is { } node && node != agent.State.Snapshot?.Node)
        {
            return new ProblemResult(ProblemType.VersionConflict,
                "The ETag belongs to another node's version of a conflicting configuration; nothing was changed. "
                + "Send the request to the node that the ETag names.");
        }

        if (!turns.TryBegin()) return DocumentLimiter.Busy;
        try
        {
            return await ReplaceAsync(reason, force, tag.Version, commands, agent, context);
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
        var document = await DocumentLimiter.ReadConfigurationAsync(context.Request);
        var fingerprint =
            $"configure {expected} {force} {reason} {Convert.ToHexString(SHA256.HashData(document.Span))}";
        if (HiddenSecrets.MayHide(document.Span))
        {
            if (await FindMissing(agent, [expected], context.RequestAborted) is { } missing)
                return new ProblemResult(ProblemType.VersionConflict, missing.Detail);
            var known = await FetchAsync(agent, expected, context.RequestAborted);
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
        return await commands.SendAsync(context, command, fingerprint);
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> RollBack(
        RollBackRequest request, CommandSender commands, AgentClient agent, HttpContext context)
    {
        var errors = Text.Collect(Text.CheckReason(request.Reason, "/reason"),
            ConfigurationVersion.TryParse(request.Version, out var wanted)
                ? null : new("/version", "Must be a version, for example 2.0."));
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        var kept = await HistoryAsync(agent, context.RequestAborted);
        if (!MayExist(wanted, kept)) return Unknown(request.Version, kept);
        return await commands.SendAsync(context,
            CommandSender.Command(context, CommandKind.RollBack, request.Reason) with
            {
                ToVersion = request.Version, Force = request.Force == true,
            },
            $"rollback {request.Version} {request.Reason}{(request.Force == true ? " forced" : "")}");
    }

    // A node that was offline lacks the versions of that time, and the coordinator may have them. Any other unknown
    // version would only fail as an operation, and raise an alert.
    private static bool MayExist(ConfigurationVersion wanted, ImmutableArray<ConfigurationView> kept) =>
        kept.Any(view => ConfigurationVersion.TryParse(view.Version, out var stored)
            && (stored == wanted || (stored > wanted && wanted is { Epoch: > 0, Update: 0 })));

    private static async Task<ConfigurationView> FetchAsync(
        AgentClient agent, string? version, CancellationToken cancel)
    {
        var request = new ControlRequest(ControlMethod.Configuration) { Version = version };
        return (await agent.RequestAsync(request, cancel)).Configuration
            ?? throw new AgentUnavailableException(AgentFault.Refused,
                "The agent's response contains no configuration.");
    }

    private static async Task<ImmutableArray<ConfigurationView>> HistoryAsync(
        AgentClient agent, CancellationToken cancel)
    {
        var request = new ControlRequest(ControlMethod.ConfigurationHistory);
        return (await agent.RequestAsync(request, cancel)).History ?? [];
    }

    private static async Task<ProblemResult?> FindMissing(
        AgentClient agent, ImmutableArray<string?> versions, CancellationToken cancel)
    {
        if (versions.All(version => version is null)) return null;
        var kept = await HistoryAsync(agent, cancel);
        var unknown = versions.FirstOrDefault(version =>
            version is not null && kept.All(other => other.Version != version));
        return unknown is null ? null : Unknown(unknown, kept);
    }

    private static ProblemResult Unknown(string version, ImmutableArray<ConfigurationView> kept) => new(
        ProblemType.UnknownVersion,
        $"Version {version} is not retained on this node. The newest versions are "
        + $"{string.Join(", ", kept.Take(10).Select(other => other.Version))}.");
}
