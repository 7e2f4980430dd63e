using Ha.Api.Alerts.CheckIns;
using Ha.Api.Alerts.Settings;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Setup;

/// <summary>Combines the cluster's settings with this node's options and defaults, and omits the secrets.</summary>
internal sealed class SettingsInEffect(
    AlertSettingsStore store, WebhookOptions options, IncidentLinks links, LastCheckIn lastCall, AgentClient agent,
    TimeProvider clock)
{
    public AlertSettingsOverview Overview() =>
        new(Mail(), links.Dashboard, CheckInStatus.Of(store.DeadMansSwitch, lastCall, agent.State, clock));

    private MailStatus Mail() =>
        store.MailServer is { } shared ? new(SettingSource.Cluster, shared with { Password = null })
        : options.NodeMailServer() is { } own ? new(SettingSource.Node, own) : new(SettingSource.Default, null);
}
