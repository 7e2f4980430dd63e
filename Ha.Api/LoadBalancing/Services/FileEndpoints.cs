using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Cluster.Configuration;
using Ha.Api.Cluster.Operations;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Microsoft.Net.Http.Headers;

namespace Ha.Api.LoadBalancing.Services;

/// <summary>Managed files. The agent reads and writes them; this process never opens one.</summary>
internal static class FileEndpoints
{
    private const string MediaType = "application/octet-stream";

    private static readonly KnownParameter Set =
        new("set", "The file set. Default: the one whose directories contain the path, or the only one.");
    private static readonly KnownParameter OneFile =
        new("path", "The absolute path of the file.") { IsRequired = true };
    private static readonly KnownParameter AnyFile = new("path", "The absolute path of a file. Default: all files.");
    private static readonly KnownParameter Version =
        new("version", "A retained version of the set. Default: the current one.") { IsNumber = true };
    private static readonly KnownParameter From =
        new("from", "The older version. Default: the version before 'to'.") { IsNumber = true };
    private static readonly KnownParameter To =
        new("to", "The newer version. Default: the current one.") { IsNumber = true };
    private static readonly KnownParameter Node =
        new("node", "Compare the current version with the files on this node's disk instead.");

    public static void MapFiles(this RouteGroupBuilder api)
    {
        var files = api.MapGroup("/files").WithTags("Files").NeedForChanges(Right.Configure);
        files.MapGet("", ListAsync).WithName("listFileSets").WithSummary("List file sets")
            .WithDescription(
                "Returns each set with its files, the state of each node and the latest rollout. Without the " +
                "permission 'configure', hashes, commands and error messages are masked.")
            .Produces<Page<FileSet>>();
        files.MapPost("", AddAsync).WithName("addFiles").WithSummary("Add files to a file set")
            .WithDescription(
                "Manages a file or directory that exists on a node's disk. HAProxy's main file includes all that it " +
                "loads. For another service, 'set' and 'definition' create the set.")
            .StartsRollout();
        files.MapDelete("", RemoveAsync).WithName("removeFiles").WithSummary("Remove files from a file set")
            .WithDescription(
                "Stops managing a file or, with only 'set', all files that users added to it. They stay on disk.")
            .StartsRollout(AnyFile, Set);
        files.MapGet("/content", GetAsync).Need(Right.Configure).WithName("getFile").WithSummary("Download a file")
            .WithDescription("The ETag is the file's hash. Files with private keys are write-only and return 403.")
            .WithMetadata(new KnownQuery([OneFile, Set, Version]))
            .Produces<Stream>(contentType: MediaType).WithProblems(ProblemType.InvalidChange);
        files.MapPut("/content", PutAsync).WithName("putFile").WithSummary("Create or replace a file")
            .WithDescription("The body is the new content, at most 4 MiB. All nodes validate it before any uses it.")
            .AcceptsFile().StartsRollout(OneFile, Set)
            .WithMetadata(new KnownHeader(HeaderNames.IfMatch, "The ETag that the file must still have."));
        files.MapPost("/check", CheckAsync).Need(Right.Configure).WithName("checkFile").WithSummary("Validate a file")
            .WithDescription(
                "Performs a dry run of putFile on this node, and returns the errors and the differences from the " +
                "current version. It takes as long as the service's validation.")
            .AcceptsFile().WithMetadata(new KnownQuery([OneFile, Set]), ChangesNothing.Yes)
            .Produces<FileValidation>().WithProblems(ProblemType.InvalidChange, ProblemType.Conflict);
        files.MapGet("/history", HistoryAsync).WithName("listFileSetVersions").WithSummary("List file set versions")
            .WithDescription("Returns the author, reason and changed paths of each retained version, newest first.")
            .WithMetadata(new KnownQuery([Set]))
            .Produces<Page<FileSetVersion>>().WithProblems(ProblemType.InvalidChange);
        files.MapGet("/diff", DiffAsync).Need(Right.Configure).WithName("compareFiles")
            .WithSummary("Compare file set versions")
            .WithDescription("Returns the differing lines of each file, except for secret and binary files.")
            .WithMetadata(new KnownQuery([Set, AnyFile, From, To, Node]))
            .Produces<Page<FileDifference>>().WithProblems(ProblemType.InvalidChange);
        files.MapPost("/rollback", RollBackAsync).WithName("rollBackFiles").WithSummary("Roll back a file set")
            .WithDescription(
                "Creates a version with the users' files of 'version', by default the previous one. Name the " +
                "version if you may retry the request. Services and certificates do not change.")
            .StartsRollout();
        files.MapPost("/adopt", AdoptAsync).WithName("adoptFiles").WithSummary("Adopt files that were edited on disk")
            .WithDescription("Rolls out the copy of 'path' on 'node' or, without a path, all its drifted files.")
            .StartsRollout();
        files.MapPost("/overwrite", OverwriteAsync).WithName("overwriteFiles")
            .WithSummary("Overwrite files that were edited on disk")
            .WithDescription("Restores the current version of 'path' or, without a path, of all drifted files.")
            .StartsRollout();
    }

