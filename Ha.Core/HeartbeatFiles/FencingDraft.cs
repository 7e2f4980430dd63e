using Ha.Core.Findings;
using static Ha.Core.Findings.FileFindings;

namespace Ha.Core.HeartbeatFiles;

/// <summary>What ends a node that must not go on: its own watchdog, and the fence devices of the others.</summary>
internal sealed class FencingDraft(HostFacts host, ValueCheck check, FileFindings findings)
{
    // What `stonith -L` of cluster-glue lists, apart from the external/ and rhcs/ families.
    private static readonly ImmutableArray<string> StonithTypes =
    [
        "apcmaster", "apcmastersnmp", "apcsmart", "baytech", "bladehpi", "cyclades", "drac3", "ibmhmc", "ipmilan",
        "meatware", "null", "nw_rpc100s", "rcd_serial", "rps10", "ssh", "suicide", "vacm", "wti_mpc", "wti_nps",
    ];

    private readonly List<StonithLine> stonithHosts = [];
    private StonithLine? stonith;

    /// <summary>The watchdog device; null: none.</summary>
    public string? Watchdog { get; private set; }

    /// <summary>The fence devices so far.</summary>
    public ImmutableArray<StonithLine> Stonith => [.. stonith is null ? [] : (StonithLine[])[stonith], .. stonithHosts];

    public void TakeWatchdog(DirectiveValue value)
    {
        Watchdog = check.AbsolutePath(value);
        if (Watchdog is null || host.IsCharacterDevice(value.Text)) return;
        findings.Warning(value.Line, value.Name,
            $"there is no watchdog device {Quote(value.Text)} on this host",
            "correct the path (usually /dev/watchdog), or load its driver at every start: run `systemctl edit "
                + "ha-agent` and add `ExecStartPre=-modprobe softdog` under [Service]");
    }

    public void TakeStonith(DirectiveValue value)
    {
        var words = value.Words();
        if (words.Length < 2)
        {
            check.Error(value, "it needs a type and a configuration file", "write `stonith TYPE FILE`");
            return;
        }

        CheckStonithType(value, words[0]);
        if (!words[1].StartsWith('/'))
        {
            findings.Warning(value.Line, value.Name, $"{Quote(words[1])} is not an absolute path: it is looked for "
                + "in /",
                "write the file's path from the root");
        }

        stonith = new StonithLine(null, words[0], words[1].StartsWith('/') ? words[1] : $"/{words[1]}", "");
    }

    public void TakeStonithHost(DirectiveValue value)
    {
        var words = value.Words();
        if (words.Length < 2)
        {
            check.Error(value, "it needs a host and a type",
                "write `stonith_host HOST TYPE PARAMETERS`, with `*` for every host");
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
        check.Error(value, $"there is no stonith type {Quote(type)}",
            "write one that `stonith -L` lists, for example `external/ipmi`, or remove the line");
    }
}
