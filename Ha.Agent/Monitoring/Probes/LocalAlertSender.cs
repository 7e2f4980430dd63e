using Ha.Agent.Node.Logging;
using Ha.Core.Contracts;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>The state of this node's ha-api as a sender of alerts, derived from its reports.</summary>
/// <remarks>Silence is counted in calls of <see cref="Advance"/>, so a stall of the agent does not count.</remarks>
/// <param name="interval">The time between two calls of <see cref="Advance"/>.</param>
internal sealed class LocalAlertSender(TimeSpan interval)
{
    private const int MaxMissedReports = 3;
    private const int MaxNames = 64;
    private const int MaxNameLength = 64;

    private AlertSender? report;
    private AlertSender? state;
    private TimeSpan silence;

    /// <summary>Thread-safe.</summary>
    public void Report(AlertSender sender) => Volatile.Write(ref report, sender);

    /// <summary>Returns the state, as the same instance while it is unchanged; null before the first report.</summary>
    public AlertSender? Advance(string node)
    {
        if (Interlocked.Exchange(ref report, null) is { } latest)
        {
            silence = TimeSpan.Zero;
            var reported = Sanitize(latest with { Node = node, IsRunning = true });
            if (state is null || !AreEqual(state, reported)) state = reported;
        }
        else if (state is { IsRunning: true } && (silence += interval) >= AlertSender.ReportInterval * MaxMissedReports)
        {
            state = state with { IsRunning = false, Failing = [] };
        }

        return state;
    }

    /// <summary>Bounds and sorts the names of the failing receivers, and makes them printable.</summary>
    public static AlertSender Sanitize(AlertSender sender) => sender with
    {
        Failing = sender.Failing.IsDefault ? [] :
        [
            .. sender.Failing.OfType<string>().Take(MaxNames).Select(static name => Printable.Line(name, MaxNameLength))
                .Order(StringComparer.Ordinal),
        ],
    };

    /// <summary>Compares by content. The record's own equality compares the list by reference.</summary>
    public static bool AreEqual(AlertSender first, AlertSender second) =>
        first with { Failing = second.Failing } == second && first.Failing.SequenceEqual(second.Failing);
}
