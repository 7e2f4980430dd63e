using System.CommandLine;
using System.CommandLine.Help;
using Ha.Agent.Arbiter;
using Ha.Agent.Control;
using Ha.Agent.Validation;

namespace Ha.Agent.Commands;

/// <summary>The commands of <c>ha-agent</c> and their options (docs/commands.md).</summary>
internal static partial class CommandLine
{
    private static readonly Option<string> ConfigDirectory = Directory(
        "--config-dir", AgentPaths.DefaultConfigDirectory, "Read ha.cf, authkeys and haresources from DIR");

    private static readonly Option<string> StateDirectory = Directory(
        "--state-dir", AgentPaths.DefaultStateDirectory,
        "Keep the cluster configuration, generation, UUID and journal in DIR");

    private static readonly Option<string> RuntimeDirectory = Directory(
        "--runtime-dir", AgentPaths.DefaultRuntimeDirectory, "Keep the control socket and the lock in DIR");

    private static readonly Option<string?> Node = new("--node")
    {
        Description = "Set this node's name in ha.cf. Default: the host name", Recursive = true, HelpName = "NAME",
    };

    private static readonly Option<bool> AsJson = new("--json") { Description = "Print JSON" };

    private static readonly Option<GroupSet> Kind = new("--kind")
    {
        Description = "Select groups relative to the node. Default: all", HelpName = "all|local|foreign|failback",
        CustomParser = static result => Set(result),
    };

    private static readonly Option<string> Reason = new("--reason")
    {
        Description = "Record a reason in the events", HelpName = "TEXT", DefaultValueFactory = static _ => "",
    };

    private static readonly Option<bool> Wait = new("--wait")
    {
        Description = "Wait until the operation ends, and print its steps",
    };

    private static readonly Option<int> Timeout = TimeoutOption(120);

    // Draining ends only when the last client has disconnected.
    private static readonly Option<int> EmptyTimeout = TimeoutOption(120 + VirtualIpNumbers.Drain.Preset);

    private static readonly Option<bool> Force = new("--force")
    {
        Description = "Proceed even if the service's configuration differs on the target node",
    };

    private static Option<int> TimeoutOption(int preset) => new("--timeout")
    {
        Description = "Stop waiting after this time; the operation continues", HelpName = "SECONDS",
        DefaultValueFactory = _ => preset,
    };

    public static int Run(string[] arguments)
    {
        var parsed = Tree().Parse(arguments);
        if (parsed.Errors.Count > 0) return UsageErrors.Report(parsed, Console.Error);

        var code = parsed.Invoke(new InvocationConfiguration
        {
            // The agent handles its own signals, and a crash must look like one.
            ProcessTerminationTimeout = null,
            EnableDefaultExceptionHandler = false,
        });
        if (parsed.Action is HelpAction) Console.Out.Write(CommandExamples.Help(parsed.CommandResult.Command));
        return code;
    }

    internal static RootCommand Tree()
    {
        var root = new RootCommand("Run and manage an HaAppliance high-availability cluster");
        foreach (var option in new Option[] { ConfigDirectory, StateDirectory, RuntimeDirectory, Node })
            root.Options.Add(option);
        Command[] commands =
        [
            .. SettingUp(), .. Running(), .. ReadOnlyCommands(), .. Acting(), .. Fencing(), .. Configuring(),
                .. Tending(),
            ServiceCommands(), CertificateCommands(), FileCommands(), .. Archiving(),
        ];
        foreach (var command in commands)
            root.Subcommands.Add(command);
        return root;
    }

    private static IEnumerable<Command> Running()
    {
        var foreground = new Option<bool>("--foreground") { Description = "Also log to stderr" };
        yield return Verb("run", "Run this node's agent until it receives SIGTERM",
            (paths, line) => RunCommand.Run(paths, line.GetValue(foreground)), foreground);
        yield return Verb("check-config", "Validate this node's configuration files and print all errors",
            static (paths, line) => CheckConfig.Run(
                new CheckConfigOptions
                {
                    ConfigDirectory = paths.ConfigDirectory, StateDirectory = paths.StateDirectory,
                    Node = paths.Node, Json = line.GetValue(AsJson),
                },
                Console.Out, Console.Error),
            AsJson);
        var words = new Argument<string[]>("TYPE ACTION") { Description = "vip or haproxy, then an OCF action" };
        var ocf = Verb("ocf", "Act as an OCF resource agent for another cluster manager",
            (_, line) => OcfCommand.Run(line.GetValue(words) ?? [], Console.Out, Console.Error));
        ocf.Arguments.Add(words);
        yield return ocf;
        // Only the agent starts this command.
        var arbiter = new Command(ArbiterClient.Verb, "Query the arbiter for the agent") { Hidden = true };
        arbiter.SetAction(static _ => ArbiterClient.Run(Console.Error));
        yield return arbiter;
        yield return Verb("version", "Print the version", static (_, _) =>
        {
            Console.Out.WriteLine($"ha-agent {typeof(CommandLine).Assembly.GetName().Version?.ToString(3)}");
            return ExitCode.Done;
        });
    }

