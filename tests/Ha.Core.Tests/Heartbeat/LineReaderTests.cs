using System.Text;
using Ha.Core.Catalog;
using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.Heartbeat;

/// <summary>
/// Messages among everything else that comes in over a serial line, and what the rest says about the line.
/// </summary>
public sealed class LineReaderTests
{
    private const string One = ">>>\nt=status\nseq=1\n<<<\n";
    private const string Two = ">>>\nt=status\nseq=2\n<<<\n";

    private readonly LineReader reader = new();

    [Theory]
    [InlineData(One + Two, One, Two)]
    [InlineData("garbage\n" + One + "\0" + Two, One)]
    [InlineData("s2 login: " + "\n" + One, One)]
    [InlineData(">>>\nt=status\nse" + One + Two, ">>>\nt=status\nse" + One, Two)] // has no valid signature
    [InlineData(">>>\nt=status\nse\n" + One + Two, One, Two)]
    [InlineData("<<<\n<<<\n" + One, One)]
    [InlineData(">>>\ninfo=a>>>\n<<<\n" + One, ">>>\ninfo=a>>>\n<<<\n", One)]
    [InlineData("seq=1\n<<<\n")]
    public void Messages_AreFoundAmongEverythingElse_InPiecesOfAnySize(string stream, params string[] expected)
    {
        for (var size = 1; size <= stream.Length; size++)
        {
            reader.Clear();
            var found = new List<string>();
            for (var at = 0; at < stream.Length; at += size)
                found.AddRange(Read(stream[at..Math.Min(at + size, stream.Length)]));

            Assert.Equal(expected, found);
        }
    }

    [Fact]
    public void EndlessGarbage_LeavesRoom_AndTheNextMessageIsFound()
    {
        for (var i = 0; i < 100; i++) Assert.Empty(Read(new string('x', 1000)));

        Assert.Equal([Two], Read("\n" + One + Two).TakeLast(1));
    }

    [Theory]
    [InlineData("\r\n\r\ns2 login: \r\n\r\ns2 login: ", nameof(LinkMessages.SerialLineHasLoginConsole))]
    [InlineData("[  12.345678] usb 1-1: new high-speed USB device\r\n", nameof(LinkMessages.SerialLineInUse))]
    [InlineData("\x80\xFE\0\0\xE6\x80\x80\xF8\0\x98\xFE\x06\x80\xE0\0\0\x18\xF8",
        nameof(LinkMessages.SerialLineGarbled), "9600")]
    [InlineData("", nameof(LinkMessages.SerialLineIdle))]
    public void NoHeartbeatComesIn_WhatDoesNamesTheCause(string stream, string cause, string? baud = null)
    {
        var fault = new LineFault(9600, TimeSpan.FromSeconds(10));
        Evaluate(0);
        Read(stream);
        Evaluate(10);
        Assert.Null(fault.Text);
        Evaluate(11);
        Assert.Equal((Message.CodeOf(cause), baud), (fault.Problem?.Code, fault.Problem?.Fact("baud")));

        fault.Reset(new(12_000_000));
        Assert.Null(fault.Text);

        void Evaluate(int second) =>
            fault.Diagnose(new(second * 1_000_000L), true, reader, isEcho: false, isStuck: false);
    }

    [Theory]
    [InlineData(true, false, nameof(LinkMessages.SerialLineEchoes))]
    [InlineData(false, true, nameof(LinkMessages.SerialLineBlocked))]
    public void WhatBecomesOfOwnMessages_NamesTheCauseAsWell(bool isEcho, bool isStuck, string cause)
    {
        var fault = new LineFault(19200, TimeSpan.FromSeconds(10));
        fault.Reset(new(0));
        fault.Diagnose(new(11_000_000), true, reader, isEcho, isStuck);

        Assert.Equal(Message.CodeOf(cause), fault.Problem?.Code);
    }

    [Fact]
    public void TheOtherNodeIsSilentEverywhere_TheLineHasNoFault()
    {
        var fault = new LineFault(19200, TimeSpan.FromSeconds(10));
        for (var second = 0; second < 100; second++)
            fault.Diagnose(new MonotonicTime(second * 1_000_000L), false, reader, isEcho: false, isStuck: true);

        Assert.Null(fault.Text);
    }

    private List<string> Read(string text)
    {
        var found = new List<string>();
        for (var rest = WireText.Bytes(text).AsSpan(); !rest.IsEmpty;)
        {
            var count = Math.Min(rest.Length, reader.Free.Length);
            rest[..count].CopyTo(reader.Free);
            reader.Filled(count);
            rest = rest[count..];
            while (reader.TryTake(out var message)) found.Add(Encoding.Latin1.GetString(message));
        }

        return found;
    }
}
