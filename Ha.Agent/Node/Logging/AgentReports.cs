using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Node.Logging;

/// <summary>
/// The agent's own reports: lines in this node's log, and events that the whole cluster keeps. Any thread may report,
/// and none blocks.
/// </summary>
internal sealed class AgentReports : IDisposable
{
    /// <summary>The subject of a warning about the whole cluster configuration.</summary>
    public const string Document = "configuration";

    private readonly string node;
    private readonly InputQueue inputs;
    private readonly HeartbeatLog log;
    private bool stderrIsGone;

    /// <param name="foreground">Whether to copy the log to stderr.</param>
    public AgentReports(string node, HaCf settings, InputQueue inputs, bool foreground)
    {
        (this.node, this.inputs) = (node, inputs);
        log = new HeartbeatLog(
            HeartbeatLogOptions.Of(node, settings) with { Copy = foreground ? CopyToStderr : null },
            TimeProvider.System, OfStorage);
    }

    public void Log(LogLevel level, string text) => log.Write(level, text);

    public void Log(ClusterEvent happened) => log.Write(happened);

    public void Warn(string? text)
    {
        if (text is not null) log.Write(LogLevel.Warning, text);
    }

    /// <summary>Storage on this node has failed or recovered.</summary>
    public void OfStorage(StorageReport report) => Post(
        report.Works ? EventKind.StorageRecovered : EventKind.StorageFailed,
        report.Works ? EventSeverity.Info : EventSeverity.Error, report.Subject, report.Message);

    /// <summary>A warning about the configuration of a resource.</summary>
    public void OfResource(string resource, Message message) =>
        Post(EventKind.ConfigurationWarning, EventSeverity.Warning, resource, message);

    /// <summary>A configuration warning no longer applies.</summary>
    public void OfResolved(string subject, Message message) =>
        Post(EventKind.ConfigurationMended, EventSeverity.Info, subject, message);

    public void OfDocument(Message message, EventSeverity severity) =>
        Post(EventKind.ConfigurationWarning, severity, Document, message);

    /// <summary>The process of a <c>respawn</c> line has exited or failed to start.</summary>
    public void OfProgram(EventSeverity severity, string program, Message message) =>
        Post(EventKind.ProgramEnded, severity, program, message);

    /// <summary>A watchdog problem. It is logged immediately, because a reset may follow.</summary>
    public void OfWatchdog(Message message)
    {
        log.Write(LogLevel.Critical, message.Text);
        Post(EventKind.FencingNeedsAttention, EventSeverity.Critical, node, message);
    }

    public void OfReload(string resource, string actor) => Post(EventKind.ServiceReloaded, EventSeverity.Info, resource,
        HostNoticeMessages.HostServiceReloaded(resource, node, actor));

    public void OfDrill(EventKind kind, DrillReport report, Message message) => inputs.TryPost(new ShellReported
    {
        Kind = kind, Severity = EventSeverity.Info, Subject = report.Group, Message = message, Data = report.ToData(),
    });

    public void Dispose() => log.Dispose();

    private void Post(EventKind kind, EventSeverity severity, string subject, Message message) => inputs.TryPost(
        new ShellReported { Kind = kind, Severity = severity, Subject = subject, Message = message });

    private void CopyToStderr(string line)
    {
        if (stderrIsGone) return;
        try
        {
            Console.Error.WriteLine(line);
        }
        catch (IOException e)
        {
            // The terminal was closed: the agent must not end with it.
            stderrIsGone = true;
            Warn($"Cannot write to stderr ({e.Message}). Logging continues without it.");
        }
    }
}
