using System.Diagnostics;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Access.Tokens;

/// <summary>Sends a command's change to the APIs of the other nodes and collects the confirmations.</summary>
internal static class RenewalRollout
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan ResendInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Each node that can have an API, and whether it accepts the new token.</summary>
    /// <exception cref="AgentUnavailableException">The local agent does not respond.</exception>
    public static Task<List<(NodeSnapshot Node, bool Confirmed)>> RunAsync(ApiOptions options, TokenRecord renewal) =>
        RunAsync(options,
            PeerTopics.TokenRenewal.Message(JsonSerializer.Serialize(renewal, ApiJson.Shared.TokenRecord)),
            PeerTopics.TokenRenewed, () => IsAcceptedHere(options, renewal));

    /// <summary>The same for any request that an API confirms by returning it under another topic.</summary>
    public static async Task<List<(NodeSnapshot Node, bool Confirmed)>> RunAsync(
        ApiOptions options, PeerMessage request, PeerTopic confirmation, Func<bool> isAppliedHere)
    {
        using var agent = new AgentClient(options, TimeProvider.System, NullLogger<AgentClient>.Instance);
        var reply = await agent.RequestAsync(new(ControlMethod.Snapshot), CancellationToken.None);
        var nodes = reply.Snapshot!.Nodes.RemoveAll(
            static node => node.Product is NodeProduct.Heartbeat or NodeProduct.Keepalived);
        var responses = new PeerResponses<string>(
            nodes.Where(static node => !node.IsLocal && IsReachable(node)).Select(static node => node.Name),
            confirmation, text => text == request.Text ? text : null);
        await agent.StartAsync(CancellationToken.None);
        try
        {
            for (var waiting = Stopwatch.StartNew(); waiting.Elapsed.TotalSeconds < options.RenewalSeconds;)
            {
                if (agent.State.Connected)
                    await agent.QueryPeersAsync(request, responses, ResendInterval, CancellationToken.None);
                if (responses.IsComplete && isAppliedHere()) break;
                await Task.Delay(PollInterval);
            }
        }
        finally
        {
            await agent.StopAsync(CancellationToken.None);
        }

        return [.. nodes.Select(
            node => (node, node.IsLocal ? isAppliedHere() : responses.Received.ContainsKey(node.Name)))];
    }

    public static bool IsReachable(NodeSnapshot node) =>
        node.IsLocal || node.State is NodeState.Online or NodeState.Joining or NodeState.Leaving;

    // A message does not reach its own node, so the service's file is the confirmation here.
    private static bool IsAcceptedHere(ApiOptions options, TokenRecord renewal)
    {
        try
        {
            return new TokenFiles(options).ReadState().Accepted(renewal.Id) == renewal.Sha256;
        }
        catch (Exception error) when (TokenFiles.IsFault(error))
        {
            return false;
        }
    }
}
