using static Ha.Lab.Troubles.Leaves;

namespace Ha.Lab.Troubles;

/// <summary>Every kind of trouble that the ring draws.</summary>
internal static class TroubleKinds
{
    internal static IReadOnlyList<TroubleKind> All { get; } =
    [
        // The network.
        new("port-down", "the switch port loses carrier", OthersWell,
            on => { on.Switch.PortDown(on.Node); return () => on.Switch.PortUp(on.Node); }),
        new("cut", "all packets are dropped while the carrier stays up", OthersWell,
            on => on.Switch.Disturb($"iifname \"{on.Port}\" drop", $"oifname \"{on.Port}\" drop")),
        new("deaf", "all inbound packets are dropped", OthersWell,
            on => on.Switch.Disturb($"oifname \"{on.Port}\" drop")),
        new("mute", "all outbound packets are dropped", OthersWell,
            on => on.Switch.Disturb($"iifname \"{on.Port}\" drop")),
        new("loss", "30 % of packets are lost", NodeWell,
            on => on.Switch.Disturb($"iifname \"{on.Port}\" numgen random mod 100 < 30 drop",
                $"oifname \"{on.Port}\" numgen random mod 100 < 30 drop")) { LosesClientPackets = true },
        new("small-mtu", "packets larger than 1,400 bytes are lost, and HAProxy crashes", NodeWell,
            on => on.HaproxyKilled(on.Switch.Disturb($"iifname \"{on.Port}\" meta length > 1400 drop",
                $"oifname \"{on.Port}\" meta length > 1400 drop"))) { IsSeenByMonitor = true },
        new("duplicates", "packets between nodes arrive twice", NodeWell,
            on => on.Switch.Duplicate(on.Node, on.Cluster.Lab.Nodes)) { IsHarmless = true },
        new("network-restart", "the network is restarted (ifdown, then ifup)", OthersWell,
            on => on.NetworkRestart()),
        new("own-address", "the node's own address is removed and restored", OthersWell,
            on => on.OwnAddressGone()) { LeavesOneResponder = true },

        // Planned moves.
        new("switchover", "an operator moves the service with connections open", NodeWell,
            _ => Patient.Over) { FollowsSwitchover = true, StrikesAll = true, IsHarmless = true },
        new("firewall-reload", "nft flush ruleset and a rule reload interrupt a drain", NodeWell,
            on => on.FirewallReloaded())
            { FollowsSwitchover = true, IsBlow = true, Needs = Service.Warm },

        // The disks: the agent dies while they are sick.
        new("disk-full", "the disk with /var and /etc is full", NodeWell,
            on => on.AgentKilled(on.FullDisk())),
        new("disk-slow", "the disk with /var and /etc repeatedly hangs for 800 ms", NodeWell,
            on => on.AgentKilled(on.SlowDisk())),
        new("var-read-only", "/var is read-only", NodeWell,
            on => on.AgentKilled(on.ReadOnly("/var"))),
        new("etc-read-only", "/etc is read-only", NodeWell,
            on => on.AgentKilled(on.ReadOnly("/etc"))),
        new("tmp-read-only", "/tmp is read-only", NodeWell,
            on => on.AgentKilled(on.ReadOnly("/tmp"))),
        new("tmp-full", "/tmp is full", NodeWell, on =>
        {
            on.Node.Run("sh", "-c", "mount -o remount,size=64k /tmp; cat /dev/zero >/tmp/filler 2>/dev/null; true");
            return on.AgentKilled(
                () => on.Node.Run("sh", "-c", "rm -f /tmp/filler; mount -o remount,size=64m /tmp"));
        }),

        // Shortages.
        new("no-process", "the host cannot create processes or threads", NodeWell,
            on => Patient.NoNewProcess(on.Node.AllProcesses)),
        new("no-thread", "the agent cannot create processes or threads", NodeWell,
            on => Patient.NoNewProcess(on.Agents)),
        new("no-descriptor", "the agent has no free file descriptor", NodeWell,
            on => on.NoFreeDescriptor()),

        // Processes.
        new("agent-killed", "the agent is killed", OthersWell,
            on => { on.Node.Kill("ha-agent"); return Patient.Over; }) { IsBlow = true },
        // The virtual IP outlives a frozen agent by its lease of 3 s, which that agent cannot observe.
        new("agent-frozen", "the agent receives SIGSTOP", OthersWell,
            on => { on.Node.Freeze("ha-agent"); return () => on.Node.Thaw("ha-agent"); })
            { ReportToleranceSeconds = 3 },
        new("haproxy-killed", "HAProxy is killed", OthersWell,
            on => { on.Node.Kill("haproxy"); return Patient.Over; }) { IsBlow = true, IsSeenByMonitor = true },
        new("haproxy-frozen", "HAProxy receives SIGSTOP", OthersWell,
            on => { on.Node.Freeze("haproxy"); return () => on.Node.Thaw("haproxy"); })
            { Needs = Service.Warm, NoticedAfterSeconds = 6 },
        new("haproxy-traced", "strace attaches to HAProxy", NodeWell,
            on => on.Traced("haproxy")) { IsHarmless = true },

        // HAProxy's surroundings.
        // HAProxy frees its connections every 5 s. A probe that waits in the queue can succeed while the client fails.
        new("clients-idle", "idle clients occupy all HAProxy connections", NobodyWell,
            on => IdleClients.Hold(on.Cluster.Lab.Client)) { StrikesAll = true, ReportToleranceSeconds = 5 },
        new("servers-gone", "the backend servers do not respond", NobodyWell,
            on => on.Switch.Disturb("oifname \"p-gw\" tcp dport 80 drop")) { StrikesAll = true },
        new("file-broken", "HAProxy crashes while its configuration is invalid", OthersWell,
            on => on.Rewritten("/etc/haproxy/haproxy.cfg", text => text + "this is no configuration\n"))
            { IsSeenByMonitor = true },
        new("name-missing", "HAProxy crashes while a backend name does not resolve", OthersWell,
            on => on.Rewritten("/etc/hosts", text => text.Replace("app.example", "elsewhere.example")))
            { IsSeenByMonitor = true },

        // A standby that cannot serve. Only a warm standby has a listener that can be probed.
        Standby("standby-no-backend", "a standby cannot reach the backend", on => on.BackendUnreachable())
            with { NeedsBackendOnStandby = true },
        Standby("standby-refuses", "a standby's firewall rejects the service's port", on => on.ListenerRefused()),
        Standby("standby-no-port", "a standby's HAProxy does not listen on the service's port", on => on.PortMissing()),

        // The service fails only on the active node. Only the warm cluster moves for that.
        Active("active-no-backend", "the active node cannot reach the backend", on => on.BackendUnreachable())
            with { NeedsBackendOnStandby = true },
        Active("active-refuses", "the active node's firewall rejects the service's port", on => on.ListenerRefused())
            with { NoticedAfterSeconds = 0 },

        // The operator's own script.
        .. Script("start", "start", OthersWell),
        .. Script("status", "monitor", OthersWell),
        // Where nobody can know that it has stopped, it is started nowhere else.
        .. Script("stop", "stop", NobodyWell),

        // The machine.
        new("machine-frozen", "the machine pauses, as in a VM migration", OthersWell,
            on => on.FrozenMachine()),
        new("machine-paused", "a pause within the deadtime, in which the kernel answers nothing", OthersWell,
            on => on.Node.Pause()) { Needs = Service.Warm, MinSeconds = 0.5, SurvivedSeconds = 1.2 },
        new("agent-stalled", "SIGSTOP to the agent within the stall tolerance", NodeWell,
            on => { on.Node.Freeze("ha-agent"); return () => on.Node.Thaw("ha-agent"); })
            { Needs = Service.Warm, MinSeconds = 2.5, SurvivedSeconds = 5 },
        new("machine-off", "the machine loses power, then boots", OthersWell,
            on => on.Off()),
        new("boot-no-network", "the machine boots without a network", OthersWell,
            on => on.BootsWithoutNetwork()),
        new("boot-no-names", "the machine boots without name resolution", OthersWell,
            on => on.BootsWithoutNames()),
        new("set-back", "the machine is reverted to a snapshot", OthersWell,
            on => on.SetBack()),

        // Rollouts of HAProxy's files.
        Rollout("rollout", "two files are changed on all nodes", RolloutScenario.Valid, _ => Patient.Over)
            with { IsBlow = true, StrikesAll = true, IsHarmless = true },
        Rollout("rollout-invalid", "a file with a syntax error is submitted", RolloutScenario.Invalid,
            _ => Patient.Over) with { IsBlow = true, StrikesAll = true, IsHarmless = true },
        Rollout("rollout-fails", "/etc/haproxy is read-only during a rollout", RolloutScenario.Obstructed,
            on => on.ReadOnly("/etc/haproxy")) with { IsBlow = true },
        Rollout("rollout-killed", "the agent is killed during a rollout", RolloutScenario.Interrupted,
            on => on.AgentKilled(Patient.Over)) with { IsBlow = true },
        Rollout("rollout-off", "the machine loses power during a rollout", RolloutScenario.Interrupted,
            on => on.Off()),
        Rollout("rollout-cut", "the network is partitioned during a rollout", RolloutScenario.Interrupted,
            on => on.Switch.Disturb($"iifname \"{on.Port}\" drop", $"oifname \"{on.Port}\" drop")),

        // API and dashboard.
        new("front-ends-killed", "the API and dashboard are killed", NodeWell,
            on => on.FrontEndsKilled(databasesBroken: false)) { IsBlow = true },
        new("databases-broken", "the API and dashboard are killed, and their databases are corrupted", NodeWell,
            on => on.FrontEndsKilled(databasesBroken: true)) { IsBlow = true },
    ];

