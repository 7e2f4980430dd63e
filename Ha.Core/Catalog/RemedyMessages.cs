namespace Ha.Core.Catalog;

/// <summary>Remedies for cluster health problems. Each clause begins with an imperative.</summary>
public static class RemedyMessages
{
    public static Message RemedyAddResource() => Message.Of($"add a resource with 'ha-agent config edit'");

    public static Message RemedyCheckAgent(string node) =>
        Message.Of($"query another node, and check 'systemctl status ha-agent' on {node}");

    public static Message RemedyCheckNode(string node) =>
        Message.Of($"check power, network and 'systemctl status ha-agent' on {node}");

    public static Message RemedyCheckNetwork(string node) =>
        Message.Of($"check the network of {node}, and query another node");

    public static Message RemedyRestoreHeartbeats(IReadOnlyList<string> nodes) =>
        Message.Of($"restore the heartbeat link between {nodes:and}, or stop ha-agent on one of them");

    public static Message RemedyRemoveAddress(string hardware) =>
        Message.Of($"remove the address from the host with the MAC address {hardware}");

    public static Message RemedyCheckReceivers() =>
        Message.Of($"see the delivery errors on the dashboard's Alerts page, or in GET /api/v1/webhooks/status");

    public static Message RemedyStartApi() => Message.Of($"check 'systemctl status ha-api' on each node");

    public static Message RemedyStartAgent(string node) => Message.Of($"run 'systemctl start ha-agent' on {node}");

    public static Message RemedyBringOnline(string node) => Message.Of($"run 'ha-agent online {node}'");

    public static Message RemedyRemoveNodeSetting(string node, string setting) =>
        Message.Of($"run 'ha-agent config edit', and remove {setting} from the node {node}");

    public static Message RemedyEndMaintenance() =>
        Message.Of($"run 'ha-agent maintenance off' when the work is done");

    public static Message RemedyChooseConfiguration() =>
        Message.Of($"if they are not merged within 30 s, keep one whole version on the dashboard's Configuration page, "
            + $"or run 'ha-agent config show > FILE' and 'ha-agent config set FILE' on the node that has it");

    public static Message RemedyAlignClusterFiles() =>
        Message.Of($"correct the differences shown by 'ha-agent status --verbose', then restart ha-agent on the "
            + $"changed node");

    public static Message RemedyStopExtraInstances(string group) =>
        Message.Of($"if this persists, stop the resources on all nodes but one, then run 'ha-agent cleanup {group}'");

    public static Message RemedyFindPendingOperation() =>
        Message.Of($"run 'ha-agent status' to see which operation is still in progress");

    public static Message RemedyFindPlacement() =>
        Message.Of($"run 'ha-agent status' to see why no node runs the service");

    public static Message RemedyFixBeforeRetry() =>
        Message.Of($"fix the cause shown by 'ha-agent status'; the cluster retries automatically");

    public static Message RemedyCleanUp(string group) =>
        Message.Of($"fix the cause, then run 'ha-agent cleanup {group}'");

    public static Message RemedyCleanUpAfterStatus(string group) =>
        Message.Of($"fix the cause shown by 'ha-agent status', then run 'ha-agent cleanup {group}'");

    public static Message RemedyCleanUpAfterEvents(string group) =>
        Message.Of($"fix the cause shown by 'ha-agent events', then run 'ha-agent cleanup {group}'");

    public static Message RemedyStopManually(string group) =>
        Message.Of($"stop the failed resource manually, then run 'ha-agent cleanup {group}'");

    public static Message RemedyMeetCondition() =>
        Message.Of($"restore the missing dependency or correct the configuration; the group then starts automatically");

    public static Message RemedyFixService(string resource, string node) =>
        Message.Of($"fix the configuration of {resource} on {node}");

    public static Message RemedyFixServiceAndCleanUp(string resource, string node, string group) =>
        Message.Of($"fix the configuration of {resource} on {node}, then run 'ha-agent cleanup {group}'");

    public static Message RemedySynchronizeFiles(string node, string peer) =>
        Message.Of($"make the files identical on {peer} and {node}, then run 'ha-agent haproxy reload'");

    public static Message RemedyCheckServers(string node) =>
        Message.Of($"run 'ha-agent haproxy' on {node} to see why the servers are down");

    public static Message RemedyCheckNames(string node) =>
        Message.Of($"correct the server's name, or its record in the DNS that {node} uses");

    public static Message RemedyCheckApplication() =>
        Message.Of($"check the application on the servers, and give the service a health check that detects this");

    public static Message RemedySynchronizeClocks() =>
        Message.Of($"run an NTP client on all nodes, because outages and certificates depend on the time");

    public static Message RemedyInspectSilentAgent(string node) =>
        Message.Of($"check the log of ha-agent on {node}, and the heartbeat links");

    public static Message RemedyStartAgents() =>
        Message.Of($"run 'systemctl start ha-agent' on the stopped nodes before maintenance mode ends");

    public static Message RemedyEndNodeMaintenance(string node) => Message.Of(
        $"start ha-agent on {node}; if that host is down, remove its 'maintenance' from the cluster configuration");

    public static Message RemedyEnableServer(string backend, string server, string actor, string reason) =>
        Message.Of($"run 'ha-agent haproxy ready {backend}/{server}'; {actor} took this server out of service"
            + $"{(reason.Length > 0 ? $" ({reason})" : "")}");

    public static Message RemedyCheckTarget(string target, string node) =>
        Message.Of($"check {target:text} from {node}");

    public static Message RemedyRepairAndCleanUp(string node) =>
        Message.Of($"check the service and the firewall on {node}, then run 'ha-agent cleanup'");

    public static Message RemedyCheckService(IReadOnlyList<string> nodes) =>
        Message.Of($"check 'ha-agent haproxy' and the service's log on {nodes:and}; if the port is closed on "
            + $"purpose, run 'ha-agent cleanup'");

    public static Message RemedyCheckVirtualIp(IReadOnlyList<string> nodes, string peer) =>
        Message.Of($"verify that the virtual IP is configured on {nodes:and}, and check the network path from {peer}");

    public static Message RemedyReviewFencing() => Message.Of($"see 'ha-agent fence --help'");

    public static Message RemedyQueryFenceDevice(string node) =>
        Message.Of($"check the device, then query it again with 'ha-agent fence {node} --status'");
}
