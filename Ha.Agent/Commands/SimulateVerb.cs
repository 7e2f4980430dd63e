using System.CommandLine;

namespace Ha.Agent.Commands;

internal static class SimulateVerb
{
    private static readonly Option<string[]> FailNode = Many("--fail-node", "NODE", "Simulate a node failure");

    private static readonly Option<string[]> FailResource = Many("--fail-resource", "ID[@NODE]",
        "Simulate one monitor that finds the resource not running");

    private static readonly Option<string[]> Standby =
        Many("--standby", "NODE", "Simulate putting a node in standby");

    private static readonly Option<string[]> Online =
        Many("--online", "NODE", "Simulate taking a node out of standby");

    private static readonly Option<string?> Configuration = File("--config",
        "Simulate applying this cluster configuration");

    private static readonly Option<string?> State = File("--state",
        "Start from a file written by --save-state; needs no agent");

    private static readonly Option<string?> SaveState = File("--save-state",
        "Save the initial state to a file");

    private static readonly Option<bool> Json = new("--json") { Description = "Print JSON" };

    private static readonly Option<bool> Scores = new("--scores")
    {
        Description = "Explain the score of every resource on every node",
    };

    private static readonly Option<string?> Cib = File("--cib",
        "Plan for a Pacemaker CIB with status (from cibadmin --query); excludes other options");

    public static Command Make()
    {
        Option[] suppositions =
            [FailNode, FailResource, Standby, Online, Configuration, State, SaveState, Json, Scores];
        var command = CommandLine.Verb("simulate",
            "Predict and explain the response to a failure or change; change nothing",
            static (paths, line) => line.GetValue(Cib) is { } cib
                ? SimulateCib.Run(cib, DateTimeOffset.UtcNow, Console.Out, Console.Error)
                : new SimulateCommand(Options(line), Console.Out, Console.Error).Run(paths),
            [.. suppositions, Cib]);
        command.Validators.Add(result =>
        {
            if (result.GetResult(Cib) is not null && suppositions.FirstOrDefault(one =>
                result.GetResult(one) is { Implicit: false }) is { } other)
                result.AddError($"--cib cannot be combined with {other.Name}: a CIB contains its own state.");
        });
        return command;
    }

    private static SimulateOptions Options(ParseResult line) => new()
    {
        FailedNodes = [.. (line.GetValue(FailNode) ?? []).Select(static node => node.ToLowerInvariant())],
        FailedResources = [.. line.GetValue(FailResource) ?? []],
        Standby = [.. (line.GetValue(Standby) ?? []).Select(static node => node.ToLowerInvariant())],
        Online = [.. (line.GetValue(Online) ?? []).Select(static node => node.ToLowerInvariant())],
        Configuration = line.GetValue(Configuration),
        State = line.GetValue(State),
        SaveState = line.GetValue(SaveState),
        Json = line.GetValue(Json),
        Scores = line.GetValue(Scores),
    };

    private static Option<string[]> Many(string name, string value, string description) => new(name)
    {
        Description = description + "; repeatable", HelpName = value, DefaultValueFactory = static _ => [],
    };

    private static Option<string?> File(string name, string description) => new(name)
    {
        Description = description, HelpName = "FILE",
    };
}