    private static TroubleKind Rollout(
        string name, string what, RolloutScenario scenario, Func<Patient, Action> begin) =>
        new(name, what, scenario == RolloutScenario.Interrupted ? OthersWell : NodeWell, begin)
        {
            Needs = Service.Warm, Rollout = scenario,
        };

    private static TroubleKind Standby(string name, string what, Func<Patient, Action> begin) =>
        new(name, what, OthersWell, begin)
        {
            Needs = Service.Warm, OnlyOn = Place.Standby, DisablesStandby = true,
            MinSeconds = ReadinessRule.DetectionSeconds,
        };

    // The probes need up to 5 s to fail, and the check then needs 15 failures at intervals of 1 s.
    private static TroubleKind Active(string name, string what, Func<Patient, Action> begin) =>
        new(name, what, OthersWell, begin)
        {
            Needs = Service.Warm, OnlyOn = Place.Active, NoticedAfterSeconds = 20, MinSeconds = 25,
        };

    private static IEnumerable<TroubleKind> Script(string name, string verb, Leaves leaves) =>
    [
        new($"{name}-busy", $"the script's {name} action takes 1.5 s", NodeWell,
            on => on.ScriptIs("busy", verb)) { Needs = Service.Own, NoticedAfterSeconds = 3 },
        new($"{name}-hangs", $"the script's {name} action hangs", leaves,
            on => on.ScriptIs("hangs", verb)) { Needs = Service.Own, NoticedAfterSeconds = 9 },
        new($"{name}-fails", $"the script's {name} action fails", leaves,
            on => on.ScriptIs("fails", verb)) { Needs = Service.Own, NoticedAfterSeconds = 2 },
    ];
}
