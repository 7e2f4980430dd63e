using System.Net.Sockets;
using System.Security.Claims;
using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Appliance;

/// <summary>
/// Serves the commands of <c>ha-agent</c>, one at a time. Root needs no token: a user who can open the socket can also
/// write the files beside it.
/// </summary>
internal sealed class CommandSocket(ApiOptions options, ApplianceDocuments documents, LocalRequests requests,
    AuditLog audit, ILogger<CommandSocket> log) : BackgroundService
{
    private static readonly TimeSpan TransferLimit = TimeSpan.FromSeconds(30);
    private static readonly ClaimsPrincipal Root = new(new ClaimsIdentity(Rights.Claims("command line", Rights.All)));

    private readonly string path = options.OwnFile(ApplianceCall.SocketName);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            OwnerOnly.CreateDirectory(options.OwnDirectory);
            File.Delete(path);
            listener.Bind(new UnixDomainSocketEndPoint(path));
            OwnerOnly.Protect(path);
            listener.Listen(backlog: 16);
            while (true) await ServeAsync(await listener.AcceptAsync(stoppingToken), stoppingToken);
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or SocketException or ArgumentException)
        {
            log.CommandSocketFailed(error, path);
        }
    }

    private async Task ServeAsync(Socket client, CancellationToken stopping)
    {
        await using var stream = new NetworkStream(client, ownsSocket: true);
        try
        {
            var call = await JsonSerializer.DeserializeAsync(stream, HaJson.Default.ApplianceCall, stopping).AsTask()
                .WaitAsync(TransferLimit, stopping);
            var answer = call!.Request is { } request
                ? new(Response: await requests.RespondAsync(request, stopping)) : await RespondAsync(call);
            await JsonSerializer.SerializeAsync(stream, answer, HaJson.Default.ApplianceAnswer, stopping)
                .WaitAsync(TransferLimit, stopping);
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            // As for a REST request, no failure may stop the API.
            log.CommandSocketFailed(error, path);
        }
    }

    private async Task<ApplianceAnswer> RespondAsync(ApplianceCall call)
    {
        var note = new AuditNote { IsDryRun = call.SecretsDirectory is null };
        ApplianceAnswer answer;
        try
        {
            answer = await (call.File is null ? documents.ExportAsync(Root, call.SecretsDirectory)
                : documents.ApplyAsync(call, Root, note));
        }
        catch (Exception error) when (ProblemMapping.ForException(error) is { } problem)
        {
            answer = new(Rejection: new() { Kind = ChangeRejectionKind.Unavailable, Detail = problem.Detail });
        }

        foreach (var part in note.IsDryRun ? [] : note.Parts.DefaultIfEmpty(note))
        {
            audit.NoteCommand(call.File is null ? "ha-agent export --secrets" : "ha-agent apply", part,
                answer.Rejection?.ToProblem().StatusCode ?? StatusCodes.Status200OK);
        }

        return answer;
    }
}
