using System.Net;
using System.Net.Sockets;
using Ha.Agent.Node.Loop;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests;

/// <summary>Names of peers that the name server does not know yet.</summary>
public sealed class PeerNamesTests
{
    private static readonly NamedPeerMedium Four = new("eth0", "s2.lab", IPv6: false, 694);
    private static readonly NamedPeerMedium Six = new("eth1", "s2.lab", IPv6: true, 694);

    [Fact]
    public void NameResolvesWhileTheAgentRuns_TheMediumWorksFromThenOn()
    {
        var port = LoopbackPort.Free();
        UnicastMedium? known = null;
        using var media = new LoopMedia([new NamedPeerMedium("lo", "s2.lab", IPv6: false, port)], null, _ => known);
        var effects = new EffectList();
        effects.AddDatagram(1, "hello"u8);
        var datagram = Assert.IsType<SendDatagram>(effects.Items[0]);

        Assert.Equal("the name s2.lab does not resolve yet", Change(media).Detail);
        media.Advance(At(1));
        media.Send(datagram, At(1));
        Assert.False(media.TryTakeChange(out _));
        known = new UnicastMedium("lo", "127.0.0.1", port);
        media.Advance(At(2));
        media.Send(datagram, At(2));

        Assert.True(Change(media).Works);
        Wait.Until(() => media.TryReceive(0, At(2), out var packet) && packet!.Datagram.Span.SequenceEqual("hello"u8),
            "the peer's packets are heard");

        static MonotonicTime At(int second) => new(second * 1_000_000L);
        static MediumChanged Change(LoopMedia media) =>
            media.TryTakeChange(out var change) ? (MediumChanged)change : throw new InvalidOperationException("none");
    }

    [Fact]
    public void NameServerComesLater_EachNameIsAskedForUntilItIsKnown()
    {
        var (booted, requested) = (false, 0);
        using var names = new PeerNames(
            [new BroadcastMedium("eth0", 694), Four, Six], Ask, TimeSpan.FromMilliseconds(1));

        Wait.Until(() => Volatile.Read(ref requested) >= 4, "it is asked again and again");
        Assert.Null(names.Find(Four));
        Volatile.Write(ref booted, true);
        Wait.Until(() => names.Find(Four) is not null && names.Find(Six) is not null, "both are known");

        Assert.Equal(new UnicastMedium("eth0", "10.0.0.2", 694), names.Find(Four));
        Assert.Equal("ucast6 eth1 fd00::2", names.Find(Six)!.ToString());

        IPAddress? Ask(string name, AddressFamily family)
        {
            Interlocked.Increment(ref requested);
            if (!Volatile.Read(ref booted)) return null;
            return IPAddress.Parse(family == AddressFamily.InterNetwork ? "10.0.0.2" : "fd00::2");
        }
    }
}
