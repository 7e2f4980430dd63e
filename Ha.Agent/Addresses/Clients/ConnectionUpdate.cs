using System.Buffers;
using System.Buffers.Text;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Clients;

internal enum ClientChange
{
    Opened = 0,

    /// <summary>They have ended, and their clients know it.</summary>
    Closed = 1,

    /// <summary>Their address has left the node, and their clients still consider them open.</summary>
    Cut = 2,
}

/// <summary>
/// A message about connections to the sender's virtual IPs: <c>opened 1f 4 … 7</c>. The fields are the change, the
/// series in hex, the IP version, the connections in base64url and the number. Further fields are for later versions.
/// </summary>
/// <param name="Series">A greater series invalidates the sender's earlier updates.</param>
/// <param name="Connections">The connections, all of one IP version.</param>
internal sealed record ConnectionUpdate(ClientChange Change, ulong Series, IReadOnlyList<ClientConnection> Connections)
{
    // Keeps a message and its envelope in one packet.
    private const int MaxBytes = 480;
    private const int FourBytes = 12;
    private const int SixBytes = 36;

    /// <summary>Its position in the series, from 1.</summary>
    public long Number { get; init; }

    /// <summary>The maximum number of connections in one message.</summary>
    public static int MaxConnections(bool isFour) => MaxBytes / (isFour ? FourBytes : SixBytes);

    public string ToText()
    {
        var isFour = Connections.Count == 0 || ClientConnection.IsIPv4(Connections[0].Own);
        var size = isFour ? FourBytes : SixBytes;
        var bytes = new byte[Connections.Count * size];
        for (var i = 0; i < Connections.Count; i++) Write(bytes.AsSpan(i * size, size), Connections[i]);
        var change = Change switch
        {
            ClientChange.Opened => "opened",
            ClientChange.Closed => "closed",
            ClientChange.Cut => "cut",
            _ => throw new InvalidOperationException($"there is no word for {Change}"),
        };
        return $"{change} {Series:x} {(isFour ? 4 : 6)} {Base64Url.EncodeToString(bytes)}"
            + (Number == 0 ? "" : $" {Number}");
    }

    public static ConnectionUpdate? Read(string text)
    {
        var words = text.Length > 2 * MaxBytes ? [] : text.Split(' ');
        if (words.Length < 4 || words[2] is not ("4" or "6")
            || !ulong.TryParse(words[1], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var series))
            return null;
        ClientChange? change = words[0] switch
        {
            "opened" => ClientChange.Opened,
            "closed" => ClientChange.Closed,
            "cut" => ClientChange.Cut,
            _ => null,
        };
        var size = words[2] == "4" ? FourBytes : SixBytes;
        Span<byte> bytes = stackalloc byte[MaxBytes];
        if (change is not { } known
            || Base64Url.DecodeFromChars(words[3], bytes, out _, out var length) != OperationStatus.Done
            || length % size != 0) return null;
        var connections = new ClientConnection[length / size];
        for (var i = 0; i < connections.Length; i++) connections[i] = Read(bytes.Slice(i * size, size));
        return new(known, series, connections) { Number = Unsigned.Parse<long>(words.ElementAtOrDefault(4)) ?? 0 };
    }

    private static void Write(Span<byte> into, ClientConnection one)
    {
        var address = (into.Length - 4) / 2;
        Span<byte> bytes = stackalloc byte[16];
        BinaryPrimitives.WriteUInt128BigEndian(bytes, one.Own);
        bytes[^address..].CopyTo(into);
        BinaryPrimitives.WriteUInt128BigEndian(bytes, one.Client);
        bytes[^address..].CopyTo(into[address..]);
        BinaryPrimitives.WriteUInt16BigEndian(into[^4..], one.OwnPort);
        BinaryPrimitives.WriteUInt16BigEndian(into[^2..], one.ClientPort);
    }

    private static ClientConnection Read(ReadOnlySpan<byte> from)
    {
        var address = (from.Length - 4) / 2;
        return new(ClientConnection.ReadAddress(from[..address]), BinaryPrimitives.ReadUInt16BigEndian(from[^4..]),
            ClientConnection.ReadAddress(from[address..^4]), BinaryPrimitives.ReadUInt16BigEndian(from[^2..]));
    }
}
