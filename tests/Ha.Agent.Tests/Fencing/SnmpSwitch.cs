using System.Collections.Concurrent;
using System.Formats.Asn1;
using System.Net;
using System.Net.Sockets;

namespace Ha.Agent.Tests.Fencing;

/// <summary>A switch with one port on loopback: SNMPv2c get and set of its ifAdminStatus.</summary>
internal sealed class SnmpSwitch : IDisposable
{
    public const int Up = 1;
    public const int Down = 2;

    private static readonly Asn1Tag SetRequest = new(TagClass.ContextSpecific, 3, isConstructed: true);
    private static readonly Asn1Tag Response = new(TagClass.ContextSpecific, 2, isConstructed: true);

    private readonly UdpClient socket = new(new IPEndPoint(IPAddress.Loopback, 0));
    private readonly HashSet<string> requests = [];
    private readonly Thread thread;
    private int status = Up;

    public SnmpSwitch()
    {
        thread = new Thread(Serve) { IsBackground = true, Name = "switch" };
        thread.Start();
    }

    public int Port => ((IPEndPoint)socket.Client.LocalEndPoint!).Port;

    /// <summary>Each value that was written, in order.</summary>
    public ConcurrentQueue<int> Written { get; } = [];

    public void Dispose()
    {
        socket.Dispose();
        thread.Join();
    }

    private void Serve()
    {
        try
        {
            IPEndPoint? client = null;
            // Closing the socket can end the wait with an empty result.
            while (socket.Receive(ref client) is { Length: > 0 } request) socket.Send(Answer(request), client);
        }
        catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
        {
            // The test has ended.
        }
    }

    private byte[] Answer(byte[] request)
    {
        var message = new AsnReader(request, AsnEncodingRules.BER).ReadSequence();
        var (version, community) = (message.ReadEncodedValue(), message.ReadEncodedValue());
        var kind = message.PeekTag();
        var unit = message.ReadSequence(kind);
        ReadOnlyMemory<byte>[] header = [unit.ReadEncodedValue(), unit.ReadEncodedValue(), unit.ReadEncodedValue()];
        var binding = unit.ReadSequence().ReadSequence();
        var name = binding.ReadEncodedValue();
        // A client that gets a late response sends the same request again.
        if (kind == SetRequest && requests.Add(Convert.ToHexString(request)))
        {
            status = (int)binding.ReadInteger();
            Written.Enqueue(status);
        }

        var writer = new AsnWriter(AsnEncodingRules.BER);
        using (writer.PushSequence())
        {
            writer.WriteEncodedValue(version.Span);
            writer.WriteEncodedValue(community.Span);
            using (writer.PushSequence(Response))
            {
                foreach (var field in header) writer.WriteEncodedValue(field.Span);
                using (writer.PushSequence())
                using (writer.PushSequence())
                {
                    writer.WriteEncodedValue(name.Span);
                    writer.WriteInteger(status);
                }
            }
        }

        return writer.Encode();
    }
}
