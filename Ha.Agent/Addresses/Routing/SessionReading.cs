using Ha.Agent.Linux.Interop;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Routing;

namespace Ha.Agent.Addresses.Routing;

/// <summary>This node's sessions with the configured neighbors, at one moment.</summary>
/// <param name="Sessions">Null if the daemon does not respond.</param>
internal sealed record SessionReading(IRoutingDaemon Daemon, NodeRouting Routing, List<BgpSession>? Sessions)
{
    /// <summary>The neighbors without an established session.</summary>
    public List<string> Missing => [.. Routing.Neighbors.Select(static neighbor => neighbor.Address)
        .Where(address => SessionWith(address) is not { IsEstablished: true })];

    public static IRoutingDaemon DaemonOfHost() => FrrDaemon.IsEnabled ? new FrrDaemon() : new BirdDaemon();

    public static SessionReading Of(IRoutingDaemon daemon, NodeRouting routing)
    {
        try
        {
            return new(daemon, routing, daemon.ReadSessions());
        }
        catch (IOException error) when (Shortage.Of(error) is null)
        {
            return new(daemon, routing, null);
        }
    }

    public BgpSession? SessionWith(string neighbor) => Sessions?.Where(session => session.Neighbor == neighbor)
        .MaxBy(static session => session.IsEstablished);

    /// <summary>What keeps this node from announcing an address. One session is enough.</summary>
    public WaitCondition ConditionOf(string address) =>
        Sessions is null ? WaitMessages.WaitForRoutingDaemon(Daemon.Name)
        : EstablishedFor(address).Any() ? WaitCondition.None
        : WaitMessages.WaitForBgpSession([.. Routing.NeighborsFor(address).Select(static one => one.Address)]);

    /// <summary>Why an address that this node has is not announced; null if it is.</summary>
    public Message? FindObstacle(string address)
    {
        if (ConditionOf(address) is { IsNone: false } condition)
            return RoutingMessages.RouteAwaitsCondition(condition.Description);
        try
        {
            return EstablishedFor(address).Any(session => Daemon.Announces(session, address))
                ? null : RoutingMessages.RouteNotExported(Daemon.Name);
        }
        catch (IOException error) when (Shortage.Of(error) is null)
        {
            return (this with { Sessions = null }).FindObstacle(address);
        }
    }

    /// <summary>The neighbors whose established session should have BFD, but has not.</summary>
    public List<string> FindWithoutBfd()
    {
        try
        {
            return [.. Routing.Neighbors.Where(Routing.UsesBfd).Select(static neighbor => neighbor.Address)
                .Where(address => SessionWith(address) is { IsEstablished: true } found && !Daemon.IsBfdUp(found))];
        }
        catch (IOException error) when (Shortage.Of(error) is null)
        {
            return [];
        }
    }

    private IEnumerable<BgpSession> EstablishedFor(string address) => Routing.NeighborsFor(address)
        .Select(neighbor => SessionWith(neighbor.Address)).OfType<BgpSession>()
        .Where(static session => session.IsEstablished);
}
