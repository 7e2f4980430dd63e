using System.CommandLine;
using System.CommandLine.Completions;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Commands;
using Ha.Core.Contracts;
using Ha.Tests;

namespace Ha.Agent.Tests;

/// <summary>Everything that ha-agent offered in a release is still there.</summary>
public sealed class ReleasedInterfaceTests
{
    [Fact]
    public void CommandLine_KeepsItsCommandsFlagsAndValues() =>
        ReleasedInterface.AssertKept("ha-agent", OfCommand(CommandLine.Tree(), "ha-agent", []));

    [Fact]
    public async Task JsonOutput_KeepsItsFieldsAndEnumValues()
    {
        (string Command, JsonTypeInfo Type)[] outputs =
        [
            ("agents", AgentsJson.Default.ImmutableArrayString),
            ("agents TYPE", AgentsJson.Default.AgentMetaData),
            ("check-config", CheckConfigJson.Default.CheckConfigReport),
            ("checks", HaJson.Default.ImmutableArrayCheckSnapshot),
            ("config diff", HaJson.Default.ImmutableArrayConfigurationDifference),
            ("config show", HaJson.Default.ConfigurationView),
            ("drill", HaJson.Default.DrillReport),
            ("events", HaJson.Default.JournalEntry),
            ("fence --status", HaJson.Default.ImmutableArrayFenceDeviceState),
            ("haproxy", HaJson.Default.HaproxyOverview),
            ("jitter", HaJson.Default.JitterReport),
            ("results", HaJson.Default.ImmutableArrayResourceResults),
            ("status", HaJson.Default.ClusterSnapshot),
        ];
        await using var agent = new ControlFixture();
        var simulation = JsonNode.Parse(AgentProgram.Run(agent, "simulate", "--json", "--fail-node", "s1").Output);

        ReleasedInterface.AssertKept("ha-agent-json",
        [
            .. outputs.SelectMany(static output => JsonShape.OfType(output.Type, $"{output.Command} $")),
            .. JsonShape.OfSample(simulation, "simulate $"),
        ]);
    }

    // Hidden names and aliases count, because a script that uses them works.
    private static List<string> OfCommand(Command command, string path, Option[] inherited)
    {
        Option[] options = [.. inherited, .. command.Options];
        return
        [
            path,
            .. options.SelectMany(option => option.Aliases.Append(option.Name)
                .SelectMany(name => OfValue($"{path} {name}", option, option.Arity, option.Required))),
            .. command.Arguments.SelectMany((argument, index) => OfValue(
                $"{path} ${index + 1}", argument, argument.Arity, argument.Arity.MinimumNumberOfValues > 0)),
            .. command.Subcommands.SelectMany(inner => inner.Aliases.Append(inner.Name).SelectMany(name =>
                OfCommand(inner, $"{path} {name}", [.. options.Where(static option => option.Recursive)]))),
        ];
    }

    private static IEnumerable<string> OfValue(string path, Symbol symbol, ArgumentArity arity, bool isRequired)
    {
        var isSwitch = symbol is Option && arity.MinimumNumberOfValues == 0;
        var usage = isSwitch ? path : $"{path} VALUE";
        yield return usage;
        if (!isRequired) yield return $"{usage} optional";
        if (isSwitch) yield break;
        if (arity.MaximumNumberOfValues > 1) yield return $"{usage} repeatable";
        foreach (var choice in symbol.GetCompletions(CompletionContext.Empty)) yield return $"{path} = {choice.Label}";
    }
}
