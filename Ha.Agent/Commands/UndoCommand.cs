using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent history</c> and <c>undo</c>.</summary>
internal static class UndoCommand
{
    public static int History(AgentPaths paths, bool asJson)
    {
        var changes = Read(paths);
        if (asJson)
            Console.Out.WriteLine(JsonSerializer.Serialize(changes, HaJson.Default.ImmutableArrayChangeRecord));
        else if (changes.IsEmpty) Console.Out.WriteLine("No user has made a change yet.");
        foreach (var change in asJson ? [] : changes)
        {
            Console.Out.WriteLine(Line(change));
            foreach (var detail in change.Details) Console.Out.WriteLine($"    {detail}");
        }

        return ExitCode.Done;
    }

    /// <param name="id">Null selects the latest change.</param>
    public static int Undo(AgentPaths paths, string? id, ApplyOptions options, bool asJson)
    {
        var change = Read(paths).FirstOrDefault(known => known.Id == (id ?? known.Id)) ?? throw new CommandException(
            id is null ? "there is no change to undo" : $"there is no change {id}; see 'ha-agent history'",
            ExitCode.Refused);
        if (!asJson) Console.Out.WriteLine($"Undo of {Line(change)}");
        var reply = Send(options);
        while (reply.Rejection?.Review is { } review && RiskPrompt.Ask(review, Console.Error) is { } given)
            reply = Send(options with { Confirmation = given });
        if (reply.Applied is { } result)
        {
            Console.Out.WriteLine(asJson ? JsonSerializer.Serialize(result, HaJson.Default.ApplyResult)
                : ApplianceCommand.Describe(result, options.DryRun));
            return ExitCode.Done;
        }

        var rejection = reply.Rejection ?? throw new RequestFailedException("the agent's response has no result");
        if (asJson) Console.Out.WriteLine(JsonSerializer.Serialize(rejection, HaJson.Default.ChangeRejection));
        foreach (var error in rejection.Errors) Console.Error.WriteLine($"error: {error.Detail}");
        throw new CommandException(rejection.Detail,
            rejection is { IsActive: true } or { Kind: ChangeRejectionKind.Unavailable }
                ? ExitCode.Failed : ExitCode.Refused);

        ControlReply Send(ApplyOptions sent) => ControlClient.Request(
            paths, new(ControlMethod.Appliance) { Appliance = new(Options: sent) { Undo = new(change.Id) } });
    }

    private static ImmutableArray<ChangeRecord> Read(AgentPaths paths) =>
        ControlClient.Request(paths, new(ControlMethod.Changes)).Changes
        ?? throw new RequestFailedException("the agent's response has no changes");

    private static string Line(ChangeRecord change) =>
        $"{change.Id}  {ValueText.LocalTime(change.At)}  {change.Summary}"
        + (change.Reason.Length > 0 ? $" ({change.Reason})" : "");
}
