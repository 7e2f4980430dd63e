using System.IO.Compression;

namespace Ha.Core.Engine.Transport;

/// <summary>Reassembles long messages from pieces in any order. At a peer's limit, its oldest one is dropped.</summary>
/// <remarks>Pieces have consecutive sequence numbers, so the first one's number identifies the message.</remarks>
internal sealed class IncomingPieces
{
    /// <summary>Both limits apply to the incomplete messages of one peer.</summary>
    public const int MaxMessages = 16;

    public const int MaxBytes = 256 * 1024;

    private const int MaxPieces = 512;

    // By index of the peer.
    private readonly ImmutableArray<List<Partial>> open =
        [.. Enumerable.Range(0, MembershipView.MaxNodes).Select(_ => new List<Partial>())];

    private readonly FieldPosition[] fields = new FieldPosition[MessageDecoder.MaxFields];

    /// <param name="whole">The message, when this was the last missing piece; valid until the next call.</param>
    public bool TryJoin(int peer, scoped in HeartbeatMessage piece, out HeartbeatMessage whole)
    {
        whole = default;
        if (!piece.TryGetHex(FieldNames.Sequence, out var sequence)
            || !piece.TryGetHex(FieldNames.Generation, out var generation)
            || !piece.TryGetHex(ClusterFields.PieceCount, out var count) || count is 0 or > MaxPieces
            || !piece.TryGetHex(ClusterFields.PieceIndex, out var index) || index >= count || index >= sequence
            || !piece.TryGet(ClusterFields.Piece, out var data)) return false;
        piece.TryGetHex(ClusterFields.PlainLength, out var plainLength);
        if (plainLength > MessageEncoder.MaxLength) return false;
        var messages = open[peer];
        messages.RemoveAll(part => part.Generation != generation);
        var first = sequence - index;
        var message = messages.Find(part => part.First == first);
        if (message is null) messages.Add(message = new Partial(generation, first, (int)count, (int)plainLength));
        if (!message.TryAdd((int)index, (int)count, data)) return false;
        if (!message.IsWhole)
        {
            while (messages.Count > 1 && (messages.Count > MaxMessages || messages.Sum(part => part.Bytes) > MaxBytes))
                messages.Remove(messages.MinBy(part => part.First)!);
            return false;
        }

        messages.Remove(message);
        // Nothing comes in pieces of pieces.
        return message.Join() is { } text && HeartbeatMessage.TryReadFields(text, fields, out whole)
            && !whole.TryGet(ClusterFields.PieceCount, out _);
    }

    private sealed class Partial(ulong generation, ulong first, int count, int plainLength)
    {
        private readonly byte[]?[] pieces = new byte[count][];
        private int missing = count;

        public ulong Generation => generation;

        public ulong First => first;

        public int Bytes { get; private set; }

        public bool IsWhole => missing == 0;

        public bool TryAdd(int index, int of, ReadOnlySpan<byte> data)
        {
            if (of != pieces.Length || pieces[index] is not null) return false;
            pieces[index] = data.ToArray();
            Bytes += data.Length;
            missing--;
            return true;
        }

        /// <summary>The message as it was written; null when it cannot be unpacked.</summary>
        public byte[]? Join()
        {
            var joined = new byte[Bytes];
            var at = 0;
            foreach (var piece in pieces)
            {
                piece!.CopyTo(joined, at);
                at += piece.Length;
            }

            if (plainLength == 0) return joined;
            var plain = new byte[plainLength];
            return BrotliDecoder.TryDecompress(joined, plain, out var written) && written == plainLength ? plain : null;
        }
    }
}
