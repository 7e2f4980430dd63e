using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Alerts.Settings;

internal static class AlertSettingsParts
{
    public static void AddTo(IServiceCollection parts) =>
        parts.AddRunning<AlertSettingsStore>().AddSingleton<IncidentLinks>();
}
