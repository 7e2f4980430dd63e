using System.Buffers.Binary;
using System.Net;
using Ha.Lab.Hosts;

namespace Ha.Lab.Watching;

/// <summary>
/// Finds the nodes that accept new connections, whatever they announce: each round sends every node's card a SYN and an
/// ARP request for the virtual IP. A draining node answers no ARP request, so no new client finds it.
/// </summary>
internal sealed class AcceptanceWatch : IDisposable
{
    private const int Ip = 14, Tcp = Ip + 20, FirstPort = 900;
    private const byte Syn = 0x02, Reset = 0x04, SynAck = 0x12;

    // A made-up card, so that the replies do not update the client's own neighbour cache.
    private static readonly byte[] Asker = [0x52, 0x54, 0x00, 0x4C, 0xFF, 0x02], AskerAddress = [192, 168, 1, 8];

    private readonly (string Name, byte[] Card)[] nodes;
    private readonly (byte[] Card, byte[] Address) client;
    private readonly (byte[] Address, int Port) service;
    private readonly TimeSpan interval;
    private readonly PacketCapture capture;
    private readonly Thread thread;
    private volatile bool isStopped;

    internal AcceptanceWatch(Laboratory lab, int port = 80) : this(lab.Client.Namespace, "eth0",
        (lab.Client.HardwareAddress, lab.Client.Address), new(IPAddress.Parse(Laboratory.VirtualAddress), port),
        lab.Nodes.Select(static node => (node.Name, node.HardwareAddress)), TimeSpan.FromMilliseconds(5))
    {
    }

    internal AcceptanceWatch(string network, string link, (string Card, string Address) client, IPEndPoint service,
        IEnumerable<(string Name, string Card)> nodes, TimeSpan interval)
    {
        static byte[] Parse(string card) => Convert.FromHexString(card.Replace(":", ""));
        this.nodes = [.. nodes.Select(static node => (node.Name, Parse(node.Card)))];
        this.client = (Parse(client.Card), IPAddress.Parse(client.Address).GetAddressBytes());
        (this.service, this.interval) = ((service.Address.GetAddressBytes(), service.Port), interval);
        capture = PacketCapture.At(network, link, static frame => IsArpReply(frame) || IsSynAck(frame));
        thread = new Thread(Ask) { IsBackground = true, Name = "acceptance" };
        thread.Start();
    }

    /// <summary>The rounds that any node has accepted, in their order.</summary>
    internal IReadOnlyList<(long At, string[] Nodes)> Rounds
    {
        get
        {
            var frames = capture.Frames;
            var resolved = frames.Where(IsArpReply).GroupBy(NodeOf)
                .ToDictionary(static replies => replies.Key, static replies => replies.Select(one => one.At).ToList());
            return [.. frames.Where(frame => IsSynAck(frame) && HasResolved(resolved, frame))
                .GroupBy(static frame => BinaryPrimitives.ReadUInt32BigEndian(frame.Bytes.AsSpan(Tcp + 8)))
                .Select(round => (round.First().At, round.Select(NodeOf).Distinct().ToArray()))];
        }
    }

    public void Dispose()
    {
        isStopped = true;
        thread.Join();
        capture.Dispose();
    }

    private static bool IsArpReply(Frame frame) => frame.Bytes.AsSpan().StartsWith(Asker);

    private static bool IsSynAck(Frame frame) => frame.Bytes is [_, _, _, _, _, _, _, _, _, _, _, _, 0x08, 0x00, ..]
        && frame.Bytes.Length >= Tcp + 20 && frame.Bytes[Ip + 9] == 6 && frame.Bytes[Tcp + 13] == SynAck
        && BinaryPrimitives.ReadUInt16BigEndian(frame.Bytes.AsSpan(Tcp + 2)) is >= FirstPort and < FirstPort + 100;

    private static ushort Checksum(byte[] bytes)
    {
        var sum = bytes.Chunk(2).Sum(static word => BinaryPrimitives.ReadUInt16BigEndian(word));
        sum = (sum & 0xFFFF) + (sum >> 16);
        return (ushort)~(sum + (sum >> 16));
    }

    private string NodeOf(Frame frame) =>
        Array.Find(nodes, node => frame.Bytes.AsSpan(6).StartsWith(node.Card)).Name ?? "another host";

    private bool HasResolved(Dictionary<string, List<long>> resolved, Frame accepted)
    {
        var (times, margin) = (resolved.GetValueOrDefault(NodeOf(accepted), []), (long)interval.TotalNanoseconds / 2);
        var found = times.BinarySearch(accepted.At - margin);
        return (found < 0 ? ~found : found) is var next && next < times.Count && times[next] <= accepted.At + margin;
    }

    private void Ask()
    {
        for (var round = 0u; !isStopped; round++)
        {
            foreach (var (_, card) in nodes)
            {
                capture.Send([.. card, .. Asker, 0x08, 0x06, 0, 1, 0x08, 0, 6, 4, 0, 1,
                    .. Asker, .. AskerAddress, 0, 0, 0, 0, 0, 0, .. service.Address]);
                capture.Send(Segment(card, round, Syn));
                capture.Send(Segment(card, round, Reset));
            }

            LabClock.Pause(interval);
        }
    }

    private byte[] Segment(byte[] card, uint round, byte flags)
    {
        byte[] addresses = [.. client.Address, .. service.Address], tcp = new byte[20];
        byte[] ip = [0x45, 0, 0, 40, 0, 0, 0x40, 0, 64, 6, 0, 0, .. addresses];
        BinaryPrimitives.WriteUInt16BigEndian(ip.AsSpan(10), Checksum(ip));
        BinaryPrimitives.WriteUInt16BigEndian(tcp, (ushort)(FirstPort + (round % 100)));
        BinaryPrimitives.WriteUInt16BigEndian(tcp.AsSpan(2), (ushort)service.Port);
        BinaryPrimitives.WriteUInt32BigEndian(tcp.AsSpan(4), (2 * round) + (flags == Reset ? 1u : 0));
        (tcp[12], tcp[13], tcp[14]) = (0x50, flags, 0xFF);
        BinaryPrimitives.WriteUInt16BigEndian(tcp.AsSpan(16), Checksum([.. addresses, 0, 6, 0, 20, .. tcp]));
        return [.. card, .. client.Card, 0x08, 0x00, .. ip, .. tcp];
    }
}
