using Ha.Core.Catalog;
using Ha.Core.Model;
using static Ha.Agent.Linux.Netlink.IcmpEcho;

namespace Ha.Agent.Checks;

/// <summary>Pings an address (RFC 792, RFC 4443). Each probe sends three requests, to tolerate packet loss.</summary>
internal sealed class PingCheck : ICheckKind
{
    private const int Requests = 3;
    private const int MarkLength = 16;
    private const int MaxDatagramLength = 2048;
    private const byte UnreachableV4 = 3;

    public CheckFinding Probe(CheckAttempt attempt)
    {
        var address = IPAddress.Parse(attempt.Parameter(CheckParameters.Address));
        var isV4 = address.AddressFamily == AddressFamily.InterNetwork;
        using var socket = CheckSocket.Open(attempt, address, SocketType.Raw,
            isV4 ? ProtocolType.Icmp : ProtocolType.IcmpV6);
        var request = Request(isV4);
        var buffer = new byte[MaxDatagramLength];
        for (var sent = 0; sent < Requests; sent++)
        {
            socket.SendTo(request, new IPEndPoint(address, 0));
            var timeout = attempt.Check.Timeout / Requests;
            var until = attempt.Left - timeout;
            while (socket.Arrives(attempt.Left - (until > TimeSpan.Zero ? until : TimeSpan.Zero)))
            {
                var length = socket.Receive(buffer);
                if (Evaluate(buffer.AsSpan(0, length), request, isV4) is { } finding) return finding;
            }
        }

        return attempt.TimedOut;
    }

    /// <summary>An echo request with a unique mark.</summary>
    internal static byte[] Request(bool isV4, int length = HeaderLength + MarkLength)
    {
        var request = new byte[length];
        RandomNumberGenerator.Fill(request.AsSpan(4));
        FinishRequest(request, isV4);
        return request;
    }

    /// <summary>What a datagram says about the request; null when it is about something else.</summary>
    internal static CheckFinding? Evaluate(ReadOnlySpan<byte> datagram, ReadOnlySpan<byte> request, bool isV4)
    {
        if (isV4 && !TrySkipHeader(ref datagram)) return null;
        if (datagram.Length < HeaderLength) return null;
        var type = datagram[0];
        if (type == ReplyType(isV4))
            return datagram[4..].SequenceEqual(request[4..])
                ? CheckFinding.Good(CheckResultMessages.PingCheckReplied()) : null;
        if (!isV4 || type != UnreachableV4) return null;
        var code = datagram[1];
        var about = datagram[HeaderLength..];
        // An ICMP error quotes at least the first eight bytes of the request: type to sequence number.
        return TrySkipHeader(ref about) && about.Length >= HeaderLength && about[0] == RequestType(isV4)
            && about[4..HeaderLength].SequenceEqual(request[4..HeaderLength])
            ? CheckFinding.Bad(CheckResultMessages.PingCheckUnreachable(code)) : null;
    }
}
