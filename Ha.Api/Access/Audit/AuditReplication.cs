using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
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

    private readonly Signal published = new();
    private int interruptions;
    private long? faultLoggedAt;

    /// <summary>Sends a new local entry to the other nodes, without waiting for that.</summary>
    public void Publish(AuditRow row)
    {
        exchange.Publish(row);
        published.Raise();
    }

    public override void Dispose()
    {
        published.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var listener = agent.Listen(eventCapacity: 0);
        var (arrival, publication) = (Task.CompletedTask, Task.CompletedTask);
        while (!stoppingToken.IsCancellationRequested)
        {
            if (arrival.IsCompleted) arrival = listener.WaitAsync(IdleInterval, stoppingToken);
            if (publication.IsCompleted) publication = published.WaitAsync(IdleInterval, stoppingToken);
            if (await StepAsync(listener.Take().Messages, stoppingToken))
                await Task.WhenAny(arrival, Task.Delay(BusyInterval, clock, stoppingToken));
            else await Task.WhenAny(arrival, publication);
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
