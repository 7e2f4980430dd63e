using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Emulates Heartbeat's cl_status(1): its subcommands, options, output and exit codes.</summary>
internal sealed class ClStatus(AgentPaths paths)
{
    private const int Bad = 1;
    private const int WrongParameter = 2;
    private const int UnknownSubCommand = 11;

    private const string Usage = """
        Usage: cl_status <sub-command> [<options>] [<parameters>]

        Sub-commands:
        hbstatus [-v]                         whether the local agent is running; -v: also the nodes with their links
        listnodes [-p] [-n] [-v]              the nodes of the cluster; -p: ping nodes, -n: normal ones, -v: also links
        nodestatus <node-name>                active, dead, up or init
        nodetype <node-name>                  normal or ping
        listhblinks [-v] <node-name>          the heartbeat links to a node
        hblinkstatus <node-name> <link-name>  up or dead
        clientstatus <node-name> <client>     online or offline
        rscstatus                             none, local, foreign, all or transition
        parameter -p <name>                   a setting of ha.cf, for example deadtime

        -m, with any sub-command: human-readable output
        """;

    private bool human;
    private bool verbose;
    private bool ping;
    private bool normal;
    private ClusterSnapshot? cluster;

    private ClusterSnapshot Cluster
    {
        get
        {
            if (cluster is not null) return cluster;
            return cluster = ControlClient.ReadSnapshot(paths);
        }
    }

    public int Run(string[] arguments)
    {
        if (arguments.Length == 0) return Print(Usage);
        try
        {
            return Execute(arguments[0], Options(arguments));
        }
        catch (Exception e) when (e is NotRunningException or RequestFailedException)
        {
            if (arguments[0] == "hbstatus") Console.Out.WriteLine("Heartbeat is stopped on this machine.");
            else Console.Error.WriteLine($"cl_status: ERROR: {e.Message}");
            return Bad;
        }
    }

    // Options may be combined; -p takes a value only in `parameter -p NAME`.
    private string[] Options(string[] arguments)
    {
        var named = arguments[0] is "parameter" or "hbparameter";
        var rest = new List<string>();
        foreach (var argument in arguments.Skip(1))
        {
            if (argument.Length < 2 || argument[0] != '-' || !argument[1..].All("mvpn".Contains))
            {
                rest.Add(argument);
                continue;
            }

            human |= argument.Contains('m', StringComparison.Ordinal);
            verbose |= argument.Contains('v', StringComparison.Ordinal);
            normal |= argument.Contains('n', StringComparison.Ordinal);
            ping |= !named && argument.Contains('p', StringComparison.Ordinal);
        }

        return [.. rest];
    }

    private int Execute(string verb, string[] words)
    {
        switch (verb, words)
        {
            case ("hbstatus", []):
                _ = Cluster;
                Console.Out.WriteLine("Heartbeat is running on this machine.");
                if (!verbose) return ExitCode.Done;
                Console.Out.WriteLine($"version:\t{HaCfValues.Version}\nmanaged by:\t\"haresources\"\n");
                return ListNodes();
            case ("listnodes", []):
                return ListNodes();
            case ("nodestatus", [var name]):
                return OfNode(name, node =>
                    [human ? $"The cluster node {node.Name} is {node.HeartbeatStatus}" : node.HeartbeatStatus]);
            case ("nodetype", [var name]):
                var type = PingNodes().Contains(name) ? "ping" : "normal";
                return type == "ping" ? Print(TypeText(name, type)) : OfNode(name, node => [TypeText(node.Name, type)]);
            case ("listhblinks", [var name]):
                if (human) Console.Out.WriteLine("\tthis node has the following heartbeat links:");
                return OfNode(name, Links);
            case ("hblinkstatus", [var name, var link]):
                return OfNode(name, node => Status(node, link) is not { } status ? []
                    : [human ? $"The node {node.Name}'s heartbeat link {link} is {status}" : status]);
            case ("clientstatus", [var name, var client, ..]):
                // ipfail is built into the agent, and no other client can sign on.
                return OfNode(name, node =>
                    [node.State == NodeState.Online && client == "ipfail" ? "online" : "offline"]);
            case ("rscstatus", []):
                var held = ResourceWord(Cluster);
                return Print(human ? $"This node is holding {held} resources." : held);
            case ("parameter" or "hbparameter", [.., var name]):
                return Parameter(name);
            case ("hbstatus" or "listnodes" or "nodestatus" or "nodetype" or "listhblinks" or "hblinkstatus"
                or "clientstatus" or "rscstatus" or "parameter" or "hbparameter", _):
                Console.Error.WriteLine(Usage);
                return words.Length == 0 ? Bad : WrongParameter;
            default:
                Console.Error.WriteLine($"cl_status: ERROR: {verb}: invalid sub-command.");
                return UnknownSubCommand;
        }
    }

    private string TypeText(string node, string type) => human ? $"The node {node}'s type: {type}" : type;

