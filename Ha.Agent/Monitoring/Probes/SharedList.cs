using System.Text.Json.Serialization.Metadata;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>Observations of one kind that each node makes and sends to its peers. Belongs to one thread.</summary>
/// <param name="nodeOf">The node that made an observation. A peer may send only its own.</param>
/// <param name="post">Passes a message to the engine.</param>
/// <param name="maxItems">The maximum length of one node's list.</param>
internal sealed class SharedList<T>(PeerTopic topic, JsonTypeInfo<ImmutableArray<T>> json, Func<T, string> nodeOf,
    Func<ClusterInput, bool> post, int maxItems = 64)
{
    /// <summary>Side messages can be lost.</summary>
    private static readonly TimeSpan ResendInterval = TimeSpan.FromSeconds(20);

    private readonly Dictionary<string, ImmutableArray<T>> byNode = new(StringComparer.Ordinal);
    private ViewSnapshot? lastView;
    private MonotonicTime dueAt;
    private bool isChangeUnsent;

    /// <summary>The time after which a change is sent once more.</summary>
    public TimeSpan RepeatDelay { get; init; } = TimeSpan.FromSeconds(2);

    public Func<MonotonicTime> Clock { get; init; } = static () => LoopClocks.Monotonic;

    public ImmutableArray<T> Own { get; private set; } = [];

    /// <summary>Whether a message has this list's topic. Any thread may call it.</summary>
    public bool Takes(SideMessageReceived message) => message.Topic == topic.Name;

    /// <summary>Stores a peer's list. Ignores other topics and invalid messages.</summary>
    public void Receive(SideMessageReceived message)
    {
        if (!Takes(message)) return;
        var items = json.ParseOrDefault(message.Text);
        if (!items.IsDefault && items.Length <= maxItems
            && items.All(item => item is not null && nodeOf(item) == message.Peer)) byNode[message.Peer] = items;
    }

    /// <summary>Stores this node's list, and sends it if it has changed or may have been lost.</summary>
    public void Publish(ClusterSnapshot cluster, IEnumerable<T> observations)
    {
        ImmutableArray<T> items = [.. observations.Take(maxItems)];
        var view = cluster.View!;
        // A node that returns must not bring back the list from before its absence.
        foreach (var gone in lastView?.Members.Except(view.Members) ?? []) byNode.Remove(gone);
        var now = Clock();
        // An empty list is sent too: the peers may still hold this node's list from before its restart.
        isChangeUnsent |= !items.SequenceEqual(Own) || view.Id != lastView?.Id
            || !view.Members.SequenceEqual(lastView.Members);
        (Own, byNode[cluster.Node], lastView) = (items, items, view);
        if (!isChangeUnsent && now < dueAt) return;
        if (!post(new SendSideMessage(peer: null, topic, JsonSerializer.Serialize(items, json)))) return;
        dueAt = isChangeUnsent ? now + RepeatDelay : items.IsEmpty ? MonotonicTime.Never : now + ResendInterval;
        isChangeUnsent = false;
    }

    /// <summary>The lists of all current members.</summary>
    public ImmutableArray<T> All(ClusterSnapshot cluster) =>
        [.. cluster.View!.Members.SelectMany(node => byNode.GetValueOrDefault(node, []))];
}
