namespace Ha.Core.Driver;

/// <summary>
/// An opaque message between components outside the engine. The cluster protocol signs and retransmits it. It is never
/// awaited, and is lost if the peer is unreachable.
/// </summary>
/// <param name="peer">The recipient; null for all nodes.</param>
/// <param name="topic">Receivers ignore unknown topics.</param>
public sealed class SendSideMessage(string? peer, string topic, string text) : ClusterInput
{
    private readonly PeerTopic? declared = PeerTopics.Find(topic);

    public SendSideMessage(string? peer, PeerTopic topic, string text) : this(peer, topic.Name, text)
    {
    }

    public string? Peer { get; } = peer;

    public string Topic { get; } = topic;

    public string Text { get; } = text;

    /// <summary>
    /// Whether it is dropped unless it is encrypted and addressed to one peer that supports managed files. An older
    /// peer would pass an unknown topic to the subscribers of its control socket.
    /// </summary>
    public bool IsConfidential => declared?.Confidentiality == TopicConfidentiality.AgentsOnly;

    /// <summary>Whether it is sent with a crc key too, because its topic replaces that key.</summary>
    public bool WorksWithCrc => declared == PeerTopics.Settings;

    /// <summary>The limit of its topic, in characters.</summary>
    public int MaxLength => declared?.MaxLength ?? PeerTopic.DefaultMaxLength;

    /// <summary>Such a message is not sent.</summary>
    public bool IsTooLong => Text.Length > MaxLength;
}

/// <summary>A <see cref="SendSideMessage"/> of another node has come in.</summary>
public sealed class SideMessageReceived(string Peer, string Topic, string Text) : ClusterEffect
{
    public string Peer { get; } = Peer;

    public string Topic { get; } = Topic;

    public string Text { get; } = Text;
}
