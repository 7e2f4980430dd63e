using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Catalog.RemedyMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>The warnings about alerts that cannot be delivered.</summary>
internal static class AlertProblems
{
    private const string Subject = "alerts";

    public static IEnumerable<VerdictProblem> Of(ClusterSnapshot cluster)
    {
        var senders = cluster.AlertSenders;
        if (senders.Any(static sender => sender.Receivers > 0) && !senders.Any(static sender => sender.IsRunning))
        {
            List<string> nodes = [.. senders.Select(static sender => sender.Node)];
            yield return Problems.Warning(Subject, HealthAlertsNoSender(nodes), RemedyStartApi())
                with { Topic = Subject };
        }

        List<string> failing = [.. senders.SelectMany(static sender => sender.Failing).Distinct()];
        if (failing.Count > 0)
        {
            yield return Problems.Warning(Subject, HealthAlertsFailing(failing), RemedyCheckReceivers())
                with { Topic = Subject };
        }
    }
}
