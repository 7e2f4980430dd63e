using System.CommandLine;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

internal static class SimulateVerb
{
    private static readonly Option<string[]> FailNode =
        Many("--fail-node", "NODE", "Simulate a node failure; repeatable");

    private static readonly Option<string[]> FailResource = Many("--fail-resource", "ID[@NODE]",
        "Simulate one monitor that finds the resource not running; repeatable");

    private static readonly Option<bool> FailWitness = Flag("--fail-witness", "Simulate a failure of the witness");

    private static readonly Option<bool> FailLink =
        Flag("--fail-link", "Simulate lost heartbeats between the two nodes, while clients reach both");

    private static readonly Option<string[]> Standby =
        Many("--standby", "NODE", "Simulate putting a node in standby; repeatable");

    private static readonly Option<string[]> Online =
        Many("--online", "NODE", "Simulate taking a node out of standby; repeatable");

    private static readonly Option<string?> Configuration = Valued("--config", "FILE",
        "Simulate applying this cluster configuration");

    private static readonly Option<string?> State = Valued("--state", "FILE",
        "Start from a file written by --save-state; needs no agent");

    private static readonly Option<string?> SaveState = Valued("--save-state", "FILE",
        "Save the initial state to a file");

    private static readonly Option<bool> Scores = Flag("--scores", "Explain the score of every resource on every node");

    private static readonly Option<string?> Cib = Valued("--cib", "FILE",
        "Plan for a Pacemaker CIB with status (from cibadmin --query); excludes other options");

    public static Command Build()
    {
        Option[] assumptions =
        [
            FailNode, FailResource, FailWitness, FailLink, Standby, Online, Configuration, State, SaveState, AsJson,
            Scores,
        ];
        var command = MaskedIdWriter.Report("simulate",
            "Predict and explain the response to a failure or change; change nothing",
            static (paths, line) => line.GetValue(Cib) is { } cib
                ? SimulateCib.Run(cib, DateTimeOffset.UtcNow, Console.Out, Console.Error)
                : new SimulateCommand(Options(line), Console.Out, Console.Error).Run(paths),
            [.. assumptions, Cib]);
        command.Validators.Add(result =>
        {
            if (result.GetResult(Cib) is not null && assumptions.FirstOrDefault(option =>
                result.GetResult(option) is { Implicit: false }) is { } other)
                result.AddError($"--cib cannot be combined with {other.Name}: a CIB contains its own state.");
        });
        return command;
    }

    private static SimulateOptions Options(ParseResult line) => new()
    {
        Scenario = new()
        {
            FailNodes = Nodes(line, FailNode), FailResources = [.. line.GetValue(FailResource) ?? []],
            FailWitness = line.GetValue(FailWitness), FailLink = line.GetValue(FailLink),
            Standby = Nodes(line, Standby), Online = Nodes(line, Online),
        },
        Configuration = line.GetValue(Configuration),
        State = line.GetValue(State),
        SaveState = line.GetValue(SaveState),
        WithSecrets = line.GetValue(WithSecrets),
        Json = line.GetValue(AsJson),
        Scores = line.GetValue(Scores),
    };

    private static ImmutableArray<string> Nodes(ParseResult line, Option<string[]> option) =>
        [.. (line.GetValue(option) ?? []).Select(static node => node.ToLowerInvariant())];
}
