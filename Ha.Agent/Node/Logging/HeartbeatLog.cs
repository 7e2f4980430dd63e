using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Agent.Node.Logging;

/// <param name="Node">Name of this node, in each line of a file.</param>
/// <param name="LogFile">Gets all but debug lines; null: none.</param>
/// <param name="DebugFile">Gets all lines; null: none.</param>
/// <param name="Facility">Syslog facility name; null or <c>none</c>: no syslog.</param>
/// <param name="LikeSyslog">File line format (<c>syslogmsgfmt</c>).</param>
internal sealed record HeartbeatLogOptions(
    string Node, string? LogFile, string? DebugFile, string? Facility, bool LikeSyslog = true)
{
    /// <summary>Lines that may wait; beyond that the oldest is dropped and counted.</summary>
    public int QueueLines { get; init; } = 4096;

    /// <summary>
    /// Gets each line too, on the log's own thread (<c>run --foreground</c>); null: no copy. Must not throw.
    /// </summary>
    public Action<string>? Copy { get; init; }

    /// <summary>How long shutdown waits for unwritten lines; a disk may hang.</summary>
    public TimeSpan FlushAtEnd { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The syslog daemon's socket.</summary>
    public string SyslogPath { get; init; } = "/dev/log";

    public static HeartbeatLogOptions Of(string node, HaCf configuration) => new(
        node, configuration.Log.File, configuration.Log.DebugFile, configuration.Log.Facility,
        configuration.Log.SyslogFormat);
}

/// <summary>
/// The ha-log and ha-debug files and syslog, in Heartbeat's format, written by a thread of its own. Callers never wait
/// and never see a failure: a log that cannot be written drops its lines and is reported once.
/// </summary>
internal sealed class HeartbeatLog : IDisposable
{
    /// <summary>How long the lines of one batch may wait for room in the syslog daemon's queue.</summary>
    private static readonly TimeSpan SyslogTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock gate = new();
    private readonly HeartbeatLogOptions options;
    private readonly TimeProvider clock;
    private readonly Action<StorageReport> report;
    private Queue<LogLine> queue = new();
    private readonly HashSet<string> failed = [];
    private readonly AutoResetEvent work = new(initialState: false);
    private readonly int? facility;
    private readonly Thread writer;
    private long dropped;
    private volatile bool closed;

    /// <param name="clock">Wall clock and time zone of the lines.</param>
    /// <param name="report">Called once when a log stops working and once when it works again; must not throw.</param>
    public HeartbeatLog(HeartbeatLogOptions options, TimeProvider clock, Action<StorageReport> report)
    {
        this.options = options;
        this.clock = clock;
        this.report = report;
        facility = options.Facility is { } name ? LogFormat.Facility(name) : null;
        writer = BackgroundThread.Start("log", Work);
    }

    public void Write(LogLevel level, string text) =>
        Enqueue(new LogLine(level, clock.GetLocalNow(), LogFormat.OneLine(text)));

    /// <summary>Logs an event, with Heartbeat's wording where it exists.</summary>
    public void Write(ClusterEvent happened)
    {
        var at = TimeZoneInfo.ConvertTime(happened.At, clock.LocalTimeZone);
        var elsewhere = happened.Node == options.Node ? null : happened.Node;
        foreach (var (level, text) in EventLogLines.Lines(happened))
            Enqueue(new LogLine(level, at, LogFormat.OneLine(text), elsewhere));
    }

    public void Dispose()
    {
        if (closed) return;
        closed = true;
        work.Set();

        // A writer that is stuck on a hung file system ends with the process.
        if (writer.Join(options.FlushAtEnd)) work.Dispose();
    }

    private void Enqueue(LogLine line)
    {
        lock (gate)
        {
            if (queue.Count >= options.QueueLines)
            {
                queue.Dequeue();
                dropped++;
            }

            queue.Enqueue(line);
        }

        if (!closed) work.Set();
    }

    private void Work()
    {
        while (true)
        {
            work.WaitOne();
            var ending = closed;
            var lines = TakeAll().Select(static line => line with { Text = ScriptIds.MaskUnknown(line.Text) }).ToList();
            if (lines.Count > 0)
            {
                WriteFile(options.LogFile, lines.Where(line => line.Level != LogLevel.Debug));
                WriteFile(options.DebugFile, lines);
                SendToSyslog(lines);
                foreach (var line in lines) options.Copy?.Invoke(ForFile(line));
            }

            if (ending) return;
        }
    }

    private List<LogLine> TakeAll()
    {
        Queue<LogLine> taken;
        long missing;
        lock (gate)
        {
            // Exchanged, not copied: the loop thread may be waiting for the lock.
            (taken, queue) = (queue, new Queue<LogLine>());
            (missing, dropped) = (dropped, 0);
        }

        if (missing == 0) return [.. taken];
        var note = $"{missing} log lines were dropped because the log could not keep up.";
        return [new LogLine(LogLevel.Warning, clock.GetLocalNow(), note), .. taken];
    }

    /// <summary>Opens the file for each batch, as Heartbeat does: one that was moved away is recreated.</summary>
    private void WriteFile(string? path, IEnumerable<LogLine> lines)
    {
        if (path is null) return;
        var text = new StringBuilder();
        foreach (var line in lines)
            text.Append(ForFile(line)).Append('\n');
        if (text.Length == 0) return;
        try
        {
            File.AppendAllText(path, text.ToString());
            Note(path, null);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            Note(path, failure.Message);
        }
    }

    private string ForFile(LogLine line) =>
        LogFormat.ForFile(line, options.Node, Environment.ProcessId, options.LikeSyslog);

    private void SendToSyslog(List<LogLine> lines)
    {
        if (facility is not { } number) return;
        // A burst fills syslog's queue, so wait for it to drain, unless syslog has already failed.
        Note("syslog", SyslogSocket.Send(options.SyslogPath,
            lines.Select(line => LogFormat.ForSyslog(line, Environment.ProcessId, number)),
            failed.Contains("syslog") ? TimeSpan.Zero : SyslogTimeout));
    }

    private void Note(string subject, string? problem)
    {
        if (problem is not null && failed.Add(subject))
            report(new StorageReport(subject, Works: false, StorageMessages.StorageLogUnwritable(subject, problem)));
        else if (problem is null && failed.Remove(subject))
            report(new StorageReport(subject, Works: true, StorageMessages.StorageWritable(subject)));
    }
}
