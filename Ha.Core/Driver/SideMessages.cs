namespace Ha.Core.Driver;

/// <summary>
/// Something that programs beside the engine tell their like on other nodes: it rides in the cluster's own protocol,
/// signed and asked for again when it is lost. The engine carries it and does not read it. Nobody waits for it, and
/// what is said to a node that is not heard is lost.
/// </summary>
/// <param name="peer">Name of the node it goes to; null: to all.</param>
/// <param name="topic">What it is about; who does not know the topic leaves it alone.</param>
/// <param name="text">At most <see cref="MaxTextLength"/> characters.</param>
public sealed class SendSideMessage(string? peer, string topic, string text) : ClusterInput
{
    /// <summary>Longer ones are not carried.</summary>
    public const int MaxTextLength = 256 * 1024;

    /// <summary>Name of the node it goes to; null: to all.</summary>
    public string? Peer { get; } = peer;

    /// <summary>What it is about.</summary>
    public string Topic { get; } = topic;

    /// <summary>What is said.</summary>
    public string Text { get; } = text;

    /// <summary>
    /// Whether it is dropped unless it is encrypted and addressed to one peer that supports managed files. An older
    /// peer would pass an unknown topic to the subscribers of its control socket.
    /// </summary>
    public bool IsConfidential { get; init; }
}

/// <summary>A <see cref="SendSideMessage"/> of another node has come in.</summary>
/// <param name="Peer">Name of that node.</param>
/// <param name="Topic">What it is about.</param>
/// <param name="Text">What is said.</param>
public sealed class SideMessageReceived(string Peer, string Topic, string Text) : ClusterEffect
{
    /// <summary>Name of that node.</summary>
    public string Peer { get; } = Peer;

    /// <summary>What it is about.</summary>
    public string Topic { get; } = Topic;

    /// <summary>What is said.</summary>
    public string Text { get; } = Text;
}
