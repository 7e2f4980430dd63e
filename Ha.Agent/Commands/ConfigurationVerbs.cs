using System.CommandLine;
using Ha.Core.Configuration.Setup;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

internal static class ConfigurationVerbs
{
    public static IEnumerable<Command> Build()
    {
        var state = Required("on|off", "New state of maintenance mode");
        state.AcceptOnlyFromAmong("on", "off");
        yield return Operation("maintenance",
            "Suspend or resume all starts, stops and monitors in the cluster", CommandKind.Maintenance,
            (command, line) => command with
            {
                Enabled = line.GetRequiredValue(state) == "on",
                Until = DateTimeOffset.UtcNow + line.GetValue(For),
            }, For, state);

        yield return EarlyTakeover();
        yield return Family("config", "Show, validate or change the cluster configuration",
            [.. ConfigurationQueries(), .. ChangingConfiguration()]);
    }

    private static Command EarlyTakeover()
    {
        var state = Required("on|off", "New state of early takeover and of the stall tolerance");
        state.AcceptOnlyFromAmong("on", "off");
        var delay = Integer("--delay", "MILLISECONDS", "Take over after this silence",
            (int)EarlyTakeoverDefaults.Delay.TotalMilliseconds,
            min: (int)EarlyTakeoverDefaults.FastDelay.TotalMilliseconds);
        return Verb("early-takeover", "Move virtual IPs before the deadtime, and tolerate a stalled agent",
            (paths, line) => ConfigurationCommands.SetEarlyTakeover(paths,
                line.GetRequiredValue(state) == "on" ? TimeSpan.FromMilliseconds(line.GetValue(delay)) : null,
                line.GetValue(Reason) ?? "", Limit(line)),
            [delay, .. ChangeOptions, state]);
    }

    private static IEnumerable<Command> ConfigurationQueries()
    {
        var version = Valued("--version", "VERSION", "Print this version. Default: the active one");
        yield return Verb("show", "Print this node's active cluster configuration",
            (paths, line) => ConfigurationCommands.Show(
                paths, line.GetValue(version), line.GetValue(AsJson), line.GetValue(WithSecrets)),
            version, AsJson, WithSecrets);
        yield return Verb("history", "List stored versions, newest first, with time, user and reason",
            static (paths, line) => ConfigurationCommands.History(paths, line.GetValue(AsJson)), AsJson);
        var from = Required("A", "Version, for example 3.0");
        var to = Optional("B", "Other version. Default: the active one");
        yield return Verb("diff", "Compare two versions",
            (paths, line) => ConfigurationCommands.Diff(paths, line.GetRequiredValue(from), line.GetValue(to),
                line.GetValue(AsJson), line.GetValue(WithSecrets)),
            AsJson, WithSecrets, from, to);
        yield return Verb("conflicts", "Compare the versions of objects that nodes changed while out of contact",
            static (paths, line) =>
                ConfigurationCommands.Conflicts(paths, line.GetValue(AsJson), line.GetValue(WithSecrets)),
            AsJson, WithSecrets);
    }

    private static IEnumerable<Command> ChangingConfiguration()
    {
        var file = Required("FILE", "Cluster configuration in JSON");
        var force = Flag("--force", "Proceed even if an agent rejects a parameter or running groups would stop");
        var proposed = Optional("FILE", "Cluster configuration in JSON. Default: the active one");
        yield return Verb("check", "Validate a file on all nodes; fails if 'config set' would be rejected",
            (paths, line) => ConfigurationCommands.Check(paths, line.GetValue(proposed), line.GetValue(AsJson),
                Console.Out, Console.Error, line.GetValue(force)),
            AsJson, force, proposed);

        var expected = Valued("--expect", "VERSION",
            "Require this to be the active version. Default: the file's version");
        yield return Verb("set", "Replace the cluster configuration with a file",
            (paths, line) => ConfigurationCommands.Set(paths, line.GetRequiredValue(file), line.GetValue(expected),
                line.GetValue(Reason) ?? "", line.GetValue(force), Limit(line), Confirmed(line)),
            [expected, force, Yes, .. ChangeOptions, file]);
        yield return Verb("edit",
            "Edit the cluster configuration, preview the effect, and apply it on confirmation",
            (paths, line) => new ConfigurationEdit(Console.In, Console.Out, Console.Error, line.GetValue(WithSecrets))
                .Run(paths, line.GetValue(Reason) ?? "", line.GetValue(force), Limit(line), Confirmed(line)),
            [force, Yes, WithSecrets, .. ChangeOptions]);

        var kept = Required("NODE", "Node whose version to keep");
        var name = Optional("OBJECT", "Object to decide, for example services/shop. Default: all");
        yield return Operation("resolve", "End conflicts by keeping one node's version", CommandKind.Configure,
            (command, line) => command with
            {
                Resolves = new(line.GetRequiredValue(kept), line.GetValue(name)), Force = line.GetValue(force),
            }, force, Yes, kept, name);

        var version = Required("VERSION", "Version to restore, for example 3.0");
        var preview = Flag(DryRun.Name, "Print the changes and their risks; change nothing");
        yield return Verb("rollback", "Restore an earlier version as a new version", (paths, line) =>
        {
            var command = OperatorCommands.New(CommandKind.RollBack) with
            {
                ToVersion = line.GetRequiredValue(version), Force = line.GetValue(force),
                Reason = line.GetValue(Reason) ?? "",
            };
            return line.GetValue(preview) ? ConfigurationCommands.PreviewRollback(paths, command)
                : OperatorCommands.Run(paths, command, Limit(line), Confirmed(line));
        }, [force, Yes, preview, .. ChangeOptions, version]);
    }
}
