using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>Checks an operator's command, and passes it to the engine.</summary>
/// <param name="validate">Validates a proposed configuration against this node.</param>
/// <param name="restrict">Names the configuration that a command may replace.</param>
internal sealed class CommandRequests(PendingCommands commands, DocumentReader documents, ResourceStopGuard guard,
    Func<ConfigurationDocument, OperatorCommand, Task<ImmutableArray<DocumentFinding>>> validate,
    Func<OperatorCommand, OperatorCommand> restrict, Action<Message> warn)
{
    public async Task<ControlReply> RespondAsync(ControlCall call) => call.Request.Command is { } given
        ? await RunAsync(call, given, checkServices: null) : call.Fail("method command needs the field command");

    /// <summary>Takes a configuration through every validation of its change, and changes nothing.</summary>
    /// <param name="active">A check ignores the version that the configuration is based on.</param>
    public async Task<ControlReply> CheckAsync(ControlCall call, ConfigurationVersion? active,
        Func<ConfigurationDocument, ControlCall, Task<ImmutableArray<FileError>>> checkServices) =>
        call.Request.Command is { Kind: CommandKind.Configure, Document: not null } given
            ? await RunAsync(call, given with { ExpectedVersion = $"{active}" }, checkServices)
            : call.Fail("method checkConfiguration needs a command with a configuration");

    private async Task<ControlReply> RunAsync(ControlCall call, OperatorCommand given,
        Func<ConfigurationDocument, ControlCall, Task<ImmutableArray<FileError>>>? checkServices)
    {
        // Parsed here and not in the engine, so that client input cannot delay heartbeats.
        var (command, proposed, invalid) = await documents.ReadAsync(restrict(given), call.Cancellation);
        if (invalid is not null) return call.Refuse(invalid);
        var document = proposed?.Reading.Document;
        var findings = document is null ? [] : await validate(document, command);
        if (!command.Force && DocumentReplies.Refusal(findings) is { } refusal) return call.Refuse(refusal);
        if (await guard.RefuseAsync(command, document, call.Cancellation) is { } stop) return call.Refuse(stop);
        try
        {
            var response = await commands.SubmitAsync(command with { Actor = call.ActorOf(command.Actor) }, proposed,
                isCheck: checkServices is not null, call.Cancellation);
            if (response.Rejection is { } rejection) return call.Refuse(rejection);
            if (checkServices is null) DocumentReplies.Warn(findings, warn);
            else response = new(null, DocumentReplies.Refusal(await checkServices(document!, call)));
            return call.Reply with { Answer = response };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return call.Fail($"this node cannot store the files to check: {e.Message}");
        }
        catch (TimeoutException)
        {
            return call.Fail(
                "the heartbeat loop did not respond, but the command may still run; see 'ha-agent status'");
        }
    }
}
