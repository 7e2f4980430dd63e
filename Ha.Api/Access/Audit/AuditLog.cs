using System.Diagnostics.CodeAnalysis;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Http.Metadata;

namespace Ha.Api.Access.Audit;

/// <summary>
/// Records each request that changes something, even if it is rejected. Its endpoint can add details through
/// <see cref="AuditNote"/>. A full disk blocks no command.
/// </summary>
internal sealed class AuditLog(
    AuditStore store, AuditReplication replication, AgentClient agent, TimeProvider clock, ILogger<AuditLog> log)
{
    /// <summary>The browser's address, as forwarded by a dashboard.</summary>
    public const string ForHeader = "X-Asked-For";

    private const int MaxClientLength = 64;
    private const int MaxText = 1024;
    private const int MaxValue = 256;
    private const int MaxChanges = 20;

    public static async Task NoteAsync(HttpContext context, RequestDelegate next)
    {
        if (context.User.Identity is not { IsAuthenticated: true, Name: { } actor }
            || !context.Request.Path.StartsWithSegments("/api", StringComparison.OrdinalIgnoreCase) // as routing does
            || context.GetEndpoint() is not { } endpoint || !Rights.Changes(endpoint.Metadata))
        {
            await next(context);
            return;
        }

        var audit = context.RequestServices.GetRequiredService<AuditLog>();
        try
        {
            await next(context);
            audit.Note(context, endpoint, actor, context.Response.StatusCode);
        }
        catch (Exception error)
        {
            audit.Note(context, endpoint, actor, ProblemMapping.ForException(error)?.StatusCode ?? 500);
            throw;
        }
    }

    /// <summary>Records an attempt to sign in, whose request has no authenticated user.</summary>
    public void NoteSignIn(HttpContext context, string actor, int status)
    {
        var note = AuditNote.Of(context);
        note.Target ??= AuditTargets.User(actor, null);
        note.Reason = Shorten(note.Reason, MaxText);
        Note(context, context.GetEndpoint()!, actor, status, isSignIn: true);
    }

    /// <summary>Records a change that was made on this node's command line.</summary>
    public void NoteCommand(string command, AuditNote note, int status = StatusCodes.Status200OK) =>
        NoteOwn("(command line)", command, note, status);

    /// <summary>Records a change that no request has caused.</summary>
    public void NoteOwn(string actor, string what, AuditNote note, int status = StatusCodes.Status200OK) => Store(new()
    {
        AtMicroseconds = clock.GetUtcNow().ToMicroseconds(), Tag = AuditKey.NewTag(isMinor: false),
        Node = agent.State.Snapshot?.Node, Actor = actor, From = "localhost", What = what,
        TargetKind = note.Target?.Kind, TargetName = note.Target?.Name, TargetId = note.Target?.Id,
        Changes = AuditRow.ChangesText(Shorten(note.Changes)), Request = what, Status = status,
        Reason = Shorten(note.Reason, MaxText),
    });

    private void Note(HttpContext context, Endpoint endpoint, string actor, int status, bool isSignIn = false)
    {
        if (status == StatusCodes.Status429TooManyRequests) return; // the request was never processed
        var note = AuditNote.Of(context);
        if (note.IsDryRun) return;

        foreach (var part in note.Parts.DefaultIfEmpty(note)) Note(context, endpoint, actor, status, isSignIn, part);
    }

    private void Note(HttpContext context, Endpoint endpoint, string actor, int status, bool isSignIn, AuditNote note)
    {
        var target = note.Target ?? AuditTargets.OfRoute(context);
        var summary = endpoint.Metadata.GetMetadata<IEndpointSummaryMetadata>()?.Summary ?? "";
        var requested = context.Request.Headers[ForHeader].ToString();
        Store(new()
        {
            AtMicroseconds = clock.GetUtcNow().ToMicroseconds(),
            Tag = AuditKey.NewTag(
                isMinor: isSignIn || status >= 300 || Rights.NeededBy(endpoint.Metadata) == Right.Read),
            Node = agent.State.Snapshot?.Node,
            Actor = actor,
            From = AddressOf(context),
            For = requested.Length is 0 or > MaxClientLength ? null : requested,
            What = Shorten(note.What ?? summary, MaxText),
            TargetKind = target.Kind,
            TargetName = Shorten(target.Name, MaxValue),
            TargetId = Shorten(target.Id, MaxValue),
            Changes = AuditRow.ChangesText(Shorten(note.Changes)),
            Reason = note.Reason is { Length: > 0 } ? note.Reason : null,
            Request = Shorten($"{context.Request.Method} {context.Request.Path}", MaxText),
            Status = status,
        });
    }

    private void Store(AuditRow row)
    {
        try
        {
            store.Add(row);
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            log.AuditNotKept(row.Actor, row.What, error.GetBaseException().Message);
        }

        replication.Publish(row); // the other nodes store it even if this node cannot
    }

    private static string AddressOf(HttpContext context) => context.Connection.RemoteIpAddress switch
    {
        null => "",
        { IsIPv4MappedToIPv6: true } mapped => mapped.MapToIPv4().ToString(),
        var address => address.ToString(),
    };

    private static ImmutableArray<AuditChange> Shorten(List<AuditChange> changes)
    {
        var kept = changes.Take(MaxChanges).Select(static change => new AuditChange(
            Shorten(change.Name, MaxValue), Shorten(change.Old, MaxValue), Shorten(change.New, MaxValue)));
        return changes.Count <= MaxChanges ? [.. kept]
            : [.. kept, new("omittedChanges", New: $"{changes.Count - MaxChanges}")];
    }

    [return: NotNullIfNotNull(nameof(text))]
    private static string? Shorten(string? text, int max) => text is null || text.Length <= max ? text
        : text[..(char.IsHighSurrogate(text[max - 1]) ? max - 1 : max)] + "...";
}
