using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Cluster.Configuration;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.LoadBalancing.Services;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Appliance;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.WebUtilities;

namespace Ha.Api.Appliance;

/// <summary>The whole appliance as one document.</summary>
internal static class ApplianceEndpoints
{
    private const string DocumentField = "document";

    private static readonly KnownQuery Query = new(
    [
        new("preview", "Validate on all nodes and list the differences; change nothing.", ["true", "false"]),
        new("prune", "Delete the objects that the document's sections omit.", ["true", "false"]),
        new("force", "Proceed even if running groups would stop, or a site stops responding.", ["true", "false"]),
        ConfirmationQuery.Confirm, ConfirmationQuery.BaseVersion,
        new(ChangeQuery.ReasonName, "The reason, stored with the new versions. At most 512 characters."),
    ]);

    public static void AddTo(IServiceCollection parts) => parts
        .AddSingleton<IDeclaredSettings, DeclaredUsers>().AddSingleton<IDeclaredSettings, DeclaredProvider>()
        .AddSingleton<IDeclaredSettings, DeclaredAlertSettings>().AddSingleton<IDeclaredSettings, DeclaredReceivers>()
        .AddSingleton<IDeclaredSettings, DeclaredNetworks>().AddSingleton<LocalRequests>()
        .AddSingleton<IStartupFilter>(static provider => provider.GetRequiredService<LocalRequests>())
        .AddRunning<InterruptedApplies>().AddSingleton<ApplianceDocuments>().AddHostedService<CommandSocket>();

    public static void MapAppliance(this RouteGroupBuilder api)
    {
        var routes = api.MapGroup("/appliance").WithTags("Appliance").Need(Right.Configure)
            .AddEndpointFilter(RequestValidation.FilterAsync).AddEndpointFilter(InTurnAsync)
            .WithProblems(ProblemType.MalformedRequest, ProblemType.Conflict, ProblemType.Busy,
                ProblemType.ChangeUnavailable, ProblemType.StorageUnavailable, ProblemType.AgentRefused,
                ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);

        api.MapChanges();
        routes.MapGet("", ExportAsync).WithName("exportAppliance").WithSummary("Export the appliance")
            .WithDescription(
                "Returns the same document as 'ha-agent export', with *** for each secret. Without the permission " +
                "'administer', it lacks the sections 'users', 'signIn' and 'admittedNetworks'.")
            .Produces<ApplianceDocument>();
        routes.MapPut("", ApplyAsync).WithName("applyAppliance").WithSummary("Apply an appliance document")
            .WithDescription(
                "Validates the whole document, makes the cluster match it, and responds when that is done. Equal " +
                "content changes nothing, and *** keeps a stored secret. Each error has its 'line'. To use " +
                "references, send multipart/form-data: the field 'document', and for each $file or $env a field " +
                "with that name. The sections 'users', 'signIn' and 'admittedNetworks' need the permission " +
                "'administer'.")
            .Accepts<ApplianceDocument>("application/json", "*/*").Produces<ApplyResult>()
            .WithMetadata(Query, new BodyLimit(ApplianceFile.MaxBytes))
            .WithProblems(ProblemType.InvalidChange, ProblemType.TooLarge, ProblemType.PreconditionFailed,
                ProblemType.ConfirmationNeeded);
        routes.MapPost("/npm-imports", ImportAsync).WithName("importNpm")
            .WithSummary("Convert the data of Nginx Proxy Manager")
            .WithDescription(
                "Takes a tar archive of its folders 'data' and 'letsencrypt', with or without gzip, of at most 4 " +
                "MiB. Returns the document and the report of 'ha-agent import --npm', and changes nothing.")
            .Accepts<Stream>("application/octet-stream", "*/*").Produces<NpmConversion>()
            .WithMetadata(new BodyLimit(NpmUpload.MaxBytes), new KnownQuery(
            [
                new("addresses", "The virtual IPs to listen on, separated by commas. Default: the only one."),
                new("servers", "Replacements such as grafana=192.168.1.11, separated by commas."),
            ])).WithProblems(ProblemType.InvalidChange, ProblemType.TooLarge);
    }

    private static async Task<IResult> ImportAsync(
        string? addresses, string? servers, AgentClient agent, HttpContext context)
    {
        AuditNote.Of(context).IsDryRun = true;
        var upload = new NpmUpload(await DocumentLimiter.ReadAsync(context.Request), Split(addresses), Split(servers));
        var (result, failure) = await agent.OpenImportAsync(upload, context.RequestAborted);
        return result is null ? new ProblemResult(ProblemType.InvalidChange, failure)
            : Results.Stream(result, "application/json");

        static ImmutableArray<string> Split(string? list) =>
            [.. (list ?? "").Split([',', ' ', '\0'], StringSplitOptions.RemoveEmptyEntries)];
    }

    private static async ValueTask<object?> InTurnAsync(
        EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var turns = call.HttpContext.RequestServices.GetRequiredService<DocumentLimiter>();
        if (!turns.TryBegin()) return DocumentLimiter.Busy;

        try
        {
            return await next(call);
        }
        finally
        {
            turns.End();
        }
    }

    private static async Task<IResult> ExportAsync(ApplianceDocuments documents, HttpContext context) =>
        await documents.ExportAsync(context.User) is var answer && answer.Rejection is { } rejection
            ? rejection.ToProblem() : TypedResults.Text(answer.Export, "application/json");

    private static async Task<IResult> ApplyAsync(string? preview, string? prune, string? force, string? reason,
        ApplianceDocuments documents, HttpContext context)
    {
        var fields = await ReadFieldsAsync(context.Request);
        if (!fields.Remove(DocumentField, out var file))
            return ProblemResult.Malformed(new ProblemError("", $"The form needs the field '{DocumentField}'."));

        var options = new ApplyOptions(preview == "true", prune == "true", force == "true", reason)
        {
            Confirmation = ConfirmationQuery.Of(context.Request),
        };
        var answer = await documents.ApplyAsync(new(file, fields, options), context.User, AuditNote.Of(context));
        return answer.Rejection is { } rejection ? rejection.ToProblem() : TypedResults.Ok(answer.Result);
    }

    // In memory, because the framework's form reader would write large secrets to temporary files.
    private static async Task<Dictionary<string, byte[]>> ReadFieldsAsync(HttpRequest request)
    {
        var body = (await DocumentLimiter.ReadAsync(request)).ToArray();
        if (request.GetMultipartBoundary() is not { Length: > 0 } boundary) return new() { [DocumentField] = body };

        Dictionary<string, byte[]> fields = [];
        try
        {
            var reader = new MultipartReader(boundary, new MemoryStream(body));
            while (await reader.ReadNextSectionAsync(CancellationToken.None) is { } section)
            {
                using var value = new MemoryStream();
                await section.Body.CopyToAsync(value, CancellationToken.None);
                fields[$"{section.GetContentDispositionHeader()?.Name}".Trim('"')] = value.ToArray();
            }
        }
        catch (Exception error) when (error is IOException or InvalidDataException or ArgumentException)
        {
            throw new BadHttpRequestException("The form is damaged.", error);
        }

        return fields;
    }
}
