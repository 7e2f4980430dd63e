using Ha.Api.Access.Security;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.SignalR;

namespace Ha.Api.Cluster.Live;

/// <summary>What the hub sends to a client with a limit. A new message does not compile until it is decided here.
/// </summary>
internal sealed class LimitedClient(IClusterClient client, ServiceLimit limit) : IClusterClient
{
    public Task Snapshot(ClusterSnapshot snapshot) => client.Snapshot(new LimitedView(limit).Of(snapshot));

    public Task Alive(LiveSign sign) => client.Alive(sign with { IsLimited = true });

    // The text of an event can name any service.
    public Task EventAppended(JournalEntry entry) => Task.CompletedTask;

    public Task Resync(string reason) => Task.CompletedTask;
}

/// <summary>Refuses every method that a client with a limit invokes.</summary>
internal sealed class LimitedInvocations(TokenHolders holders) : IHubFilter
{
    public ValueTask<object?> InvokeMethodAsync(
        HubInvocationContext invocationContext, Func<HubInvocationContext, ValueTask<object?>> next) =>
        holders.Of(invocationContext.Context.User!.FindFirst(BearerAuthentication.TokenClaim)!.Value) is { Limit: null }
            ? next(invocationContext) : throw new HubException("This method is outside your limit.");
}
