namespace Ha.Core.Catalog;

/// <summary>The results of the checks for production.</summary>
public static class DoctorMessages
{
    public static Message DoctorNoReceiver() => Message.Of($"No receiver is enabled, so an outage alerts no one");

    public static Message DoctorReceiverUntested(string receiver) =>
        Message.Of($"Receiver {receiver} has not passed a test, so alerts may not arrive");

    public static Message DoctorReceiverTested(string receiver) => Message.Of($"Alerts reach receiver {receiver}");

    public static Message DoctorNoBackupCopy() =>
        Message.Of($"No backup is copied to another host, so a loss of the nodes would lose the configuration");

    public static Message DoctorBackupCopyOverdue() =>
        Message.Of($"The copy command has not succeeded within two backup intervals");

    public static Message DoctorBackupCopied(string node) => Message.Of($"{node} has copied a recent backup");

    public static Message DoctorNoWitness() =>
        Message.Of($"The pair has no witness, so both nodes may serve in a network partition");

    public static Message DoctorPartitionDecided() =>
        Message.Of($"A witness, fencing or a majority decides a network partition");

    public static Message DoctorNoAdministrator() =>
        Message.Of($"No user is an administrator, so the audit log cannot name who uses the shared API token");

    public static Message DoctorHasAdministrator() => Message.Of($"A named administrator can sign in");

    public static Message DoctorLowMaxconn(long maxconn, string path) => Message.Of(
        $"HAProxy admits only {maxconn} connections to all sites together; raise the global maxconn in {path}");

    public static Message DoctorLowConntrack(string node, long limit) =>
        Message.Of($"The kernel of {node} tracks only {limit} connections, and drops further ones");

    public static Message DoctorLimitsSuffice() => Message.Of($"HAProxy and the kernel have no low connection limit");

    public static Message DoctorServicePortsBlocked(string node, IReadOnlyList<string> ports) =>
        Message.Of($"A firewall keeps other nodes, and perhaps clients, from TCP port {ports} of {node}");

    public static Message DoctorClusterPortBlocked(string node, int port, string peer) =>
        Message.Of($"A firewall keeps {peer} from TCP port {port} of {node}, which the nodes use among themselves");

    public static Message DoctorPortsOpen() => Message.Of($"No node has found a blocked TCP port");

    public static Message DoctorNodesSilent(IReadOnlyList<string> nodes) =>
        Message.Of($"Limits and ports were not checked on {nodes}: no response");
}
