using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// Collects the name and address of each node's HAProxy for the peers section. Only the node itself knows them:
/// ha.cf does not map nodes to addresses. Thread-safe.
/// </summary>
/// <param name="nodes">The nodes of ha.cf.</param>
/// <param name="describe">This node's entry for an HAProxy resource; null if it is unknown. Must not throw.</param>
internal sealed class PeerDirectory(
    string node, ImmutableArray<string> nodes, Func<string, TablePeer?> describe, Action<PeerMessage> send)
{
    private const int MaxPending = 32;
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(1);

    private readonly object gate = new();
    private readonly Dictionary<string, PeerResponses<TablePeer>> byResource = new(StringComparer.Ordinal);
    private int pending;

    /// <summary>Loop: queues a peer's request or response.</summary>
    public void Receive(SideMessageReceived message)
    {
        if (Interlocked.Increment(ref pending) > MaxPending) Interlocked.Decrement(ref pending);
        else ThreadPool.QueueUserWorkItem(Handle, message, preferLocal: false);
    }

    /// <summary>Discards the entries and requests them again, without waiting.</summary>
    public void Request(string resource, IEnumerable<string> members)
    {
        lock (gate) byResource[resource] = new(nodes, PeerTopics.TablePeers, text => EntryOf(resource, text));
        if (describe(resource) is { } own) Store(Message(node, new(resource, own)));
        foreach (var member in members.Where(member => member != node)) send(Message(member, new(resource)));
    }

    /// <summary>Like <see cref="Merge"/>, but first requests the entries and waits briefly.</summary>
    public ImmutableArray<TablePeer> Collect(
        string resource, ImmutableArray<string> members, ImmutableArray<TablePeer> stored)
    {
        Request(resource, members);
        var clock = Stopwatch.StartNew();
        lock (gate)
        {
            while (!members.All(byResource[resource].Received.ContainsKey)
                && ResponseTimeout - clock.Elapsed is { Ticks: > 0 } left)
                Monitor.Wait(gate, left);
            return Merge(resource, stored);
        }
    }

    /// <summary>The entries that have arrived. A node that has not responded keeps its stored entry.</summary>
    public ImmutableArray<TablePeer> Merge(string resource, ImmutableArray<TablePeer> stored)
    {
        lock (gate)
        {
            return [.. nodes.Order(StringComparer.Ordinal)
                .Select(name => byResource.GetValueOrDefault(resource)?.Received.GetValueOrDefault(name) is { } entry
                    ? entry with { Node = name } : stored.FirstOrDefault(peer => peer.Node == name))
                .OfType<TablePeer>().DistinctBy(static peer => peer.Name)];
        }
    }

    private void Handle(SideMessageReceived message)
    {
        try
        {
            if (Parse(message.Text) is not var (resource, peer)) return;
            if (peer is not null) Store(PeerTopics.TablePeers.Message(message.Text, message.Peer));
            else if (describe(resource) is { } own) send(Message(message.Peer, new(resource, own)));
        }
        catch (JsonException)
        {
            // The format of an unknown version.
        }
        finally
        {
            Interlocked.Decrement(ref pending);
        }
    }

    private void Store(PeerMessage response)
    {
        lock (gate)
        {
            foreach (var responses in byResource.Values) responses.Take(response);
            Monitor.PulseAll(gate);
        }
    }

    private static TablePeer? EntryOf(string resource, string text) =>
        Parse(text) is { Peer: { Name.Length: > 0 and <= 255 } peer } announcement && announcement.Resource == resource
        && !peer.Name.AsSpan().ContainsAnyExceptInRange('!', '~')
        && HostPort.TryParse(peer.Address) is { IsName: false } ? peer : null;

    private static PeerAnnouncement? Parse(string text) =>
        JsonSerializer.Deserialize(text, LoadBalancerJson.Default.PeerAnnouncement);

    private static PeerMessage Message(string peer, PeerAnnouncement announcement) => PeerTopics.TablePeers.Message(
        JsonSerializer.Serialize(announcement, LoadBalancerJson.Default.PeerAnnouncement), peer);
}

/// <summary>The sender's entry for an HAProxy resource or, without one, the request for the receiver's.</summary>
internal sealed record PeerAnnouncement(string Resource, TablePeer? Peer = null);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(PeerAnnouncement))]
[JsonSerializable(typeof(ImmutableArray<TablePeer>))]
internal sealed partial class LoadBalancerJson : JsonSerializerContext;
