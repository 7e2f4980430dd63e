using Ha.Agent.Node.Media;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;
using Ha.Tests;

namespace Ha.Agent.Tests.Media;

/// <summary>Heartbeats over a serial cable, and everything that can be wrong with one.</summary>
[Collection(MeasuredAlone.Name)]
public sealed class SerialLineTests : IDisposable
{
    private static readonly AuthenticationKeys Keys =
        new(1, [new AuthenticationKey(1, AuthenticationMethod.Sha1, "key"u8.ToArray())]);

    private readonly SerialCable cable = new();
    private readonly SerialLine one;
    private readonly SerialLine two;
    private readonly MessageEncoder encoder = new(Keys, innerAuth: true);
    private readonly MessageDecoder decoder = new(Keys);
    private readonly byte[] buffer = new byte[65_536];
    private MonotonicTime now = new(1_000_000_000);
    private bool isReachableElsewhere = true;
    private ulong sequence;

    public SerialLineTests()
    {
        one = Open(0);
        two = Open(1);
    }

    public void Dispose()
    {
        one.Dispose();
        two.Dispose();
        cable.Dispose();
    }

    [Fact]
    public void Heartbeats_ArriveInTheClassicForm_WithAValidSignature()
    {
        for (var i = 1; i <= 3; i++)
        {
            Pass(1);
            Beat(one);
            cable.Carry();

            var reception = two.Receive(buffer, now);

            Assert.Equal(ReceiveStatus.Datagram, reception.Status);
            Assert.Equal(DecodeResult.Ok, decoder.TryDecode(buffer.AsSpan(0, reception.Length), out var message));
            Assert.True(message.TryGetHex("seq"u8, out var number));
            Assert.Equal((ulong)i, number);
            Assert.Equal(ReceiveStatus.Nothing, two.Receive(buffer, now).Status);
        }

        Assert.Null(one.Problem);
        Assert.Null(two.Problem);
    }

    [Fact]
    public void HeartbeatsOverACable_AllocateNothing()
    {
        Exchange(100);
        Assert.Equal(0, Allocated.Least(() => Exchange(200)));

        void Exchange(int times)
        {
            for (var i = 0; i < times; i++)
            {
                now += TimeSpan.FromMilliseconds(500);
                Beat(one);
                cable.Carry();
                while (two.Receive(buffer, now).Status == ReceiveStatus.Datagram) decoder.TryDecode(buffer, out _);
            }
        }
    }

    [Fact]
    public void NobodyReadsAtTheOtherEnd_SendingNeverWaits_AndTheNewestHeartbeatArrivesLater()
    {
        for (var i = 0; i < 2000; i++)
        {
            Pass(1);
            Beat(one);
        }

        Assert.Contains("cable", one.Problem, StringComparison.Ordinal);
        for (var i = 0; i < 5; i++)
        {
            cable.Carry();
            Newest(two);
            Pass(1);
            Beat(one);
        }

        cable.Carry();
        Assert.InRange(Newest(two), sequence - 3, sequence);
    }

    [Fact]
    public void AdapterIsPulledOut_ItIsReportedAndTheLineWorksWhenItIsBack()
    {
        cable.Unplug(0);
        Assert.Equal(ReceiveStatus.Nothing, one.Receive(buffer, now).Status);
        Assert.Contains("hung up", one.Problem, StringComparison.Ordinal);
        Assert.Equal(-1, one.Descriptor);
        File.Delete(cable[0]);
        Assert.False(one.TryReopen(out var problem));
        Assert.Contains("No such file", problem, StringComparison.Ordinal);

        cable.Plug(0);
        Assert.True(one.TryReopen(out _));
        Beat(one);
        cable.Carry();

        Assert.Null(one.Problem);
        Assert.Equal(sequence, Newest(two));
    }

    [Fact]
    public void CableIsPulled_ItIsReportedWhenTheNodeIsReceivedElsewhere_AndEndsWithTheNextHeartbeat()
    {
        isReachableElsewhere = false;
        Pass(100);
        Assert.Null(one.Problem);

        isReachableElsewhere = true;
        Pass(1);
        Assert.Contains("cable", one.Problem, StringComparison.Ordinal);
        isReachableElsewhere = false;
        Pass(1);
        Assert.NotNull(one.Problem);

        Beat(two);
        cable.Carry();
        one.Receive(buffer, now);
        Assert.Null(one.Problem);
    }

    [Fact]
    public void LoginConsoleAtTheOtherEnd_IsNamed()
    {
        for (var i = 0; i < 20; i++)
        {
            cable.Say(0, "\r\n\r\nDebian GNU/Linux 12 s2 ttyS0\r\n\r\ns2 login: "u8);
            Assert.Equal(ReceiveStatus.Nothing, one.Receive(buffer, now).Status);
            Pass(1);
        }

        Assert.Contains("console", one.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void WhatIsSentComesBack_IsNoOtherNode()
    {
        for (var i = 0; i < 20; i++)
        {
            Beat(one);
            Assert.True(cable.Echo(0) > 0);
            Assert.Equal(ReceiveStatus.Nothing, one.Receive(buffer, now).Status);
            Pass(1);
        }

        Assert.Contains("loop", one.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void LineOfAnotherProgram_IsLeftAlone_UntilThatHasEnded()
    {
        one.Dispose();
        var path = LockFile(0);
        File.WriteAllText(path, "         1\n");
        using var late = Open(0);
        Assert.Equal(-1, late.Descriptor);
        Assert.Contains($"{path} is locked by process 1", late.Problem, StringComparison.Ordinal);

        File.WriteAllText(path, "4194304\n"); // no process has this number
        Assert.True(late.TryReopen(out _));

        Assert.Equal($"{Environment.ProcessId,10}\n", File.ReadAllText(path));
        late.Dispose();
        Assert.False(File.Exists(path));
    }

    private string LockFile(int port) => "/var/lock/LCK.." + cable[port].TrimStart('/').Replace('/', '_');

    private SerialLine Open(int port) =>
        new(new SerialMedium(cable[port], 19200), Keys, TimeSpan.FromSeconds(10), _ => isReachableElsewhere);

    private void Pass(int seconds)
    {
        for (var i = 0; i < seconds; i++)
        {
            now += TimeSpan.FromSeconds(1);
            one.Advance(now);
            two.Advance(now);
        }
    }

    private void Beat(SerialLine line)
    {
        encoder.Begin();
        encoder.Add("t"u8, "status"u8);
        encoder.Add("st"u8, "active"u8);
        encoder.Add("src"u8, "s1"u8);
        encoder.AddHex("seq"u8, ++sequence);
        encoder.AddHex("hg"u8, 77);
        encoder.AddHex("ts"u8, 77);
        line.Send(encoder.Finish(), now);
    }

    private ulong Newest(SerialLine line)
    {
        var newest = 0UL;
        while (line.Receive(buffer, now) is { Status: ReceiveStatus.Datagram } reception)
        {
            if (decoder.TryDecode(buffer.AsSpan(0, reception.Length), out var message) == DecodeResult.Ok
                && message.TryGetHex("seq"u8, out var number)) newest = number;
        }

        return newest;
    }
}
