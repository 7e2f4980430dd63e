using Ha.Core.Compatibility.HeartbeatPeer;
using Ha.Core.Protocol.Packets;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.HeartbeatPeer;

/// <summary>
/// A node of a <see cref="ScenarioCluster"/> that says what a real Heartbeat says: statuses by itself, the rest as the
/// story tells. It hears what s1 says to it.
/// </summary>
internal sealed class FakeHeartbeat
{
    private static readonly TimeSpan Keepalive = TimeSpan.FromMilliseconds(100);

    private readonly ScenarioCluster cluster;
    private readonly MessageEncoder encoder;
    private readonly MessageDecoder decoder;
    private uint generation = 50;
    private ulong sequence;
    private int incarnation;

    public FakeHeartbeat(ScenarioCluster cluster)
    {
        this.cluster = cluster;
        encoder = new MessageEncoder(cluster["s1"].Keys, innerAuth: true);
        decoder = new MessageDecoder(cluster["s1"].Keys);
        cluster.Overhears = Receive;
    }

    /// <summary>What s1 said of resources, oldest first.</summary>
    public List<ResourceMessage> Heard { get; } = [];

    /// <summary>Numbers of the packets in which s1 said good-bye.</summary>
    public List<ulong> GoodByes { get; } = [];

    public string Status { get; set; } = "active";

    public void Start(string status = "active")
    {
        (generation, sequence, Status) = (generation + 1, 0, status);
        Beat(++incarnation);
    }

    public void Die() => incarnation++;

    public void Says(ResourceMessage message) => Send(message.Type, message.WriteTo);

    public void Holds(HeldSets sets, bool isStable = true) =>
        Says(new ResourceMessage(ResourceMessageKind.Holds, sets) { IsFull = true, IsStable = isStable });

    public void SaysGoodBye() => Send(MessageTypes.ShutdownDone, static to => to.Add(FieldNames.Status, "dead"u8));

    private void Beat(int begun)
    {
        if (begun != incarnation) return;
        Send(MessageTypes.Status, to =>
        {
            to.Add(FieldNames.Status, Status);
            to.AddHex(FieldNames.Deadtime, 400);
            to.AddDecimal(FieldNames.Protocol, 1);
        });
        cluster.At(cluster.Now + Keepalive, () => Beat(begun));
    }

    private void Send(ReadOnlySpan<byte> type, Action<MessageEncoder> write)
    {
        encoder.Begin();
        encoder.Add(FieldNames.Type, type);
        write(encoder);
        encoder.Add(FieldNames.Source, "s2");
        encoder.AddHex(FieldNames.Sequence, ++sequence);
        encoder.AddHex(FieldNames.Generation, generation);
        encoder.AddHex(FieldNames.Timestamp, 1_700_000_000);
        var datagram = encoder.Finish().ToArray();
        cluster.At(cluster.Now + TimeSpan.FromMilliseconds(1), () => cluster["s1"].Receive(datagram));
    }

    private void Receive(string from, byte[] datagram)
    {
        if (decoder.TryDecode(datagram, out var message) != DecodeResult.Ok) return;
        if (ResourceMessage.TryRead(message, out var output)) Heard.Add(output with { Sequence = 0 });
        if (message.Type.SequenceEqual(MessageTypes.ShutdownDone)
            && message.TryGetHex(FieldNames.Sequence, out var number)) GoodByes.Add(number);
    }
}
