namespace Ha.Core.Catalog;

/// <summary>
/// The summary and the problems of cluster health. A <c>service</c> is a group as clients know it: its virtual IPs, or
/// its id if it has none.
/// </summary>
public static class ClusterHealthMessages
{
    public static Message HealthOk(Message placement, IReadOnlyList<string> candidates) => candidates.Count == 0
        ? Message.Of($"{placement}; no group depends on failover")
        : Message.Of($"{placement}; {candidates:and} {(candidates.Count == 1 ? "is" : "are")} ready for failover");

    public static Message HealthWarning(Message placement, string problem) =>
        Message.Of($"{placement}, but {problem:text}");

    /// <summary>The summary of a cluster with several problems, of which the first is the most severe.</summary>
    public static Message HealthSeveralProblems(string problem, int others) =>
        Message.Of($"{problem:text} (and {others} more {(others == 1 ? "problem" : "problems")})");

    /// <summary>The only group that can fail over is active; a service probe may have confirmed that.</summary>
    public static Message HealthServiceActive(string service, IReadOnlyList<string> nodes, bool isProbed) =>
        Message.Of($"{service} is {(isProbed ? "responding" : "active")} on {nodes:and}");

    public static Message HealthGroupsActive(int count, IReadOnlyList<string> nodes) =>
        count == 2 ? Message.Of($"both groups are active on {nodes:and}")
            : Message.Of($"all {count} groups are active on {nodes:and}");

    public static Message HealthClonesActive() => Message.Of($"all resources are active on their nodes");

    public static Message HealthNoResources() =>
        Message.Of($"no resources are configured, so there is nothing to fail over");

    public static Message HealthStateStale(string node, TimeSpan age) =>
        Message.Of($"no status update from {node} for {age.TotalSeconds:0} s; the state shown may be stale");

    public static Message HealthNotJoined(string node) => Message.Of($"{node} has not joined the cluster yet");

    /// <summary>Maintenance mode is on. The actor is null if the command is no longer in the snapshot.</summary>
    public static Message HealthMaintenance(DateTimeOffset? until, string? actor, string reason) =>
        Message.Of($"maintenance mode is on{(until is { } end ? $" until {end.UtcDateTime:yyyy-MM-dd HH:mm} UTC" : "")}"
            + $"{(actor is null ? "" : $" (started by {actor}{Detail(reason)})")}; "
            + $"monitoring and failover are suspended");

    /// <summary>Members have versions of the cluster configuration of which neither derives from the other.</summary>
    public static Message HealthConfigurationConflict() =>
        Message.Of($"the nodes have conflicting versions of the cluster configuration");

    public static Message HealthFilesDiffer() => Message.Of($"ha.cf or haresources differs between the nodes");

    public static Message HealthGroupMoving(string service, string node) =>
        Message.Of($"{service} is moving to {node}");

    public static Message HealthGroupStopping(string service) => Message.Of($"{service} is stopping");

    public static Message HealthGroupUnknown(string service) => Message.Of($"the state of {service} is not known yet");

    public static Message HealthGroupDown(string service, string reason) =>
        Message.Of($"{service} is not running on any node{Detail(reason)}");

    public static Message HealthGroupBlocked(string service, string reason) =>
        Message.Of($"{service} is blocked{Detail(reason)}");

    public static Message HealthGroupConflict(string service, IReadOnlyList<string> nodes, string reason) =>
        Message.Of($"{service} is active on {nodes:and} at once (split-brain){Detail(reason)}");

    public static Message HealthGroupPartial(
        string service, IReadOnlyList<string> nodes, IReadOnlyList<string> resources) =>
        Message.Of($"{service} is running on {nodes:and} without {resources:and}");

    /// <summary>In maintenance mode, the agent of the active node has stopped.</summary>
    public static Message HealthGroupUnmanaged(string service) =>
        Message.Of($"{service} is responding, but no running agent manages it");

    /// <summary>Load-balanced services. The list is shortened if there are many.</summary>
    public static Message HealthServices(IReadOnlyList<string> services, int count) => count == 1
        ? Message.Of($"service {services}")
        : count > services.Count ? Message.Of($"each of the services {services} and {count - services.Count} more")
        : Message.Of($"each of the services {services:and}");

