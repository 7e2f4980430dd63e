using Ha.Core.Compatibility.HeartbeatPeer;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.HeartbeatPeer;

/// <summary>Messages about resources as Heartbeat 3.0.6 writes them.</summary>
public sealed class ResourceMessageTests
{
    private static readonly AuthenticationKeys Keys =
        new(1, [new AuthenticationKey(1, AuthenticationMethod.Sha1, "HeartbeatLabKey"u8.ToArray())]);

    // A captured packet.
    private const string Captured =
        "2323230a31333a283029743d7265736f757263652c31373a2830297273635f686f6c643d6c6f63616c2c31333a283029"
        + "72747970653d66756c6c2c31333a2830296973737461626c653d312c393a2830297372633d73312c32373a2831297372"
        + "63757569643df8089792f2694adcb302ca7a8b969d4e2c393a2830297365713d37332c31343a28302968673d36623032"
        + "393437332c31343a28302974733d36623032393437642c33303a2830296c643d312e343020312e313520302e35392033"
        + "2f3132372031"
        + "33372c383a28302974746c3d332c35303a283029617574683d3120346238623837366638313265623366"
        + "376433623835636233633564393962386664613064373063352c2525250a34323a312035643934383164363361623838"
        + "6332393833333966623932643634663237346539663261633064342c";

    [Fact]
    public void CapturedStatement_IsRead()
    {
        var result = new MessageDecoder(Keys).TryDecode(Convert.FromHexString(Captured), out var message);
        Assert.Equal(DecodeResult.Ok, result);

        Assert.True(ResourceMessage.TryRead(message, out var read));

        Assert.Equal(new ResourceMessage(ResourceMessageKind.Holds, HeldSets.Local)
        {
            IsFull = true, IsStable = true, Sequence = 0x73,
        }, read);
    }

    [Theory]
    [InlineData(ResourceMessageKind.Starting, HeldSets.None)]
    [InlineData(ResourceMessageKind.Holds, HeldSets.All)]
    [InlineData(ResourceMessageKind.Offers, HeldSets.Foreign)]
    [InlineData(ResourceMessageKind.Accepts, HeldSets.All)]
    [InlineData(ResourceMessageKind.Done, HeldSets.Local)]
    [InlineData(ResourceMessageKind.Demands, HeldSets.Local)]
    internal void WhatIsWritten_IsReadAsTheSame(ResourceMessageKind kind, HeldSets sets)
    {
        var message = new ResourceMessage(kind, sets);

        Assert.Equal(message, Read(encoder => message.WriteTo(encoder), message.Type));
    }

    [Theory]
    [InlineData(ResourceMessageKind.Requests)]
    [InlineData(ResourceMessageKind.Grants)]
    internal void GroupAskedForByName_IsReadAsItWasWritten(ResourceMessageKind kind)
    {
        var message = new ResourceMessage(kind, HeldSets.None) { Group = "192.168.1.100/24/eth0:0" };

        Assert.Equal(message, Read(encoder => message.WriteTo(encoder), message.Type));
    }

    [Fact]
    public void TakeoverOfFailback_HandsOnAnEmptySet_WhichMeansAll() =>
        Assert.Equal(HeldSets.All, Read(encoder => encoder.Add(FieldNames.ResourceHold, "failback"u8),
            MessageTypes.Takeover)?.Sets);

    [Fact]
    public void NoSuchSet_IsNoMessage() =>
        Assert.Null(Read(encoder => encoder.Add(FieldNames.ResourceHold, "some"u8), MessageTypes.Resource));

    private static ResourceMessage? Read(Action<MessageEncoder> write, ReadOnlySpan<byte> type)
    {
        var encoder = new MessageEncoder(Keys, innerAuth: true);
        encoder.Begin();
        encoder.Add(FieldNames.Type, type);
        write(encoder);
        Assert.Equal(DecodeResult.Ok, new MessageDecoder(Keys).TryDecode(encoder.Finish(), out var message));
        return ResourceMessage.TryRead(message, out var read) ? read : null;
    }
}
