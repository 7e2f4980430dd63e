using System.Text.Json.Serialization.Metadata;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>A part of a long <see cref="SharedList{T}"/>.</summary>
/// <param name="Revision">Equal in all pages of one list.</param>
/// <param name="Items">A JSON array, as in a message of the list's own topic.</param>
internal sealed record ListPage(string Topic, long Revision, int Index, int Count, string Items);

/// <summary>Observations of one kind that each node makes and sends to its peers. Belongs to one thread.</summary>
/// <param name="nodeOf">The node that made an observation. A peer may send only its own.</param>
/// <param name="post">Passes a message to the engine.</param>
/// <param name="maxItems">The most items that released nodes accept in a message of the topic.</param>
internal sealed class SharedList<T>(PeerTopic topic, JsonTypeInfo<ImmutableArray<T>> json, Func<T, string> nodeOf,
    Func<ClusterInput, bool> post, int maxItems = 64)
{
    private const int PageItems = 256;

    /// <summary>Side messages can be lost.</summary>
    private static readonly TimeSpan ResendInterval = TimeSpan.FromSeconds(20);

    private readonly Dictionary<string, ImmutableArray<T>> byNode = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (long Revision, ImmutableArray<T>[] Pages)> paged = new(StringComparer.Ordinal);
    private long revision;
    private ViewSnapshot? lastView;
    private MonotonicTime dueAt;
    private bool isChangeUnsent;

    /// <summary>The time after which a change is sent once more.</summary>
    public TimeSpan RepeatDelay { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The maximum length of one node's list. One that fills a message is also sent in pages.</summary>
    public int MaxTotal { private get => Math.Max(field, maxItems); init; }

    public Func<MonotonicTime> Clock { get; init; } = static () => LoopClocks.Monotonic;

    public ImmutableArray<T> Own { get; private set; } = [];

    /// <summary>Whether a message has this list's topic. Any thread may call it.</summary>
    public bool Takes(SideMessageReceived message) => message.Topic == topic.Name;

    /// <summary>Stores a peer's list. Ignores other topics and invalid messages.</summary>
    public void Receive(SideMessageReceived message)
    {
        if (message.Topic == PeerTopics.ListPages.Name
            && ServiceJson.Default.ListPage.ParseOrDefault(message.Text) is { Items: not null } page
            && page.Topic == topic.Name) Receive(message.Peer, page);
        if (!Takes(message) || Read(message.Peer, message.Text, maxItems) is not { } items) return;
        if (items.Length < maxItems) paged.Remove(message.Peer);
        // The beginning of a long list must not replace all of it.
        if (!paged.ContainsKey(message.Peer) || byNode.GetValueOrDefault(message.Peer, []).Length < maxItems)
            byNode[message.Peer] = items;
    }

    /// <summary>Stores this node's list, and sends it if it has changed or may have been lost.</summary>
    public void Publish(ClusterSnapshot cluster, IEnumerable<T> observations)
    {
        ImmutableArray<T> items = [.. observations.Take(MaxTotal)];
        var view = cluster.View!;
        // A node that returns must not bring back the list from before its absence.
        foreach (var gone in lastView?.Members.Except(view.Members) ?? [])
        {
            byNode.Remove(gone);
            paged.Remove(gone);
        }

        var now = Clock();
        // An empty list is sent too: the peers may still hold this node's list from before its restart.
        isChangeUnsent |= !items.SequenceEqual(Own) || view.Id != lastView?.Id
            || !view.Members.SequenceEqual(lastView.Members);
        (Own, byNode[cluster.Node], lastView) = (items, items, view);
        if (!isChangeUnsent && now < dueAt) return;
        if (isChangeUnsent) revision = Math.Max(revision + 1, cluster.Generation << 32);
        if (!Messages(items).All(message => post(message))) return;
        dueAt = isChangeUnsent ? now + RepeatDelay : items.IsEmpty ? MonotonicTime.Never : now + ResendInterval;
        isChangeUnsent = false;
    }

    /// <summary>The lists of all current members.</summary>
    public ImmutableArray<T> All(ClusterSnapshot cluster) =>
        [.. cluster.View!.Members.SelectMany(node => byNode.GetValueOrDefault(node, []))];

    /// <summary>The members whose lists may be cut off.</summary>
    public IEnumerable<string> Incomplete(ClusterSnapshot cluster) => cluster.View!.Members.Where(node =>
        byNode.GetValueOrDefault(node, []).Length >= (node == cluster.Node || IsPaged(node) ? MaxTotal : maxItems));

    private bool IsPaged(string node) =>
        paged.TryGetValue(node, out var list) && Array.TrueForAll(list.Pages, static page => !page.IsDefault);

    private IEnumerable<SendSideMessage> Messages(ImmutableArray<T> items)
    {
        List<T[]> pages = items.Length >= maxItems && MaxTotal > maxItems ? [.. items.Chunk(PageItems)] : [];
        return pages
            .Select((page, index) => new ListPage(topic.Name, revision, index, pages.Count, Write(page)))
            .Select(static page => new SendSideMessage(
                peer: null, PeerTopics.ListPages, JsonSerializer.Serialize(page, ServiceJson.Default.ListPage)))
            .Append(new(peer: null, topic, Write(items.Take(maxItems))));
    }

    private void Receive(string peer, ListPage page)
    {
        if (page.Count > MaxTotal / PageItems || page.Index < 0 || page.Index >= page.Count
            || Read(peer, page.Items, PageItems) is not { } items) return;
        if (!paged.TryGetValue(peer, out var list) || list.Revision < page.Revision)
            paged[peer] = list = (page.Revision, new ImmutableArray<T>[page.Count]);
        if ((list.Revision, list.Pages.Length) != (page.Revision, page.Count)) return;
        list.Pages[page.Index] = items;
        if (IsPaged(peer)) byNode[peer] = [.. list.Pages.SelectMany(static part => part)];
    }

    private string Write(IEnumerable<T> items) => JsonSerializer.Serialize([.. items], json);

    private ImmutableArray<T>? Read(string peer, string text, int limit) =>
        json.ParseOrDefault(text) is { IsDefault: false } items && items.Length <= limit
        && items.All(item => item is not null && nodeOf(item) == peer) ? items : null;
}
