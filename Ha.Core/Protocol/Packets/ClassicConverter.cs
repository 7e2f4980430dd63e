namespace Ha.Core.Protocol.Packets;

/// <summary>
/// Converts this node's datagrams to the classic form for serial lines, and signs them again
/// (docs/internals/wire-format.md). Allocation-free once its buffers have grown. Not thread-safe.
/// </summary>
public sealed class ClassicConverter(AuthenticationKeys keys)
{
    private readonly MessageEncoder encoder = new(keys, innerAuth: false);

    /// <param name="datagram">A datagram in the netstring form, as this node wrote it.</param>
    /// <param name="sequence">0 for an unsequenced message.</param>
    /// <returns>The message from <c>&gt;&gt;&gt;</c> to <c>&lt;&lt;&lt;</c>, valid until the next call; empty if the
    /// datagram is invalid.</returns>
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

        // Only datagrams end with a NUL; on a serial line it would be a stray byte between messages.
        return encoder.FinishClassic()[..^1];
    }

    private static ulong ReadHex(ReadOnlySpan<byte> digits) =>
        System.Buffers.Text.Utf8Parser.TryParse(digits, out ulong value, out _, 'x') ? value : 0;
}
