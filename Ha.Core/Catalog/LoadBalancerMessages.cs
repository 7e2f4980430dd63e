namespace Ha.Core.Catalog;

public static class LoadBalancerMessages
{
    public static Message TablesNotShared(string node, IReadOnlyList<string> peers) => Message.Of(
        $"HAProxy on {node} shares no tables with {peers:and}; a failover resets source persistence and rate limits");

    public static Message TablesNotSharedRemedy(int port) =>
        Message.Of($"Allow TCP port {port} between the nodes, and check that their host names differ");

    /// <summary>The reason of the configuration version that undoes a failed change of services.</summary>
    public static Message ServicesRestored(string version, string output) =>
        Message.Of($"Restored the previous services because version {version} failed; output: {output:text}");

    public static Message ServicesNotRestored(string version, string output) => Message.Of(
        $"The services of version {version} are not live; fix them or run a rollback; output: {output:text}");
}
