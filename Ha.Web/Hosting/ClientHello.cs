using System.Buffers;
using System.Text;

namespace Ha.Hosting;

/// <summary>Reads the server name (RFC 6066) from the first TLS record of a client.</summary>
internal static class ClientHello
{
    // The record header, the handshake header, the version and the random value.
    private const int FixedBytes = 5 + 4 + 2 + 32;
    private const short ServerNameExtension = 0;
    private const byte HostName = 0;

    /// <summary>The name; null if there is none, or if the record is malformed.</summary>
    public static string? ServerName(ReadOnlySequence<byte> record)
    {
        var reader = new SequenceReader<byte>(record);
        var hasExtensions = reader.TryReadExact(FixedBytes, out _)
            && reader.TryRead(out var sessionId) && reader.TryReadExact(sessionId, out _)
            && TryReadVector(ref reader, out _) // cipher suites
            && reader.TryRead(out var compression) && reader.TryReadExact(compression, out _)
            && reader.TryReadBigEndian(out short _);
        while (hasExtensions && reader.TryReadBigEndian(out short type) && TryReadVector(ref reader, out var extension))
        {
            if (type != ServerNameExtension) continue;
            var list = new SequenceReader<byte>(extension);
            return list.TryReadBigEndian(out short _) && list.IsNext(HostName, advancePast: true)
                && TryReadVector(ref list, out var name) ? Encoding.ASCII.GetString(name) : null;
        }

        return null;
    }

    private static bool TryReadVector(ref SequenceReader<byte> reader, out ReadOnlySequence<byte> content)
    {
        content = default;
        return reader.TryReadBigEndian(out short length) && reader.TryReadExact((ushort)length, out content);
    }
}
