using Ha.Api.Access.Audit;
using Ha.Api.Alerts.Settings;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Journal;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

internal static class WebhookParts
{
    public static void AddTo(IServiceCollection parts)
    {
        parts.AddSingleton(provider => provider.GetRequiredService<ApiOptions>().Webhooks);
        parts.AddSingleton<ReceiverLookup>(AuditReceivers.Find);
        parts.AddDatabase<WebhooksContext>("webhooks.db", WebhooksMigrations.All);
        parts.AddSingleton(static provider => new TargetGuard(provider.GetRequiredService<WebhookOptions>(),
            () => VirtualAddresses(provider.GetRequiredService<AgentClient>().State.Snapshot))
        {
            HasClusterMailServer = () => provider.GetRequiredService<AlertSettingsStore>().MailServer is not null,
        });
        parts.AddSingleton<WebhookRequest>().AddSingleton<MailRequest>().AddSingleton<OutboxSignal>()
            .AddSingleton<Outbox>();
        parts.AddSingleton<DeliveryAttempts>().AddSingleton<DeliveryLog>().AddSingleton<DuplicateFilter>()
            .AddSingleton<DueAlerts>();
        parts.AddSingleton<Func<IncidentChannel>>(
            static provider => () => ActivatorUtilities.CreateInstance<IncidentChannel>(provider));
        parts.AddRunning<DeliveryLedger>().AddRunning<SyncWait>().AddRunning<IncidentSender>()
            .AddRunning<SenderReporter>().AddRunning<AgentAbsenceAlerts>();
        parts.AddRunning<WebhookSender>();
        parts.AddRunning<SharedWebhooks>().AddSingleton<WebhookStore>();
        parts.AddRunning<PeerOutboxes>();
        parts.AddSingleton<IHostedService>(provider => new JournalFollower(provider.GetRequiredService<AgentClient>(),
            provider.GetRequiredService<Outbox>(), provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILogger<JournalFollower>>()));
    }

    private static IEnumerable<string> VirtualAddresses(ClusterSnapshot? cluster) =>
        cluster?.Groups.SelectMany(static group => group.Resources).Select(static resource => resource.Vip?.Address)
            .OfType<string>() ?? [];
}