    private int ListNodes()
    {
        if (human) Console.Out.WriteLine("The nodes are as follow:");
        if (!ping || normal)
        {
            foreach (var node in Cluster.Nodes)
            {
                Console.Out.WriteLine(verbose ? $"{node.Name}\t{node.HeartbeatStatus}\t(nodetype: normal)" : node.Name);
                foreach (var link in verbose ? Links(node) : []) Console.Out.WriteLine(link);
            }
        }

        foreach (var address in ping ? PingNodes() : []) Console.Out.WriteLine(address);
        return ExitCode.Done;
    }

    private List<string> PingNodes() => HaCfValues.Of(paths.ConfigDirectory, "ping")
        .SelectMany(static line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)).ToList();

    private int Parameter(string name)
    {
        if (name == "hbversion") return Print(HaCfValues.Version);
        var values = HaCfValues.Of(paths.ConfigDirectory, name);
        var value = values.Count > 0 ? values[^1] : name switch
        {
            "keepalive" => "1000ms",
            "deadtime" => "30000ms",
            "udpport" => "694",
            "hopfudge" => "1",
            "auto_failback" => "legacy",
            "warntime" => Milliseconds(Cluster.Nodes.First(static node => node.IsLocal).DeadtimeMs / 2),
            "initdead" => Milliseconds(Cluster.Nodes.First(static node => node.IsLocal).DeadtimeMs),
            _ => null,
        };
        if (value is not null) return Print(human ? $"Heartbeat parameter {name}'s value: {value}" : value);
        Console.Error.WriteLine($"Cannot get parameter {name}'s value");
        return Bad;
    }

    private static string Milliseconds(long time) => string.Create(CultureInfo.InvariantCulture, $"{time}ms");

    private int OfNode(string name, Func<NodeSnapshot, string[]> lines)
    {
        var node = Cluster.Nodes.FirstOrDefault(node => node.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        if (node is not null && lines(node) is { Length: > 0 } found) return Print(found);
        Console.Error.WriteLine("Error. May be due to incorrect node name");
        return Bad;
    }

    private static int Print(params string[] lines)
    {
        foreach (var line in lines) Console.Out.WriteLine(line);
        return ExitCode.Done;
    }

    private string[] Links(NodeSnapshot node) =>
    [
        .. node.Links.Select(static link => Name(link.Medium)).Distinct()
            .Select(name => verbose ? $"\t{name}\t{Status(node, name)}" : $"\t{name}"),
    ];

    // Heartbeat names a link after its interface or device. The full ha.cf line distinguishes media that share one.
    private static string Name(string medium) =>
        medium.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [_, var name, ..] ? name : medium;

    private static string? Status(NodeSnapshot node, string link)
    {
        var meant = node.Links.Where(known => known.Medium == link || Name(known.Medium) == link).ToList();
        return meant.Count == 0 ? null
            : meant.Exists(static known => known.State is LinkState.Up or LinkState.Late) ? "up" : "dead";
    }

    /// <summary>
    /// The groups that this node runs: its own share (local), another node's (foreign), or both (all). As in Heartbeat,
    /// an empty share belongs to its node while that is up.
    /// </summary>
    private static string ResourceWord(ClusterSnapshot cluster)
    {
        if (cluster.Transition is not null || cluster.Groups.Any(static group => group.State == GroupState.Moving))
            return "transition";
        var local = cluster.Nodes.Any(node => node.IsLocal && Holds(cluster, node));
        var foreign = cluster.Nodes.Any(node => !node.IsLocal && Holds(cluster, node));
        return (local, foreign) switch
        {
            (true, true) => "all",
            (true, false) => "local",
            (false, true) => "foreign",
            (false, false) => "none",
        };
    }

    private static bool Holds(ClusterSnapshot cluster, NodeSnapshot owner)
    {
        var share = cluster.Groups.Where(group => group.PreferredNode == owner.Name).ToArray();
        return share.Length > 0
            ? share.All(group => group.ActiveOn.Contains(cluster.Node))
            : owner.IsLocal == (owner.State == NodeState.Online);
    }
}

/// <summary>Directives of ha.cf as they are written there.</summary>
internal static class HaCfValues
{
    /// <summary>The emulated Heartbeat version, followed by HaAppliance's.</summary>
    public static string Version { get; } =
        $"3.0.6 (HaAppliance {typeof(HaCfValues).Assembly.GetName().Version?.ToString(3)})";

    /// <summary>The arguments of each occurrence of a directive; empty if the file is missing.</summary>
    public static IReadOnlyList<string> Of(string directory, string directive)
    {
        try
        {
            return [.. File.ReadLines(Path.Combine(directory, "ha.cf"))
                .Select(static line => line.Split('#')[0].Replace('\t', ' ').Trim())
                .Where(line => line.StartsWith(directive + ' ', StringComparison.Ordinal))
                .Select(line => line[directive.Length..].Trim())];
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
