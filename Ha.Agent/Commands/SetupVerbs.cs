using System.CommandLine;
using Ha.Agent.Commands.Setup;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary>The commands that set up a node, test its routing and restart its agent.</summary>
internal static class SetupVerbs
{
    public static IEnumerable<Command> Build()
    {
        var address = Many("--address", "ADDRESS/PREFIX", "Add a virtual IP for clients; repeatable");
        var service = Many("--service", "NAME", "Add a service; repeatable, in start order");
        var peer = Many("--peer", "NAME[=ADDRESS]", "Add a peer node; repeatable");
        var fast = Flag("--fast", "Fail over within 20 ms instead of 0.3 s; verify with 'ha-agent jitter'");
        var join = Valued("--join", "HOST", "Join the cluster of this node");
        var code = Valued("--code", "CODE", "Use this join code with --join. Default: prompt");
        var invite = Flag("--invite", "Invite another node to this cluster");
        var port = Integer("--port", "N", "Use this TCP port for the join", Invitation.Port);
        var apiPort = Integer("--api-port", "N", "Use this TCP port for the API", new DashboardPorts().Api, min: 1);
        var webPort =
            Integer("--dashboard-port", "N", "Use this TCP port for the dashboard", new DashboardPorts().Web, min: 1);
        var allNodes = Flag("--all-nodes", "Run the services on all nodes, and move only the virtual IP");
        var oneNode = Flag("--one-node", "Run the services on one node at a time, with the virtual IP");
        var checkPort = Valued<int?>("--check-port", "N",
            "Add a health check of this TCP port; 0: none. Default: the port of the running service");
        var print = Flag("--print", "Print the cluster configuration that setup would write; change nothing");
        var convert = Flag("--convert", "Convert a running cluster with systemd:haproxy to HAProxy on all nodes");
        var dryRun =
            Flag("--dry-run", "With --convert, --from-keepalived or --to-keepalived: print the plan; change nothing");
        var fromKeepalived =
            Flag("--from-keepalived", "Import this node's keepalived.conf, and take over from keepalived");
        var toKeepalived = Flag("--to-keepalived", "Return this node to the keepalived that it took over from");
        var force = Flag("--force", "With --from-keepalived or --to-keepalived: proceed despite the reported risks");
        var keepFiles = Flag("--keep-files", "With --join: list the HAProxy files that differ, and copy none");
        var neighbor = Many("--bgp-neighbor", "[NODE=]ADDRESS", "Announce the addresses to this router; repeatable");
        var localAs = Valued<uint>("--bgp-as", "N", "With --bgp-neighbor: use this AS number for the nodes");
        var neighborAs = Valued<uint>("--bgp-neighbor-as", "N", "With --bgp-neighbor: expect this AS number there");
        var cloud = Valued("--cloud", "FILE", "Let a cloud provider move the addresses; FILE has the settings");
        var name = Valued("--name", "NAME", "Give the new cluster this name");
        var secret = Valued("--secret-file", "FILE", "Run unattended: all hosts get the same command and secret");
        var witness = Valued("--witness", "[NAME=]HOST", "With --secret-file: make this third host the witness");
        var timeout = Integer("--timeout", "SECONDS",
            "With --secret-file: wait this long for the other hosts, then fail and continue in the background",
            90, min: 0);
        var noWait = Flag(NoWait.Name, "With --secret-file: wait for the other hosts only in the background");
        var json = Flag("--json", "With --secret-file: print the result as JSON, and the progress to stderr");
        var resume = Flag("--resume", "Continue an unattended setup, as ha-setup.service does");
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
                BgpNeighbors = [.. line.GetValue(neighbor)!], BgpAs = line.GetValue(localAs),
                BgpNeighborAs = line.GetValue(neighborAs), CloudFile = line.GetValue(cloud),
                Ports = new(line.GetValue(apiPort), line.GetValue(webPort)), Name = line.GetValue(name),
                SecretFile = line.GetValue(secret), Witness = line.GetValue(witness), Json = line.GetValue(json),
                Timeout = line.GetValue(noWait) ? null : TimeSpan.FromSeconds(line.GetValue(timeout)),
                Resume = line.GetValue(resume),
            }),
            address, service, allNodes, oneNode, checkPort, peer, fast, neighbor, localAs, neighborAs, cloud, print,
            apiPort, webPort, join, code, keepFiles, invite, port, convert, fromKeepalived, toKeepalived, force,
            dryRun, name, secret, witness, timeout, noWait, json, resume);
        checkPort.Validators.Add(static result =>
        {
            if (result.Tokens is [var token] && !ushort.TryParse(token.Value, CultureInfo.InvariantCulture, out _))
                result.AddError("--check-port takes a port from 1 to 65535, or 0 for no check.");
        });
        setup.Validators.Add(result =>
        {
            if (result.GetValue(fast) && (result.GetValue(invite) || IsGiven(result, join)))
                result.AddError("--fast applies only to the first node: a joining node uses the cluster's timers.");
            Excludes(result, allNodes, oneNode);
            Excludes(result, convert, address, service, allNodes, oneNode, checkPort, peer, fast, print, join, invite);
            foreach (var option in new Option[] { allNodes, oneNode, checkPort, print })
                Excludes(result, option, join, invite);
            foreach (var option in new[] { fromKeepalived, toKeepalived })
                Excludes(result, option, address, service, allNodes, oneNode, checkPort, print, invite, convert);
            Excludes(result, toKeepalived, fromKeepalived, peer, fast, join);
            Requires(result, dryRun, convert, fromKeepalived, toKeepalived);
            Requires(result, force, fromKeepalived, toKeepalived);
            Requires(result, keepFiles, join, secret);
            Excludes(result, name, join, invite, convert, toKeepalived);
            Excludes(result, secret, join, code, invite, convert, print, fromKeepalived, toKeepalived, resume);
            Requires(result, secret, address);
            foreach (var option in new Option[] { witness, timeout, noWait, json }) Requires(result, option, secret);
            Excludes(result, noWait, timeout);
            Excludes(result, neighbor, join, invite, convert, fromKeepalived, toKeepalived);
            Excludes(result, cloud, neighbor, join, invite, convert, fromKeepalived, toKeepalived);
            foreach (var number in new[] { localAs, neighborAs })
            {
                Requires(result, neighbor, number);
                Requires(result, number, neighbor);
            }
        });
        yield return setup;
        var lines = Flag("--lines", "Print only the lines that an existing BIRD or FRR configuration needs");
        yield return Verb("bgp", "Show this node's BGP sessions and routes; exit with 1 if it cannot announce",
            (paths, line) => BgpCommand.Run(paths, line.GetValue(lines)), lines);
        yield return Verb("cloud", "Test this node's cloud credentials, and show where the provider sends each address",
            static (paths, _) => CloudCommand.Run(paths));
        var anyway = Flag("--force", "Proceed even if the service stops for lack of quorum or the witness");
        yield return Verb("restart", "Restart the agent with the installed version and ha.cf; resources keep running",
            (paths, line) => RestartCommand.Run(paths, isGuarded: !line.GetValue(anyway)), anyway);
        yield return Verb("reload", "Reload ha.cf, authkeys and haresources; same as restart",
            (paths, line) => RestartCommand.Run(paths, isGuarded: !line.GetValue(anyway)), anyway);
    }
}
