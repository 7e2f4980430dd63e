using System.Buffers.Text;
using System.IO.Compression;
using System.Text.Json.Serialization.Metadata;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Protocol;

/// <summary>
/// The JSON body of an HaAppliance message. A large one, such as a report of hundreds of resources, is compressed to
/// fit a datagram. It is read only after authentication, and only up to a size limit.
/// </summary>
internal static class MessageBody
{
    /// <summary>Bodies up to this size are not compressed.</summary>
    private const int CompressFrom = 8 * 1024;

    private const int MaxBodyLength = 1024 * 1024;

    private const int Quality = 1;
    private const int Window = 18;

    public static void Add(MessageEncoder encoder, byte[] json)
    {
        if (json.Length >= CompressFrom)
        {
            var packed = new byte[json.Length];
            if (BrotliEncoder.TryCompress(json, packed, out var length, Quality, Window))
            {
                encoder.Add(ClusterFields.PackedBody, Convert.ToBase64String(packed, 0, length));
                return;
            }
        }

        encoder.Add(ClusterFields.Body, json);
    }

    /// <summary>Returns null if the body is missing or invalid.</summary>
    public static T? Read<T>(in HeartbeatMessage message, JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            if (message.TryGet(ClusterFields.Body, out var json)) return JsonSerializer.Deserialize(json, type);
            return message.TryGet(ClusterFields.PackedBody, out var text) && TryUnpack(text, out json)
                ? JsonSerializer.Deserialize(json, type) : null;
        }
        catch (JsonException)
        {
            // A body from an incompatible version is ignored rather than partly trusted.
            return null;
        }
    }

    private static bool TryUnpack(ReadOnlySpan<byte> text, out ReadOnlySpan<byte> json)
    {
        json = default;
        var packed = new byte[Base64.GetMaxDecodedFromUtf8Length(text.Length)];
        if (Base64.DecodeFromUtf8(text, packed, out _, out var length) != System.Buffers.OperationStatus.Done)
            return false;
        for (var size = Math.Max(4 * CompressFrom, length * 4); ; size *= 4)
        {
            var unpacked = new byte[Math.Min(size, MaxBodyLength)];
            if (BrotliDecoder.TryDecompress(packed.AsSpan(0, length), unpacked, out var written))
            {
                json = unpacked.AsSpan(0, written);
                return true;
            }

            if (unpacked.Length == MaxBodyLength) return false;
        }
    }
}
