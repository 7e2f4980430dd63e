using System.Buffers.Text;

namespace Ha.Core.Protocol.Packets;

/// <summary>
/// An authenticated message: views into the datagram it came in, or into the decoder's buffer when that was in the
/// classic form. Valid until the decoder's next call. Of fields with equal names the first counts.
/// </summary>
public readonly ref struct HeartbeatMessage
{
    private const int MaxHexDigits = 16;
    private const int UuidLength = 16;

    private readonly ReadOnlySpan<byte> data;
    private readonly ReadOnlySpan<FieldPosition> fields;

    internal HeartbeatMessage(ReadOnlySpan<byte> data, ReadOnlySpan<FieldPosition> fields)
    {
        this.data = data;
        this.fields = fields;
    }

    /// <summary>How many fields there are, the inner <c>auth</c> field included.</summary>
    public int FieldCount => fields.Length;

    /// <summary>The value of <c>t</c>; empty when there is none.</summary>
    public ReadOnlySpan<byte> Type => TryGet(FieldNames.Type, out var type) ? type : default;

    public HeartbeatField this[int index] => new()
    {
        Type = fields[index].Type, Name = fields[index].Name(data), Value = fields[index].Value(data),
    };

    /// <summary>The value of a field of any type, as it is in the netstring form.</summary>
    public bool TryGet(ReadOnlySpan<byte> name, out ReadOnlySpan<byte> value)
    {
        var index = IndexOf(name);
        value = index < 0 ? default : fields[index].Value(data);
        return index >= 0;
    }

    /// <summary>The value of a text field of 1 to 16 hexadecimal digits.</summary>
    public bool TryGetHex(ReadOnlySpan<byte> name, out ulong value)
    {
        value = 0;
        if (!TryGetText(name, out var text) || text.IsEmpty || text.Length > MaxHexDigits) return false;
        return Utf8Parser.TryParse(text, out value, out int used, 'x') && used == text.Length;
    }

    /// <summary>The value of a text field that is a decimal number, with or without a minus sign.</summary>
    public bool TryGetDecimal(ReadOnlySpan<byte> name, out long value)
    {
        value = 0;
        if (!TryGetText(name, out var text) || text.IsEmpty || text[0] == (byte)'+') return false;
        return Utf8Parser.TryParse(text, out value, out int used) && used == text.Length;
    }

    /// <summary>The value of a binary field of 16 bytes.</summary>
    public bool TryGetUuid(ReadOnlySpan<byte> name, out Guid value)
    {
        value = default;
        var index = IndexOf(name);
        if (index < 0 || fields[index] is not { Type: FieldType.Binary, ValueLength: UuidLength }) return false;
        value = new Guid(fields[index].Value(data), bigEndian: true);
        return true;
    }

    public Enumerator GetEnumerator() => new(this);

    /// <summary>Reads the start mark and fields of a message that came inside other, authentic messages.</summary>
    /// <param name="text">As <see cref="MessageEncoder.Written"/>.</param>
    /// <param name="positions">Receives the positions of the fields; more fields than fit are an error.</param>
    internal static bool TryReadFields(byte[] text, FieldPosition[] positions, out HeartbeatMessage message)
    {
        message = default;
        if (!text.AsSpan().StartsWith(Netstring.Start)) return false;
        var count = 0;
        for (var at = Netstring.Start.Length; at < text.Length; count++)
        {
            if (count == positions.Length || !Netstring.TryReadField(text, ref at, out positions[count])) return false;
        }

        message = new HeartbeatMessage(text, positions.AsSpan(0, count));
        return true;
    }

    private bool TryGetText(ReadOnlySpan<byte> name, out ReadOnlySpan<byte> value)
    {
        var index = IndexOf(name);
        var found = index >= 0 && fields[index].Type == FieldType.Text;
        value = found ? fields[index].Value(data) : default;
        return found;
    }

    private int IndexOf(ReadOnlySpan<byte> name)
    {
        // A step looks up about twenty names, and length and first letter rule out most fields.
        if (name.IsEmpty) return -1;
        var first = name[0];
        for (var index = 0; index < fields.Length; index++)
        {
            ref readonly var field = ref fields[index];
            if (field.NameLength == name.Length && data[field.NameAt] == first
                && field.Name(data).SequenceEqual(name)) return index;
        }

        return -1;
    }

    public ref struct Enumerator
    {
        private readonly HeartbeatMessage message;
        private int index;

        internal Enumerator(HeartbeatMessage message)
        {
            this.message = message;
            index = -1;
        }

        public readonly HeartbeatField Current => message[index];

        public bool MoveNext() => ++index < message.FieldCount;
    }
}
