namespace Ha.Api.AlertSettings;

internal static class AlertSettingsParts
{
    public static void AddTo(IServiceCollection parts) =>
        parts.AddRunning<AlertSettingsStore>().AddSingleton<IncidentLinks>();
}
