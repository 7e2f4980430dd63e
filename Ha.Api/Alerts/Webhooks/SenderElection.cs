using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Chooses the node that sends. Every node derives the same result from its own snapshot.</summary>
internal static class SenderElection
{
    /// <summary>The coordinator, unless its ha-api is not running and another member's is.</summary>
    public static string? Default(ClusterSnapshot cluster) => ForIncidents(cluster, receiver: null, substitute: null);

    public static bool SendsEvents(AgentState agent) =>
        agent is { Connected: true, Snapshot: { } cluster } && Default(cluster) == cluster.Node;

    /// <summary>The node that sends incident alerts to a receiver; null if there is no membership.</summary>
    /// <param name="receiver">The receiver's <see cref="LabelOf">label</see>.</param>
    /// <param name="substitute">
    /// The node that last delivered for a failing one. It keeps sending: otherwise each alert would fail again first,
    /// and that failure would raise the next alert.
    /// </param>
    public static string? ForIncidents(ClusterSnapshot cluster, string? receiver, string? substitute) =>
        Running(cluster).MinBy(sender => (sender.Failing.Contains(receiver!), sender.Node != substitute,
            sender.Node != cluster.View?.Coordinator))?.Node ?? cluster.View?.Coordinator;

    /// <summary>How many nodes try before the local one when all are failing. The elected sender is first.</summary>
    public static int PlaceOf(ClusterSnapshot cluster, string? elected) => cluster.Node == elected ? 0
        : 1 + Running(cluster).Count(sender =>
            sender.Node != elected && string.CompareOrdinal(sender.Node, cluster.Node) < 0);

    /// <summary>The members whose ha-api is running.</summary>
    public static IEnumerable<AlertSender> Running(ClusterSnapshot cluster) => cluster.AlertSenders.Where(
        sender => sender.IsRunning && cluster.View?.Members.Contains(sender.Node) == true);

    /// <summary>The name of a receiver in <see cref="AlertSender.Failing"/>, or else its id.</summary>
    public static string LabelOf(WebhookRow receiver, IEnumerable<WebhookRow> all) =>
        receiver.Name is { } name && all.Count(other => other.Name == name) == 1
        && !name.EnumerateRunes().Any(IsInvisible) ? name : receiver.Id;

    // The agent replaces these characters, so a name with one would not be recognized in the snapshot.
    private static bool IsInvisible(Rune rune) => Rune.GetUnicodeCategory(rune)
        is UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;
}
