using System.CommandLine;

namespace Ha.Agent.Commands;

internal static partial class CommandLine
{
    private static IEnumerable<Command> ReadOnlyCommands()
    {
        var verbose = Flag("--verbose", "Also show links, placement reasons, the guarantee and configuration warnings");
        yield return Verb("status", "Show cluster health, nodes, resources and active problems",
            (paths, line) => ReportCommands.Status(paths, line.GetValue(AsJson), line.GetValue(verbose)),
            verbose, AsJson);
        yield return Incidents();
        yield return Verb("nodes", "Show the nodes and their links",
            static (paths, line) => ReportCommands.Nodes(paths, line.GetValue(AsJson)), AsJson);
        yield return Verb("resources", "Show the resource groups",
            static (paths, line) => ReportCommands.Resources(paths, line.GetValue(AsJson)), AsJson);
        yield return Results();
        yield return Haproxy();
        yield return Verb("checks", "Show the result of each health check on each node",
            static (paths, line) => ReportCommands.Checks(paths, line.GetValue(AsJson)), AsJson);
        yield return Verb("jitter", "Show heartbeat jitter and whether the deadtime is long enough",
            static (paths, line) => JitterCommand.Run(paths, line.GetValue(AsJson)), AsJson);
        yield return Look();
        yield return SimulateVerb.Make();
        yield return Import();
        var follow = new Option<bool>("--follow") { Description = "Keep printing new events" };
        var limit = new Option<int>("--limit")
        {
            Description = "Print the newest N events; folded repeats count as one", HelpName = "N",
            DefaultValueFactory = static _ => 50,
        };
        AtLeast(limit, 0);
        yield return Agents();
        var everything = Flag("--verbose", "Also show routine events, such as monitor results, and every repeat");
        yield return Verb("events", "Show recent events, oldest first",
            (paths, line) => new EventsCommand(line.GetValue(AsJson), line.GetValue(everything))
                .Run(paths, line.GetValue(follow), line.GetValue(limit)),
            follow, limit, everything, AsJson);
    }

    private static Command Incidents()
    {
        var id = new Argument<string?>("ID")
        {
            Description = "Show this incident in detail. Default: list the incidents", Arity = ArgumentArity.ZeroOrOne,
        };
        var all = Flag("--all", "Also list switchovers");
        return With(Verb("incidents", "Show open and recent incidents, with their outages and problems",
            (paths, line) => line.GetValue(id) is { } wanted
                ? IncidentsCommand.Show(paths, wanted, line.GetValue(AsJson))
                : IncidentsCommand.List(paths, line.GetValue(all), line.GetValue(AsJson)),
            all, AsJson), id);
    }

    private static Command Results()
    {
        var resource = new Argument<string?>("RESOURCE")
        {
            Description = "Resource ID. Default: the last result of each resource", Arity = ArgumentArity.ZeroOrOne,
        };
        var command = Verb("results", "Show the results of recent resource operations on this node",
            (paths, line) => ResultsCommand.Run(paths, line.GetValue(resource), line.GetValue(AsJson)), AsJson);
        command.Arguments.Add(resource);
        return command;
    }

    private static Command Agents()
    {
        var type = new Argument<string?>("TYPE")
        {
            Description = "ocf:PROVIDER:TYPE. Default: list all agents", Arity = ArgumentArity.ZeroOrOne,
        };
        var set = new Option<string[]>("--set")
        {
            Description = "Validate a parameter with the agent; repeatable", HelpName = "NAME=VALUE",
            DefaultValueFactory = static _ => [],
        };
        var command = Verb("agents", "List this node's OCF resource agents, or show an agent's parameters",
            (paths, line) => AgentsCommand.Run(paths, line.GetValue(type), line.GetValue(set)!, line.GetValue(AsJson),
                Console.Out, Console.Error),
            set, AsJson);
        command.Arguments.Add(type);
        return command;
    }

    // Called by the agent itself (HttpCheck); useful to try a URL by hand as well.
    private static Command Look()
    {
        var set = new Option<string[]>("--set")
        {
            Description = "Set a check parameter; repeatable", HelpName = "NAME=VALUE",
            DefaultValueFactory = static _ => [],
        };
        var within = new Option<int>("--within")
        {
            Description = "Time out after this many milliseconds", HelpName = "MS",
            DefaultValueFactory = static _ => 2000,
        };
        AtLeast(within, 1);
        return Verb("look", "Run an HTTP or HTTPS health check once", (_, line) =>
            ProbeCommand.Run(line.GetValue(set)!, TimeSpan.FromMilliseconds(line.GetValue(within)), Console.Out,
                Console.Error), set, within);
    }

    private static Command Import()
    {
        var cib = new Option<string>("--cib")
        {
            Description = "Read this Pacemaker CIB (from cibadmin --query)", HelpName = "FILE",
        };
        var keepalived = Many("--keepalived", "FILE", "Read this keepalived.conf; repeat it for each further node");
        var nodes = new Option<string?>("--nodes")
        {
            Description = "With --keepalived: name the nodes, in the order of the files. Default: node1,node2",
            HelpName = "NAME,NAME",
        };
        var target = new Option<string?>("--output")
        {
            Description = "Write the result to this new file. Default: stdout", HelpName = "FILE",
        };
        var force = new Option<bool>("--force")
        {
            Description = "Proceed even if services would lose a safeguard for their data",
        };
        var import = Verb("import", "Convert keepalived.conf or a Pacemaker CIB and report on each line; apply nothing",
            (paths, line) => line.GetValue(cib) is { } file
                ? ImportCib.Run(paths, file, line.GetValue(target), line.GetValue(force), Console.Out, Console.Error)
                : ImportKeepalived.Run(line.GetValue(keepalived)!,
                    line.GetValue(nodes)?.ToLowerInvariant().Split(',', StringSplitOptions.TrimEntries) ?? [],
                    line.GetValue(target), Console.Out, Console.Error),
            keepalived, nodes, cib, target, force);
        import.Validators.Add(result =>
        {
            if (!IsGiven(result, cib) && !IsGiven(result, keepalived))
                result.AddError("--keepalived or --cib is required.");
            Excludes(result, cib, keepalived, nodes);
        });
        return import;
    }
}
