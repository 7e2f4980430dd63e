using System.Collections.Concurrent;
using Ha.Api.Access.Masking;
using Ha.Api.Access.Security;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Rest.Problems;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR;

namespace Ha.Api.Cluster.Live;

/// <summary>Runs one pump per hub client, so that a slow client delays only itself.</summary>
internal sealed class LiveClients(
    AgentClient agent, IHubContext<ClusterHub, IClusterClient> hub, TokenHolders holders,
    KnownSecrets secrets, TimeProvider clock, ILogger<LiveClients> log)
    : IAsyncDisposable
{
    public const int MaxClients = 200;

    private readonly ConcurrentDictionary<string, (CancellationTokenSource Stop, Task Pump)> pumps = new();
    private int following;

    public static void AddTo(IServiceCollection parts)
    {
        parts.AddSignalR(hub =>
        {
            hub.MaximumReceiveMessageSize = 4096; // clients send nothing but pings
            hub.AddFilter<LimitedInvocations>();
            hub.KeepAliveInterval = TimeSpan.FromSeconds(5);
            hub.ClientTimeoutInterval = TimeSpan.FromSeconds(40);
        });
        parts.AddSingleton<LiveClients>();
    }

    public static void OverWebSockets(HttpConnectionDispatcherOptions options) =>
        options.Transports = HttpTransportType.WebSockets;

    /// <summary>Admits a client, or rejects it at the client limit.</summary>
    public async Task FollowAsync(HttpContext context, RequestDelegate next)
    {
        try
        {
            if (Interlocked.Increment(ref following) <= MaxClients)
            {
                await next(context);
                return;
            }

            await new ProblemResult(ProblemType.TooManyRequests,
                $"This node has reached its limit of {MaxClients} SignalR clients. "
                + "Connect to another node, or retry later.")
            {
                RetryAfter = TimeSpan.FromSeconds(10),
            }.ExecuteAsync(context);
        }
        finally
        {
            Interlocked.Decrement(ref following);
        }
    }

    public void Add(HubCallerContext connection)
    {
        var stop = CancellationTokenSource.CreateLinkedTokenSource(connection.ConnectionAborted);
        var pump = new LivePump(agent, hub.Clients.Client(connection.ConnectionId), secrets, clock);
        pumps[connection.ConnectionId] = (stop, RunAsync(pump, connection, stop.Token));
    }

    public async Task RemoveAsync(string connectionId)
    {
        if (!pumps.TryRemove(connectionId, out var running)) return;
        await running.Stop.CancelAsync();
        await running.Pump;
        running.Stop.Dispose();
    }

    private async Task RunAsync(LivePump pump, HubCallerContext connection, CancellationToken stop)
    {
        var token = connection.User!.FindFirst(BearerAuthentication.TokenClaim)!.Value;
        try
        {
            await pump.RunAsync(() => holders.Of(token), stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The client left, or this process ends.
        }
        catch (Exception error)
        {
            // On any error this client reconnects, and the others are unaffected.
            log.LiveClientBroken(error, connection.ConnectionId);
        }
        finally
        {
            connection.Abort(); // the token was replaced or the pump failed; do not leave a silent connection
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var id in pumps.Keys) await RemoveAsync(id);
    }
}
