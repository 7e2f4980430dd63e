using System.Text.Json.Serialization.Metadata;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Infrastructure.Sharing;

internal interface IReplicator
{
    /// <summary>Returns what sends the records that change from now on, without waiting for a round.</summary>
    Func<Task> Track();
}

/// <summary>
/// Replicates one kind of record through the agents. A node starts a round after each change, in each new membership
/// view and twice a minute: it sends its digests, and both sides then send the records that differ.
/// </summary>
internal abstract class RecordReplicator<T>(AgentClient agent, PeerTopic topic, TimeProvider clock)
    : BackgroundService, IReplicator where T : class, IReplicated
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RoundInterval = TimeSpan.FromSeconds(30);
    private readonly JsonTypeInfo<T> recordShape = (JsonTypeInfo<T>)ApiJson.Shared.GetTypeInfo(typeof(T))!;
    private readonly JsonTypeInfo<SyncMessage<T>> messageShape =
        (JsonTypeInfo<SyncMessage<T>>)ApiJson.Shared.GetTypeInfo(typeof(SyncMessage<T>))!;

    private volatile AgentListener? mailbox;
    private volatile Tuple<Replica<T>, Buckets<T>>? lastBuckets;
    private string lastView = "";
    private long lastRound;
    private volatile bool due;

    protected TimeProvider Clock => clock;

    /// <summary>Starts a round because a record has changed.</summary>
    public void Announce()
    {
        due = true;
        mailbox?.Interrupt();
    }

    public Func<Task> Track()
    {
        var before = OwnBuckets().Digests;
        return () => SendAsync(() => Messages(null, OwnBuckets().Differing(before)), CancellationToken.None);
    }

    public List<PeerMessage> BeginRound() => [Message(null, new() { Digests = OwnBuckets().Digests, Asks = true })];

    /// <summary>Processes a message from another node and returns the replies.</summary>
    public List<PeerMessage> Receive(PeerMessage message)
    {
        try
        {
            return message.Topic == topic.Name && JsonSerializer.Deserialize(message.Text, messageShape) is { } received
                ? Reply(message.Node, received) : [];
        }
        catch (JsonException)
        {
            return []; // the format of a later version: ignored whole, never applied in part
        }
    }

    protected abstract Replica<T> Read();

    /// <summary>Merges records of another node; true when the local replica has changed.</summary>
    protected abstract bool Merge(Replica<T> theirs);

    /// <summary>Repeats a write that has failed. It is called every few seconds.</summary>
    protected virtual void RetryWrite()
    {
    }

    /// <summary>Reports a storage fault.</summary>
    protected abstract void HeldUp(string reason);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var listener = mailbox = agent.Listen(eventCapacity: 0, topic.Name);
        while (!stoppingToken.IsCancellationRequested)
        {
            foreach (var message in listener.Take().Messages) await SendAsync(() => Receive(message), stoppingToken);
            try
            {
                RetryWrite();
            }
            catch (Exception error) when (SqliteFault.IsStorageFault(error))
            {
                // The first failure has been reported.
            }

            await BeginRoundWhenDueAsync(stoppingToken);
            await listener.WaitAsync(Polling.UntilNext(PollInterval), stoppingToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private List<PeerMessage> Reply(string? node, SyncMessage<T> received)
    {
        if (received.Part is { Records.IsDefault: false, Removed.IsDefault: false } part && Merge(part)) Announce();
        if (received.Digests is not { Length: Buckets<T>.Count } theirs) return [];
        var own = OwnBuckets();
        var replies = Messages(node, own.Differing(theirs));
        if (received.Asks && !own.Digests.SequenceEqual(theirs))
            replies.Add(Message(node, new() { Digests = own.Digests }));
        return replies;
    }

    private Buckets<T> OwnBuckets()
    {
        var (replica, last) = (Read(), lastBuckets);
        if (last is null || !ReferenceEquals(last.Item1, replica))
            lastBuckets = last = new(replica, new Buckets<T>(replica, recordShape));
        return last.Item2;
    }

    private List<PeerMessage> Messages(string? node, List<Replica<T>> parts) =>
        parts.ConvertAll(part => Message(node, new() { Part = part }));

    private PeerMessage Message(string? node, SyncMessage<T> message) =>
        topic.Message(JsonSerializer.Serialize(message, messageShape), node);

    private async Task BeginRoundWhenDueAsync(CancellationToken cancel)
    {
        if (agent.State is not { Connected: true, Snapshot.View: { } view })
        {
            lastView = ""; // messages are lost meanwhile
            return;
        }

        var members = $"{view.Id} {string.Join(' ', view.Members)}";
        if (!due && members == lastView && clock.GetElapsedTime(lastRound) < RoundInterval) return;
        due = false;
        if (await SendAsync(BeginRound, cancel)) (lastView, lastRound) = (members, clock.GetTimestamp());
        else due = true;
    }

    private async Task<bool> SendAsync(Func<List<PeerMessage>> messages, CancellationToken cancel)
    {
        try
        {
            foreach (var message in messages()) await agent.SendToPeersAsync(message, cancel);

            return true;
        }
        catch (AgentUnavailableException)
        {
            return false;
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            HeldUp(error.GetBaseException().Message);
            return false;
        }
    }
}
