using System.CommandLine;
using System.CommandLine.Help;
using Ha.Agent.Addresses.Providers;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Commands.Witness;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Safety.Arbiter;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary>The commands of <c>ha-agent</c> and their options (docs/reference/command-line.md).</summary>
internal static class CommandLine
{
    public static int Run(string[] arguments)
    {
        var parsed = Parse(arguments);
        if (parsed is not { Errors.Count: > 0, UnmatchedTokens: [], CommandResult.Command: { Action: null } family })
            return UsageErrors.InvokeOrReport(parsed, arguments, "ha-agent");
        Console.Error.Write(HelpPage.Of(family, all: false, TerminalText.Width()));
        return ExitCode.Usage;
    }

    // Taken for the help option, the path /h would stay unprotected, with exit code 0.
    internal static ParseResult Parse(params string[] arguments)
    {
        var root = Tree();
        if (arguments.Intersect(["set-path", "remove-path"]).Any())
            root.Options.OfType<HelpOption>().Single().Aliases.Remove("/h");
        return root.Parse(arguments, OptionValues.Syntax);
    }

    internal static RootCommand Tree()
    {
        var root = new RootCommand("Run and manage an HaAppliance high-availability cluster");
        root.Options.OfType<HelpOption>().Single().Action = new HelpPage();
        foreach (var option in GlobalOptions) root.Add(option);
        Command[] commands =
        [
            .. SetupVerbs.Build(), .. Running(), .. ReportVerbs.Build(), DoctorCommand.Build(),
            .. PlacementVerbs.Build(),
            .. FencingVerbs.Build(), WitnessVerbs.Build(), .. ConfigurationVerbs.Build(), .. NodeVerbs.Build(),
            ServiceVerbs.Build(), AccessListVerbs.Build(), CertificateVerbs.Build(), FileVerbs.Build(),
            .. BlockVerbs.Build(),
            .. ApplianceVerbs.Build(), .. BackupVerbs.Build(), UserVerbs.Build(), TokenVerbs.Build(),
            ReceiverVerbs.Build(), AlertSettingVerbs.Build(), NetworkVerbs.Build(), HelpPage.Build(root),
        ];
        foreach (var command in commands) root.Add(command);
        return root;
    }

    private static IEnumerable<Command> Running()
    {
        var foreground = Flag("--foreground", "Also log to stderr");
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
        yield return Verb("ocf", "Act as an OCF resource agent for another cluster manager",
            (_, line) => OcfCommand.Run(line.GetValue(words) ?? [], Console.Out, Console.Error), words);
        // Only the agent starts these two commands.
        var action = Required("ACTION", "read or assign");
        var driver = new Command(ProviderProgram.Verb, "Call a cloud provider for the agent") { action };
        driver.Hidden = true;
        driver.SetAction(line => ProviderProgram.Run(line.GetRequiredValue(action)));
        yield return driver;
        var arbiter = new Command(ArbiterClient.Verb, "Query the arbiter for the agent") { Hidden = true };
        arbiter.SetAction(static _ => ArbiterClient.Run(Console.Error));
        yield return arbiter;
        yield return Verb("version", "Print the version", static (_, _) =>
        {
            Console.Out.WriteLine($"ha-agent {typeof(CommandLine).Assembly.GetName().Version?.ToString(3)}");
            return ExitCode.Done;
        });
    }
}