    /// <summary>The service is null for a backend of the user's own files.</summary>
    public static Message HealthBackendEmpty(string backend, string? service = null, bool isUnresolved = false) =>
        service is null ? Message.Of($"backend {backend} has no server available, so clients get errors")
        : Message.Of($"service {service} has no server available"
            + $"{(isUnresolved ? ", because no server's name resolves" : ", so clients get errors"):text}");

    public static Message HealthSharedServerDown(string server, int count, string service) =>
        Message.Of($"server {server} fails the health checks of {count} services, including {service}");

    public static Message HealthAuthenticationDown(string service) =>
        Message.Of($"the authentication server of service {service} fails, so protected requests get status 503");

    public static Message HealthRequestsFailing(string service) =>
        Message.Of($"every request to service {service} fails, although a server counts as up");

    public static Message HealthCertificatePending(string service) =>
        Message.Of($"service {service} waits for its first certificate");

    public static Message HealthCertificateRejected(string service) =>
        Message.Of($"clients reject the certificate of service {service}");

    public static Message HealthTooManyFailures(string node) =>
        Message.Of($"more servers are down than {node} can report");

    public static Message HealthAgentSilent(string node) =>
        Message.Of($"the agent on {node} sends no heartbeats, but its host and services respond");

    public static Message HealthClocksDiffer(string peer, string node, TimeSpan offset) =>
        Message.Of($"the clock of {peer} is {ElapsedText.Of(offset.Duration())} "
            + $"{(offset > TimeSpan.Zero ? "ahead of" : "behind"):text} that of {node}");

    public static Message HealthCheckFailingOnActiveNode(string service, string node, string check, string detail) =>
        Message.Of($"{service} is active on {node}, but health check {check} is failing there{Detail(detail)}");

    /// <summary>A service probe reached the virtual IP and failed.</summary>
    public static Message HealthServiceProbeFailed(string service, IReadOnlyList<string> nodes, string detail) =>
        Message.Of($"client requests to {service} on {nodes:and} are failing: {detail:text}");

    public static Message HealthServiceAbsent(string service, string detail) =>
        Message.Of($"client requests to {service} are failing: {detail:text}");

    public static Message HealthGroupInterrupted(string service) =>
        Message.Of($"{service} is unavailable while it is being stopped or started");

    /// <summary>Two hosts respond for a virtual IP. A host that is no node is named by its MAC address.</summary>
    public static Message HealthAddressDuplicate(string address, IReadOnlyList<string> holders) =>
        Message.Of($"{address} is held by {holders:and} at once (split-brain)");

    /// <summary>The queried node reaches no peer and no ping node, or no longer its default gateway.</summary>
    public static Message HealthNodeIsolated(string node, string? gateway) => gateway is null
        ? Message.Of($"{node} is isolated: it reaches no other node and no ping node")
        : Message.Of($"{node} is isolated: it reaches neither another node nor its gateway {gateway}");

    /// <summary>Servers of a backend fail HAProxy's health check. The list is shortened if there are many.</summary>
    /// <param name="service">Null for a backend of the user's own files.</param>
    /// <param name="unresolved">A server whose DNS name does not resolve; null if there is none.</param>
    public static Message HealthServersDown(
        string backend, string? service, IReadOnlyList<string> servers, int count, string? unresolved)
    {
        var owner = service is null ? $"backend {backend}" : $"service {service}";
        return count == 1
            ? Message.Of($"server {servers:and} of {owner} is down"
                + $"{(unresolved is null ? "" : ", because its name does not resolve"):text}")
            : Message.Of($"{count} servers of {owner} are down: {servers}"
                + $"{(count > servers.Count ? $" and {count - servers.Count} more" : "")}"
                + $"{(unresolved is null ? "" : $"; the name of {unresolved} does not resolve")}");
    }

    public static Message HealthAlertsFailing(IReadOnlyList<string> receivers) =>
        Message.Of($"alerts cannot be delivered to {receivers:and}");

    public static Message HealthAlertsNoSender(IReadOnlyList<string> nodes) =>
        Message.Of($"alerts cannot be sent: ha-api is not running on {nodes:or}");

    /// <summary>A service probe did not reach the virtual IP; the probing node's network may be at fault.</summary>
    public static Message HealthServiceUnreachable(
        string peer, string service, IReadOnlyList<string> nodes, string detail) =>
        Message.Of($"{peer} cannot reach {service} on {nodes:and}, so clients may be affected too: {detail:text}");

    public static Message HealthServiceFinding(string finding) => Message.Of($"{finding:text}");

    public static Message HealthRestartWouldFail(string resource, string node, string error) =>
        Message.Of($"{resource} would fail to restart on {node}{Detail(error)}");

    public static Message HealthNodeNotReady(string node, Message obstacle) =>
        Message.Of($"{node} is not ready for failover: {obstacle}");

    public static Message HealthNoFailover(IReadOnlyList<Message> obstacles) =>
        Message.Of($"no node is ready for failover{Detail(string.Join("; ", obstacles))}");

    public static Message HealthNoFailoverOf(IReadOnlyList<string> services, IReadOnlyList<Message> obstacles) =>
        Message.Of($"no node is ready for failover of {services:and}{Detail(string.Join("; ", obstacles))}");

    /// <summary>A node is quarantined, or its fence device reported false success.</summary>
    public static Message HealthFencingNeedsOperator(string state) => Message.Of($"{state:text}");

    public static Message HealthFenceDeviceFailed(string device, string node, string detail) =>
        Message.Of($"fence device {device} did not respond to {node}{Detail(detail)}");

    private static string Detail(string text) => text.Length > 0 ? $": {text}" : "";
}
