using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using static Ha.Core.Catalog.UrlRequestMessages;

namespace Ha.Agent.LoadBalancing.Requests;

/// <summary>Requests services through any node or virtual IP, and sends the requests of other nodes. Thread-safe.
/// </summary>
/// <param name="sendHere">Sends requests from this node. Blocks.</param>
/// <param name="tell">Sends a message to a peer; the result is why it cannot.</param>
internal sealed class NodeRequests(string node, Func<ClusterSnapshot?> cluster,
    Func<PlannedRequest[], UrlObservation[]> sendHere, Func<PeerMessage, string?> tell, TimeProvider clock)
{
    /// <summary>Each child process occupies a thread of the fixed pool.</summary>
    private const int MaxProcesses = 2;

    private readonly ConcurrentDictionary<(string Node, string Id), TaskCompletionSource<UrlObservation[]>> awaited =
        new();

    private int processes;

    /// <summary>One result for each request, in their order. The nodes send at the same time.</summary>
    /// <param name="topology">Has the services that the asked HAProxies run.</param>
    public async Task<ImmutableArray<UrlObservation>> SendAsync(
        IReadOnlyList<UrlRequest> requests, ServiceTopology topology, CancellationToken cancel)
    {
        var (planner, snapshot) = (new RequestPlanner(topology.Services), cluster());
        var online = (snapshot?.Nodes ?? []).Where(static one => one is
            { Product: NodeProduct.HaAppliance, State: NodeState.Online or NodeState.Joining or NodeState.Leaving })
            .Select(static one => one.Name).Prepend(node).ToList();
        var states = (snapshot?.Groups ?? []).SelectMany(static group => group.Resources)
            .SelectMany(static resource => resource.Nodes, static (resource, on) => (resource.Id, on.Node, on.State));
        var holders = states.Where(static on => on.State is ResourceState.Started or ResourceState.Starting)
            .ToLookup(static on => on.Id, static on => on.Node, StringComparer.Ordinal);
        var results = new UrlObservation[requests.Count];
        var planned = new List<(int Index, string From, PlannedRequest Plan)>();
        foreach (var (index, request) in requests.Index())
        {
            var (plan, obstacle) = planner.Plan(request);
            var from = request.Node ?? online.Except(
                holders[topology.VirtualIps.GetValueOrDefault(request.Address)?.Id ?? ""]).FirstOrDefault();
            if (plan is not null && from is not null && online.Contains(from)) planned.Add((index, from, plan));
            else
            {
                results[index] = RequestAttempt.Blind(
                    plan is null ? obstacle : from is null ? SentToItself() : SentNodeAbsent(from));
            }
        }

        await Task.WhenAll(planned.GroupBy(static one => one.From, StringComparer.Ordinal).Select(async share =>
        {
            var seen = await SendFromAsync(share.Key, [.. share.Select(static one => one.Plan)], cancel);
            foreach (var (one, result) in share.Zip(seen)) results[one.Index] = result with { From = share.Key };
        }));
        return [.. results.Zip(requests, static (seen, its) => seen with { Address = its.Address, Node = its.Node })];
    }

    /// <summary>Called by the loop, so the message is read elsewhere.</summary>
    public void Receive(SideMessageReceived received) => _ = Task.Run(async () =>
    {
        var message = UrlRequestJson.Default.UrlRequestMessage.ParseOrDefault(received.Text);
        if (message is { Results: { } results } && awaited.TryGetValue((received.Peer, message.Id), out var waiting))
            waiting.TrySetResult(results);
        else if (message is { Requests: { Length: <= RequestProcess.MaxRequests } plans })
            Tell(received.Peer, new(message.Id, Requests: null, await SendHereAsync(plans)));
    });

    private static UrlObservation[] Blind(int count, Message cause) =>
        [.. Enumerable.Repeat(RequestAttempt.Blind(cause), count)];

    // A node that has not reported one part is not asked for the others, each of which would wait as long.
    private async Task<List<UrlObservation>> SendFromAsync(
        string from, PlannedRequest[] plans, CancellationToken cancel)
    {
        var results = new List<UrlObservation>();
        foreach (var part in plans.Chunk(RequestProcess.MaxRequests))
        {
            cancel.ThrowIfCancellationRequested();
            var seen = from == node ? await SendHereAsync(part) : await AskAsync(from, part, cancel);
            if (seen.Length != part.Length) break;
            results.AddRange(seen);
        }

        return [.. results, .. Blind(plans.Length - results.Count, SentNodeSilent(from))];
    }

    private async Task<UrlObservation[]> SendHereAsync(PlannedRequest[] plans)
    {
        try
        {
            return Interlocked.Increment(ref processes) > MaxProcesses ? Blind(plans.Length, SentBusy())
                : await Task.Run(() => sendHere(plans));
        }
        finally
        {
            Interlocked.Decrement(ref processes);
        }
    }

    /// <returns>None if the peer does not respond in time.</returns>
    private async Task<UrlObservation[]> AskAsync(string peer, PlannedRequest[] plans, CancellationToken cancel)
    {
        var id = Guid.NewGuid().ToString("N");
        var waiting = awaited[(peer, id)] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            var limit = plans.Max(static plan => plan.Request.Limit ?? RequestAttempt.Limit);
            var results = waiting.Task.WaitAsync(limit * 2, clock, cancel);
            return Tell(peer, new(id, plans, Results: null)) is { } problem
                ? Blind(plans.Length, SentNotRun(problem)) : await results;
        }
        catch (TimeoutException)
        {
            return [];
        }
        finally
        {
            awaited.TryRemove((peer, id), out _);
        }
    }

    private string? Tell(string peer, UrlRequestMessage message) => tell(PeerTopics.UrlRequests.Message(
        JsonSerializer.Serialize(message, UrlRequestJson.Default.UrlRequestMessage), peer));
}
