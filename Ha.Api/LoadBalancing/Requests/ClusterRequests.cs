using Ha.Api.Infrastructure.Agent;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>Searches the request logs of all nodes, and responds to the searches of peers and the command line.
/// </summary>
internal sealed class ClusterRequests(
    AgentClient agent, RequestStore store, RequestReceiver receiver, RequestForwarder syslog) : BackgroundService
{
    private const int MaxSearches = 2, MaxResponding = 8;

    private static readonly TimeSpan PeerTimeout = TimeSpan.FromSeconds(3), ResponseLimit = TimeSpan.FromSeconds(10);

    private readonly SemaphoreSlim searches = new(MaxSearches);
    private int responding;

    public async Task<RequestLogPage> SearchAsync(
        RequestLogQuery query, ClusterSnapshot cluster, CancellationToken cancel)
    {
        if (query is { CountsClients: true, From: null })
            query = query with { From = (query.To ?? DateTimeOffset.UtcNow).AddHours(-1) };
        var pages = await Task.WhenAll(cluster.Nodes.Where(static node => node.Product != NodeProduct.Keepalived)
            .Select(node => node.IsLocal ? SearchOwnAsync(query, cluster.Node, cancel)
                : SearchPeerAsync(query, cluster.Node, node, cancel)));
        return RequestSearch.Merge(pages, query.Limit);
    }

    public override void Dispose()
    {
        base.Dispose();
        searches.Dispose();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        agent.ServePeersAsync(PeerTopics.RequestSearch, Receive, poll: null, stoppingToken);

    private static RequestLogMessage? Parse(string text) =>
        JsonSerializer.Deserialize(text, ApiJson.Readable.RequestLogMessage);

    private static PeerMessage Message(RequestLogMessage content, string to) =>
        PeerTopics.RequestSearch.Message(JsonSerializer.Serialize(content, ApiJson.Readable.RequestLogMessage), to);

    private async Task<RequestLogPage> SearchOwnAsync(RequestLogQuery query, string node, CancellationToken cancel)
    {
        var page = await SearchFilesAsync(query, node, peer: null, cancel);
        if (syslog.Problem is { } unsent) page = page with { Warnings = page.Warnings.Add(unsent) };
        if (receiver.Problem is not { } problem) return page;
        var warning = RequestLogMessages.RequestLogPortUnavailable(node, receiver.Port, problem);
        return page with { Warnings = page.Warnings.Add(warning.Text) };
    }

    private async Task<RequestLogPage> SearchPeerAsync(
        RequestLogQuery query, string node, NodeSnapshot peer, CancellationToken cancel)
    {
        var request = new RequestLogMessage(Guid.NewGuid().ToString("N")) { Query = query };
        var responses = new PeerResponses<RequestLogPage>(peer.State == NodeState.Online ? [peer.Name] : [],
            PeerTopics.RequestSearch, text => Parse(text) is { } reply && reply.Id == request.Id ? reply.Page : null);
        try
        {
            await agent.QueryPeersAsync(Message(request, peer.Name), responses, PeerTimeout, cancel);
        }
        catch (AgentUnavailableException)
        {
            // The copy needs no agent.
        }

        if (responses.Received.TryGetValue(peer.Name, out var page)) return page;
        var copy = await SearchFilesAsync(query, node, peer.Name, cancel);
        return copy with { Warnings = copy.Warnings.Add(RequestLogMessages.RequestLogNodeSilent(peer.Name).Text) };
    }

    private async Task<RequestLogPage> SearchFilesAsync(
        RequestLogQuery query, string node, string? peer, CancellationToken cancel)
    {
        await searches.WaitAsync(cancel);
        try
        {
            return await Task.Run(() => store.Search(query, node, peer, cancel), cancel);
        }
        finally
        {
            searches.Release();
        }
    }

    // Not in turn: two nodes that search all logs at the same time would wait for each other.
    private Task Receive(PeerMessage message, CancellationToken cancel)
    {
        if (message.Node is not { } from || agent.State.Snapshot is not { } cluster
            || Parse(message.Text) is not { Query: { Service: not null, Limit: > 0 and <= RequestLogQuery.MaxLimit } }
                request) return Task.CompletedTask;
        if (Interlocked.Increment(ref responding) > MaxResponding) Interlocked.Decrement(ref responding);
        else _ = RespondAsync(request, from, cluster, cancel);
        return Task.CompletedTask;
    }

    private async Task RespondAsync(
        RequestLogMessage request, string from, ClusterSnapshot cluster, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(ResponseLimit);
        try
        {
            var page = await (request.OfAllNodes ? SearchAsync(request.Query!, cluster, limit.Token)
                : SearchOwnAsync(request.Query!, cluster.Node, limit.Token));
            await agent.SendToPeersAsync(Message(new(request.Id) { Page = page }, from), limit.Token);
        }
        catch (Exception error) when (error is OperationCanceledException or AgentUnavailableException)
        {
            // The sender reports the missing response.
        }
        finally
        {
            Interlocked.Decrement(ref responding);
        }
    }
}
