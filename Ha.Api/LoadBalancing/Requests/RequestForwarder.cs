using System.Net.Sockets;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>
/// Forwards this node's request log to the configured syslog server as JSON. A server that is down or slow delays
/// nothing else: the requests wait in a queue, and those that do not fit are counted.
/// </summary>
internal sealed class RequestForwarder(AgentClient agent, TimeProvider clock, ILogger<RequestForwarder> log)
    : BackgroundService
{
    private const int MaxQueuedBytes = 2 << 20;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2), Limit = TimeSpan.FromSeconds(10);

    private readonly Lock gate = new();
    private readonly Signal waiting = new();
    private Queue<byte[]> queue = new();
    private volatile Setting? setting;
    private SyslogConnection? connection;
    private long queuedBytes, skipped;

    /// <summary>Why the requests do not reach the server; null if nothing is known to be wrong.</summary>
    public string? Problem { get => setting?.Revision == Revision ? field : null; private set; }

    public bool IsOff => setting is { Target: null } known && known.Revision == Revision;

    private string Revision => $"{agent.State.Snapshot?.ConfigurationVersion} {agent.ConfigurationEvents}";

    /// <summary>Queues stored lines.</summary>
    public void Offer(ReadOnlySpan<byte> lines)
    {
        if (IsOff) return;
        lock (gate)
        {
            foreach (var range in lines[..^1].Split((byte)'\n'))
            {
                var line = lines[range];
                if (new RequestLine(line).Skipped is > 0 and var count) skipped += count;
                else if (queuedBytes + line.Length > MaxQueuedBytes) skipped++;
                else
                {
                    queue.Enqueue(line.ToArray());
                    queuedBytes += line.Length;
                }
            }
        }

        waiting.Raise();
    }

    public override void Dispose()
    {
        base.Dispose();
        waiting.Dispose();
        Close();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            await waiting.WaitAsync(Timeout.InfiniteTimeSpan, stoppingToken);
            if (await TryForwardAsync(stoppingToken)) continue;
            await Task.Delay(RetryInterval, clock, stoppingToken);
            waiting.Raise();
        }
    }

    private async Task<bool> TryForwardAsync(CancellationToken stop)
    {
        await ReadSettingAsync(stop);
        if (setting is null || agent.State.Snapshot?.Node is not { } node) return false;
        if (setting.Target is not { } target)
        {
            Close();
            lock (gate) (queue, queuedBytes, skipped) = (new(), 0, 0);
            return true;
        }

        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(Limit);
        try
        {
            var isNew = connection?.Reaches(target) != true;
            if (isNew) await Reconnect(target, node).OpenAsync(limit.Token);
            await SendQueuedAsync(connection!, node, limit.Token);
            // With UDP, only a later datagram reports that the first was refused.
            if (target.IsTcp || !isNew) Problem = null;
            return true;
        }
        catch (Exception error) when (error is SocketException or OperationCanceledException)
        {
            stop.ThrowIfCancellationRequested();
            Close();
            var problem = RequestSyslogMessages.RequestSyslogFailed(node, $"{target}",
                (error as SocketException ?? new((int)SocketError.TimedOut)).Message).Text;
            if (problem != Problem) log.RequestsNotForwarded(problem);
            Problem = problem;
            return false;
        }
    }

    // Only what is queued now, so that a steady stream cannot outlast the time limit or a change of the setting.
    private async Task SendQueuedAsync(SyslogConnection server, string node, CancellationToken cancel)
    {
        int count;
        long omitted;
        lock (gate) (count, omitted) = (queue.Count, skipped);
        for (; count > 0; count--)
        {
            byte[] line;
            lock (gate) line = queue.Peek();
            // The stored line has a query string only if its service asks for that.
            if (new RequestLine(line).Read(node, masksQuery: false) is { } request)
            {
                await server.SendAsync(
                    request.At, "request", JsonSerializer.Serialize(request, ApiJson.Readable.LoggedRequest), cancel);
            }

            lock (gate) queuedBytes -= queue.Dequeue().Length;
        }

        if (omitted == 0) return;
        var now = clock.GetUtcNow();
        await server.SendAsync(now, "skipped",
            new JsonObject { ["at"] = now, ["node"] = node, ["skipped"] = omitted }.ToJsonString(), cancel);
        lock (gate) skipped -= omitted;
    }

    private async Task ReadSettingAsync(CancellationToken cancel)
    {
        var revision = Revision;
        if (setting?.Revision == revision) return;
        try
        {
            var reply = await agent.RequestAsync(new(ControlMethod.Configuration), cancel);
            var options = reply.Configuration?.Document is { } text ? JsonNode.Parse(text.Span)?["options"] : null;
            var target = SyslogTarget.TryParse((string?)options?[SyslogTarget.Option]);
            if (target != setting?.Target) Problem = null;
            setting = new(revision, target);
        }
        catch (AgentUnavailableException)
        {
            // HAProxy outlasts a restart of the agent, and so does the previous setting.
        }
    }

    private SyslogConnection Reconnect(SyslogTarget target, string node)
    {
        Close();
        return connection = new(target, node);
    }

    private void Close()
    {
        connection?.Dispose();
        connection = null;
    }

    private sealed record Setting(string Revision, SyslogTarget? Target);
}

internal static partial class RequestForwarderLog
{
    [LoggerMessage(160, LogLevel.Warning, "{Problem}")]
    public static partial void RequestsNotForwarded(this ILogger log, string problem);
}
