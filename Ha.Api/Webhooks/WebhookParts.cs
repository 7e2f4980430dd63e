using Ha.Api.AlertSettings;
using Ha.Api.Audit;
using Ha.Api.Journal;

namespace Ha.Api.Webhooks;

internal static class WebhookParts
{
    public static void AddTo(IServiceCollection parts)
    {
        parts.AddSingleton(provider => provider.GetRequiredService<ApiOptions>().Webhooks);
        parts.AddSingleton<ReceiverLookup>(AuditReceivers.Find);
        parts.AddSingleton(provider => new SqliteFile<WebhooksContext>(
            provider.GetRequiredService<ApiOptions>().OwnFile("webhooks.db"), options => new WebhooksContext(options),
            provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<ILogger<WebhooksContext>>()));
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
            .AddRunning<SenderReporter>();
        parts.AddRunning<WebhookSender>();
        parts.AddRunning<SharedWebhooks>();
        parts.AddRunning<PeerOutboxes>();
        parts.AddSingleton<IHostedService>(provider => new JournalFollower(provider.GetRequiredService<AgentClient>(),
            provider.GetRequiredService<Outbox>(), provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILogger<JournalFollower>>()));
    }

    private static IEnumerable<string> VirtualAddresses(ClusterSnapshot? cluster) =>
        cluster?.Groups.SelectMany(static group => group.Resources).Select(static resource => resource.Vip?.Address)
            .OfType<string>() ?? [];
}
