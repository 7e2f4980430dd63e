using System.Numerics;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Statistics;

/// <summary>
/// The protocol by which a node copies each peer's own frames. The receiver pulls, so a lost message only delays the
/// copy, and a frame has one key on all nodes, so it never counts twice. For one thread.
/// </summary>
internal sealed class FrameExchange(FrameStore store, TimeProvider clock)
{
    private const int ResponseBytes = 8000;
    private const int MaxParts = 1000;

    private readonly Dictionary<(string Peer, int Step), Transfer> transfers = [];

    /// <summary>The request for a peer's next blocks.</summary>
    public PeerMessage Request(string peer)
    {
        var now = clock.GetUtcNow().ToUnixTimeSeconds();
        return Message(peer, new FramesRequested(new([.. Tier.All.Select(tier => Resume(peer, tier, now))], now)));
    }

    /// <summary>Processes a peer's message.</summary>
    /// <returns>The response to a request, and whether blocks were accepted, so that more may follow.</returns>
    public (PeerMessage? Response, bool HasProgressed) Receive(string localNode, string peer, string text)
    {
        try
        {
            return JsonSerializer.Deserialize(text, FrameJson.Default.FrameMessage) switch
            {
                FramesRequested(var request) => (Respond(localNode, peer, request), false),
                FramesSent(var response) => (null, Accept(peer, response)),
                null => (null, false),
            };
        }
        catch (JsonException)
        {
            return (null, false); // the format of a later version
        }
    }

    // The position outlives the frames, so those that the size limit has deleted are not fetched again.
    private FramePosition Resume(string peer, Tier tier, long now)
    {
        if (transfers.TryGetValue((peer, tier.Step), out var transfer) && transfer.Next.Time <= now + tier.Step
            && transfer.Database == store.Creations) return transfer.Next;
        var next = (store.Last(peer, tier, now, withProvisional: false) + tier.Step) ?? 0;
        var position = new FramePosition(tier.Step, Math.Max(next, tier.Oldest(now)), 0);
        transfers[(peer, tier.Step)] = new(store.Creations) { Next = position };
        return position;
    }

    private PeerMessage? Respond(string localNode, string peer, FrameRequest request) => request.From
        .Take(Tier.All.Length)
        .Select(from => new FrameResponse(from, store.ReadParts(localNode, from, request.To, ResponseBytes)))
        .Where(static response => response.Parts.Count > 0)
        .Select(response => Message(peer, new FramesSent(response))).FirstOrDefault();

    private bool Accept(string peer, FrameResponse response)
    {
        var step = response.From.Step;
        if (!transfers.TryGetValue((peer, step), out var transfer) || transfer.Next != response.From) return false;
        foreach (var part in response.Parts)
        {
            if (part is not { Count: <= MaxParts, Position: var position } || position.Time < transfer.Next.Time
                || (position.Part != 0 && position != transfer.Next)) return false;
            if (position.Part == 0) transfer.Blocks.Clear();
            if (position.Part + 1 < part.Count)
            {
                transfer.Blocks.Add(part.Data);
                transfer.Next = new(step, position.Time, position.Part + 1);
                continue;
            }

            store.Write(new(peer, step, position.Time, new BigInteger(part.Coverage, isUnsigned: true)),
                [.. transfer.Blocks, part.Data]);
            transfer.Blocks.Clear();
            transfer.Next = new(step, position.Time + step, 0);
        }

        return transfer.Next != response.From;
    }

    private static PeerMessage Message(string peer, FrameMessage message) =>
        PeerTopics.Statistics.Message(JsonSerializer.Serialize(message, FrameJson.Default.FrameMessage), peer);

    private sealed class Transfer(int database)
    {
        /// <summary>The value of <see cref="FrameStore.Creations"/> for which the position is valid.</summary>
        public int Database => database;

        public FramePosition Next { get; set; }

        /// <summary>The received blocks of an incomplete frame.</summary>
        public List<byte[]> Blocks { get; } = [];
    }
}
