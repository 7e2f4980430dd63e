namespace Ha.Core.Protocol.Packets;

/// <summary>
/// Writes datagrams of this node again in the classic form, newly signed: what goes over a serial line
/// (docs/wire-format.md). Allocates nothing once its buffers have grown. Not for use by two callers at a time.
/// </summary>
/// <param name="keys">This node's keys.</param>
public sealed class ClassicConverter(AuthenticationKeys keys)
{
    private readonly MessageEncoder encoder = new(keys, innerAuth: false);

    /// <summary>Converts one datagram.</summary>
    /// <param name="datagram">A datagram in the netstring form, as this node wrote it.</param>
    /// <param name="isStatus">Whether it is a heartbeat.</param>
    /// <param name="sequence">Its number; 0 when it has none.</param>
    /// <returns>The message from <c>&gt;&gt;&gt;</c> to <c>&lt;&lt;&lt;</c>, valid until the next call; empty when the
    /// datagram is no message.</returns>
    public ReadOnlySpan<byte> Convert(ReadOnlySpan<byte> datagram, out bool isStatus, out ulong sequence)
    {
        isStatus = false;
        sequence = 0;
        if (!datagram.StartsWith(Netstring.Start)) return default;
        encoder.Begin();
        var at = Netstring.Start.Length;
        while (!datagram[at..].StartsWith(Netstring.End))
        {
            if (!Netstring.TryReadField(datagram, ref at, out var position)) return default;
            var field = new HeartbeatField
            {
                Type = position.Type, Name = position.Name(datagram), Value = position.Value(datagram),
            };
            if (field.Name.SequenceEqual(FieldNames.Authentication)) continue;
            if (field.Name.SequenceEqual(FieldNames.Type)) isStatus = field.Value.SequenceEqual(MessageTypes.Status);
            if (field.Name.SequenceEqual(FieldNames.Sequence)) sequence = ReadHex(field.Value);
            encoder.Add(field);
        }

        // A NUL follows where messages are datagrams; on a line it would stand between two of them.
        return encoder.FinishClassic()[..^1];
    }

    private static ulong ReadHex(ReadOnlySpan<byte> digits) =>
        System.Buffers.Text.Utf8Parser.TryParse(digits, out ulong value, out _, 'x') ? value : 0;
}
