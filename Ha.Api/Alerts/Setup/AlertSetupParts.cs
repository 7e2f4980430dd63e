using Ha.Api.Alerts.CheckIns;
using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Alerts.Setup;

internal static class AlertSetupParts
{
    public static void AddTo(IServiceCollection parts) => parts
        .AddSingleton<SettingsInEffect>().AddHostedService<QueuedMailRetry>()
        .AddSingleton<CheckInRequest>().AddRunning<LastCheckIn>().AddRunning<CheckInSender>();
}
