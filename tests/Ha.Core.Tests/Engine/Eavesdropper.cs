using System.Buffers.Text;
using System.IO.Compression;
using System.Text;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.Engine;

/// <summary>
/// Records the datagrams of a cluster and undoes every encoding of the wire that needs no secret: pieces, Brotli and
/// base64, in any nesting.
/// </summary>
internal sealed class Eavesdropper
{
    private const int MaxDepth = 6;

    private readonly List<byte[]> texts = [];
    private readonly Dictionary<(string From, ulong First), SortedDictionary<ulong, byte[]>> pieces = [];
    private MessageCipher? stolen;

    public Eavesdropper(ScenarioCluster cluster) => cluster.Overhears = (from, datagram) =>
    {
        // The key serves only to get at the fields.
        var result = new MessageDecoder(cluster[from].Keys).TryDecode(datagram, out var message);
        Assert.Equal(DecodeResult.Ok, result);
        Record(from, datagram, message);
    };

    /// <summary>The types of all messages.</summary>
    public HashSet<string> Types { get; } = [];

    /// <summary>Also decrypts from now on what this cluster key can decrypt.</summary>
    public void Steal(AuthenticationKey key) => stolen = MessageCipher.Of(key);

    public bool HasSeen(string canary) =>
        texts.Exists(text => text.AsSpan().IndexOf(Encoding.UTF8.GetBytes(canary)) >= 0);

    private void Record(string from, byte[] datagram, in HeartbeatMessage message)
    {
        Types.Add(Encoding.ASCII.GetString(message.Type));
        texts.Add(datagram);
        UnpackFields(message, 0);
        if (!message.TryGetHex("pn"u8, out var count) || !message.TryGetHex("pi"u8, out var index)
            || !message.TryGetHex("seq"u8, out var sequence) || !message.TryGet("pc"u8, out var piece)) return;
        if (!pieces.TryGetValue((from, sequence - index), out var parts)) pieces[(from, sequence - index)] = parts = [];
        parts[index] = piece.ToArray();
        if (parts.Count == (int)count) Unpack([.. parts.Values.SelectMany(static part => part)], 0);
    }

    private void Unpack(byte[] text, int depth)
    {
        if (text.Length < 32 || depth == MaxDepth) return;
        texts.Add(text);
        if (Base64.IsValid(text)) Unpack(Convert.FromBase64String(Encoding.ASCII.GetString(text)), depth + 1);
        var unpacked = new byte[64 * 1024];
        using (var brotli = new BrotliDecoder())
        {
            brotli.Decompress(text, unpacked, out _, out var length);
            Unpack(unpacked[..length], depth + 1);
        }

        if (!HeartbeatMessage.TryReadFields(text, new FieldPosition[MessageDecoder.MaxFields], out var inner)) return;
        UnpackFields(inner, depth + 1);
    }

    private void UnpackFields(in HeartbeatMessage message, int depth)
    {
        foreach (var field in message) Unpack(field.Value.ToArray(), depth);
        message.TryGetHex("pl"u8, out var length);
        if (message.TryGet("ct"u8, out var encrypted)
            && stolen?.Decrypt(encrypted, [0, 0, (byte)(length >> 8), (byte)length]) is { } plain) Unpack(plain, depth);
    }
}
