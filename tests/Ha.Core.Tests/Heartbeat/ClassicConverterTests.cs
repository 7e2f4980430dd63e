using System.Text;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.Heartbeat;

/// <summary>What a serial line carries instead of a datagram.</summary>
public sealed class ClassicConverterTests
{
    [Fact]
    public void DatagramOfARealHeartbeat_BecomesTheLinesThatItsOwnInnerSignatureCovers()
    {
        foreach (var vector in Vector.All)
        {
            var converter = new ClassicConverter(vector.Keys);
            var message = converter.Convert(vector.Datagram, out var isStatus, out var sequence);

            var text = Encoding.Latin1.GetString(message);
            Assert.StartsWith(
                ">>>\n" + (vector.Inner is null ? "t=" : vector.Inner + "auth="), text, StringComparison.Ordinal);
            Assert.EndsWith("\n<<<\n", text, StringComparison.Ordinal);
            Assert.Equal(DecodeResult.Ok, new MessageDecoder(vector.Keys).TryDecode(message, out var read));
            Assert.Equal(read.Type.SequenceEqual("status"u8), isStatus);
            read.TryGetHex("seq"u8, out var number);
            Assert.Equal(number, sequence);
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("hello")]
    [InlineData("###\n")]
    [InlineData("###\n9:(0)t=stat")]
    public void WhatIsNoMessage_BecomesNothing(string datagram)
    {
        var converter = new ClassicConverter(WireText.Keys(AuthenticationMethod.Sha1));

        Assert.True(converter.Convert(WireText.Bytes(datagram), out _, out _).IsEmpty);
    }
}
