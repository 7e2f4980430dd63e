using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Core.Heartbeat;
using Ha.Core.Messages;

namespace Ha.Core.Engine.Shared;

/// <summary>Carries what programs beside the engine tell each other (<see cref="SendSideMessage"/>).</summary>
internal sealed class SideChannel(EngineStep step, PeerTable peers, MessageSender sender, MessageReader reader)
{
    /// <summary>A program here tells its like on other nodes.</summary>
    public void Tell(SendSideMessage told)
    {
        if (step.IsStalled || told.Text.Length > SendSideMessage.MaxTextLength) return;
        var to = told.Peer is null ? null : peers.FirstOrDefault(peer => peer.Name == told.Peer);
        var isHeard = told.Peer is null ? peers.AnyListens()
            : to is { IsAlive: true, Product: NodeProduct.HaAppliance };
        if (!isHeard) return;
        if (told.IsConfidential && (to is not { Heard.LacksManagedFiles: false } || !sender.Encrypts(to))) return;
        sender.Begin(ClusterMessageTypes.Side);
        MessageBody.Add(sender.Encoder, JsonSerializer.SerializeToUtf8Bytes(
            new SideMessage(told.Topic, told.Text), EngineJson.Default.SideMessage));
        sender.Send(to);
    }

    /// <summary>One of another node has something to say.</summary>
    public void Hear(Peer from, in HeartbeatMessage message)
    {
        if (reader.TryRead(message, EngineJson.Default.SideMessage, from, out var body)
            && body is { Topic: { } topic, Text: { } text })
            step.Effects.Add(new SideMessageReceived(from.Name, topic, text));
    }
}