    private static RouteHandlerBuilder AcceptsFile(this RouteHandlerBuilder route) => route
        .Accepts<Stream>(MediaType, "*/*").WithMetadata(new BodyLimit(FileSet.MaxFileBytes))
        .WithProblems(ProblemType.TooLarge, ProblemType.Busy);

    private static async Task<IResult> ListAsync(AgentQueues agent, CancellationToken cancel)
    {
        var reply = await agent.ReadAsync(AgentQueues.Request(new FileRequest { Action = FileAction.List }), cancel);
        return reply.ToPage(reply.Files?.Sets);
    }

    private static async Task<IResult> HistoryAsync(string? set, AgentQueues agent, CancellationToken cancel)
    {
        var request = new FileRequest { Action = FileAction.History, Set = set };
        var reply = await agent.ReadAsync(AgentQueues.Request(request), cancel);
        return reply.ToPage(reply.Files?.History);
    }

    private static async Task<IResult> DiffAsync(
        string? set, string? path, string? from, string? to, string? node, AgentQueues agent, CancellationToken cancel)
    {
        if (node is not null && (from ?? to) is not null)
            return ProblemResult.Malformed(new ProblemError("?node", "Cannot be combined with 'from' or 'to'."));
        var reply = await agent.DryRunAsync(AgentQueues.Request(new FileRequest
        {
            Action = FileAction.Diff, Set = set, Path = path, Node = node,
            Version = Unsigned.Parse<long>(from), ToVersion = Unsigned.Parse<long>(to),
        }), cancel);
        return reply.ToPage(reply.Files?.Differences);
    }

    private static async Task<IResult> GetAsync(
        string? path, string? set, string? version, AgentQueues agent, CancellationToken cancel)
    {
        var reply = await agent.ReadAsync(AgentQueues.Request(new FileRequest
        {
            Action = FileAction.Get, Set = set, Path = path, Version = Unsigned.Parse<long>(version),
        }), cancel);
        return reply.Files switch
        {
            { File.IsSecret: true } => new ProblemResult(ProblemType.Forbidden,
                $"{path} contains a private key or credentials. It can be replaced, but not read."),
            { File: { } file, Content: { } content } =>
                TypedResults.Bytes(content, MediaType, entityTag: new($"\"{file.Hash}\"")),
            _ => AgentQueues.ProblemOf(reply),
        };
    }

    private static async Task<IResult> CheckAsync(
        string? path, string? set, AgentQueues agent, DocumentLimiter uploads, HttpContext context)
    {
        if (await ReceiveAsync(uploads, context.Request) is not { } content) return DocumentLimiter.Busy;
        var request = new FileRequest { Action = FileAction.Validate, Set = set, Path = path, Content = content };
        var reply = await agent.DryRunAsync(AgentQueues.Request(request), context.RequestAborted);
        return reply.Files is not { } result ? AgentQueues.ProblemOf(reply)
            : TypedResults.Ok(new FileValidation
            {
                Errors = result.Errors, Warnings = result.Warnings, Differences = result.Differences,
            });
    }

