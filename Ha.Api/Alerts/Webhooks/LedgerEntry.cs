using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>What one receiver has been sent about one subject.</summary>
/// <param name="Receiver">The webhook id.</param>
/// <param name="Subject">The id of an incident, an escalation or an event, or a subject of the ledger itself.</param>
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

    /// <summary>For an incident, the keys of the parts that its alerts have named, sorted and joined.</summary>
    public string? Parts { get; init; }

    /// <summary>For an unresolved alert, what its resolution needs if the agents no longer have the incident.</summary>
    public AlertOpening? Opening { get; init; }

    /// <summary>For <see cref="LastSuccess"/>, the node that delivered while another one was failing.</summary>
    public string? Substitute { get; init; }

    /// <summary>For the <see cref="DeliveryLedger.ResultOf">result</see> of a receiver, why its test failed.</summary>
    public string? Error { get; init; }

    string IReplicated.Id => $"{Receiver} {Subject}";

    public static string Join(IEnumerable<string> parts) =>
        string.Join(' ', parts.Distinct().Order(StringComparer.Ordinal));

    public string[] SplitParts() => Parts?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>The incident of an alert or of an escalation.</summary>
    public string IncidentId() => Subject.Split("/escalated/")[0];

    public LedgerEntry Merge(LedgerEntry other)
    {
        var isLater = KeptUntil != other.KeptUntil ? KeptUntil > other.KeptUntil
            : string.CompareOrdinal($"{Substitute}{Error}", $"{other.Substitute}{other.Error}") > 0;
        var isResolved = IsResolved || other.IsResolved;
        return (isLater ? this : other) with
        {
            Severity = Severity > other.Severity ? Severity : other.Severity,
            IsResolved = isResolved,
            Parts = (Parts ?? other.Parts) is null ? null : Join([.. SplitParts(), .. other.SplitParts()]),
            Opening = isResolved ? null : new[] { Opening, other.Opening }.OfType<AlertOpening>()
                .MinBy(static one => $"{one.StartedAt:O} {one}", StringComparer.Ordinal),
        };
    }
}

/// <param name="Sender">The node that has sent the alert.</param>
/// <param name="Subject">The <see cref="Incident.Subject"/>.</param>
internal sealed record AlertOpening(
    string Sender, string? Subject, IncidentKind Kind, string Title, DateTimeOffset StartedAt);
