using System.Diagnostics;

namespace Ha.Api.Access.Security;

/// <summary>
/// A token bucket for each client, stored as the time at which it is full again. The framework's limiters would each
/// wake the process ten times a second to refill theirs.
/// </summary>
/// <param name="interval">The time in which a client gains one request.</param>
internal sealed class RateLimit(int burst, TimeSpan interval)
{
    /// <summary>Further clients share one bucket.</summary>
    public const int MaxClients = 65_536;

    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(10);

    private readonly Lock gate = new();
    private readonly Dictionary<string, TimeSpan> fullAt = new(StringComparer.Ordinal);
    private TimeSpan sweepAt;

    /// <summary>Counts a request; returns the time to wait if it exceeds the limit, and otherwise null.</summary>
    public TimeSpan? Take(string client) => Take(client, Stopwatch.GetElapsedTime(0));

    public TimeSpan? Take(string client, TimeSpan now)
    {
        lock (gate)
        {
            if (now >= sweepAt) Sweep(now);
            var key = fullAt.Count < MaxClients || fullAt.ContainsKey(client) ? client : "";
            var next = (fullAt.TryGetValue(key, out var at) && at > now ? at : now) + interval;
            if (next - now - (burst * interval) is { Ticks: > 0 } wait) return wait;
            fullAt[key] = next;
            return null;
        }
    }

    private void Sweep(TimeSpan now)
    {
        sweepAt = now + SweepInterval;
        foreach (var (client, at) in fullAt)
            if (at <= now) fullAt.Remove(client);
    }
}
