using Ha.Api.CheckIns;
using Ha.Api.Hosting;

namespace Ha.Api.AlertSetup;

internal static class AlertSetupParts
{
    public static void AddTo(IServiceCollection parts) => parts
        .AddSingleton<SettingsInEffect>().AddHostedService<QueuedMailRetry>()
        .AddSingleton<CheckInRequest>().AddRunning<LastCheckIn>().AddRunning<CheckInSender>();
}
