using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Compatibility.Vrrp;
using Ha.Core.Configuration.Documents;

namespace Ha.Agent.Addresses.Vrrp;

internal sealed record VrrpPacket(Advertisement Advertisement, VrrpEnvelope Envelope)
{
    public const int MaxLength = 4200;

    /// <summary>
    /// Reads a packet that begins with its IPv4 or IPv6 header; null unless it is a valid advertisement.
    /// </summary>
    public static VrrpPacket? Read(ReadOnlySpan<byte> packet)
    {
        if (packet.Length < 28) return null;
        var isV6 = packet[0] >> 4 == 6;
        var start = isV6 ? 40 : (packet[0] & 15) * 4;
        var end = isV6 ? start + (packet[4] << 8) + packet[5] : (packet[2] << 8) + packet[3];
        if (start > end || end > packet.Length || packet[isV6 ? 6 : 9] != Advertisement.IpProtocol) return null;
        return Read(packet[start..end], isV6 ? new(new(packet[8..24]), new(packet[24..40]), packet[7])
            : new(new(packet[12..16]), new(packet[16..20]), packet[8]));
    }

    public static VrrpPacket? Read(ReadOnlySpan<byte> message, VrrpEnvelope envelope) =>
        Advertisement.Read(message, envelope) is { } advertisement ? new(advertisement, envelope) : null;
}

/// <summary>The raw sockets of one virtual router. They receive only what the host's firewall admits.</summary>
internal sealed unsafe class VrrpSocket : IDisposable
{
    private const int TimeToLive = 2, UnicastHops = 16, ReceiveHopLimit = 51, HopLimit = 52;
    private const int NetworkControl = 0xC0;

    private readonly bool isV6;

    // Binding the source address would also filter what a raw socket receives, so sending has its own.
    private readonly int sender = -1;

    /// <exception cref="IOException">The interface has no usable address, or the kernel refuses a socket.</exception>
    public VrrpSocket(VrrpInstance instance, NetworkInterface link, IEnumerable<InterfaceAddress> present)
    {
        (isV6, InterfaceIndex) = (VrrpComparison.IsV6(instance), link.Index);
        var source = instance.Source is { } given ? IPAddress.Parse(given) : present
            .Where(own => own.InterfaceIndex == link.Index && !instance.Addresses.Contains(own.Address.ToString()))
            .Select(static own => own.Address)
            .FirstOrDefault(own => isV6 ? own.IsIPv6LinkLocal : own.AddressFamily == AddressFamily.InterNetwork);
        Envelope = new(source ?? throw new IOException("it has no address"), VrrpComparison.DestinationOf(instance));
        try
        {
            Descriptor = Open();
            sender = Open();
            Configure(Encoding.UTF8.GetBytes(link.Name));
        }
        catch (IOException)
        {
            Dispose();
            throw;
        }
    }

    public int Descriptor { get; } = -1;

    public int InterfaceIndex { get; }

    public VrrpEnvelope Envelope { get; }

    /// <returns>0, or the error number.</returns>
    public int Send(Advertisement advertisement)
    {
        var (message, target) =
            (advertisement.Write(Envelope), RawSocketAddress.Of(Envelope.Destination, 0, InterfaceIndex));
        fixed (byte* data = message, to = target)
        {
            return Libc.SendTo(sender, data, (nuint)message.Length, 0, to, (uint)target.Length) < 0
                ? Marshal.GetLastPInvokeError() : Errno.None;
        }
    }

