namespace Ha.Core.Catalog;

/// <summary>Faults of a node's disk or kernel tables.</summary>
public static class HostMessages
{
    public static Message HostDiskFull(string node, string directory) =>
        Message.Of($"the disk of {directory} on {node} is full, so changes and certificate renewals fail");

    public static Message HostFreeSpace(string node) => Message.Of($"free space on that disk of {node}");

    public static Message HostDiskStalled(string node) =>
        Message.Of($"writes to the state directory on {node} hang, so changes and certificate renewals wait");

    public static Message HostCheckDisk(string node) =>
        Message.Of($"check the storage and the kernel log of {node}, and whether a snapshot has frozen its disk");

    public static Message HostConntrackFull(string node, long limit) =>
        Message.Of($"the conntrack table of {node} is nearly full; above {limit} entries it drops new connections");

    public static Message HostRaiseConntrackLimit(string node) =>
        Message.Of($"raise the sysctl net.netfilter.nf_conntrack_max on {node}");

    public static Message HostLacksDefaultRoute(string node, string family, string other) => Message.Of(
        $"{node} has no working {family} default route, unlike {other}, so it cannot reply to remote clients");

    public static Message HostRestoreDefaultRoute(string node) =>
        Message.Of($"restore the default route on {node}");

    public static Message HostHasSmallerMtu(string node, int mtu, string other, int otherMtu) =>
        Message.Of($"{node} has an MTU of {mtu}, but {other} has {otherMtu}, so it may drop large packets");

    public static Message HostAlignMtu() => Message.Of($"set the same MTU on all nodes");

    public static Message HostLosesLargePackets(string node, string gateway, int bytes) => Message.Of(
        $"packets of {bytes} bytes between {node} and its gateway {gateway} are lost, so large transfers may hang");

    public static Message HostCheckPathMtu(string node) => Message.Of(
        $"check the MTU of the switch port of {node}; if the gateway only filters large pings, run `ha-agent cleanup`");

    public static TransitionCause HostRouteLostCause(string node) =>
        new(CauseKind.ConditionMissing, node, Message.Of($"node {node} has lost its default route"));

    public static TransitionCause HostNetworkChangedCause(string node) =>
        new(CauseKind.ConditionMet, node, Message.Of($"the default routes or the MTU of node {node} have changed"));

    public static Message HostApiDown(string node) =>
        Message.Of($"ha-api on {node} is not running, so that node has no REST API and sends no alerts");

    public static Message HostStartApi(string node) =>
        Message.Of($"run 'journalctl -u ha-api' on {node} for the cause, and then 'systemctl restart ha-api'");

    public static Message HostRenamed(string node, string name) =>
        Message.Of($"the host of node {node} is named {name}, so its agent may not rejoin after a restart");

    public static Message HostKeepName(string node, string path) =>
        Message.Of($"write the name {node} to {path} on that host");

    public static Message HostBackupFailed(string node, string cause) =>
        Message.Of($"the scheduled backup of {node} has failed: {cause}");

    public static Message HostBackupRemedy(string node, TimeSpan delay) =>
        Message.Of($"remove the cause; {node} retries every {delay}");

    public static Message HostWithoutAgent(string node) => Message.Of($"ha-agent on {node} is not running");

    public static Message HostWithoutAgentEffect() =>
        Message.Of($"Clients are served only if another node is running");

    public static Message HostStartAgent(string node) =>
        Message.Of($"Run 'journalctl -u ha-agent' on {node} for the cause, and then 'systemctl start ha-agent'");

    public static Message HostWithoutConfiguration(string node) =>
        Message.Of($"{node} has lost the cluster configuration, and runs no service");

    public static Message HostFetchConfiguration() =>
        Message.Of($"start another node, or restore a backup with 'ha-agent restore FILE --force'");

    public static Message HostConfigurationUnsaved(string node) =>
        Message.Of($"{node} cannot save the active configuration, so a restart may lose it");
}
