using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Reports a backend server to a command on another node, off the heartbeat thread.</summary>
internal sealed class ServerStateResponder(HaproxyInstances haproxies, Func<PeerMessage, string?> send)
{
    private const int MaxWaiting = 2;

    private int waiting;

    /// <summary>Called by the loop. Drops the request if too many are queued; the command repeats it.</summary>
    public void Receive(SideMessageReceived received)
    {
        if (Interlocked.Increment(ref waiting) > MaxWaiting) Interlocked.Decrement(ref waiting);
        else _ = Task.Run(() => Respond(received));
    }

    private void Respond(SideMessageReceived received)
    {
        try
        {
            if (HaJson.Default.ServerStateRequest.ParseOrDefault(received.Text) is not { } request) return;
            send(PeerTopics.ServerStateResponse.Message(JsonSerializer.Serialize(
                request.Respond(haproxies.Status()), HaJson.Default.ServerStateResponse), received.Peer));
        }
        finally
        {
            Interlocked.Decrement(ref waiting);
        }
    }
}
