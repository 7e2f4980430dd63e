using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>Collects the watchdog and fence device directives of ha.cf.</summary>
internal sealed class FencingDraft(HostFacts host, ValueCheck check, FileFindings findings)
{
    // The types listed by cluster-glue's `stonith -L`, except the external/ and rhcs/ families.
    private static readonly ImmutableArray<string> StonithTypes =
    [
        "apcmaster", "apcmastersnmp", "apcsmart", "baytech", "bladehpi", "cyclades", "drac3", "ibmhmc", "ipmilan",
        "meatware", "null", "nw_rpc100s", "rcd_serial", "rps10", "ssh", "suicide", "vacm", "wti_mpc", "wti_nps",
    ];

    private readonly List<StonithLine> stonithHosts = [];
    private StonithLine? stonith;

    public string? Watchdog { get; private set; }

    public ImmutableArray<StonithLine> Stonith => [.. stonith is null ? [] : (StonithLine[])[stonith], .. stonithHosts];

    public void TakeWatchdog(DirectiveValue value)
    {
        Watchdog = check.AbsolutePath(value);
        if (Watchdog is null || host.IsCharacterDevice(value.Text)) return;
        findings.Warning(value.Line, value.Name,
            $"watchdog device {Quote(value.Text)} does not exist on this node",
            "correct the path (usually /dev/watchdog), or load the driver at startup: run `systemctl edit "
                + "ha-agent` and add `ExecStartPre=-modprobe softdog` under [Service]");
    }

    public void TakeStonith(DirectiveValue value)
    {
        var words = value.Tokens();
        if (words.Length < 2)
        {
            check.Error(value, "a type and a configuration file are required", "use `stonith TYPE FILE`");
            return;
        }

        CheckStonithType(value, words[0]);
        if (!words[1].StartsWith('/'))
        {
            findings.Warning(value.Line, value.Name,
                $"{Quote(words[1])} is not an absolute path and is resolved relative to /", "use an absolute path");
        }

        stonith = new StonithLine(null, words[0], words[1].StartsWith('/') ? words[1] : $"/{words[1]}", "");
    }

    public void TakeStonithHost(DirectiveValue value)
    {
        var words = value.Tokens();
        if (words.Length < 2)
        {
            check.Error(value, "a host and a type are required",
                "use `stonith_host HOST TYPE PARAMETERS`, where HOST `*` means all nodes");
            return;
        }

        CheckStonithType(value, words[1]);
        stonithHosts.Add(new StonithLine(
            words[0] == "*" ? null : words[0].ToLowerInvariant(), words[1], null, string.Join(' ', words.Skip(2))));
    }

    private void CheckStonithType(DirectiveValue value, string type)
    {
        var family = type.Split('/');
        if (StonithTypes.Contains(type) || (family is ["external" or "rhcs", { Length: > 0 }])) return;
        check.Error(value, $"unknown stonith type {Quote(type)}",
            "use a type listed by `stonith -L`, such as `external/ipmi`, or remove the line");
    }
}
