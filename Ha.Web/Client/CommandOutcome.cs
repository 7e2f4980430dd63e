namespace Ha.Web.Client;

public abstract record CommandOutcome
{
    private CommandOutcome()
    {
    }

    /// <summary>The command is in progress, and appears in the snapshots.</summary>
    public sealed record Accepted(CommandSnapshot Operation) : CommandOutcome;

    /// <summary>The command has completed or changed nothing, so there is no operation to follow.</summary>
    /// <param name="Response">The response body; null if empty.</param>
    public sealed record Done(JsonElement? Response) : CommandOutcome;

    /// <summary>The command was rejected, or no API was reachable.</summary>
    public sealed record Refused(ApiFault Fault) : CommandOutcome;
}