    private static async Task<IResult> PutAsync(string? path, string? set, [AsParameters] ChangeQuery query,
        ChangeSender changes, DocumentLimiter uploads, HttpContext context)
    {
        if (await ReceiveAsync(uploads, context.Request) is not { } content) return DocumentLimiter.Busy;
        return await SendAsync(new()
        {
            Action = FileAction.Put, Set = set, Path = path, Content = content,
            ExpectedHash = RequestValidation.ExpectedTag(context.Request),
        }, query, changes, context);
    }

    private static async Task<IResult> RemoveAsync(
        string? path, string? set, [AsParameters] ChangeQuery query, ChangeSender changes, HttpContext context) =>
        (path ?? set) is null
            ? ProblemResult.Malformed(new ProblemError("?path", "Name a file, or name a set to remove all its files."))
            : await SendAsync(new() { Action = FileAction.Remove, Set = set, Path = path }, query, changes, context);

    private static Task<IResult> AddAsync(
        FileChangeRequest body, [AsParameters] ChangeQuery query, ChangeSender changes, HttpContext context) =>
        ChangeAsync(FileAction.Add, body, query, changes, context);

    private static Task<IResult> RollBackAsync(
        FileChangeRequest body, [AsParameters] ChangeQuery query, ChangeSender changes, HttpContext context) =>
        ChangeAsync(FileAction.Rollback, body, query, changes, context);

    private static Task<IResult> AdoptAsync(
        FileChangeRequest body, [AsParameters] ChangeQuery query, ChangeSender changes, HttpContext context) =>
        ChangeAsync(FileAction.Adopt, body, query, changes, context);

    private static Task<IResult> OverwriteAsync(
        FileChangeRequest body, [AsParameters] ChangeQuery query, ChangeSender changes, HttpContext context) =>
        ChangeAsync(FileAction.Overwrite, body, query, changes, context);

    private static async Task<IResult> ChangeAsync(
        FileAction action, FileChangeRequest body, ChangeQuery query, ChangeSender changes, HttpContext context)
    {
        // A field that is ignored would make the change affect more than the client intends.
        var errors = Text.Collect(Text.CheckReason(body.Reason, "/reason"), Text.CheckNode(body.Node, "/node"),
            OnlyIf(action != FileAction.Rollback, body.Path, "/path"),
            OnlyIf(action == FileAction.Rollback, body.Version, "/version"),
            OnlyIf(action == FileAction.Add, body.Definition, "/definition"),
            OnlyIf(action is FileAction.Add or FileAction.Adopt, body.Node, "/node"));
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        return await SendAsync(new()
        {
            Action = action, Set = body.Set, Path = body.Path, Definition = body.Definition, Version = body.Version,
            Node = body.Node,
        }, query with { Reason = body.Reason ?? query.Reason }, changes, context);

        static ProblemError? OnlyIf(bool applies, object? value, string pointer) =>
            applies || value is null ? null : new(pointer, "This endpoint does not accept the field.");
    }

    private static Task<IResult> SendAsync(
        FileRequest request, ChangeQuery query, ChangeSender changes, HttpContext context)
    {
        ChangeAudit.Describe(AuditNote.Of(context), request);
        return changes.SendAsync(context, AgentQueues.Request(request with { Reason = query.Reason }), query);
    }

    /// <summary>The request's body; null if too many uploads are in progress.</summary>
    private static async Task<byte[]?> ReceiveAsync(DocumentLimiter uploads, HttpRequest request)
    {
        if (!uploads.TryBegin()) return null;
        try
        {
            return (await DocumentLimiter.ReadAsync(request)).ToArray();
        }
        finally
        {
            uploads.End();
        }
    }
}
