namespace Ha.Core.Catalog;

public static class ForwardingMessages
{
    public static Message ForwardingRulesFailed(string node, string detail) =>
        Message.Of($"{node} cannot install the rules of the forwarded services: {detail:text}");

    public static Message ForwardingRulesRemedy() =>
        Message.Of($"check that 'nft list ruleset' works there, and that /proc/sys/net is writable");

    public static Message ForwardingRulesRestored(string node) =>
        Message.Of($"{node} has restored the rules of the forwarded services, which another program had changed");

    public static Message ForwardingWithoutTimeouts(string node) => Message.Of(
        $"{node} forwards with the kernel's idle timeouts, because the kernel has rejected those of the services; it "
        + $"probably lacks CONFIG_NF_CONNTRACK_TIMEOUT, so set the sysctls net.netfilter.nf_conntrack_*_timeout*");

    public static Message ForwardingEnded(string node, int connections) =>
        Message.Of($"{node} has reset {connections} of its client connections, whose port is no longer forwarded");

    public static Message ForwardingDropped(string node, string service) =>
        Message.Of($"the firewall of {node} drops the clients of service {service}");

    public static Message ForwardingDroppedSome(string node, string service) =>
        Message.Of($"the firewall of {node} drops some clients of service {service}");

    public static Message ForwardingDroppedSomeRemedy() =>
        Message.Of($"check the source addresses in the forward chain, unless you have blocked these clients");

    public static Message ForwardingRepliesDropped(string node, string service) =>
        Message.Of($"the firewall of {node} drops the replies to the clients of service {service}");

    public static Message ForwardingRepliesWereDropped(string node, string service) =>
        Message.Of($"the firewall of {node} has not changed since it dropped the replies of service {service}");

    public static Message ForwardingDroppedByBridge(string node, string service) =>
        Message.Of($"the bridge or the firewall of {node} drops the clients of service {service}");

    public static Message ForwardingBridgeRemedy() => Message.Of(
        $"set the sysctls net.bridge.bridge-nf-call-iptables and -ip6tables to 0 on every node, because br_netfilter "
        + $"cannot send a packet back through its port; then check the firewall's forward chain");

    public static Message ForwardingProbesDropped(string node, string service) =>
        Message.Of($"{node} may drop the clients of service {service}, because it does not forward its peers' probes");

    public static Message ForwardingFirewallRemedy() => Message.Of(
        $"on every node, begin the forward chain with 'ct mark & 0xff000000 == 0x4a000000 accept', or run "
        + $"'iptables -I FORWARD -m connmark --mark 0x4a000000/0xff000000 -j ACCEPT', and for IPv6 the same with "
        + $"ip6tables; add the rule to the firewall's configuration too, so that it survives a reload and a reboot");

    public static Message ForwardingUnanswered(string node, string service) =>
        Message.Of($"{node} forwards the clients of service {service}, but no reply returns from its servers");

    public static Message ForwardingUnansweredRemedy(string address) =>
        Message.Of($"let the servers accept these connections, and route their replies to {address}");

    public static Message ForwardingRejected() => Message.Of($"the server rejects the datagrams of clients");

    public static Message ForwardingPortsExhausted(string node, string server) =>
        Message.Of($"{node} has almost no source port left for further connections to {server}");

    public static Message ForwardingPortsRemedy() =>
        Message.Of($"add servers, shorten the service's timeout, or preserve the client's address");

    public static Message MirrorLags(string node, string standby) =>
        Message.Of($"{standby} lacks connections that {node} forwards, so a failover would cut them");

    public static Message MirrorLagsRemedy(string standby) => Message.Of(
        $"check the load, the heartbeat links and net.netfilter.nf_conntrack_max of {standby}, or turn off mirroring "
        + $"for services with many short connections");

    public static Message MirrorAwaited(string address, string standby) =>
        Message.Of($"the move of {address} waits until {standby} has copied the forwarded connections");

    public static Message MirrorNotAwaited(string address, string standby, TimeSpan waited) => Message.Of(
        $"{address} moves to {standby}, which has not copied all forwarded connections within {waited}; those that it "
        + $"lacks are reset");

    public static Message MirrorSummary(MirrorState state) => state switch
    {
        MirrorState.InSync => Message.Of($"standby in sync"),
        MirrorState.Lagging => Message.Of($"standby not in sync"),
        MirrorState.NoStandby => Message.Of($"no standby"),
    };
}
