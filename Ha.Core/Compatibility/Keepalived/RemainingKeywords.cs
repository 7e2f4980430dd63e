namespace Ha.Core.Compatibility.Keepalived;

/// <summary>Explains the statements that no part of the import has read.</summary>
internal static class RemainingKeywords
{
    // A trailing asterisk matches any ending.
    private static readonly (ImportOutcome Outcome, string Message, string[] Keywords)[] Table =
    [
        Default("it tunes keepalived's own processes, logs or sockets",
            "router_id lvs_id debug process_name* vrrp_process_name checker_* bfd_process_name bfd_priority "
            + "bfd_cpu_affinity bfd_rt_priority bfd_rlimit* vrrp_priority vrrp_no_swap vrrp_rt_priority vrrp_rlimit* "
            + "vrrp_cpu_affinity max_auto_priority min_auto_priority_delay vrrp_netlink* lvs_netlink* process_monitor* "
            + "vrrp_rx_bufs* kernel_rx_buf_size umask random_seed reload_* include_check tmp_config_directory "
            + "config_save_dir data_use_instance instance use_pid_dir child_wait_time log_* nftables* vrrp_iptables "
            + "vrrp_ipsets disable_local_igmp snmp_name namespace_with_ipsets use_symlink_paths json_version "
            + "bfd_no_swap default_interface fifo_write* vmac_xmit_base timer_expired_backup"),
        Default("signed heartbeats replace advertisements",
            "vrrp_skip_check_adv_addr skip_check_adv_addr vrrp_check_unicast_src check_unicast_src unicast_ttl "
            + "unicast_fault_no_peer track_src_ip vrrp_lower_prio* lower_prio_no_advert vrrp_higher_prio* "
            + "higher_prio_send_advert vrrp_down_timer_adverts down_timer_adverts native_ipv6"),
        Default("a new owner announces its addresses for a second, and again after a conflict",
            "garp_* vrrp_garp_* gna_interval vrrp_gna_interval vrrp_min_garp"),
        Default("the agent always does this",
            "enable_script_security accept promote_secondaries dynamic_interfaces linkbeat* enable_sni"),
        Default("alerts have their own retries and filters",
            "smtp_connect_timeout smtp_helo_name no_email_faults no_checker_emails"),
        Default("every node checks its real servers from the start, and removes only its own services",
            "alpha omega warmup ha_suspend rs_init_notifies lvs_flush* ip_family fast_recovery http_protocol "
            + "helo_name sorry_server_inhibit"),
        Default("no virtual MAC address uses it", "vmac_prefix vmac_addr_prefix"),
        Default("keepalived ignores this obsolete keyword", "nat_mask"),
        Lost("use Prometheus metrics, the REST API or a webhook",
            "enable_snmp* snmp_socket enable_traps enable_dbus dbus*"),
        Lost("let a role hook write to the FIFO, or use an event hook (hooks.md)",
            "notify_fifo* vrrp_notify_* lvs_notify_* notify_priority_changes notify_deleted notify_master_rx*"),
        Lost("use ExecStartPre or ExecStopPost in 'systemctl edit ha-agent'", "startup_script* shutdown_script*"),
        Lost("move it to the host's network configuration", "static_* track_group"),
        Lost("run 'ip rule' from role hooks", "virtual_rules"),
        Lost("let the ipvsadm service synchronize connections (ipvs.md)",
            "lvs_sync_daemon lvs_sync_daemon_interface"),
        Lost("run 'ipvsadm --set' at boot", "lvs_timeouts"),
        Lost("use a check of type ping; 'setup --fast' detects a failed node in 20 ms",
            "bfd_instance track_bfd BFD_CHECK"),
        Lost("drop packets to the virtual IP in the host's firewall", "no_accept"),
        Lost("set the parameter carrier_debounce of the virtual IP", "interface_up_down_delays"),
        Lost("create that interface or namespace on the host, and put the virtual IP or the agent there",
            "use_ipvlan vrf net_namespace*"),
        Lost("remove it on both nodes before the migration; heartbeats are signed", "auth_hmac"),
        Lost("use the parameter contains of the http check, or a check of type exec", "digest regex*"),
        Lost("use a check of type exec",
            "SSL host bind_port fwmark quorum_max misc_dynamic dynamic min_reply_length max_reply_length"),
        Lost("manage this service with ldirectord or ipvsadm; the agent leaves other IPVS services alone",
            "persistence_granularity persistence_engine flag-* sh-port mh-port uthreshold lthreshold"),
        Default("the agent always sets it", "sh-fallback mh-fallback"),
        Lost("raise rise and fall of the checks", "hysteresis"),
    ];

    public static void Classify(Statement statement, Statement block)
    {
        var keyword = statement.Keyword;
        var (outcome, message, _) = Array.Find(Table, row => row.Keywords.Any(known =>
            known is [.. var stem, '*'] ? keyword.StartsWith(stem, StringComparison.Ordinal) : known == keyword));
        if (outcome == ImportOutcome.Default) statement.Default(message);
        else if (outcome == ImportOutcome.NotSupported) statement.NotSupported(message);
        else
        {
            var near =
                block.Suggest(keyword, Table.SelectMany(static row => row.Keywords).Where(static k => k[^1] != '*'));
            statement.Invalid($"unknown keyword in {FileFindings.Printable(block.Keyword)}; "
                + (near is null || near == keyword ? "correct or remove it" : $"did you mean {near}?"));
        }
    }

    private static (ImportOutcome, string, string[]) Default(string reason, string keywords) =>
        (ImportOutcome.Default, reason, keywords.Split(' '));

    private static (ImportOutcome, string, string[]) Lost(string alternative, string keywords) =>
        (ImportOutcome.NotSupported, alternative, keywords.Split(' '));
}
