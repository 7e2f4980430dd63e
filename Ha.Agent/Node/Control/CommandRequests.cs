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
    Func<ConfigurationDocument, Task<ImmutableArray<DocumentFinding>>> validate,
    Func<OperatorCommand, OperatorCommand> restrict, Action<Message> warn)
{
    public async Task<ControlReply> RespondAsync(ControlCall call)
    {
        if (call.Request.Command is not { } given) return call.Fail("method command needs the field command");
        // Parsed here and not in the engine, so that client input cannot delay heartbeats.
        var (command, proposed, invalid) = await documents.ReadAsync(restrict(given), call.Cancellation);
        if (invalid is not null) return call.Refuse(invalid);
        var document = proposed?.Reading.Document;
        var findings = document is null ? [] : await validate(document);
        if (!command.Force && DocumentReplies.Refusal(findings) is { } refusal) return call.Refuse(refusal);
        if (await guard.RefuseAsync(command, document, call.Cancellation) is { } stop) return call.Refuse(stop);
        try
        {
            var response = await commands.SubmitAsync(
                command with { Actor = call.ActorOf(command.Actor) }, proposed, call.Cancellation);
            if (response.Rejection is null) DocumentReplies.Warn(findings, warn);
            return call.Reply with { Answer = response };
        }
        catch (TimeoutException)
        {
            return call.Fail(
                "the heartbeat loop did not respond, but the command may still run; see 'ha-agent status'");
        }
    }
}
