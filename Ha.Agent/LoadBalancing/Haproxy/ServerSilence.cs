using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// The requests that an HTTP server has received since its last response. HAProxy counts a request that hangs as failed
/// only at <c>timeout server</c>, even if its client has long given up.
/// </summary>
/// <param name="Sent">HAProxy's total, like <paramref name="Answered"/>.</param>
/// <param name="Since">The first reading with a request that is <paramref name="Waiting"/>.</param>
/// <param name="Hung">The open ones, once requests have arrived for too long; otherwise 0.</param>
internal readonly record struct ServerSilence(
    long Sent, long Answered, long Waiting = 0, DateTimeOffset Since = default, long Hung = 0)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    public ServerSilence Next(HaproxyTraffic traffic, DateTimeOffset now)
    {
        var (sent, answered) = (traffic.SessionsTotal, traffic.Responses.Sum());
        // A new worker counts from zero.
        var last = sent < Sent ? this with { Sent = 0, Answered = 0 } : this;
        if (answered > last.Answered || traffic.Sessions == 0) return new(sent, answered);
        var (added, since) = (sent - last.Sent, Waiting == 0 ? now : Since);
        // Uploads begin together, and a server of long polls is always slow.
        var hasLasted = Hung > 0 || (added > 0 && now - since >= Patience
            && (now - since).TotalMilliseconds > 2 * (traffic.ResponseTimeMs ?? 0));
        return new(sent, answered, Waiting + added, since, hasLasted ? Math.Min(Waiting + added, traffic.Sessions) : 0);
    }
}
