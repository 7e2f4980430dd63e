using Ha.Agent.State;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Fencing;

/// <summary>What became of the watchdog at the start of the agent.</summary>
/// <param name="Open">The watchdog; null when ha.cf names none, or it cannot be used.</param>
/// <param name="Warnings">What the operator should know.</param>
internal sealed record WatchdogOpening(Watchdog? Open, ImmutableArray<string> Warnings)
{
    /// <summary>Opens the watchdog that ha.cf names. A node serves without it, unless others count on it.</summary>
    /// <param name="settings">ha.cf.</param>
    /// <param name="safety">What the cluster configuration counts on.</param>
    /// <param name="driver">The kernel.</param>
    /// <exception cref="StateException">The cluster configuration counts on it, and it cannot be used.</exception>
    public static WatchdogOpening Of(HaCf settings, SafetySettings safety, IWatchdogDriver driver)
    {
        if (settings.Watchdog is null) return new(null, []);
        try
        {
            var open = Watchdog.Open(settings, safety, driver);
            return new(open, [.. open.Warnings.Select(static warning => warning.Text)]);
        }
        catch (StateException refused) when (safety.Watchdog is null)
        {
            return new(null, [WatchdogMessages.WatchdogUnavailable(refused.Message).Text]);
        }
    }
}
