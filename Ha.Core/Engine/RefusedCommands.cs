using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine;

/// <summary>
/// Records rejected commands as events. Beyond a few per minute they are only counted, so that a retrying client cannot
/// flood the journal or the network.
/// </summary>
internal sealed class RefusedCommands(EngineOptions options, EngineStep step, EventLog events)
{
    private const int MaxEventsPerPeriod = 10;
    private const int MaxPartLength = 256;
    private static readonly TimeSpan Period = TimeSpan.FromMinutes(1);

    private MonotonicTime countedSince;
    private int reported;
    private int suppressed;

    public void Report(OperatorCommand command, CommandRejection rejection)
    {
        if (reported == 0 || step.At - countedSince >= Period)
        {
            countedSince = step.At;
            reported = 0;
        }

        if (reported == MaxEventsPerPeriod)
        {
            suppressed++;
            return;
        }

        reported++;
        // A rejected command is unvalidated: its fields may have any length and content.
        var (actor, reason, detail) = (Plain(command.Actor), Plain(command.Reason), Plain(rejection.Detail));
        var isMalformed =
            rejection.Code == RejectionCode.Malformed || command is { Kind: CommandKind.SetServer, Server: null };
        var message = isMalformed
            ? IntentMessages.IntentMalformed(actor, command.Kind, reason, detail, suppressed)
            : IntentMessages.IntentRejected(actor, Plain(CommandText.Title(command)), reason, detail, suppressed);
        suppressed = 0;
        events.Warn(EventKind.CommandRefused, Plain(command.Group ?? command.Node ?? options.LocalNode), message);
    }

    private static string Plain(string text)
    {
        var clean = OneLine.Of(text);
        return clean.Length <= MaxPartLength ? clean : string.Concat(clean.AsSpan(0, MaxPartLength), " ...");
    }
}
