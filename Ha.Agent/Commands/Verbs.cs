using System.CommandLine;
using System.CommandLine.Parsing;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Primitives;
using static Ha.Agent.Commands.Symbols;

namespace Ha.Agent.Commands;

/// <summary>The options that several commands share, and the frame in which every command runs.</summary>
internal static class Verbs
{
    public static readonly Option<bool> AsJson = Flag("--json", "Print JSON");

    public static readonly Option<string> Reason = new("--reason")
    {
        Description = "Record a reason in the events", HelpName = "TEXT", DefaultValueFactory = static _ => "",
    };

    public static readonly Option<bool> NoWait =
        Flag("--no-wait", "Return when the cluster has accepted the change, without its outcome");

    /// <summary>States the default.</summary>
    public static readonly Option<bool> Wait = new("--wait") { Hidden = true };

    public static readonly Option<int> WaitTimeout =
        Integer("--timeout", "SECONDS", "Stop waiting after this time; the operation continues", 120, min: 1);

    public static readonly Option<TimeSpan?> For = new("--for")
    {
        Description = "Revert after this time, such as 10m (s, m, h, d). Default: never", HelpName = "TIME",
        CustomParser = static result => Time(result),
    };

    public static readonly Option<bool> WithSecrets =
        Flag("--secrets", "Show all values. Default: *** for each that is not known to be safe");

    public static readonly Option<bool> DryRun =
        Flag("--dry-run", "Validate and rehearse the change, and print its effect; clients see nothing");

    public static readonly Option<bool> Generated =
        Flag("--generated", "With --dry-run, also print the service's whole generated configuration");

    public static readonly Option<bool> Yes =
        Flag("--yes", "Confirm a change that lets more people in. Default: ask on a terminal, or else reject it");

    private static readonly Option<bool> SkipRehearsal = Flag("--force", "Proceed even if a site would get worse");

    // Draining ends only when the last client has disconnected.
    private static readonly Option<int> DrainTimeout =
        Integer(WaitTimeout.Name, "SECONDS", WaitTimeout.Description!, 120 + VirtualIpNumbers.Drain.Preset, min: 1);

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

    public static Option[] GlobalOptions => [ConfigDirectory, StateDirectory, RuntimeDirectory, Node];

    public static Option[] ChangeOptions => [Reason, NoWait, Wait, WaitTimeout];

    public static Option[] RolloutOptions => [SkipRehearsal, .. ChangeOptions, AsJson];

    /// <summary>Those of a change of services or access lists.</summary>
    public static Option[] ServiceChangeOptions => [DryRun, Generated, Yes, .. RolloutOptions];

    public static Command Verb(
        string name, string description, Func<AgentPaths, ParseResult, int> run, params Symbol[] symbols)
    {
        var command = Family(name, description, symbols);
        command.Validators.Add(static result => Excludes(result, NoWait, Wait));
        if (symbols.Contains(Generated)) command.Validators.Add(static result => Requires(result, Generated, DryRun));
        command.SetAction(line =>
        {
            try
            {
                return run(Paths(line), line);
            }
            catch (Exception e) when (e is NotRunningException or CommandException or RequestFailedException)
            {
                var readsFile = command.Options.Any(option =>
                    option.Name == "--file" && line.GetResult(option) is { Implicit: false });
                Console.Error.WriteLine($"ha-agent: {Explain(e, Paths(line), readsFile ? [] : command.Options)}");
                return e is NotRunningException ? ExitCode.NotRunning
                    : (e as CommandException)?.Code ?? ExitCode.Failed;
            }
        });
        return command;
    }

    /// <summary>The message of a failure, in the terms of the command that was typed.</summary>
    public static string Explain(Exception failure, AgentPaths paths, IList<Option> options) => failure switch
    {
        CommandException { Rejection: { } rejection } => RejectionText.Of(rejection, options),
        NotRunningException when paths.RuntimeDirectory == AgentPaths.DefaultRuntimeDirectory
            && Path.Join(paths.ConfigDirectory, "ha.cf") is var file && !File.Exists(file) =>
            $"this host belongs to no cluster ({file} does not exist); run 'ha-agent setup'",
        _ => failure.Message,
    };

    public static Command Operation(string name, string description, CommandKind kind,
        Func<OperatorCommand, ParseResult, OperatorCommand> fill, params Symbol[] symbols) =>
        Verb(name, description, (paths, line) =>
        {
            var command = fill(OperatorCommands.New(kind) with { Reason = line.GetValue(Reason) ?? "" }, line);
            return OperatorCommands.Run(paths, command, Limit(line, kind), Confirmed(line));
        }, [.. symbols, Reason, NoWait, Wait, kind == CommandKind.Standby ? DrainTimeout : WaitTimeout]);

    /// <summary>How long to wait for the outcome; null: not at all.</summary>
    public static TimeSpan? Limit(ParseResult line, CommandKind? kind = null) => line.GetValue(NoWait) ? null
        : TimeSpan.FromSeconds(line.GetValue(kind == CommandKind.Standby ? DrainTimeout : WaitTimeout));

    public static Confirmation? Confirmed(ParseResult line) => line.GetValue(Yes) ? new() : null;

    public static RolloutClient Client(AgentPaths paths, ParseResult line) =>
        new(paths.RuntimeDirectory, Console.Out, Console.Error)
        {
            Reason = line.GetValue(Reason) is { Length: > 0 } reason ? reason : null, Wait = !line.GetValue(NoWait),
            Timeout = TimeSpan.FromSeconds(line.GetValue(WaitTimeout)), Json = line.GetValue(AsJson),
            WithSecrets = line.GetValue(WithSecrets), Confirmation = Confirmed(line),
            Force = line.GetValue(SkipRehearsal), ShowsGenerated = line.GetValue(Generated),
        };

    private static AgentPaths Paths(ParseResult line) => new(line.GetValue(ConfigDirectory)!,
        line.GetValue(StateDirectory)!, line.GetValue(RuntimeDirectory)!, line.GetValue(Node)?.ToLowerInvariant());

    private static Option<string> Directory(string name, string preset, string description) => new(name)
    {
        Description = description, HelpName = "DIR", Recursive = true, DefaultValueFactory = _ => preset,
    };

    private static TimeSpan? Time(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        var digits = text.TakeWhile(char.IsAsciiDigit).Count();
        if (Unsigned.TryParse(text.AsSpan(0, digits), out int number)
            && number > 0)
        {
            switch (text[digits..])
            {
                case "s": return TimeSpan.FromSeconds(number);
                case "m" or "min": return TimeSpan.FromMinutes(number);
                case "h": return TimeSpan.FromHours(number);
                case "d" when number <= 3650: return TimeSpan.FromDays(number);
            }
        }

        result.AddError($"'{text}' is not a duration: use a whole number with s, m, h or d, for example 10m.");
        return null;
    }
}
