using static Ha.Core.Compatibility.HeartbeatFiles.HeartbeatTime;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>Times of ha.cf: single values are checked when read, their relations at the end.</summary>
internal sealed class TimingDraft(ValueCheck check, FileFindings findings)
{
    private static readonly TimeSpan ShortInitdead = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MinDeadping = TimeSpan.FromSeconds(2);

    private TimeSpan? warntime;
    private TimeSpan? initdead;
    private TimeSpan? deadping;

    public TimeSpan Keepalive { get; private set; } = TimeSpan.FromSeconds(1);

    public TimeSpan Deadtime { get; private set; } = TimeSpan.FromSeconds(30);

    public TimeSpan Warntime => warntime ?? Deadtime / 2;

    public TimeSpan Initdead => initdead ?? DefaultInitdead(Deadtime);

    public TimeSpan Deadping => deadping ?? DefaultDeadping(Deadtime);

    /// <summary>In milliseconds.</summary>
    public int MaxRetransmitDelay { get; private set; } = 250;

    public void SetKeepalive(DirectiveValue value) => Keepalive = check.PositiveTime(value) ?? Keepalive;

    public void SetDeadtime(DirectiveValue value) => Deadtime = check.PositiveTime(value) ?? Deadtime;

    public void SetWarntime(DirectiveValue value) => warntime = check.PositiveTime(value) ?? warntime;

    public void SetInitdead(DirectiveValue value) => initdead = check.PositiveTime(value) ?? initdead;

    public void SetDeadping(DirectiveValue value) => deadping = check.PositiveTime(value);

    // Heartbeat reads the leading number and ignores the rest.
    public void SetRetransmitDelay(DirectiveValue value)
    {
        var number = value.Text.EndsWith("ms", StringComparison.OrdinalIgnoreCase) ? value.Text[..^2] : value.Text;
        MaxRetransmitDelay = check.Number(value with { Text = number }, 1, 60_000) ?? MaxRetransmitDelay;
    }

    public void Finish()
    {
        CheckDeadtime();
        CheckWarntime();
        CheckInitdead();
        if (deadping <= 2 * Keepalive && !check.Failed("deadping", "keepalive"))
        {
            findings.Error(check.LineOf("deadping"), "deadping",
                $"{Show(Deadping)} must be more than twice keepalive ({Show(Keepalive)})",
                $"set it to more than {Show(2 * Keepalive)}, or remove the line to use deadtime");
        }
    }

    // Heartbeat's rule: a short deadtime must not cause a booting node to be declared dead.
    public static TimeSpan DefaultInitdead(TimeSpan deadtime) =>
        deadtime > TimeSpan.FromSeconds(10) ? deadtime
        : deadtime < TimeSpan.FromSeconds(6) ? TimeSpan.FromSeconds(12)
        : 2 * deadtime;

    // Heartbeat uses deadtime. A router that briefly ignores echo requests is not down.
    public static TimeSpan DefaultDeadping(TimeSpan deadtime) =>
        deadtime > MinDeadping ? deadtime : MinDeadping;

    private void CheckDeadtime()
    {
        if (Deadtime > 2 * Keepalive || check.Failed("deadtime", "keepalive")) return;
        var given = check.LineOf("deadtime") > 0 ? "deadtime" : "keepalive";
        findings.Error(check.LineOf(given), given,
            $"deadtime ({Show(Deadtime)}) must be more than twice keepalive ({Show(Keepalive)}), "
            + "or a single lost packet would make a node unreachable",
            $"set deadtime above {Show(2 * Keepalive)} or keepalive below {Show(Deadtime / 2)}");
    }

    private void CheckWarntime()
    {
        if (warntime is null || check.Failed("warntime", "deadtime")) return;
        if (Warntime >= Deadtime)
        {
            findings.Warning(check.LineOf("warntime"), "warntime",
                $"{Show(Warntime)} is not less than deadtime ({Show(Deadtime)}), so late heartbeats are never reported",
                $"set it to less than {Show(Deadtime)}, for example {Show(Deadtime / 2)}");
        }
        else if (Warntime <= Keepalive && !check.Failed("keepalive"))
        {
            findings.Warning(check.LineOf("warntime"), "warntime",
                $"{Show(Warntime)} is not more than keepalive ({Show(Keepalive)}), so every heartbeat counts as late",
                $"set it to more than {Show(Keepalive)}");
        }
    }

    private void CheckInitdead()
    {
        if (check.Failed("initdead", "deadtime")) return;
        if (Initdead < Deadtime)
        {
            findings.Error(check.LineOf("initdead"), "initdead",
                $"{Show(Initdead)} is less than deadtime ({Show(Deadtime)})",
                $"set it to {Show(Deadtime)} or more, or remove the line to use {Show(DefaultInitdead(Deadtime))}");
        }
        else if (Initdead < ShortInitdead)
        {
            findings.Warning(check.LineOf("initdead"), "initdead",
                $"{Show(Initdead)} may be too short, so a peer whose network starts late would be declared unreachable",
                $"set it to {Show(ShortInitdead)} or more, unless the nodes boot faster than that");
        }
    }
}
