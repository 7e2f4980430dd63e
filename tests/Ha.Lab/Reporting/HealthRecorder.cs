using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.Reporting;

/// <summary>
/// Records the health that each node reports. It subscribes to the control sockets, so network faults do not affect it.
/// </summary>
internal sealed class HealthRecorder : IDisposable
{
    private static readonly TimeSpan ReconnectInterval = TimeSpan.FromMilliseconds(100);
    private readonly Dictionary<string, List<HealthPeriod>> periods;
    private readonly List<Thread> threads;
    private readonly CancellationTokenSource stop = new();
    private readonly Lock gate = new();

    internal HealthRecorder(IReadOnlyList<LabNode> nodes)
    {
        periods = nodes.ToDictionary(node => node.Name, _ => new List<HealthPeriod>());
        threads = [.. nodes.Select(node => new Thread(() => Follow(node)) { Name = "health", IsBackground = true })];
        threads.ForEach(thread => thread.Start());
    }

    /// <summary>The record so far. It has a gap wherever an agent was dead or stalled.</summary>
    internal IReadOnlyList<HealthPeriod> Periods
    {
        get
        {
            lock (gate) return [.. periods.Values.SelectMany(list => list).OrderBy(health => health.Period.From)];
        }
    }

    /// <summary>The current health of each node whose agent reports.</summary>
    internal IReadOnlyList<HealthPeriod> Current
    {
        get
        {
            var now = DateTimeOffset.UtcNow;
            lock (gate) return [.. periods.Values.SelectMany(list => list.TakeLast(1)).Where(p => IsFresh(p, now))];
        }
    }

    /// <summary>Whether every node currently reports a health that meets the condition.</summary>
    internal bool AllReport(Func<HealthPeriod, bool> condition) => Current.Count(condition) == periods.Count;

    public void Dispose()
    {
        stop.Cancel();
        threads.ForEach(thread => thread.Join());
        stop.Dispose();
    }

    private void Follow(LabNode node)
    {
        do
        {
            if (node.IsRunning) FollowOneConnection(node);
        }
        while (!stop.Token.WaitHandle.WaitOne(ReconnectInterval));
    }

    private void FollowOneConnection(LabNode node)
    {
        ClusterSnapshot? snapshot = null;
        var isConnected = false;
        try
        {
            ControlClient.Follow(node, push =>
            {
                if (push is SnapshotPush(var pushed)) snapshot = pushed;
                var isAlive = push is AlivePush(var alive) && alive.LastLoopMs < VerdictRules.Stale.TotalMilliseconds;
                if (snapshot is null || (push is not SnapshotPush && !isAlive)) return;
                Record(node.Name, snapshot, isConnected);
                isConnected = true;
            }, stop.Token);
        }
        catch (JsonException)
        {
            // The agent was killed in the middle of a line.
        }
    }

    // As in ha-api, a snapshot stays current for as long as the agent's liveness reports arrive.
    private void Record(string node, ClusterSnapshot snapshot, bool continuesLast)
    {
        var now = DateTimeOffset.UtcNow;
        var verdict = VerdictRules.Of(snapshot with { TakenAt = now }, now);
        var next = new HealthPeriod(node, new Period(now, now), verdict.Level, [.. snapshot.View?.Members ?? []],
            [.. verdict.Problems.Select(problem => problem.Code ?? "")])
        {
            Services = verdict.Services.ToDictionary(service => service.Id, service => service.State),
        };
        lock (gate)
        {
            var list = periods[node];
            if (continuesLast && list is [.., var last] && IsFresh(last, now))
            {
                list[^1] = last with { Period = last.Period with { To = now } };
                if (last.Level == next.Level && last.Members.SequenceEqual(next.Members)
                    && last.Codes.SequenceEqual(next.Codes) && last.Services.SequenceEqual(next.Services)) return;
            }
            list.Add(next);
        }
    }

    private static bool IsFresh(HealthPeriod health, DateTimeOffset now) => now - health.Period.To < VerdictRules.Stale;
}
