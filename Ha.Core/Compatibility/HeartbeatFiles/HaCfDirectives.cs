using System.Collections.Frozen;
using static Ha.Core.Compatibility.HeartbeatFiles.ArgumentForm;
using static Ha.Core.Compatibility.HeartbeatFiles.Repetition;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// Every directive of Heartbeat's ha.cf in one table; docs/reference/node-configuration.md describes the same ones.
/// </summary>
internal static class HaCfDirectives
{
    private const string RemoveIt = "remove the line";
    private const string OtherMedium = "use `ucast`, `bcast` or `mcast` instead";
    private const string NoCompression = "ignored because message compression is not supported";
    private const string NoPacemaker = "ignored because HaAppliance does not run Pacemaker daemons";
    private const string PacemakerOnly = "ignored because this Pacemaker setting has no equivalent";

    public static readonly ImmutableArray<HaCfDirective> All =
    [
        // Timing
        Acted("keepalive", EachWord, LastWins, (d, v) => d.Timing.SetKeepalive(v)),
        Acted("deadtime", EachWord, LastWins, (d, v) => d.Timing.SetDeadtime(v)),
        Acted("warntime", EachWord, LastWins, (d, v) => d.Timing.SetWarntime(v)),
        Acted("initdead", EachWord, LastWins, (d, v) => d.Timing.SetInitdead(v)),
        Acted("hopfudge", EachWord, LastWins, (d, v) => d.HopFudge = d.Check.Number(v, 0, 255) ?? d.HopFudge),
        Acted("max_rexmit_delay", EachWord, LastWins, (d, v) => d.Timing.SetRetransmitDelay(v)),
        Acted("deadping", EachWord, LastWins, (d, v) => d.Timing.SetDeadping(v)),

        // Media
        Acted("udpport", EachWord, LastWins, (d, v) => d.Media.SetUdpPort(v)),
        Acted("bcast", EachWord, List, (d, v) => d.Media.AddBroadcast(v)),
        Acted("udp", EachWord, List, (d, v) => d.Media.AddOldBroadcast(v)),
        Acted("mcast", WholeLine, List, (d, v) => d.Media.AddMulticast(v, ipv6: false)),
        Acted("mcast6", WholeLine, List, (d, v) => d.Media.AddMulticast(v, ipv6: true)),
        Acted("ucast", WholeLine, List, (d, v) => d.Media.AddUnicast(v, ipv6: false)),
        Acted("ucast6", WholeLine, List, (d, v) => d.Media.AddUnicast(v, ipv6: true)),
        Acted("serial", EachWord, List, (d, v) => d.Serial.Add(v)),
        Acted("baud", EachWord, Once, (d, v) => d.Serial.SetBaud(v)),
        NoEffect("tipc", EachWord, List, (_, _) => { },
            "TIPC is not supported, so no heartbeats are sent over this link", OtherMedium),
        NoEffect("rds", EachWord, List, (_, _) => { },
            "RDS is not supported, so no heartbeats are sent over this link", OtherMedium),
        Acted("msgfmt", EachWord, LastWins,
            (d, v) => d.MessageFormat = d.Check.OneOf(v, "classic", "netstring") ?? d.MessageFormat),
        NoEffect("compression", EachWord, LastWins, (d, v) => d.Check.OneOf(v, "zlib", "bz2"), NoCompression, RemoveIt),
        NoEffect("compression_threshold", EachWord, LastWins, (d, v) => d.Check.Number(v, 1, 1_000_000),
            NoCompression, RemoveIt),
        NoEffect("traditional_compression", EachWord, LastWins, (d, v) => d.Check.Boolean(v), NoCompression, RemoveIt),

        // Connectivity
        Acted("arp_rate", EachWord, LastWins, (d, v) => d.ArpRate = d.Check.Number(v, 5, 100_000) ?? d.ArpRate),
        Acted("ping", EachWord, List, (d, v) => d.Ping.Take(v, ipv6: false)),
        Acted("ping6", EachWord, List, (d, v) => d.Ping.Take(v, ipv6: true)),
        Acted("ping_group", WholeLine, List, (d, v) => d.Ping.TakeGroup(v)),
        NoEffect("hbaping", EachWord, List, (_, _) => { },
            "Fibre Channel ping nodes are not supported", "monitor the storage path with a resource script instead"),

        // Cluster
        Acted("node", EachWord, List, (d, v) => d.Nodes.Add(v)),
        Acted("auto_failback", EachWord, LastWins, (d, v) => d.Management.SetAutoFailback(v)),
        Acted("nice_failback", EachWord, LastWins, (d, v) => d.Management.SetNiceFailback(v)),
        Acted("cluster", EachWord, LastWins, (d, v) => d.ClusterName = ByteText.Readable(v.Text)),
        Acted("autojoin", EachWord, LastWins, (d, v) => d.Management.CheckAutojoin(v)),
        Acted("hbgenmethod", EachWord, LastWins,
            (d, v) => d.GenerationMethod = d.Check.OneOf(v, "file", "time") ?? d.GenerationMethod),
        Acted("uuidfrom", EachWord, LastWins,
            (d, v) => d.UuidFrom = d.Check.OneOf(v, "file", "nodename") ?? d.UuidFrom),
        NoEffect("quorum_server", EachWord, LastWins, (_, _) => { },
            "ignored because Heartbeat's quorum server is not supported", RemoveIt),

        // Pacemaker
        Acted("crm", EachWord, Once, (d, v) => d.Management.CheckResourceManager(v)),
        Acted("pacemaker", EachWord, Once, (d, v) => d.Management.CheckResourceManager(v)),
        NoEffect("crm_daemon_dir", EachWord, LastWins, (_, _) => { }, NoPacemaker, RemoveIt),
        NoEffect("crmd_spawns_pengine", EachWord, LastWins, (d, v) => d.Check.Boolean(v), NoPacemaker, RemoveIt),
        NoEffect("record_config_changes", EachWord, LastWins, (d, v) => d.Check.Boolean(v), PacemakerOnly, RemoveIt),
        NoEffect("record_pengine_inputs", EachWord, LastWins, (d, v) => d.Check.Boolean(v), PacemakerOnly, RemoveIt),
        NoEffect("enable_config_writes", EachWord, LastWins, (d, v) => d.Check.Boolean(v), PacemakerOnly, RemoveIt),

        // Fencing and programs
        Acted("watchdog", EachWord, Once, (d, v) => d.Fencing.TakeWatchdog(v)),
        Acted("stonith", WholeLine, LastWins, (d, v) => d.Fencing.TakeStonith(v)),
        Acted("stonith_host", WholeLine, List, (d, v) => d.Fencing.TakeStonithHost(v)),
        Acted("respawn", WholeLine, List, (d, v) => d.Programs.Add(v, isFailfast: false)),
        Acted("failfast", WholeLine, List, (d, v) => d.Programs.Add(v, isFailfast: true)),
        NoEffect("apiauth", WholeLine, List, (d, v) => d.Programs.CheckApiAuth(v),
            "ignored because Heartbeat's client socket is not supported",
            "add the users who may manage this node to group `ha`, and remove the line"),
        Acted("env", EachWord, List, (d, v) => d.Programs.AddVariable(v)),
        Acted("use_apphbd", EachWord, LastWins, (d, v) => d.Programs.CheckAppHbd(v)),

        // Logging
        Acted("logfile", EachWord, LastWins, (d, v) => d.Logs.SetFile(v)),
        Acted("debugfile", EachWord, LastWins, (d, v) => d.Logs.SetDebugFile(v)),
        Acted("logfacility", EachWord, LastWins, (d, v) => d.Logs.SetFacility(v)),
        Acted("use_logd", EachWord, LastWins, (d, v) => d.Logs.CheckDaemon(v)),
        NoEffect("conn_logd_time", EachWord, LastWins, (d, v) => d.Check.PositiveTime(v),
            "ignored because there is no separate logging daemon", RemoveIt),
        Acted("syslogmsgfmt", EachWord, LastWins, (d, v) => d.Logs.SetSyslogFormat(v)),
        Acted("log_badpack", EachWord, LastWins, (d, v) => d.Logs.SetBadPackets(v)),
        Acted("debug", EachWord, LastWins, (d, v) => d.Logs.SetDebugLevel(v)),

        // Process
        Acted("realtime", EachWord, LastWins, (d, v) => d.Realtime = d.Check.Boolean(v) ?? d.Realtime),
        Acted("rtprio", EachWord, LastWins,
            (d, v) => d.RealtimePriority = d.Check.Number(v, 1, 99) ?? d.RealtimePriority),
        NoEffect("memreserve", EachWord, LastWins, (d, v) => d.Check.Number(v, 1, 100_000_000),
            "ignored because the agent locks its memory without a reserve", RemoveIt),
        NoEffect("coredumps", EachWord, LastWins, (d, v) => d.Check.Boolean(v),
            "ignored because the OS manages core dumps", "set LimitCORE in the systemd unit and remove the line"),
        NoEffect("coreroot", EachWord, LastWins, (d, v) => d.Check.AbsolutePath(v),
            "ignored because the OS manages core dumps", "set kernel.core_pattern and remove the line"),
    ];

    private static readonly FrozenDictionary<string, HaCfDirective> ByName =
        All.ToFrozenDictionary(d => d.Name, StringComparer.Ordinal);

    public static HaCfDirective? Find(string name) => ByName.GetValueOrDefault(name);

    /// <summary>The directive that was probably meant; null when none is near.</summary>
    public static string? Nearest(string name)
    {
        if (name.Length > 40) return null;
        var lower = name.ToLowerInvariant();
        var (directive, distance) =
            All.Select(d => (d.Name, Distance: NearestName.Distance(lower, d.Name))).MinBy(d => d.Distance);
        return distance <= (directive.Length <= 4 ? 1 : 2) ? directive : null;
    }

    private static HaCfDirective Acted(
        string name, ArgumentForm form, Repetition repeat, Action<HaCfDraft, DirectiveValue> apply) =>
        new(name, form, repeat, DirectiveSupport.ActedOn, "", "", apply);

    private static HaCfDirective NoEffect(
        string name, ArgumentForm form, Repetition repeat, Action<HaCfDraft, DirectiveValue> apply,
        string problem, string advice) =>
        new(name, form, repeat, DirectiveSupport.NoEffect, problem, advice, apply);
}
