using static Ha.Lab.Troubles.Leaves;

namespace Ha.Lab.Troubles;

/// <summary>Every kind of trouble that the ring draws.</summary>
internal static class TroubleKinds
{
    internal static IReadOnlyList<TroubleKind> All { get; } =
    [
        // The network.
        new("port-down", "the switch port is down: no carrier",
            "another node takes over; this one may serve again as soon as the carrier is back", OthersWell,
            on => { on.Switch.PortDown(on.Node); return () => on.Switch.PortUp(on.Node); }),
        new("cut", "nothing passes, the carrier stays",
            "both sides serve who can reach them; when they hear each other again one gives way", OthersWell,
            on => on.Switch.Disturb($"iifname \"{on.Port}\" drop", $"oifname \"{on.Port}\" drop")),
        new("deaf", "the node hears nothing; what it sends arrives",
            "it knows that it hears nobody and gives way; the others serve", OthersWell,
            on => on.Switch.Disturb($"oifname \"{on.Port}\" drop")),
        new("mute", "nothing that the node sends arrives",
            "the others take over after the deadtime", OthersWell,
            on => on.Switch.Disturb($"iifname \"{on.Port}\" drop")),
        new("loss", "30 % of all packets are lost",
            "lost messages are asked for again; nothing moves", NodeWell,
            on => on.Switch.Disturb($"iifname \"{on.Port}\" numgen random mod 100 < 30 drop",
                $"oifname \"{on.Port}\" numgen random mod 100 < 30 drop")) { LosesClientPackets = true },
        new("small-mtu", "packets above 1,400 bytes are lost, and HAProxy dies",
            "long messages travel in pieces that pass; HAProxy is started again where it was", NodeWell,
            on => on.HaproxyKilled(on.Switch.Disturb($"iifname \"{on.Port}\" meta length > 1400 drop",
                $"oifname \"{on.Port}\" meta length > 1400 drop"))) { IsSeenByMonitor = true },
        new("duplicates", "every packet to another node arrives twice",
            "the second one is dropped", NodeWell,
            on => on.Switch.Duplicate(on.Node, on.Cluster.Lab.Nodes)),
        new("network-restart", "ifdown, then ifup",
            "another node takes over; this one may serve again as soon as the interface works", OthersWell,
            on => on.NetworkRestart()),
        new("own-address", "the node's own address is taken away and set anew",
            "the address of the service is set again, or the other node takes over", OthersWell,
            on => on.OwnAddressGone()),

        // Planned moves.
        new("switchover", "an operator moves the service while connections are open",
            "the new owner serves new requests; open connections drain if HAProxy is warm", NodeWell,
            _ => Patient.Over) { FollowsSwitchover = true, StrikesAll = true },
        new("firewall-reload", "nft flush ruleset, then the host's own rules, during a drain",
            "the drain goes on, or ends with a reset and an event", NodeWell,
            on => on.FirewallReloaded()) { FollowsSwitchover = true, IsBlow = true, Needs = Service.Warm },

        // The disks: the agent dies while they are sick.
        new("disk-full", "the disk with /var and /etc is full",
            "the agent starts again without its disk and goes on; it is told", NodeWell,
            on => on.AgentKilled(on.FullDisk())),
        new("disk-slow", "the disk with /var and /etc hangs 800 ms again and again",
            "nothing that serves waits for the disk", NodeWell,
            on => on.AgentKilled(on.SlowDisk())),
        new("var-read-only", "/var can only be read",
            "the agent starts again without its disk and goes on; it is told", NodeWell,
            on => on.AgentKilled(on.ReadOnly("/var"))),
        new("etc-read-only", "/etc can only be read",
            "the agent starts again; nothing is written there to serve", NodeWell,
            on => on.AgentKilled(on.ReadOnly("/etc"))),
        new("tmp-read-only", "/tmp can only be read",
            "the agent starts again; /tmp is not needed to serve", NodeWell,
            on => on.AgentKilled(on.ReadOnly("/tmp"))),
        new("tmp-full", "/tmp is full",
            "the agent starts again; /tmp is not needed to serve", NodeWell,
            on =>
        {
            on.Node.Run("sh", "-c", "mount -o remount,size=64k /tmp; cat /dev/zero >/tmp/filler 2>/dev/null; true");
            return on.AgentKilled(
                () => on.Node.Run("sh", "-c", "rm -f /tmp/filler; mount -o remount,size=64m /tmp"));
        }),

        // Shortages.
        new("no-process", "no new process or thread on the whole machine",
            "what runs goes on; what could not be asked is asked again", NodeWell,
            on => Patient.NoNewProcess(on.Node.AllProcesses)),
        new("no-thread", "no new thread or process for the agent",
            "the heartbeat needs no new thread; what could not be asked is asked again", NodeWell,
            on => Patient.NoNewProcess(on.Agents)),
        new("no-descriptor", "the agent has no free file descriptor",
            "what could not be asked is asked again until it can", NodeWell,
            on => on.NoFreeDescriptor()),

        // Processes.
        new("agent-killed", "the agent is killed",
            "systemd starts it again; HAProxy and the address stay meanwhile", OthersWell,
            on => { on.Node.Kill("ha-agent"); return Patient.Over; }) { IsBlow = true },
        new("agent-frozen", "the agent is stopped (SIGSTOP)",
            "the other node takes over; the kernel ends the lease of the address here", OthersWell,
            on => { on.Node.Freeze("ha-agent"); return () => on.Node.Thaw("ha-agent"); }),
        new("haproxy-killed", "HAProxy is killed",
            "it is started again in place; another node serves meanwhile if it is warm, and after three times",
            OthersWell,
            on => { on.Node.Kill("haproxy"); return Patient.Over; }) { IsBlow = true, IsSeenByMonitor = true },
        new("haproxy-frozen", "HAProxy is stopped (SIGSTOP)",
            "it is killed and started again in place", OthersWell,
            on => { on.Node.Freeze("haproxy"); return () => on.Node.Thaw("haproxy"); })
            { Needs = Service.Warm, NoticedAfterSeconds = 6 },
        new("haproxy-traced", "somebody watches HAProxy with strace",
            "nothing: it answers, so it is well", NodeWell,
            on => on.Traced("haproxy")),

        // HAProxy's surroundings.
        new("clients-idle", "idle clients have all connections of HAProxy",
            "it is told that HAProxy is busy, and left alone", NobodyWell,
            on => IdleClients.Hold(on.Cluster.Lab.Client)) { StrikesAll = true },
        new("servers-gone", "the servers behind HAProxy do not answer",
            "HAProxy says 503 and is left alone", NobodyWell,
            on => on.Switch.Disturb("oifname \"p-gw\" tcp dport 80 drop")) { StrikesAll = true },
        new("file-broken", "HAProxy dies while its file is broken",
            "another node serves; this one may again as soon as the file passes its check", OthersWell,
            on => on.Rewritten("/etc/haproxy/haproxy.cfg", text => text + "this is no configuration\n"))
            { IsSeenByMonitor = true },
        new("name-missing", "HAProxy dies while the name of its server cannot be resolved",
            "another node serves; this one may again as soon as the name resolves", OthersWell,
            on => on.Rewritten("/etc/hosts", text => text.Replace("app.example", "elsewhere.example")))
            { IsSeenByMonitor = true },

        // The operator's own script.
        .. Script("start", "start", OthersWell,
            "another node serves; where none is left the nodes take turns until it runs"),
        .. Script("status", "monitor", OthersWell,
            "it is started again in place; after three times another node serves, as long as there is one"),
        // Where nobody can know that it has stopped, it is started nowhere else.
        .. Script("stop", "stop", NobodyWell, "it is told to stop again until it does; then it is started"),

        // The machine.
        new("machine-frozen", "the machine stands still, as a virtual one that is moved",
            "the others take over; when it goes on it gives way or takes back", OthersWell,
            on => on.FrozenMachine()),
        new("machine-off", "the machine is off, then boots",
            "the others take over; it joins again when it has booted", OthersWell,
            on => on.Off()),
        new("boot-no-network", "the machine boots before the switch is there",
            "the agent waits for its network and joins when it is there", OthersWell,
            on => on.BootsWithoutNetwork()),
        new("boot-no-names", "the machine boots before names can be resolved",
            "the agent goes on asking and joins when the names resolve", OthersWell,
            on => on.BootsWithoutNames()),
        new("set-back", "the machine is set back to a snapshot",
            "it joins as after any boot", OthersWell,
            on => on.SetBack()),

        // API and dashboard.
        new("front-ends-killed", "API and dashboard are killed",
            "systemd starts them again; the cluster does not need them", NodeWell,
            on => on.FrontEndsKilled(databasesBroken: false)) { IsBlow = true },
        new("databases-broken", "API and dashboard are killed, and their databases are rubbish",
            "they are put aside and made anew from the journal", NodeWell,
            on => on.FrontEndsKilled(databasesBroken: true)) { IsBlow = true },
    ];

    private static IEnumerable<TroubleKind> Script(string name, string verb, Leaves leaves, string does) =>
    [
        new($"{name}-busy", $"the script takes 1.5 s for {name}", "it is waited for", NodeWell,
            on => on.ScriptIs("busy", verb)) { Needs = Service.Own, NoticedAfterSeconds = 3 },
        new($"{name}-hangs", $"the script hangs at {name}", does, leaves,
            on => on.ScriptIs("hangs", verb)) { Needs = Service.Own, NoticedAfterSeconds = 9 },
        new($"{name}-fails", $"the script fails at {name}", does, leaves,
            on => on.ScriptIs("fails", verb)) { Needs = Service.Own, NoticedAfterSeconds = 2 },
    ];
}
