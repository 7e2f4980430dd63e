using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// A receiver that was notified of a failure also gets the recovery, regardless of its filter. Every node tracks this,
/// so that a new coordinator can continue.
/// </summary>
internal static class Recovery
{
    private const int MaxOpen = 50;

    // Starts the stored line that names the transition whose recovery was delivered. No subject starts with a tab.
    private const char EndingMark = '\t';

    /// <summary>Whether the event reports a recovery.</summary>
    public static bool IsEnd(EventKind kind) => kind is EventKind.GroupActive or EventKind.NodeHeard
        or EventKind.NodeRestarted or EventKind.PartitionHealed or EventKind.IsolationEnded or EventKind.CheckRecovered
        or EventKind.InterfaceRecovered or EventKind.AddressRestored or EventKind.AddressConfirmed
        or EventKind.MediumRecovered or EventKind.QuorumRegained or EventKind.ServiceConfigurationRepaired
        or EventKind.ConfigurationAgreed or EventKind.StorageRecovered;

    /// <summary>Whether a webhook gets an event. Also updates the webhook's open problems.</summary>
    public static bool Wants(WebhookRow webhook, ClusterEvent happened, ImmutableArray<EventKind> kinds)
    {
        var lines = webhook.Troubles.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var ending = Array.Find(lines, static line => line[0] == EndingMark);
        var open = lines.Where(line => line != ending).ToList();
        var isWanted = webhook.Wants(happened, kinds);
        if (IsEnd(happened.Kind))
        {
            isWanted |= open.Remove(happened.Subject);
            // Incidents share one subject, and the failure of each is critical, which every severity filter passes.
            isWanted |= happened.Kind == EventKind.CheckRecovered && happened.Fact("incident") is not null
                && (kinds.IsEmpty || kinds.Contains(EventKind.CheckFailed));
            // Some subjects have no ending event. The next transition that starts groups ends them; later ones do not.
            if (happened.Kind == EventKind.GroupActive && open.Count > 0)
            {
                var transition = $"{EndingMark}{happened.TransitionId ?? happened.Id}";
                ending ??= transition;
                isWanted |= ending == transition;
            }
        }
        else if (isWanted && happened.Severity >= EventSeverity.Error)
        {
            ending = null;
            if (!open.Contains(happened.Subject)) open = [.. open.Append(happened.Subject).TakeLast(MaxOpen)];
        }

        if (ending is not null && open.Count > 0) open.Add(ending);
        webhook.Troubles = string.Join('\n', open);
        return isWanted;
    }
}
