using System.CommandLine;
using static Ha.Agent.Commands.MaskedIdWriter;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

internal static class ReportVerbs
{
    public static IEnumerable<Command> Build()
    {
        var verbose = Flag("--verbose", "Also show links, placement reasons, the guarantee and configuration warnings");
        yield return Report("status", "Show cluster health, nodes, resources and active problems",
            (paths, line) => ReportCommands.Status(paths, line.GetValue(AsJson), line.GetValue(verbose)),
            verbose, AsJson);
        yield return Incidents();
        yield return Verb("nodes", "Show the nodes and their links",
            static (paths, line) => ReportCommands.Nodes(paths, line.GetValue(AsJson)), AsJson);
        yield return Report("resources", "Show the resource groups",
            static (paths, line) => ReportCommands.Resources(paths, line.GetValue(AsJson)), AsJson);
        yield return Results();
        yield return HaproxyVerbs.Build();
        yield return Verb("checks", "Show the result of each health check on each node",
            static (paths, line) => ReportCommands.Checks(paths, line.GetValue(AsJson)), AsJson);
        yield return Verb("jitter", "Show heartbeat jitter and whether the deadtime is long enough",
            static (paths, line) => JitterCommand.Run(paths, line.GetValue(AsJson)), AsJson);
        yield return Probe();
        yield return SimulateVerb.Build();
        yield return Import();
        var follow = Flag("--follow", "Keep printing new events");
        var limit = Integer("--limit", "N", "Print the newest N events; folded repeats count as one", 50, min: 0);
        yield return Agents();
        var everything = Flag("--verbose", "Also show routine events, such as monitor results, and every repeat");
        yield return Report("events", "Show recent events, oldest first",
            (paths, line) => new EventsCommand(line.GetValue(AsJson), line.GetValue(everything))
                .Run(paths, line.GetValue(follow), line.GetValue(limit)),
            follow, limit, everything, AsJson);
    }

    private static Command Incidents()
    {
        var id = Optional("ID", "Show this incident in detail. Default: list the incidents");
        var all = Flag("--all", "Also list switchovers");
        var service = Valued("--service", "NAME", "List only the incidents that concern this service");
        return Report("incidents", "Show open and recent incidents, with their outages and problems",
            (paths, line) => line.GetValue(id) is { } wanted
                ? IncidentsCommand.Show(paths, wanted, line.GetValue(AsJson))
                : IncidentsCommand.List(paths, line.GetValue(all), line.GetValue(service), line.GetValue(AsJson)),
            all, service, AsJson, id);
    }

    private static Command Results()
    {
        var resource = Optional("RESOURCE", "Resource ID. Default: the last result of each resource");
        return Report("results", "Show the results of recent resource operations on this node",
            (paths, line) => ResultsCommand.Run(paths, line.GetValue(resource), line.GetValue(AsJson)), AsJson,
            resource);
    }

    private static Command Agents()
    {
        var type = Optional("TYPE", "ocf:PROVIDER:TYPE. Default: list all agents");
        var set = Many("--set", "NAME=VALUE", "Validate a parameter with the agent; repeatable");
        return Verb("agents", "List this node's OCF resource agents, or show an agent's parameters",
            (paths, line) => AgentsCommand.Run(paths, line.GetValue(type), line.GetValue(set)!, line.GetValue(AsJson),
                Console.Out, Console.Error),
            set, AsJson, type);
    }

    // Called by the agent itself (HttpCheck); useful to try a URL by hand as well.
    private static Command Probe()
    {
        var set = Many("--set", "NAME=VALUE", "Set a check parameter; repeatable");
        var within = Integer("--within", "MS", "Time out after this many milliseconds", 2000, min: 1);
        return Verb("look", "Run an HTTP or HTTPS health check once", (_, line) =>
            ProbeCommand.Run(line.GetValue(set)!, TimeSpan.FromMilliseconds(line.GetValue(within)), Console.Out,
                Console.Error), set, within);
    }

    private static Command Import()
    {
        var cib = Valued("--cib", "FILE", "Read this Pacemaker CIB (from cibadmin --query)");
        var keepalived = Many("--keepalived", "FILE", "Read this keepalived.conf; repeat it for each further node");
        var nodes = Valued("--nodes", "NAME,NAME",
            "With --keepalived: name the nodes, in the order of the files. Default: node1,node2");
        var target = Valued("--output", "FILE", "Write the result to this new file. Default: stdout");
        var force = Flag("--force", "Proceed even if services would lose a safeguard for their data");
        var npm = new ImportNpm();
        var import = Verb("import", "Convert keepalived, Pacemaker or Nginx Proxy Manager, with a report",
            (paths, line) => line.GetValue(npm.Folder) is not null
                ? npm.Run(paths, line, line.GetValue(target)!, Console.Out, Console.Error)
                : line.GetValue(cib) is { } file
                ? ImportCib.Run(paths, file, line.GetValue(target), line.GetValue(force), Console.Out, Console.Error)
                : ImportKeepalived.Run(line.GetValue(keepalived)!,
                    line.GetValue(nodes)?.ToLowerInvariant().Split(',', StringSplitOptions.TrimEntries) ?? [],
                    line.GetValue(target), Console.Out, Console.Error),
            keepalived, nodes, cib, npm.Folder, npm.Addresses, npm.Servers, npm.Upload, target, force);
        import.Validators.Add(result =>
        {
            if (!IsGiven(result, cib) && !IsGiven(result, keepalived) && !IsGiven(result, npm.Folder))
                result.AddError("--keepalived, --cib or --npm is required.");
            Excludes(result, npm.Folder, cib, keepalived, nodes, force);
            Requires(result, npm.Folder, target);
            Requires(result, npm.Addresses, npm.Folder);
            Requires(result, npm.Servers, npm.Folder);
            Excludes(result, cib, keepalived, nodes);
        });
        return import;
    }
}
