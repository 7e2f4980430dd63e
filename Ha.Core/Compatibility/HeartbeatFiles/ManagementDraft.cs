using Ha.Core.Configuration;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>Collects the failback and Pacemaker directives of ha.cf.</summary>
internal sealed class ManagementDraft(ValueCheck check, FileFindings findings)
{
    private int resourceManagerLine;

    public AutoFailback? Failback { get; private set; }

    public void SetAutoFailback(DirectiveValue value)
    {
        if (value.Text.Equals("legacy", StringComparison.OrdinalIgnoreCase))
        {
            Failback = AutoFailback.Legacy;
            return;
        }

        switch (value.Text.ToLowerInvariant())
        {
            case "true" or "on" or "yes" or "y" or "1":
                Failback = AutoFailback.On;
                break;
            case "false" or "off" or "no" or "n" or "0":
                Failback = AutoFailback.Off;
                break;
            default:
                check.Error(value, $"{Quote(value.Text)} is not on, off or legacy",
                    "use `auto_failback on` to return groups to their preferred node, or `off` to disable failback");
                break;
        }
    }

    // As in Heartbeat 3, "on" has an effect only after an auto_failback line.
    public void SetNiceFailback(DirectiveValue value)
    {
        if (check.Boolean(value) is not { } nice) return;
        Failback = nice && Failback is AutoFailback.On or AutoFailback.Off
            ? AutoFailback.Off : AutoFailback.Legacy;
        findings.Warning(value.Line, value.Name,
            "the directive is obsolete, and Heartbeat treats it as "
                + $"`auto_failback {(Failback == AutoFailback.Off ? "off" : "legacy")}`",
            $"replace it with `auto_failback {(nice ? "off" : "on")}`");
    }

    public void CheckAutojoin(DirectiveValue value)
    {
        switch (value.Text)
        {
            case "none":
                break;
            case "other" or "any":
                check.Error(value, "nodes cannot join automatically because haresources assigns each group to a node",
                    "use `autojoin none` or remove the line, and list every node with `node`");
                break;
            default:
                check.Error(value, $"{Quote(value.Text)} is not a valid value",
                    "use `autojoin none`, or remove the line");
                break;
        }
    }

    public void CheckResourceManager(DirectiveValue value)
    {
        if (resourceManagerLine > 0)
        {
            check.Error(value, $"crm and pacemaker are the same directive, already set on line {resourceManagerLine}",
                "remove both");
            return;
        }

        resourceManagerLine = value.Line;
        switch (value.Text.ToLowerInvariant())
        {
            case "false" or "off" or "no" or "n" or "0":
                break;
            case "true" or "on" or "yes" or "y" or "1"
                or "respawn" or "manual" or "minimal" or "ccm-only" or "valgrind":
                check.Error(value, "HaAppliance does not run Pacemaker or read its CIB automatically",
                    $"set `{value.Name} off`, then either convert the CIB with `ha-agent import --cib FILE` "
                    + "(use the output of `cibadmin --query`, or /var/lib/pacemaker/cib/cib.xml) or define the groups "
                    + "in haresources");
                break;
            default:
                check.Error(value, $"{Quote(value.Text)} is not a valid value",
                    $"use `{value.Name} off`, or remove the line");
                break;
        }
    }

    /// <summary>Reports the effective mode if failback is not configured clearly.</summary>
    public void Finish()
    {
        if (Failback is AutoFailback.On or AutoFailback.Off
            || check.Failed("auto_failback", "nice_failback")) return;
        var problem = Failback is null
            ? "the directive is not set, so groups fail back to their preferred node (Heartbeat's default, `legacy`)"
            : "`legacy` is deprecated and acts like `on`, so groups fail back to their preferred node";
        findings.Warning(check.LineOf("auto_failback"), "auto_failback", problem,
            "set `auto_failback on`, or `off` to disable failback");
    }
}
