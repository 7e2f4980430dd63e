using Ha.Agent.Linux.Sockets;
using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>
/// Queries a DNS server over UDP, up to three times per probe. A truncated response is retried over TCP (RFC 2181,
/// section 9).
/// </summary>
internal sealed class DnsCheck : ICheckKind
{
    private const int Requests = 3;
    private const int MaxResponseLength = 4096;

    public CheckFinding Probe(CheckAttempt attempt)
    {
        var server = IPAddress.Parse(attempt.Parameter(CheckParameters.Server));
        var port = int.Parse(attempt.Parameter(CheckParameters.Port, "53"), CultureInfo.InvariantCulture);
        var type = DnsMessage.TypeOf(attempt.Parameter(CheckParameters.Record, "a"));
        var question = DnsMessage.Query(
            (ushort)RandomNumberGenerator.GetInt32(ushort.MaxValue + 1), attempt.Parameter(CheckParameters.Name), type);
        using var socket = CheckSocket.Open(attempt, server, SocketType.Dgram, ProtocolType.Udp);
        // A connected socket receives only this server's responses, and reports a closed port.
        socket.Connect(new IPEndPoint(server, port));
        var buffer = new byte[MaxResponseLength];
        for (var sent = 0; sent < Requests; sent++)
        {
            socket.Send(question);
            var until = attempt.Left - (attempt.Check.Timeout / Requests);
            while (socket.Arrives(attempt.Left - (until > TimeSpan.Zero ? until : TimeSpan.Zero)))
            {
                var length = socket.Receive(buffer);
                if (DnsMessage.Read(buffer.AsSpan(0, length), question) is not { } answer) continue;
                var whole = answer.IsTruncated ? QueryOverTcp(attempt, new IPEndPoint(server, port), question) : null;
                return Evaluate(attempt, whole ?? answer, type);
            }
        }

        return attempt.TimedOut;
    }

    // Null if TCP fails; the truncated response is then evaluated.
    private static DnsAnswer? QueryOverTcp(CheckAttempt attempt, IPEndPoint server, byte[] question)
    {
        try
        {
            using var socket = CheckSocket.Open(attempt, server.Address, SocketType.Stream, ProtocolType.Tcp);
            socket.Connect(server);
            socket.Send([(byte)(question.Length >> 8), (byte)question.Length, .. question]);
            var length = Receive(socket, sizeof(ushort));
            return DnsMessage.Read(Receive(socket, BinaryPrimitives.ReadUInt16BigEndian(length)), question);
        }
        catch (Exception e) when (e is SocketException or TimeoutException or EndOfStreamException)
        {
            return null;
        }
    }

    private static byte[] Receive(ProbeSocket socket, int length)
    {
        var bytes = new byte[length];
        for (var at = 0; at < length;)
        {
            var more = socket.Receive(bytes.AsSpan(at));
            at += more > 0 ? more : throw new EndOfStreamException();
        }

        return bytes;
    }

    private static CheckFinding Evaluate(CheckAttempt attempt, DnsAnswer answer, ushort type)
    {
        var name = attempt.Parameter(CheckParameters.Name);
        if (answer.Code != 0)
            return CheckFinding.Bad(CheckResultMessages.DnsCheckError(name, answer.Code));
        var found = answer.Records.Where(other => other.Type == type).ToList();
        var record = attempt.Parameter(CheckParameters.Record, "a").ToUpperInvariant();
        if (found.Count == 0)
            return CheckFinding.Bad(CheckResultMessages.DnsCheckNoRecord(name, record, answer.IsTruncated));
        if (attempt.Parameter(CheckParameters.Answer) is not { Length: > 0 } wanted)
            return CheckFinding.Good(CheckResultMessages.DnsCheckHasRecords(name, record));
        return found.Exists(other => other.Data.AsSpan().SequenceEqual(IPAddress.Parse(wanted).GetAddressBytes()))
            ? CheckFinding.Good(CheckResultMessages.DnsCheckResolved(name, wanted))
            : CheckFinding.Bad(
                CheckResultMessages.DnsCheckWrongAddress(name, [.. found.Take(4).Select(Show)], wanted));
    }

    private static string Show(DnsRecord record) => record.Data.Length is 4 or 16
        ? new IPAddress(record.Data).ToString() : "an invalid address";
}
