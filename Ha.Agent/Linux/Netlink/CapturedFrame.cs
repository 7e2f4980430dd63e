namespace Ha.Agent.Linux.Netlink;

internal enum FrameKind
{
    Other = 0,

    /// <summary>A TCP segment.</summary>
    Segment,

    /// <summary>ARP or a neighbour advertisement that does not answer this host.</summary>
    Claim,

    /// <summary>The answer to an ARP request or neighbour solicitation of this host.</summary>
    Reply,
}

/// <summary>The headers of a frame. IPv4 is mapped into IPv6, and a MAC address is a number.</summary>
/// <param name="Hardware">The sender's MAC address.</param>
/// <param name="Source">The sender of a segment, or the address that is claimed.</param>
internal readonly record struct CapturedFrame(FrameKind Kind, int Link, ulong Hardware, UInt128 Source)
{
    public bool IsOutgoing { get; init; }

    public UInt128 Target { get; init; }

    public ushort SourcePort { get; init; }

    public ushort Port { get; init; }

    public uint Acknowledged { get; init; }

    /// <summary>SYN, RST and ACK.</summary>
    public byte Flags { get; init; }

    /// <summary>Whether another prober has sent it.</summary>
    public bool IsProbe { get; init; }

    public bool IsAcceptance => Flags == (ProbeSegment.Syn | ProbeSegment.Ack);

    public bool IsRefusal => Flags == (ProbeSegment.Reset | ProbeSegment.Ack);

    public static ulong ReadHardware(ReadOnlySpan<byte> bytes) =>
        ((ulong)BinaryPrimitives.ReadUInt16BigEndian(bytes) << 32) | BinaryPrimitives.ReadUInt32BigEndian(bytes[2..]);

    /// <summary>Reads <c>02:00:00:00:00:01</c>; 0 for anything else.</summary>
    public static ulong ReadHardware(string? text) => text is { Length: 17 } && ulong.TryParse(
        text.Replace(":", "", StringComparison.Ordinal), NumberStyles.HexNumber, CultureInfo.InvariantCulture,
        out var hardware) ? hardware : 0;

    public static void WriteHardware(Span<byte> into, ulong hardware)
    {
        BinaryPrimitives.WriteUInt16BigEndian(into, (ushort)(hardware >> 32));
        BinaryPrimitives.WriteUInt32BigEndian(into[2..], (uint)hardware);
    }

    /// <param name="packet">Begins after the Ethernet header.</param>
    /// <param name="link">Its <c>struct sockaddr_ll</c>.</param>
    public static CapturedFrame Parse(ReadOnlySpan<byte> packet, ReadOnlySpan<byte> link)
    {
        const byte ToThisHost = 0, Outgoing = 4, Icmp6 = 58, Solicited = 0x40;
        var protocol = BinaryPrimitives.ReadUInt16BigEndian(link[2..]);
        var frame = new CapturedFrame(FrameKind.Other, MemoryMarshal.Read<int>(link[4..]), ReadHardware(link[12..]), 0);
        if (packet.Length < 28) return frame;
        if (protocol == NeighbourFrames.ArpProtocol)
        {
            var isReply = link[10] == ToThisHost && packet[7] == NeighbourFrames.ArpReply;
            return new(isReply ? FrameKind.Reply : FrameKind.Claim, frame.Link, ReadHardware(packet[8..]),
                ClientConnection.ReadAddress(packet[14..18]));
        }

        var isSix = protocol == NeighbourFrames.Ip6Protocol;
        var offset = isSix ? 40 : (packet[0] & 0xF) * 4;
        if (packet.Length < offset + 20) return frame;
        var header = packet[offset..];
        if (isSix && packet[6] == Icmp6)
        {
            return header.Length < 24 ? frame : frame with
            {
                Kind = link[10] == ToThisHost && (header[4] & Solicited) != 0 ? FrameKind.Reply : FrameKind.Claim,
                Source = ClientConnection.ReadAddress(header[8..24]),
            };
        }

        var sourcePort = BinaryPrimitives.ReadUInt16BigEndian(header);
        return frame with
        {
            Kind = FrameKind.Segment, IsOutgoing = link[10] == Outgoing,
            Source = ClientConnection.ReadAddress(isSix ? packet[8..24] : packet[12..16]),
            Target = ClientConnection.ReadAddress(isSix ? packet[24..40] : packet[16..20]),
            SourcePort = sourcePort, Port = BinaryPrimitives.ReadUInt16BigEndian(header[2..]),
            Acknowledged = BinaryPrimitives.ReadUInt32BigEndian(header[8..]),
            Flags = (byte)(header[13] & (ProbeSegment.Syn | ProbeSegment.Reset | ProbeSegment.Ack)),
            IsProbe = ProbeSegment.IsProbePort(sourcePort)
                && BinaryPrimitives.ReadUInt16BigEndian(header[14..]) == ProbeSegment.Window,
        };
    }

    public NeighbourClaim ToClaim()
    {
        var hardware = new byte[6];
        WriteHardware(hardware, Hardware);
        return new(Link, ClientConnection.AddressOf(Source), hardware, ClaimKind.Traffic)
        {
            IsReply = Kind == FrameKind.Reply,
        };
    }
}
