namespace Ha.Core.Engine.Transport;

/// <summary>
/// Linux-HA Heartbeat joins only after a response to its node list request (docs/internals/wire-format.md).
/// </summary>
internal sealed class NodeLists(EngineStep step, NodeTable nodes, MessageSender sender)
{
    private const int MaxRequests = 5;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private bool isAnswered;
    private int requests;
    private MonotonicTime nextRequest;

    public void Respond(Peer peer)
    {
        sender.Begin(MessageTypes.NodeListAnswer);
        sender.Encoder.Add(FieldNames.NodeList, string.Concat(nodes.Names.Select(node => node + " ")));
        sender.Encoder.Add(FieldNames.DeletedNodeList, " "u8);
        sender.Send(peer);
    }

    /// <summary>Asks for the list once, as Heartbeat does.</summary>
    public void Request()
    {
        if (isAnswered || nodes.View is null || requests >= MaxRequests
            || step.At < nextRequest) return;
        foreach (var peer in nodes.Peers)
        {
            if (!peer.IsAlive) continue;
            requests++;
            nextRequest = step.At + Pause;
            sender.Begin(MessageTypes.NodeListRequest);
            sender.Send(peer);
            return;
        }
    }

    public void ReceiveResponse() => isAnswered = true;
}
