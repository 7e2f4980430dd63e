using Ha.Agent.Daemon.Composition;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Daemon;

/// <summary>Delivers a peer's message to the owner of its topic, or else to the control socket's subscribers.</summary>
internal sealed class PeerMessageRouter(NodeServices services, PeerMessages subscribers, Publication publication,
    Dictionary<PeerTopic, Action<SideMessageReceived>> owners)
{
    public void Deliver(SideMessageReceived message)
    {
        if (PeerTopics.Find(message.Topic) is { } topic && owners.TryGetValue(topic, out var owner)) owner(message);
        else if (!services.Watch.Takes(message) && !services.Observations.Takes(message))
        {
            subscribers.Add(new PeerMessage(message.Topic, message.Text) { Node = message.Peer });
            publication.Announce();
        }
    }
}
