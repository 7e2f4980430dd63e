namespace Ha.Core.Contracts;

/// <summary>Collects one response from each node that was sent a request. Not thread-safe.</summary>
/// <param name="topic">The topic of the responses.</param>
/// <param name="read">Reads a message's text; null if it responds to another request.</param>
public sealed class PeerResponses<T>(IEnumerable<string> nodes, PeerTopic topic, Func<string, T?> read)
    where T : class
{
    private readonly List<string> missing = [.. nodes.Distinct(StringComparer.Ordinal)];
    private readonly Dictionary<string, T> received = new(StringComparer.Ordinal);

    public PeerTopic Topic => topic;

    public IReadOnlyDictionary<string, T> Received => received;

    /// <summary>The nodes that have not responded yet.</summary>
    public IReadOnlyList<string> Missing => missing;

    public bool IsComplete => missing.Count == 0;

    /// <summary>Takes any message, and ignores all but the first response of each node.</summary>
    public void Take(PeerMessage message)
    {
        if (message.Topic != topic.Name || message.Node is not { } node || !missing.Contains(node)
            || Read(message.Text) is not { } response) return;
        missing.Remove(node);
        received[node] = response;
    }

    private T? Read(string text)
    {
        try
        {
            return read(text);
        }
        catch (System.Text.Json.JsonException)
        {
            return null; // the format of another version
        }
    }
}
