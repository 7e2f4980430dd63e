using Ha.Api.Access.Users;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Readiness;

namespace Ha.Api.Doctor;

/// <summary>Collects the facts for <see cref="DoctorRules"/> from the agents and from this API's stores.</summary>
internal sealed class Examination(AgentQueues agent, SqliteFile<WebhooksContext> webhooks, DeliveryLedger ledger,
    Administrators administrators, TimeProvider clock)
{
    private const int RecentEvents = 200;

    public async Task<DoctorReport> RunAsync(CancellationToken cancel)
    {
        var reply = await agent.ReadAsync(new(ControlMethod.Settings) { Settings = new() { Inspect = true } }, cancel);
        var events = await agent.ReadAsync(
            new(ControlMethod.Events) { After = -RecentEvents, Limit = RecentEvents }, cancel);
        var configuration = await agent.ReadAsync(new(ControlMethod.Configuration), cancel);
        if (reply.Settings is not { } settings || configuration.Configuration?.Document is not { } document
            || (await agent.ReadAsync(new(ControlMethod.Snapshot), cancel)).Snapshot is not { } cluster)
        {
            throw new AgentUnavailableException(
                AgentFault.Refused, reply.Rejection?.Detail ?? "The agent's response contains no cluster state.");
        }

        var receivers = webhooks.Use(static outbox => outbox.Webhooks.AsNoTracking().Where(static row => row.Enabled)
            .OrderBy(static row => row.CreatedAtMicroseconds).ToList());
        return DoctorRules.Of(new(cluster, settings,
            [.. receivers.Select(row => (row.Name is { Length: > 0 } name ? name : row.Id,
                ledger.ResultOf(row) is { Error: null }))],
            administrators.Count, OpenProblemEvents.Of(events.Entries ?? [], cluster),
            ConfigurationText.Read(document.Span).Acknowledgements), clock.GetUtcNow());
    }
}
