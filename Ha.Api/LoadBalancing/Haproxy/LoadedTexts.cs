using System.Collections.Concurrent;
using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Haproxy;

/// <summary>
/// Caches the configuration that each local HAProxy has loaded, because HAProxy does not report it and the files may
/// have changed. The agent is queried only after an event or a file write.
/// </summary>
internal sealed class LoadedTexts(AgentClient agent, TimeProvider clock) : BackgroundService
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    // Enough polls for an operation that has just begun to finish.
    private const int PollsAfterEvent = 3;

    private readonly ConcurrentDictionary<string, Loaded> known = new(StringComparer.Ordinal);

    /// <summary>The text that the current worker has loaded; null if it was not captured.</summary>
    public ConfigurationText? Of(HaproxyStatus status) =>
        known.TryGetValue(status.Resource, out var one) && one.Worker == status.Process?.Pid ? one.Text : null;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var listener = agent.Listen(eventCapacity: 1);
        var polls = PollsAfterEvent;
        DateTimeOffset written = default;
        while (!stoppingToken.IsCancellationRequested)
        {
            var now = known.Values.Select(static loaded => ConfigurationText.WrittenAt(loaded.Path)).DefaultIfEmpty()
                .Max();
            if (!listener.Take().Entries.IsEmpty || now != written) polls = PollsAfterEvent;
            written = now;
            if (polls > 0 && agent.State is { Connected: true, Snapshot: { } cluster } && HaproxyFiles.AreIn(cluster)
                && await PollAsync(stoppingToken)) polls--;
            await Task.Delay(Pause, clock, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<bool> PollAsync(CancellationToken cancel)
    {
        try
        {
            var reply = await agent.RequestAsync(new(ControlMethod.Haproxy), cancel);
            foreach (var status in reply.Haproxy ?? []) Note(status);
            return true;
        }
        catch (AgentUnavailableException)
        {
            return false; // retried after the delay
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>Captures the files if the agent reports that exactly this content is loaded.</summary>
    public void Note(HaproxyStatus status)
    {
        if (status is not { Process.Pid: > 0 and var worker, Configuration: { IsLoaded: true, CheckedAt: { } at } })
            return;
        var path = status.Configuration.Path;
        // A worker never loads other files. A copy can keep an old modification time, so the first text stays.
        if (known.TryGetValue(status.Resource, out var kept) && kept.Worker == worker) return;
        var text = ConfigurationText.Read(path);
        // IsLoaded describes the files at the agent's last check, which can be seconds old.
        if (text.Problem is null && ConfigurationText.WrittenAt(path) < at)
            known[status.Resource] = new Loaded(worker, path, text);
    }

    private sealed record Loaded(int Worker, string Path, ConfigurationText Text);
}
