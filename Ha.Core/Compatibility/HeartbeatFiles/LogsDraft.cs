using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

internal sealed class LogsDraft(ValueCheck check, FileFindings findings)
{
    private static readonly ImmutableArray<string> Facilities =
    [
        "auth", "authpriv", "cron", "daemon", "ftp", "kern", "lpr", "mail", "news", "syslog", "user", "uucp",
        "local0", "local1", "local2", "local3", "local4", "local5", "local6", "local7",
    ];

    public LogSettings Settings { get; private set; } = new();

    public void SetFile(DirectiveValue value) => Settings = Settings with { File = Path(value) ?? Settings.File };

    public void SetDebugFile(DirectiveValue value) =>
        Settings = Settings with { DebugFile = Path(value) ?? Settings.DebugFile };

    public void SetSyslogFormat(DirectiveValue value) =>
        Settings = Settings with { SyslogFormat = check.Boolean(value) ?? Settings.SyslogFormat };

    public void SetBadPackets(DirectiveValue value) =>
        Settings = Settings with { BadPackets = check.Boolean(value) ?? Settings.BadPackets };

    public void SetDebugLevel(DirectiveValue value)
    {
        if (value.Text.Length > 0 && char.IsAsciiLetter(value.Text[0]))
            check.Ignore(
                value, $"{Quote(value.Text)} is not a number from 0 to 255", "use `debug 1` for verbose logging");
        else
            Settings = Settings with { DebugLevel = check.Number(value, 0, 255) ?? Settings.DebugLevel };
    }

    public void SetFacility(DirectiveValue value)
    {
        var name = value.Text.ToLowerInvariant();
        if (name == "none")
            Settings = Settings with { Facility = null };
        else if (Facilities.Contains(name))
            Settings = Settings with { Facility = name };
        else
            check.Error(value, $"unknown syslog facility {Quote(value.Text)}",
                "use `local0` to `local7`, `daemon`, `user` or `none`");
    }

    public void CheckDaemon(DirectiveValue value)
    {
        if (check.Boolean(value) == true)
        {
            check.WarnOnce(value.Line, value.Name,
                "there is no separate logging daemon, so messages are written directly to log files and syslog",
                "remove the line, and copy logfile, debugfile and logfacility from /etc/logd.cf to ha.cf");
        }
    }

    /// <summary>Warns when no log is written.</summary>
    public void Finish()
    {
        if (check.LineOf("logfile") > 0 || check.LineOf("debugfile") > 0 || check.LineOf("logfacility") > 0) return;
        findings.Warning(0, "logfacility",
            "logfile, debugfile and logfacility are not set, so messages go only to the journal",
            "add `logfacility local0`, or `logfile /var/log/ha-log` and `debugfile /var/log/ha-debug`");
    }

    private string? Path(DirectiveValue value)
    {
        if (!value.Text.StartsWith('/'))
        {
            check.Ignore(value, $"{Quote(value.Text)} is not an absolute path, so this log is not written",
                "use a path that starts with `/`; comments start with `#`");
            return null;
        }

        if (!ByteText.IsValidUtf8(value.Text))
        {
            findings.Warning(value.Line, value.Name,
                $"{Quote(value.Text)} is not valid UTF-8, so the name is converted", "save the file as UTF-8");
        }

        return ByteText.Readable(value.Text);
    }
}
