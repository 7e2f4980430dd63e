namespace Ha.Core.Contracts;

/// <summary>The program that sends and reads the messages of a topic.</summary>
public enum TopicOwner
{
    Agent = 0,
    Api = 1,
}

/// <summary>What the messages of a topic reveal, and how they are protected.</summary>
public enum TopicConfidentiality
{
    /// <summary>The state of the cluster, without credentials.</summary>
    State = 0,

    /// <summary>They can contain credentials or their hashes. Like all others, they are encrypted if possible.
    /// </summary>
    Secret = 1,

    /// <summary>
    /// They contain private keys. They are sent only encrypted, only to one agent that knows the topic, and never pass
    /// the control socket.
    /// </summary>
    AgentsOnly = 2,
}

/// <summary>One kind of message between the nodes, outside the engine. <see cref="PeerTopics"/> lists them.</summary>
/// <param name="Name">Its name on the wire.</param>
/// <param name="Payload">The type whose JSON is the text, as its owner names it; <c>text</c> for other formats.</param>
/// <param name="Purpose">Its description in docs/internals/wire-format.md.</param>
public sealed record PeerTopic(string Name, TopicOwner Owner, string Payload, TopicConfidentiality Confidentiality,
    string Purpose)
{
    /// <summary>The limit of a topic that sets none, or that this version does not know.</summary>
    public const int DefaultMaxLength = 256 * 1024;

    /// <summary>The longest text, in characters. A longer message is not sent.</summary>
    public int MaxLength { get; init; } = DefaultMaxLength;

    /// <param name="to">The recipient; null for all nodes.</param>
    public PeerMessage Message(string text, string? to = null) => new(Name, text) { Node = to };
}
