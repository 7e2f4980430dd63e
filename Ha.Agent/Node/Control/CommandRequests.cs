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
/// <param name="review">Lists the risks of a command, given the configuration that it submits. May block.</param>
internal sealed class CommandRequests(PendingCommands commands, DocumentReader documents, ResourceStopGuard guard,
    Func<ConfigurationDocument, OperatorCommand, Task<ImmutableArray<DocumentFinding>>> validate,
    Func<OperatorCommand, OperatorCommand> restrict, Func<OperatorCommand, ConfigurationDocument?, RiskReview?> review,
    Action<Message, EventSeverity> warn)
{
    public async Task<ControlReply> RespondAsync(ControlCall call) => call.Request.Command is { } given
        ? await RunAsync(call, given, checkServices: null) : call.Fail("method command needs the field command");

    /// <summary>Takes a configuration through every validation of its change, and changes nothing.</summary>
    /// <param name="active">A check ignores the version that the configuration is based on.</param>
    public async Task<ControlReply> CheckAsync(ControlCall call, ConfigurationVersion? active,
        Func<ConfigurationDocument, ControlCall, Task<ImmutableArray<FileError>>> checkServices) =>
        call.Request.Command is ({ Kind: CommandKind.Configure, Document: not null } or { Kind: CommandKind.RollBack })
            and var given
            ? await RunAsync(call, given with { ExpectedVersion = $"{active}" }, checkServices)
            : call.Fail("method checkConfiguration needs a command with a configuration, or a rollback");

    private async Task<ControlReply> RunAsync(ControlCall call, OperatorCommand given,
        Func<ConfigurationDocument, ControlCall, Task<ImmutableArray<FileError>>>? checkServices)
    {
        // Parsed here and not in the engine, so that client input cannot delay heartbeats.
        var (command, proposed, invalid) = await documents.ReadAsync(restrict(given), call.Cancellation);
        if (invalid is not null) return call.Refuse(invalid);
        var submitted = proposed?.Reading.Document;
        var document = submitted ?? guard.TargetOf(command);
        var findings = document is null ? [] : await validate(document, command);
        if (!command.Force && DocumentReplies.Refusal(findings) is { } refusal) return call.Refuse(refusal);
        if (await guard.RefuseAsync(command, document, call.Cancellation) is { } stop) return call.Refuse(stop);
        var risks = command.Kind is not (CommandKind.Configure or CommandKind.RollBack) ? null
            : await Task.Run(() => review(command, submitted), call.Cancellation);
        // The engine can check only a submitted configuration.
        var isCheckedHere = checkServices is not null && submitted is null;
        if (checkServices is null && risks?.Permits(call.Request.Confirmation) == false)
            return call.Refuse(new(RejectionCode.Unconfirmed, RiskReview.Unconfirmed)) with { Review = risks };
        try
        {
            var response = isCheckedHere ? new(null, null)
                : await commands.SubmitAsync(command with { Actor = call.ActorOf(command.Actor) }, proposed,
                    isCheck: checkServices is not null, call.Cancellation);
            if (response.Rejection is { } rejection) return call.Refuse(rejection);
            if (checkServices is null) DocumentReplies.Warn(findings, warn);
            else if (document is not null)
                response = new(null, DocumentReplies.Refusal(await checkServices(document, call)));
            return call.Reply with { Answer = response, Review = risks };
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
