using System.CommandLine;
using System.CommandLine.Parsing;
using Ha.Agent.Commands.Setup;

namespace Ha.Agent.Commands;

/// <summary>The commands that set up a node and restart its agent.</summary>
internal static partial class CommandLine
{
    private static IEnumerable<Command> SettingUp()
    {
        var address = Many("--address", "ADDRESS/PREFIX", "Add a virtual IP for clients; repeatable");
        var service = Many("--service", "NAME", "Add a service; repeatable, in start order");
        var peer = Many("--peer", "NAME[=ADDRESS]", "Add a peer node; repeatable");
        var fast = new Option<bool>("--fast")
        {
            Description = "Detect a node failure in 20 ms instead of 2 s; verify with 'ha-agent jitter'",
        };
        var join = new Option<string?>("--join") { Description = "Join the cluster of this node", HelpName = "HOST" };
        var code = new Option<string?>("--code")
        {
            Description = "Use this join code with --join. Default: prompt", HelpName = "CODE",
        };
        var invite = new Option<bool>("--invite") { Description = "Invite another node to this cluster" };
        var port = new Option<int>("--port")
        {
            Description = "Use this TCP port for the join", HelpName = "N",
            DefaultValueFactory = static _ => Invitation.Port,
        };
        var allNodes = Flag("--all-nodes", "Run the services on all nodes, and move only the virtual IP");
        var oneNode = Flag("--one-node", "Run the services on one node at a time, with the virtual IP");
        var checkPort = new Option<int?>("--check-port")
        {
            Description = "Add a health check of this TCP port; 0: none. Default: the port of the running service",
            HelpName = "N",
        };
        var print = Flag("--print", "Print the cluster configuration that setup would write; change nothing");
        var convert = Flag("--convert", "Convert a running cluster with systemd:haproxy to HAProxy on all nodes");
        var dryRun =
            Flag("--dry-run", "With --convert or --from-keepalived: check and print the result; change nothing");
        var fromKeepalived =
            Flag("--from-keepalived", "Import this node's keepalived.conf, and take over from keepalived");
        var toKeepalived = Flag("--to-keepalived", "Return this node to the keepalived that it took over from");
        var force = Flag("--force", "With --from-keepalived or --to-keepalived: proceed despite the reported risks");
        var keepFiles = Flag("--keep-files", "With --join: list the HAProxy files that differ, and copy none");
        var setup = Verb("setup", "Create or join a cluster; prompt for missing settings",
            (paths, line) => SetupCommand.Run(paths, new SetupRequest
            {
                Addresses = [.. line.GetValue(address)!], Services = [.. line.GetValue(service)!],
                Peers = [.. line.GetValue(peer)!], Fast = line.GetValue(fast), Join = line.GetValue(join),
                Code = line.GetValue(code), Invite = line.GetValue(invite), Port = line.GetValue(port),
                OnAllNodes = line.GetValue(allNodes) ? true : line.GetValue(oneNode) ? false : null,
                CheckPort = line.GetValue(checkPort), Print = line.GetValue(print), Convert = line.GetValue(convert),
                DryRun = line.GetValue(dryRun), KeepFiles = line.GetValue(keepFiles), Force = line.GetValue(force),
                FromKeepalived = line.GetValue(fromKeepalived), ToKeepalived = line.GetValue(toKeepalived),
            }),
            address, service, allNodes, oneNode, checkPort, peer, fast, print, join, code, keepFiles, invite, port,
            convert, fromKeepalived, toKeepalived, force, dryRun);
        checkPort.Validators.Add(static result =>
        {
            if (result.Tokens is [var token] && !ushort.TryParse(token.Value, CultureInfo.InvariantCulture, out _))
                result.AddError("--check-port takes a port from 1 to 65535, or 0 for no check.");
        });
        setup.Validators.Add(result =>
        {
            if (result.GetValue(fast) && (result.GetValue(invite) || result.GetValue(join) is not null))
                result.AddError("--fast applies only to the first node: a joining node uses the cluster's timers.");
            Excludes(result, allNodes, oneNode);
            Excludes(result, convert, address, service, allNodes, oneNode, checkPort, peer, fast, print, join, invite);
            foreach (var option in new Option[] { allNodes, oneNode, checkPort, print })
                Excludes(result, option, join, invite);
            foreach (var option in new[] { fromKeepalived, toKeepalived })
                Excludes(result, option, address, service, allNodes, oneNode, checkPort, print, invite, convert);
            Excludes(result, toKeepalived, fromKeepalived, peer, fast, join);
            Requires(result, dryRun, convert, fromKeepalived);
            Requires(result, force, fromKeepalived, toKeepalived);
            Requires(result, keepFiles, join);
        });
        yield return setup;
        yield return Verb("restart", "Restart the agent with the installed version and ha.cf; resources keep running",
            static (paths, _) => RestartCommand.Run(paths));
        yield return Verb("reload", "Reload ha.cf, authkeys and haresources; same as restart",
            static (paths, _) => RestartCommand.Run(paths));
    }

    private static Option<bool> Flag(string name, string description) => new(name) { Description = description };

    private static bool IsGiven(CommandResult line, Option option) => line.GetResult(option) is { Implicit: false };

    private static void Excludes(CommandResult line, Option option, params Option[] others)
    {
        if (IsGiven(line, option) && others.FirstOrDefault(other => IsGiven(line, other)) is { } given)
            line.AddError($"{option.Name} cannot be combined with {given.Name}.");
    }

    private static void Requires(CommandResult line, Option option, params Option[] anyOf)
    {
        if (IsGiven(line, option) && !anyOf.Any(other => IsGiven(line, other)))
            line.AddError($"{option.Name} needs {string.Join(" or ", anyOf.Select(static other => other.Name))}.");
    }

    private static Option<string[]> Many(string name, string what, string description) => new(name)
    {
        Description = description, HelpName = what, DefaultValueFactory = static _ => [],
    };
}
