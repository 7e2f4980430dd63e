using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>What one receiver has been sent about one subject.</summary>
/// <param name="Receiver">The webhook id.</param>
/// <param name="Subject">An incident id, also with a suffix, an event id or <see cref="LastSuccess"/>.</param>
internal sealed record LedgerEntry(string Receiver, string Subject, DateTimeOffset KeptUntil) : IReplicated
{
    /// <summary>The subject of the entry that every successful incident alert or test renews.</summary>
    public const string LastSuccess = "";

    /// <summary>Nothing older than this is sent, so no entry is needed for longer.</summary>
    public static readonly TimeSpan MaxAlertAge = TimeSpan.FromDays(1);

    /// <summary>The entry of an incident is renewed while the incident is open.</summary>
    public static readonly TimeSpan IncidentLifetime = 3 * MaxAlertAge;

    /// <summary>For an incident, the highest severity that was delivered.</summary>
    public EventSeverity Severity { get; init; }

    /// <summary>For an incident, whether the resolution was delivered.</summary>
    public bool IsResolved { get; init; }

    /// <summary>For <see cref="LastSuccess"/>, the node that delivered while another one was failing.</summary>
    public string? Substitute { get; init; }

    string IReplicated.Id => $"{Receiver} {Subject}";

    /// <summary>For an incident, the time of its last alert, or of the entry's daily renewal.</summary>
    public DateTimeOffset SentAt() => KeptUntil - IncidentLifetime;

    public LedgerEntry Merge(LedgerEntry other)
    {
        var isLater = KeptUntil != other.KeptUntil
            ? KeptUntil > other.KeptUntil : string.CompareOrdinal(Substitute, other.Substitute) > 0;
        return (isLater ? this : other) with
        {
            Severity = Severity > other.Severity ? Severity : other.Severity,
            IsResolved = IsResolved || other.IsResolved,
        };
    }
}
