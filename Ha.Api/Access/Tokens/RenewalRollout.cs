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
        var confirmed = new HashSet<string?>(StringComparer.Ordinal);
        using var listener = agent.Listen(eventCapacity: 0);
        await agent.StartAsync(CancellationToken.None);
        try
        {
            var (waiting, nextSend) = (Stopwatch.StartNew(), TimeSpan.Zero);
            while (nodes.Any(node => IsReachable(node) && !confirmed.Contains(node.Name))
                && waiting.Elapsed.TotalSeconds < options.RenewalSeconds)
            {
                if (agent.State.Connected && waiting.Elapsed >= nextSend)
                {
                    await agent.SendToPeersAsync(request, CancellationToken.None);
                    nextSend = waiting.Elapsed + ResendInterval;
                }

                await listener.WaitAsync(PollInterval, CancellationToken.None);
                confirmed.UnionWith(listener.Take().Messages
                    .Where(message => message.Topic == confirmation.Name && message.Text == request.Text)
                    .Select(static message => message.Node));
                if (isAppliedHere()) confirmed.Add(reply.Snapshot.Node);
            }
        }
        finally
        {
            await agent.StopAsync(CancellationToken.None);
        }

        return [.. nodes.Select(node => (node, confirmed.Contains(node.Name)))];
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
