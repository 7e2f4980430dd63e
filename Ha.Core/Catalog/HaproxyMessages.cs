namespace Ha.Core.Catalog;

public static class HaproxyMessages
{
    public static Message HaproxyProcessExited(bool isMaster, int pid) =>
        Message.Of($"HAProxy {(isMaster ? "master" : "worker")} process {pid} has exited");

    public static Message HaproxyProcessStopped(int pid) => Message.Of($"HAProxy process {pid} is stopped (SIGSTOP)");

    public static Message HaproxyCheckFailed(string detail) => Message.Of($"{Clauses.WithoutPeriod(detail)}");

    public static WaitCondition HaproxyUnmanagedCondition(int pid) =>
        new(WaitKind.Service, "haproxy", Message.Of($"an unmanaged HAProxy (process {pid}) to exit"));

    /// <summary>Two consecutive checks have found HAProxy busy.</summary>
    public static Message HaproxyBusy(string resource, string node, Message reason) =>
        Message.Of($"HAProxy {resource} on {node} is busy: {reason}. "
            + $"A restart would drop its connections, and follows only if the process hangs.");

    public static Message HaproxyNoLongerBusy(string resource, string node, TimeSpan duration) =>
        Message.Of($"HAProxy {resource} on {node} is no longer busy, after {duration:s}.");

    public static Message HaproxyMaxconnReached(long maxconn) =>
        Message.Of($"its connection limit is reached (maxconn {maxconn})");

    public static Message HaproxyFrontendFull(string frontend, long maxconn) =>
        Message.Of($"the connection limit of frontend {frontend} is reached (maxconn {maxconn})");

    public static Message HaproxyRequestsQueued(string backend) =>
        Message.Of($"requests are queued in backend {backend}");

    public static Message HaproxyRequestsTimeOut() => Message.Of($"its runtime socket responds, but requests time out");

    /// <summary>A reason for being busy, with the failure of the request to <c>check_url</c>.</summary>
    public static Message HaproxyCheckUrlFailed(Message limit, string detail) => Message.Of($"{limit} ({detail:text})");

    /// <summary>A reason for being busy: a working or reloading process responds late.</summary>
    public static Message HaproxyRespondsLate(string detail) => Message.Of($"{Clauses.WithoutPeriod(detail)}");

    public static Message HaproxyTooManyOldWorkers() =>
        Message.Of($"the master process cannot reach the current worker or list its processes, because too many old "
            + $"workers are still running. Statistics and server overrides are unavailable until a reload with fewer "
            + $"old workers. Add `mworker-max-reloads 100` to the global section and reload to stop the oldest ones");

    public static Message HaproxyMasterSessionsUsedUp(string socket) =>
        Message.Of($"other programs hold all ten sessions of {socket}, so statistics, reloads and server overrides "
            + $"are unavailable. Find them with `ss -xp`, and close them");

    public static Message HaproxyOverridesRejected(string resource, string node, IReadOnlyList<Message> rejections) =>
        Message.Of($"HAProxy {resource} on {node} rejected server overrides: {string.Join("; ", rejections.Take(3))}"
            + $"{(rejections.Count > 3 ? $"; and {rejections.Count - 3} more" : "")}.");

    public static Message HaproxyOverrideRejection(string command, string response) =>
        Message.Of($"'{command:text}' ({Clauses.WithoutPeriod(response)})");

    public static Message HaproxyDropInFailed(string unit, string node, string detail) =>
        Message.Of($"The cluster's drop-in for {unit} on {node} is not in effect, so systemd may restart the unit "
            + $"outside the cluster's control: {Clauses.WithPeriod(detail)}");

    public static Message HaproxyUnmanagedInstance(string node, int pid, bool isSecond) =>
        Message.Of($"{(isSecond ? "a second" : "an")} HAProxy (process {pid}) is running on {node} with the same "
            + $"configuration files, outside the cluster's control");

    public static Message HaproxyUnmanagedRemedy(string node, int pid) =>
        Message.Of($"stop that process; 'systemctl status {pid}' on {node} shows which unit started it");

    public static Message HaproxyNoFrontend(string node) =>
        Message.Of($"HAProxy on {node} has no frontend and accepts no connections");

    public static Message HaproxyNoFrontendRemedy(string resource, string node, string path) =>
        Message.Of($"add a service in the dashboard or with `ha-agent service add`, or add a frontend to {path} and "
            + $"{HaproxyReloadAdvice(resource, node)}");

    public static Message HaproxyFull(string node, long maxconn) =>
        Message.Of($"HAProxy on {node} has reached its global maxconn of {maxconn}, so new clients of all sites wait");

    public static Message HaproxyFullRemedy(string path) =>
        Message.Of($"raise or remove maxconn in the global section of {path}, or limit the busiest site");

    public static Message HaproxyOutdatedBinary(string node) =>
        Message.Of($"HAProxy on {node} was upgraded but is still running the old binary");

    public static Message HaproxyOutdatedBinaryRemedy(string resource, string node) =>
        Message.Of($"{HaproxyReloadAdvice(resource, node)}; a reload drops no connections");

    public static Message HaproxyReloadAdvice(string resource, string node) =>
        Message.Of($"run 'ha-agent haproxy reload --resource {resource}' on {node}");
}
