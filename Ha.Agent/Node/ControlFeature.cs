using Ha.Agent.Node.Control;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Journal;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Node;

/// <summary>The control socket, and the messages that its clients exchange with those of other nodes.</summary>
internal sealed class ControlFeature(AgentContext agent, ControlAccess access, EventJournal journal, FeatureRoutes all)
    : Feature
{
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(2);

    private readonly PeerMessages messages = new();
    private ControlServer? server;

    /// <summary>Passes a peer's message to the subscribers.</summary>
    public void Deliver(SideMessageReceived message) =>
        Deliver(new PeerMessage(message.Topic, message.Text) { Node = message.Peer });

    public override void Register(FeatureRoutes routes)
    {
        routes.OnRequest(ControlMethod.SendToPeers, call =>
            call.Request.Message is not { Topic: not null, Text: not null } message
                ? call.Fail("method 'tell' requires the field 'message' with 'topic' and 'text'")
                : call.Reply with { Error = Send(message) });
    }

    public override void Start()
    {
        if (Enum.GetValues<ControlMethod>().Except(ControlConnection.OwnMethods).Except(all.Methods).ToList()
            is [var orphan, ..]) throw new InvalidOperationException($"no feature owns the control method {orphan}");
        server = ControlServer.Start(agent.Paths.RuntimeDirectory, access, new()
        {
            Routes = all, Publication = agent.Publication, Lateness = agent.Lateness, Messages = messages,
            NewestEvent = () => journal.LastPosition, ReadEvents = journal.Read, Log = agent.Reports.Warn,
        });
    }

    /// <summary>Ends all connections, so that no request reaches a feature that is leaving.</summary>
    public void Close()
    {
        server?.DisposeAsync().AsTask().Wait(CloseTimeout);
        server = null;
    }

    public override void Dispose() => Close();

    // The command line reaches this node's API in the same way as those of the other nodes.
    private string? Send(PeerMessage message)
    {
        if (message.Node != agent.Node || PeerTopics.Find(message.Topic) is not { Owner: TopicOwner.Api } topic
            || message.Text.Length > topic.MaxLength) return agent.Inputs.SendToPeers(message);
        Deliver(message);
        return null;
    }

    private void Deliver(PeerMessage message)
    {
        messages.Add(message);
        agent.Publication.Announce();
    }
}
