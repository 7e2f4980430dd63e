using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Audit;

/// <summary>Carries the messages of <see cref="AuditExchange"/> through the agent, apart from all requests.</summary>
internal sealed class AuditReplication(
    AuditExchange exchange, AgentClient agent, TimeProvider clock, ILogger<AuditReplication> log) : BackgroundService
{
    private static readonly TimeSpan BusyInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan FaultLogInterval = TimeSpan.FromMinutes(5);

    private volatile AgentListener? mailbox;
    private int interruptions;
    private long? faultLoggedAt;

    /// <summary>Sends a new local entry to the other nodes, without waiting for that.</summary>
    public void Publish(AuditRow row)
    {
        exchange.Publish(row);
        mailbox?.Interrupt();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var listener = mailbox = agent.Listen(eventCapacity: 0, PeerTopics.AuditEntries.Name);
        while (!stoppingToken.IsCancellationRequested)
        {
            var isBusy = await StepAsync(listener.Take().Messages, stoppingToken);
            await listener.WaitAsync(isBusy ? BusyInterval : Polling.UntilNext(IdleInterval), stoppingToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<bool> StepAsync(ImmutableArray<PeerMessage> received, CancellationToken cancel)
    {
        try
        {
            foreach (var message in received) exchange.Receive(message);
            if (agent.State is not { Connected: true, Snapshot: { View: { } view } cluster })
            {
                interruptions++;
                return false;
            }

            if (exchange.Next(cluster.Node, $"{interruptions} {view.Id} {string.Join(' ', view.Members)}") is { } next)
                await agent.SendToPeersAsync(next, cancel);
            return exchange.HasWork;
        }
        catch (AgentUnavailableException)
        {
            return false; // like a lost message: the next offer repairs it
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            if (faultLoggedAt is { } at && clock.GetElapsedTime(at) < FaultLogInterval) return false;
            faultLoggedAt = clock.GetTimestamp();
            log.AuditNotReplicated(error.GetBaseException().Message);
            return false;
        }
    }
}
