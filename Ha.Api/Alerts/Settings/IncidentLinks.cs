using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Settings;

/// <summary>Builds the links from alerts to the dashboard.</summary>
internal sealed class IncidentLinks(AgentClient agent, AlertSettingsStore settings)
{
    public DashboardLink Dashboard => settings.DashboardUrl is { } url
        ? new(SettingSource.Cluster, url) : new(SettingSource.Default, LocalDashboard.UrlOf(agent.State.Snapshot));

    /// <summary>The absolute URL of an incident's page.</summary>
    public string UrlOf(string incidentId) => $"{Dashboard.Url}/incidents/{Uri.EscapeDataString(incidentId)}";
}