    /// <param name="packet">Null if the packet is invalid.</param>
    /// <returns>False if no packet is waiting.</returns>
    public bool TryReceive(out VrrpPacket? packet)
    {
        const int controlLength = 128;
        var data = stackalloc byte[VrrpPacket.MaxLength];
        var control = stackalloc byte[controlLength];
        var from = stackalloc byte[RawSocketAddress.MaxLength];
        var vector = new IoVector { Base = data, Length = VrrpPacket.MaxLength };
        var header = new MessageHeader
        {
            Name = from, NameLength = RawSocketAddress.MaxLength, Vectors = &vector, VectorCount = 1, Control = control,
            ControlLength = controlLength,
        };
        var length = (int)Libc.ReceiveMessage(Descriptor, &header, 0);
        packet = length < 0 ? null : !isV6 ? VrrpPacket.Read(new(data, length))
            : VrrpPacket.Read(
                new(data, length), ReadEnvelope(new(from + 8, 16), new(control, (int)header.ControlLength)));
        return length >= 0;
    }

    public void Dispose()
    {
        if (Descriptor >= 0) _ = Libc.Close(Descriptor);
        if (sender >= 0) _ = Libc.Close(sender);
    }

    // An IPv6 socket delivers the header's fields as a series of struct cmsghdr.
    private static VrrpEnvelope ReadEnvelope(ReadOnlySpan<byte> source, ReadOnlySpan<byte> control)
    {
        var envelope = new VrrpEnvelope(new(source), IPAddress.IPv6Any, HopLimit: 0);
        for (var at = 0; at + 16 < control.Length; at += (MemoryMarshal.Read<int>(control[at..]) + 7) & ~7)
        {
            var value = control[(at + 16)..];
            envelope = MemoryMarshal.Read<int>(control[(at + 12)..]) switch
            {
                Libc.Ip6PacketInfo => envelope with { Destination = new(value[..16]) },
                HopLimit => envelope with { HopLimit = MemoryMarshal.Read<int>(value) },
                _ => envelope,
            };
        }

        return envelope;
    }

    private int Open()
    {
        var descriptor = Libc.Socket(isV6 ? Libc.InterNetwork6 : Libc.InterNetwork,
            Libc.Raw | Libc.NonBlocking | Libc.SocketCloseOnExec, Advertisement.IpProtocol);
        if (descriptor < 0) Errno.Check(Marshal.GetLastPInvokeError());
        return descriptor;
    }

    private void Configure(byte[] device)
    {
        var level = isV6 ? Libc.Ip6 : Libc.Ip;
        Errno.Check(Libc.SetOption(Descriptor, Libc.SocketLevel, Libc.BindToDevice, device));
        Errno.Check(Libc.SetOption(sender, Libc.SocketLevel, Libc.BindToDevice, device));
        Errno.Check(SocketFilter.Attach(sender, [SocketFilter.Refuse]));
        Errno.Check(Libc.Bind(sender, RawSocketAddress.Of(Envelope.Source, 0, InterfaceIndex)));
        Errno.Check(Libc.SetOption(sender, level, isV6 ? UnicastHops : TimeToLive, 255));
        Errno.Check(Libc.SetOption(sender, level, isV6 ? Libc.Ip6MulticastHops : Libc.IpMulticastTtl, 255));
        Errno.Check(Libc.SetOption(sender, level, isV6 ? Libc.Ip6MulticastLoop : Libc.IpMulticastLoop, 0));
        Errno.Check(Libc.SetOption(sender, level, isV6 ? Libc.Ip6TrafficClass : Libc.IpTypeOfService, NetworkControl));
        if (isV6) Errno.Check(Libc.SetOption(Descriptor, level, Libc.Ip6ReceivePacketInfo, 1));
        if (isV6) Errno.Check(Libc.SetOption(Descriptor, level, ReceiveHopLimit, 1));

        // A unicast router joins too, to detect a peer that uses multicast.
        var group = Envelope.IsMulticast ? Envelope.Destination : Advertisement.DefaultGroup(isV6);
        Errno.Check(Libc.SetOption(Descriptor, level, isV6 ? Libc.Ip6AddMembership : Libc.IpAddMembership,
            [.. group.GetAddressBytes(), .. new byte[isV6 ? 0 : 4], .. BitConverter.GetBytes(InterfaceIndex)]));
    }
}
