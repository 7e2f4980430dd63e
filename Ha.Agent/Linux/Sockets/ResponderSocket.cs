using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Sockets;

/// <summary>
/// A UDP port on all addresses. It responds from the address that the request was sent to: on a host with several, the
/// kernel may choose another, whose response the client and its firewall discard.
/// </summary>
internal sealed unsafe class ResponderSocket : IDisposable
{
    // struct cmsghdr is followed by in_pktinfo, which begins with the interface, or in6_pktinfo, which ends with it.
    private const int ControlLength = 64, InterfaceAt = 16, Interface6At = 32;

    private readonly Socket socket = new(SocketType.Dgram, ProtocolType.Udp);
    private readonly bool isIpv6;

    /// <exception cref="SocketException">The port is in use or not permitted.</exception>
    public ResponderSocket(int port)
    {
        isIpv6 = socket.AddressFamily == AddressFamily.InterNetworkV6;
        socket.SetSocketOption(
            isIpv6 ? SocketOptionLevel.IPv6 : SocketOptionLevel.IP, SocketOptionName.PacketInformation, true);
        socket.Bind(new IPEndPoint(isIpv6 ? IPAddress.IPv6Any : IPAddress.Any, port));
    }

    public int Port => ((IPEndPoint)socket.LocalEndPoint!).Port;

    /// <summary>Waits for one datagram, which is cut off at the length of the buffer.</summary>
    /// <param name="respond">Overwrites the request with a response of the same length, or returns false.</param>
    public void Serve(Span<byte> buffer, Func<Span<byte>, bool> respond)
    {
        var sender = stackalloc byte[RawSocketAddress.MaxLength];
        var control = stackalloc byte[ControlLength];
        fixed (byte* data = buffer)
        {
            var vector = new IoVector { Base = data, Length = (nuint)buffer.Length };
            var header = new MessageHeader
            {
                Name = sender, NameLength = RawSocketAddress.MaxLength, Vectors = &vector, VectorCount = 1,
                Control = control, ControlLength = ControlLength,
            };
            var length = (int)Libc.ReceiveMessage((int)socket.Handle, &header, 0);
            if (length < 0 || !respond(buffer[..length])) return;
            vector.Length = (nuint)length;
            // The routing table chooses the interface. If the send fails, the client repeats its request.
            *(int*)(control + (isIpv6 ? Interface6At : InterfaceAt)) = 0;
            _ = Libc.SendMessage((int)socket.Handle, &header, Libc.MessageDontWait);
        }
    }

    public void Dispose() => socket.Dispose();
}