    private static IEnumerable<Command> Acting()
    {
        AtLeast(Timeout, 1);
        AtLeast(EmptyTimeout, 1);
        // Shell completion needs the CLI spelling, not the enum's names.
        Kind.CompletionSources.Clear();
        Kind.CompletionSources.Add("all", "local", "foreign", "failback");
        var node = new Argument<string?>("NODE")
        {
            Description = "Node name. Default: this node", Arity = ArgumentArity.ZeroOrOne,
        };
        var group = new Argument<string>("GROUP") { Description = "Group ID, as shown by 'ha-agent status'" };
        var anyGroup = new Argument<string?>("GROUP")
        {
            Description = "Group ID. Default: all groups", Arity = ArgumentArity.ZeroOrOne,
        };
        var to = new Option<string>("--to")
        {
            Description = "Move the group to this node", HelpName = "NODE", Required = true,
        };

        yield return Switchover();
        var standby = Operation(
            "standby", "Put a node in standby, or move only some groups off it", CommandKind.Standby,
            (command, line) => command with
            {
                Node = line.GetValue(node), Set = line.GetValue(Kind), Force = line.GetValue(Force),
                Until = line.GetValue(For) is { } time ? DateTimeOffset.UtcNow + time : null,
            }, Kind, For, Force);
        standby.Arguments.Add(node);
        yield return standby;
        var online = Operation("online", "Take a node out of standby", CommandKind.Online,
            (command, line) => command with { Node = line.GetValue(node), Force = line.GetValue(Force) }, Force);
        online.Arguments.Add(node);
        yield return online;
        yield return Operation("takeover", "Move groups to this node", CommandKind.Takeover,
            static (command, line) => command with { Set = line.GetValue(Kind), Force = line.GetValue(Force) },
            Kind, Force);
        var move = Operation("move", "Move a group to a node", CommandKind.Move,
            (command, line) => command with
            {
                Group = line.GetValue(group), To = line.GetValue(to), Force = line.GetValue(Force),
            }, to, Force);
        move.Arguments.Add(group);
        yield return move;
        var cleanup = Operation("cleanup", "Clear a group's failures and probe its resources", CommandKind.Cleanup,
            (command, line) => command with { Group = line.GetValue(anyGroup) });
        cleanup.Arguments.Add(anyGroup);
        yield return cleanup;
        yield return Drill();
    }

    private static Command Switchover()
    {
        var group = new Argument<string?>("GROUP")
        {
            Description = "Group ID. Default: all groups on the active node", Arity = ArgumentArity.ZeroOrOne,
        };
        var from = new Option<string?>("--from")
        {
            Description = "Move the groups of this node. Default: the only node that runs groups", HelpName = "NODE",
        };
        var to = new Option<string?>("--to")
        {
            Description = "Move them to this node. Default: the first node that is ready", HelpName = "NODE",
        };
        return With(Verb("switchover", "Move the active services to another node and report the outcome",
            (paths, line) => SwitchoverCommand.Run(paths,
                new SwitchoverRequest(line.GetValue(group), line.GetValue(from)?.ToLowerInvariant(),
                    line.GetValue(to)?.ToLowerInvariant(), line.GetValue(Force), line.GetValue(Reason) ?? ""),
                TimeSpan.FromSeconds(line.GetValue(Timeout))),
            from, to, Force, Reason, Timeout), group);
    }

    private static Command Operation(string name, string description, CommandKind kind,
        Func<OperatorCommand, ParseResult, OperatorCommand> fill, params Option[] options) =>
        Verb(name, description, (paths, line) =>
        {
            var command = fill(OperatorCommands.New(kind) with { Reason = line.GetValue(Reason) ?? "" }, line);
            return OperatorCommands.Run(paths, command, Limit(line, kind));
        }, [.. options, Reason, Wait, kind == CommandKind.Standby ? EmptyTimeout : Timeout]);

    internal static Command Verb(
        string name, string description, Func<AgentPaths, ParseResult, int> run, params Option[] options)
    {
        var command = new Command(name, description);
        foreach (var option in options) command.Options.Add(option);
        command.SetAction(line =>
        {
            try
            {
                return run(Paths(line), line);
            }
            catch (NotRunningException e)
            {
                Console.Error.WriteLine($"ha-agent: {e.Message}");
                return ExitCode.NotRunning;
            }
            catch (CommandException e)
            {
                Console.Error.WriteLine($"ha-agent: {e.Message}");
                return e.Code;
            }
            catch (RequestFailedException e)
            {
                Console.Error.WriteLine($"ha-agent: {e.Message}");
                return ExitCode.Failed;
            }
        });
        return command;
    }

    private static AgentPaths Paths(ParseResult line) => new(line.GetValue(ConfigDirectory)!,
        line.GetValue(StateDirectory)!, line.GetValue(RuntimeDirectory)!, line.GetValue(Node)?.ToLowerInvariant());

    private static Option<string> Directory(string name, string preset, string description) => new(name)
    {
        Description = description, HelpName = "DIR", Recursive = true, DefaultValueFactory = _ => preset,
    };

    private static void AtLeast(Option<int> option, int least) => option.Validators.Add(result =>
    {
        if (result.Tokens.Count == 1 && int.TryParse(result.Tokens[0].Value, out var value) && value < least)
            result.AddError($"{option.Name} {value} is less than the minimum of {least}.");
    });

    private static GroupSet Set(System.CommandLine.Parsing.ArgumentResult result)
    {
        switch (result.Tokens)
        {
            case []:
            case [{ Value: "all" }]:
                return GroupSet.All;
            case [{ Value: "local" }]:
                return GroupSet.Local;
            case [{ Value: "foreign" }]:
                return GroupSet.Foreign;
            case [{ Value: "failback" }]:
                return GroupSet.Failback;
            default:
                result.AddError("--kind must be one of all, local, foreign, failback.");
                return GroupSet.All;
        }
    }
}
