namespace Ha.Core.Catalog;

public static class VrrpMessages
{
    public static TransitionCause VrrpElectionCause(string node, string group) =>
        new(CauseKind.HeartbeatPeer, group, Message.Of($"node {node} won the VRRP election for {group}"));

    public static Message VrrpPeerIsMaster(string peer) => Message.Of($"keepalived on {peer} is the VRRP master");

    public static Message VrrpMasterChanged(string node, string group, string master) =>
        Message.Of($"VRRP bridge on {node}: {master} is the master of {group}.");

    public static Message VrrpPeerExpected(string peer) =>
        Message.Of($"Node {peer} sends no heartbeats, as expected of keepalived. VRRP elects the owner.");

    public static Message VrrpHandoverUnanswered(string node, string group) =>
        Message.Of($"Node {node} offered {group} to keepalived, which did not take over. Check that keepalived runs on "
            + $"the other node, and that it is not in the FAULT state.");

    public static Message VrrpGuarantee() =>
        Message.Of($"VRRP elects the owner while the peer runs keepalived. A network partition causes split-brain.");

    public static Message VrrpBackupUnobservable(string peer) =>
        Message.Of($"{peer} runs keepalived, and a keepalived backup cannot be observed");

    public static Message HealthVrrpBridge(string peer) =>
        Message.Of($"the VRRP bridge to {peer} is on: a keepalived backup cannot be observed, and VRRP is "
            + $"unauthenticated");

    public static Message RemedyFinishMigration(string peer) =>
        Message.Of($"migrate {peer}: run 'ha-agent setup --invite' on this node. If it is migrated already, allow the "
            + $"heartbeat port (UDP 694 by default) between the nodes");

    public static Message VrrpMismatch(int routerId, string source, string setting) =>
        Message.Of($"the VRRP advertisements of {source} differ from virtual router {routerId} in {setting}, so the "
            + $"nodes cannot agree on a master");

    public static Message RemedyAlignVrrp() =>
        Message.Of($"use the same settings in keepalived.conf and in the section vrrp of 'ha-agent config edit'");

    public static Message VrrpSocketFailed(string node, string name, string detail) =>
        Message.Of($"{node} cannot use VRRP on interface {name}: {detail:text}");

    public static Message RemedyCheckVrrpInterface() =>
        Message.Of($"check the interface and its address, and allow IP protocol 112 in the firewall");
}
