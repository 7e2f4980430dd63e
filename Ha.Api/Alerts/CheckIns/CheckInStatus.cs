using Ha.Api.Alerts.Settings;
using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Api.Alerts.CheckIns;

/// <summary>Describes the dead man's switch without its secret.</summary>
internal static class CheckInStatus
{
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromMinutes(3);

    /// <summary>Hides everything after the host and port.</summary>
    public static string? Mask(string? url) =>
        url is null ? null : $"{new Uri(url).GetLeftPart(UriPartial.Authority)}/{SecretParameters.Hidden}";

    public static DeadMansSwitch Of(SettingRecord setting, LastCheckIn last, AgentState agent, TimeProvider clock)
    {
        if (setting.Url is null) return new() { State = DeadMansSwitchState.Off };
        var (call, pauseReason) = (last.To(setting), CheckInRules.PauseReason(agent, clock));
        return new()
        {
            State = call switch
            {
                _ when pauseReason is not null => DeadMansSwitchState.Paused,
                null => DeadMansSwitchState.Pending,
                _ when clock.GetUtcNow() - call.At > OverdueAfter => DeadMansSwitchState.Overdue,
                { Error: not null } => DeadMansSwitchState.Failing,
                _ => DeadMansSwitchState.Ok,
            },
            Url = Mask(setting.Url),
            Caller = agent.IsFresh(clock) ? CheckInRules.CallerOf(agent.Snapshot) : null,
            PauseReason = pauseReason,
            LastCall = call,
        };
    }
}
