namespace Ha.Core.Compatibility.HeartbeatFiles;

public sealed record LogSettings
{
    /// <summary>File for all messages but debug ones (<c>logfile</c>); null: none.</summary>
    public string? File { get; init; }

    /// <summary>File for all messages (<c>debugfile</c>); null: none.</summary>
    public string? DebugFile { get; init; }

    /// <summary>Syslog facility name (<c>logfacility</c>); null: none.</summary>
    public string? Facility { get; init; }

    /// <summary>Log file line format (<c>syslogmsgfmt</c>). Default true.</summary>
    public bool SyslogFormat { get; init; } = true;

    /// <summary>Whether unreadable and unauthentic packets are reported (<c>log_badpack</c>). Default true.</summary>
    public bool BadPackets { get; init; } = true;

    /// <summary>The <c>debug</c> directive, 0 to 255.</summary>
    public int DebugLevel { get; init; }
}
