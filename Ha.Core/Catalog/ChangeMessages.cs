namespace Ha.Core.Catalog;

/// <summary>The outcomes of a change of the configuration.</summary>
public static class ChangeMessages
{
    public static Message ChangeRejected(string output) =>
        Message.Of($"the services were rejected, and nothing was changed; output: {output:text}");

    public static Message ChangeRolledBack(string output) =>
        Message.Of($"the services failed, so the change was rolled back; output: {output:text}");

    public static Message ChangeInterrupted() =>
        Message.Of($"the cluster changed during the rollout, so the change was not applied; submit it again");

    public static Message ChangeOutcomeUnknown() =>
        Message.Of($"the cluster's members changed, so the outcome is unknown; see 'ha-agent config history'");

    public static Message ChangeTimedOut(TimeSpan limit) =>
        Message.Of($"the rollout took more than {limit}, so the change was not applied; see 'ha-agent files list'");

    public static Message ChangeUndone(string service, Message cause) =>
        Message.Of($"the change took service {service} down, and was undone: {cause}");

    public static Message ChangeUndoReason(string version) =>
        Message.Of($"Undid version {version}, which took a service down");

    public static Message ChangeNotUndone(string version) =>
        Message.Of($"version {version} took a service down, and is still active; run 'ha-agent config rollback'");

    public static Message ChangeNeedsAllNodes(string node) => Message.Of(
        $"{node} is not online, and may hold the arbiter's grant; start it, or force the change if it is off");

    public static Message ChangeLeavesNoServer(string service) => Message.Of(
        $"no other server of {service} is up, so its clients would get errors; enable one first, or force the change");

    public static Message ChangeMovesNoClient(string service, string server) => Message.Of(
        $"{service} uses one server at a time, so a drain moves no client; run 'ha-agent haproxy maint {server}'");

    public static Message ChangeNamesNoBackend(string resource, string backend) => Message.Of(
        $"{resource} has no service or backend {backend} with servers; 'ha-agent haproxy' lists them");

    public static Message ChangeNamesNoServer(string backend, string server, string servers) =>
        Message.Of($"{backend} has no server {server}; its servers are {servers}");
}
