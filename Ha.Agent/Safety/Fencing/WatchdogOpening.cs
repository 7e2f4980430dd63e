using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Fencing;

/// <summary>The result of opening the watchdog at startup.</summary>
/// <param name="Open">The watchdog; null when ha.cf names none, or it cannot be used.</param>
internal sealed record WatchdogOpening(Watchdog? Open, ImmutableArray<string> Warnings)
{
    /// <summary>Opens the watchdog that ha.cf names. A node serves without it, unless others count on it.</summary>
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
