using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>The alerts of one message. A signed receiver and PagerDuty get each alert alone.</summary>
internal sealed record AlertGroup(ImmutableArray<IncidentAlert> Alerts)
{
    /// <summary>A critical outage is known 3 s after its start, and is sent within about 5 s.</summary>
    private const int UrgentWaitMs = 1500;

    /// <summary>Whether further alerts can join the message.</summary>
    public bool IsShared { get; init; }

    /// <summary>The other incidents that the receiver has been sent, and that are not resolved.</summary>
    public ImmutableArray<Incident> StillFiring { get; init; } = [];

    /// <summary>The same on every node and in every attempt, as long as the alerts are.</summary>
    public string MessageId => Alerts is [var only] ? only.MessageId
        : $"{Alerts[0].MessageId}/" + Convert.ToHexStringLower(SHA256.HashData(
            Encoding.UTF8.GetBytes(string.Join(' ', Alerts.Select(static alert => alert.MessageId)))), 0, 6);

    /// <summary>How long the message waits for further alerts, from the time at which its first was due.</summary>
    public TimeSpan Wait(WebhookOptions options) => TimeSpan.FromMilliseconds(!IsShared ? 0
        : Alerts.Any(static alert => alert.IsUrgent) ? Math.Min(options.GroupWaitMs, UrgentWaitMs)
        : options.GroupWaitMs);
}
