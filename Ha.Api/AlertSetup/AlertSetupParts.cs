using Ha.Api.CheckIns;

namespace Ha.Api.AlertSetup;

internal static class AlertSetupParts
{
    public static void AddTo(IServiceCollection parts) => parts
        .AddSingleton<SettingsInEffect>().AddHostedService<QueuedMailRetry>()
        .AddSingleton<CheckInRequest>().AddRunning<LastCheckIn>().AddRunning<CheckInSender>();
}
