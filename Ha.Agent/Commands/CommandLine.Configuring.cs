using System.CommandLine;

namespace Ha.Agent.Commands;

internal static partial class CommandLine
{
    private static IEnumerable<Command> Configuring()
    {
        var state = new Argument<string>("on|off") { Description = "New state of maintenance mode" };
        state.AcceptOnlyFromAmong("on", "off");
        var maintenance = Operation("maintenance",
            "Suspend or resume all starts, stops and monitors in the cluster", CommandKind.Maintenance,
            (command, line) => command with
            {
                Enabled = line.GetRequiredValue(state) == "on",
                Until = line.GetValue(For) is { } time ? DateTimeOffset.UtcNow + time : null,
            }, For);
        maintenance.Arguments.Add(state);
        yield return maintenance;

        var config = new Command("config", "Show, validate or change the cluster configuration");
        foreach (var verb in ConfigurationQueries().Concat(ChangingConfiguration())) config.Subcommands.Add(verb);
        yield return config;
    }

    private static IEnumerable<Command> ConfigurationQueries()
    {
        var version = new Option<string?>("--version")
        {
            Description = "Print this version. Default: the active one", HelpName = "VERSION",
        };
        yield return Verb("show", "Print this node's active cluster configuration",
            (paths, line) => ConfigurationCommands.Show(paths, line.GetValue(version), line.GetValue(AsJson)),
            version, AsJson);
        yield return Verb("history", "List stored versions, newest first, with time, user and reason",
            static (paths, line) => ConfigurationCommands.History(paths, line.GetValue(AsJson)), AsJson);
        var from = new Argument<string>("A") { Description = "Version, for example 3.0" };
        var to = new Argument<string?>("B")
        {
            Description = "Other version. Default: the active one", Arity = ArgumentArity.ZeroOrOne,
        };
        var diff = Verb("diff", "Compare two versions",
            (paths, line) => ConfigurationCommands.Diff(
                paths, line.GetRequiredValue(from), line.GetValue(to), line.GetValue(AsJson)),
            AsJson);
        diff.Arguments.Add(from);
        diff.Arguments.Add(to);
        yield return diff;
    }

    private static IEnumerable<Command> ChangingConfiguration()
    {
        var file = new Argument<string>("FILE") { Description = "Cluster configuration in JSON" };
        var check = Verb("check", "Validate a file and check its prerequisites on all nodes",
            (paths, line) => ConfigurationCommands.Check(
                paths, line.GetRequiredValue(file), line.GetValue(AsJson), Console.Out, Console.Error),
            AsJson);
        check.Arguments.Add(file);
        yield return check;

        var expected = new Option<string?>("--expect")
        {
            Description = "Require this to be the active version. Default: the file's version",
            HelpName = "VERSION",
        };
        var force = new Option<bool>("--force")
        {
            Description = "Proceed even if an agent rejects a parameter or running groups would stop",
        };
        var set = Verb("set", "Replace the cluster configuration with a file",
            (paths, line) => ConfigurationCommands.Set(paths, line.GetRequiredValue(file), line.GetValue(expected),
                line.GetValue(Reason) ?? "", line.GetValue(force), Limit(line)),
            expected, force, Reason, Wait, Timeout);
        set.Arguments.Add(file);
        yield return set;
        yield return Verb("edit",
            "Edit the cluster configuration, preview the effect, and apply it on confirmation",
            (paths, line) => new ConfigurationEdit(Console.In, Console.Out, Console.Error).Run(
                paths, line.GetValue(Reason) ?? "", line.GetValue(force), Limit(line)),
            force, Reason, Wait, Timeout);

        var version = new Argument<string>("VERSION") { Description = "Version to restore, for example 3.0" };
        var rollBack = Operation("rollback", "Restore an earlier version as a new version", CommandKind.RollBack,
            (command, line) => command with
            {
                ToVersion = line.GetRequiredValue(version), Force = line.GetValue(force),
            });
        rollBack.Arguments.Add(version);
        rollBack.Options.Add(force);
        yield return rollBack;
    }

    private static TimeSpan? Limit(ParseResult line, CommandKind? kind = null) => !line.GetValue(Wait) ? null
        : TimeSpan.FromSeconds(line.GetValue(kind == CommandKind.Standby ? EmptyTimeout : Timeout));
}
