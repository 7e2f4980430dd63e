namespace Ha.Agent.Node.Logging;

/// <summary>Syslog's severities, which are logged under Heartbeat's names.</summary>
internal enum LogLevel
{
    Emergency = 0,

    Alert = 1,

    Critical = 2,

    Error = 3,

    Warning = 4,

    Notice = 5,

    Info = 6,

    /// <summary>Goes only to the debug file and to syslog's debug level.</summary>
    Debug = 7,
}

/// <param name="At">When, in local time.</param>
/// <param name="Node">The node that reports it; null: this one.</param>
internal readonly record struct LogLine(LogLevel Level, DateTimeOffset At, string Text, string? Node = null);
