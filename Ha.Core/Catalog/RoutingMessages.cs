namespace Ha.Core.Catalog;

/// <summary>Virtual IPs that are announced by BGP.</summary>
public static class RoutingMessages
{
    public static Message RouteNotAnnounced(string node, string address, Message cause) =>
        Message.Of($"{node} has {address}, but announces no route for it: {cause}");

    public static Message RouteAwaitsCondition(Message condition) => Message.Of($"it is waiting for {condition}");

    public static Message RouteNotExported(string daemon) =>
        Message.Of($"the configuration of {daemon} exports it to no neighbor");

    public static Message RouteWithoutAddress(string node, string address, string daemon) =>
        Message.Of($"{daemon} on {node} announces {address}, which that node does not have, so it may attract clients "
            + $"that it cannot serve");

    public static Message RemedyWithdrawRoute(string node, string daemon) =>
        Message.Of($"restart {daemon} on {node}. If the route returns, remove it from that configuration");

    public static Message BgpSessionsDown(string node, IReadOnlyList<string> neighbors) =>
        Message.Of($"{node} has no BGP session with {neighbors:or}");

    public static Message BfdDown(string node, IReadOnlyList<string> neighbors, TimeSpan holdTime) =>
        Message.Of($"{node} has no BFD session with {neighbors:or}, so its route would outlast a failure by up to "
            + $"{holdTime}");

    public static Message RemedyEnableBfd(string node) =>
        Message.Of($"enable BFD on both sides, and allow UDP port 3784. With BIRD, set net.ipv4.ip_local_port_range on "
            + $"{node} to '49152 65535' and restart BIRD. If the router has no BFD, set bgp.bfd to false");

    public static Message BirdNotConfigured(string node, string detail) =>
        Message.Of($"BIRD on {node} does not use the current BGP settings: {detail:text}");

    public static Message RemedyInspectBgp(string node) =>
        Message.Of($"run 'ha-agent bgp' on {node}, and compare its output with the router's configuration");

    public static Message RemedyCheckBird(string node) => Message.Of($"run 'birdc configure check' on {node}");
}
