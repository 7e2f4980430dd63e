using Ha.Core.Contracts;
using Microsoft.AspNetCore.SignalR;

namespace Ha.Api.Cluster.Live;

/// <summary>The hub's push messages. Changes go through REST, where they are validated and recorded.</summary>
public interface IClusterClient
{
    /// <summary>The whole cluster: on connecting and after each change, at most one per 100 ms.</summary>
    Task Snapshot(ClusterSnapshot snapshot);

    /// <summary>A new event of the journal, in order.</summary>
    Task EventAppended(JournalEntry entry);

    /// <summary>Each second, and immediately when the agent connects or disconnects.</summary>
    Task Alive(LiveSign sign);

    /// <summary>Events were dropped for this client, which must reload the list.</summary>
    Task Resync(string reason);
}

internal sealed class ClusterHub(LiveClients clients) : Hub<IClusterClient>
{
    public override Task OnConnectedAsync()
    {
        clients.Add(Context);
        return Task.CompletedTask;
    }

    public override Task OnDisconnectedAsync(Exception? exception) => clients.RemoveAsync(Context.ConnectionId);
}
