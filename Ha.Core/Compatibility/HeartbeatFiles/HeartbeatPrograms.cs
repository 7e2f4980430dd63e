using System.Collections.Frozen;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// Programs that came with Heartbeat, cluster-glue and Pacemaker, as <c>respawn</c> lines name them. None is started
/// here, so neither the program nor its user needs to be there; what a cluster loses with it is said.
/// </summary>
internal static class HeartbeatPrograms
{
    private const string LeaveIt = "you can keep or remove the line (neither the program nor its user has to exist)";

    private static readonly FrozenDictionary<string, (string Problem, string Advice)> ByName = Table();

    /// <summary>Whether it is ipfail, which is built in: the line says that groups move by connectivity.</summary>
    /// <param name="path">Its path, or its name alone.</param>
    public static bool IsIpfail(string path) => path.Split('/')[^1] == "ipfail";

    /// <summary>What to say of a program; null when it is none of these.</summary>
    /// <param name="path">Its path, or its name alone.</param>
    public static (string Problem, string Advice)? Find(string path) =>
        ByName.TryGetValue(path.Split('/')[^1], out var found) ? found : null;

    private static FrozenDictionary<string, (string Problem, string Advice)> Table()
    {
        var table = new Dictionary<string, (string Problem, string Advice)>(StringComparer.Ordinal)
        {
            ["dopd"] = ("dopd is not started, so DRBD does not mark a disconnected peer's data as outdated",
                "configure fencing in DRBD (`fencing resource-only` with a handler in drbd.conf), and remove the line"),
            ["mgmtd"] = ("mgmtd is not started because the dashboard replaces Heartbeat's GUI",
                LeaveIt),
        };
        foreach (var name in (string[])["pingd", "ifcheckd"])
        {
            table[name] = ($"{name} is not started, so loss of network connectivity does not trigger a failover",
                "add a health check to the cluster configuration (docs/health.md), and remove the line");
        }

        foreach (var name in (string[])["hbagent", "lha-snmpagent"])
            table[name] = ($"{name} is not started because SNMP is not supported (use /metrics instead)", LeaveIt);
        foreach (var name in (string[])
            ["ccm", "cib", "crmd", "lrmd", "attrd", "stonithd", "pengine", "apphbd", "quorumd", "ha_logd",
             "recoverymgrd"])
            table[name] = ($"{name} is not started because it is a Heartbeat or Pacemaker daemon", LeaveIt);
        return table.ToFrozenDictionary(StringComparer.Ordinal);
    }
}
