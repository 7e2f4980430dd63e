using System.Collections.Frozen;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// Executables of Heartbeat, cluster-glue and Pacemaker in <c>respawn</c> lines. They are never started, so neither
/// they nor their users need to exist. A warning names the lost function.
/// </summary>
internal static class HeartbeatPrograms
{
    private const string LeaveIt = "you can keep or remove the line (neither the program nor its user has to exist)";

    private static readonly FrozenDictionary<string, (string Problem, string Advice)> ByName = Table();

    /// <summary>ipfail is built in: its line only enables failover by connectivity.</summary>
    public static bool IsIpfail(string path) => path.Split('/')[^1] == "ipfail";

    /// <summary>The warning for a known executable, given its path or name; null for any other.</summary>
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
                "add a health check to the cluster configuration (docs/concepts/health-checks.md), "
                + "and remove the line");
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
