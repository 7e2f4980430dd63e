using Ha.Agent.Addresses.Routing;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Routing;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent bgp</c>: this node's sessions and routes, and what its routing daemon needs.</summary>
internal static class BgpCommand
{
    /// <param name="onlyLines">Whether to print nothing but the lines for the daemon's configuration.</param>
    public static int Run(AgentPaths paths, bool onlyLines)
    {
        var cluster = ControlClient.ReadSnapshot(paths);
        var active = DocumentCompiler.Compile(ConfigurationText.Read(ConfigurationCommands.Present(paths)),
            [.. cluster.Nodes.Select(static node => node.Name)]);
        var routing = NodeRouting.Of(active, cluster.Node) ?? throw new CommandException(
            "this cluster does not use BGP; add the section bgp with 'ha-agent config edit'", ExitCode.Failed);
        if (!Environment.IsPrivilegedProcess)
            throw new CommandException("only root can query the routing daemon: sudo ha-agent bgp", ExitCode.Failed);
        var reading = SessionReading.Of(SessionReading.DaemonOfHost(), routing);
        if (onlyLines)
        {
            Console.Out.WriteLine(Lines(reading, cluster.Node));
            return ExitCode.Done;
        }

        var routes = routing.Addresses.Select(address => (Address: address, State: StateOf(reading, address))).ToList();
        var withoutBfd = reading.FindWithoutBfd();
        Console.Out.Write(new StringBuilder()
            .AppendTable(["NEIGHBOR", "AS", $"SESSION IN {reading.Daemon.Name}", "BFD"],
                routing.Neighbors.Select(neighbor => RowOf(reading, neighbor, withoutBfd)))
            .AppendTable(["ADDRESS", "ROUTE"], routes.Select(static one => (string[])[one.Address, one.State.Text])));
        if (withoutBfd.Count > 0)
        {
            Console.Out.WriteLine($"\n{RoutingMessages.BfdDown(cluster.Node, withoutBfd, routing.HoldTime).Text}; "
                + $"{RoutingMessages.RemedyEnableBfd(cluster.Node).Text}.");
        }

        if (routes.TrueForAll(static route => route.State.IsGood)) return ExitCode.Done;
        if (Advice(reading, cluster.Node) is { } advice) Console.Out.WriteLine($"\n{advice}");
        return ExitCode.Failed;
    }

    /// <summary>What an administrator must add to an existing configuration; null if the agent maintains it.</summary>
    public static string? Advice(SessionReading reading, string node)
    {
        var bird = new BirdFiles();
        var where = reading.Daemon is FrrDaemon ? "/etc/frr/frr.conf, set bfdd=yes in /etc/frr/daemons, and restart FRR"
            : bird.MainPath is { } main ? $"{main}, and run `birdc configure`" : null;
        return where is null ? "Neither BIRD nor FRR's bgpd is installed. Run `apt install bird2`."
            : reading.Daemon is BirdDaemon && bird.IsIncluded ? null
            : $"{reading.Daemon.Name} has its own configuration, which the cluster does not change. Add this to {where}"
                + $":\n\n    {Lines(reading, node).ReplaceLineEndings("\n    ")}\n";
    }

    private static string[] RowOf(SessionReading reading, BgpNeighbor neighbor, List<string> withoutBfd) =>
    [
        neighbor.Address, $"{neighbor.As}",
        reading.Sessions is null ? "unknown" : reading.SessionWith(neighbor.Address)?.State ?? "not configured",
        !reading.Routing.UsesBfd(neighbor) ? "off"
            : withoutBfd.Concat(reading.Missing).Contains(neighbor.Address) ? "down" : "up",
    ];

    private static string Lines(SessionReading reading, string node)
    {
        var routing = reading.Routing;
        List<string> existing = [.. routing.Neighbors.Select(static neighbor => neighbor.Address)
            .Where(neighbor => reading.SessionWith(neighbor) is not null)];
        return reading.Daemon is FrrDaemon ? FrrText.Advice(routing, BirdFiles.RouterId(routing, node), existing)
            : existing.Count == 0 || new BirdFiles().IsIncluded ? BirdText.AdviceForNewSessions()
            : BirdText.AdviceForExistingSessions(routing);
    }

    private static (bool IsGood, string Text) StateOf(SessionReading reading, string address) =>
        reading.ConditionOf(address) is { IsNone: false } condition ? (false, $"waiting for {condition}")
        : (HostNetwork.IsOwn(IPAddress.Parse(address)), reading.FindObstacle(address)) switch
        {
            (true, null) => (true, "announced"),
            (true, var obstacle) => (false, $"not announced: {obstacle.Text}"),
            (false, null) => (false, "announced, although this node does not have the address"),
            (false, _) => (true, "ready to announce"),
        };
}
