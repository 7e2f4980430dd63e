using System.Net;
using Ha.Core.Compatibility.Vrrp;
using Ha.Core.Configuration.Documents;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using Ha.Tests;

namespace Ha.Core.Tests.Keepalived;

public sealed class VrrpTests
{
    private static readonly IPAddress Local = IPAddress.Parse("10.0.0.5");
    private static readonly VrrpEnvelope FromPeer =
        new(IPAddress.Parse("10.0.0.6"), Advertisement.DefaultGroup(isV6: false));

    private static readonly VrrpInstance Instance = new()
    {
        Id = "web", Node = "s1", Group = "web", Interface = "eth0", RouterId = 51, Version = 2, Priority = 100,
        Interval = TimeSpan.FromSeconds(1), Addresses = ["10.0.0.1"], Password = "secret",
    };

    private static readonly Advertisement Peer = Advertisement.Of(Instance);

    private readonly List<int> sent = [];
    private VirtualRouter router = new(Instance, holds: false, default);
    private RouterFacts facts = new(Holds: false, MayClaim: true, Priority: 100);
    private MonotonicTime now;

    [Fact]
    public void Backup_ClaimsAfterThreeIntervalsAndTheSkew_ButIsSilentUntilItHoldsTheAddress()
    {
        Receive(150);

        Assert.Equal(
            [RouterState.Backup, RouterState.Claiming, RouterState.Claiming], [After(3600), After(10), After(5000)]);
        Assert.Empty(sent);
        facts = facts with { Holds = true };
        Assert.Equal(RouterState.Master, After(1500));
        Assert.Equal([100, 100], sent);
    }

    [Theory]
    [InlineData(99, null, 0, 4)]
    [InlineData(99, null, 10, 13)]
    [InlineData(99, false, 0, 60)]
    [InlineData(100, null, 0, 60)]
    public void Backup_PreemptsOnlyALowerPriority_AfterItsDelay(int priority, bool? preempt, int delay, int seconds)
    {
        router =
            new(Instance with { Preempt = preempt, PreemptDelay = TimeSpan.FromSeconds(delay) }, holds: false, now);

        var elapsed = 0;
        for (; elapsed < 60 && router.State == RouterState.Backup; elapsed++)
        {
            Receive(priority);
            After(1000);
        }

        Assert.Equal(seconds, elapsed);
    }

    [Theory]
    [InlineData(101, "10.0.0.4", RouterState.Yielding)]
    [InlineData(100, "10.0.0.6", RouterState.Yielding)]
    [InlineData(100, "10.0.0.4", RouterState.Master)]
    [InlineData(0, "10.0.0.6", RouterState.Master)]
    public void Master_YieldsOrRespondsAndAnnounces(int priority, string source, RouterState state)
    {
        BecomeMaster();

        var announces = router.Receive(
            Peer with { Priority = priority }, FromPeer with { Source = IPAddress.Parse(source) }, Local, now);

        Assert.Equal((state, state == RouterState.Master), (After(10), announces));
        Assert.Equal(announces ? [100] : [0], sent);
    }

    [Theory]
    [InlineData(true, VrrpOwner.Peer)]
    [InlineData(false, VrrpOwner.Local)]
    public void Handover_EndsWithThePeersAdvertisement_OrIsWithdrawn(bool responds, VrrpOwner owner)
    {
        BecomeMaster();
        router.HandOver(now);
        Assert.Equal(RouterState.HandingOver, After(900));

        if (responds) Receive(50);
        After(1500);

        Assert.Equal(owner, router.OwnerAt(now));
        Assert.Equal(responds ? [0, 0] : [0, 100], sent);
    }

    [Theory]
    [InlineData(true, 50, 50, VrrpOwner.Peer)]
    [InlineData(false, 150, 150, VrrpOwner.Peer)]
    [InlineData(false, 150, 0, VrrpOwner.Local)]
    public void Master_KeepsTheAddresses_UntilThePeersSecondAdvertisement(
        bool handsOver, int first, int second, VrrpOwner owner)
    {
        BecomeMaster();
        if (handsOver) router.HandOver(now);

        Receive(first);
        After(400);
        Assert.Equal(VrrpOwner.Local, router.OwnerAt(now));
        Assert.Equal([0], sent);
        Receive(second);

        Assert.Equal(owner, router.OwnerAt(now));
        After(1000);
        Assert.Equal(owner, router.OwnerAt(now));
    }

    [Theory]
    [InlineData(VrrpMatch.Password)]
    [InlineData(VrrpMatch.Interval)]
    [InlineData(VrrpMatch.RouterId)]
    [InlineData(VrrpMatch.Version)]
    [InlineData(VrrpMatch.Addresses)]
    [InlineData(VrrpMatch.Destination)]
    public void DifferentSetting_KeepsABackupFromStarting_AndOnlyOtherAddressesDeposeAMaster(VrrpMatch difference)
    {
        var other = difference switch
        {
            VrrpMatch.Password => Peer with { Password = 1 },
            VrrpMatch.Interval => Peer with { Interval = TimeSpan.FromSeconds(2) },
            VrrpMatch.RouterId => Peer with { RouterId = 52 },
            VrrpMatch.Version => Peer with { Version = 3 },
            VrrpMatch.Addresses => Peer with { Addresses = Peer.Addresses.Add(Local) },
            _ => Peer,
        };
        var envelope = difference == VrrpMatch.Destination ? FromPeer with { Destination = Local } : FromPeer;
        for (var second = 0; second < 10; second++)
        {
            router.Receive(other with { Priority = 1 }, envelope, Local, now);
            Assert.Equal(RouterState.Backup, After(1000));
        }

        Assert.Equal(difference, router.Mismatch?.Difference);
        BecomeMaster();
        router.Receive(other with { Priority = 255 }, envelope, Local, now);
        Assert.Equal(difference == VrrpMatch.Addresses ? RouterState.Yielding : RouterState.Master, After(10));
    }

    [Fact]
    public void RoutedPacketAndAnotherPairWithTheSameId_AreUnrelated()
    {
        Assert.Equal(VrrpMatch.Unrelated, VrrpComparison.Compare(Instance, Peer, FromPeer with { HopLimit = 254 }));
        Assert.Equal(
            VrrpMatch.Unrelated, VrrpComparison.Compare(Instance, Peer with { Addresses = [Local] }, FromPeer));
    }

    [Theory]
    [InlineData(VrrpChecksum.PseudoHeader)]
    [InlineData(VrrpChecksum.MessageOnly)]
    [InlineData(VrrpChecksum.MulticastHeader)]
    public void Version3_SendsTheChecksumThatThePeerUses(VrrpChecksum kind)
    {
        var (instance, envelope) = (Instance with { Version = 3, Password = null, UnicastPeer = "10.0.0.6" },
            FromPeer with { Destination = Local });
        var packet = (Advertisement.Of(instance) with { Checksum = kind, Priority = 1 }).Write(envelope);
        router = new(instance, holds: true, now);

        router.Receive(Advertisement.Read(packet, envelope)!, envelope, Local, now);

        Assert.Equal(kind, router.Advance(facts with { Holds = true }, now)?.Checksum);
    }

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void MutatedPackets_NeverThrow_AndOneChangedByteIsRejected()
    {
        var random = new Random(Rounds.Seed(20261229));
        for (var round = 0; round < Rounds.Of(20_000); round++)
        {
            var envelope = round % 3 == 0 ? new(IPAddress.IPv6Loopback, Advertisement.DefaultGroup(isV6: true))
                : FromPeer;
            var packet = (Peer with
            {
                Version = round % 3 == 0 ? 3 : 2, Priority = random.Next(256),
                Interval = TimeSpan.FromSeconds(random.Next(1, 3)),
                Addresses =
                    [.. Enumerable.Repeat(round % 3 == 0 ? envelope.Source : Peer.Addresses[0], random.Next(3))],
            }).Write(envelope);
            router.Receive(Advertisement.Read(packet, envelope)!, envelope, Local, now);
            After(10);

            Assert.Null(Advertisement.Read(packet.AsSpan(0, random.Next(packet.Length)), envelope));
            packet[random.Next(packet.Length)] ^= (byte)random.Next(1, 256);
            Assert.Null(Advertisement.Read(packet, envelope));
            random.NextBytes(packet.AsSpan(1));
            _ = Advertisement.Read(packet, envelope);
        }

        Assert.Empty(sent);
    }

    private void Receive(int priority) => router.Receive(Peer with { Priority = priority }, FromPeer, Local, now);

    private void BecomeMaster()
    {
        (router, facts) = (new(Instance, holds: true, now), facts with { Holds = true });
        After(100);
        sent.Clear();
    }

    private RouterState After(int milliseconds)
    {
        for (var passed = 0; passed < milliseconds; passed += 10)
        {
            now += TimeSpan.FromMilliseconds(10);
            if (router.Advance(facts, now) is { } advertisement) sent.Add(advertisement.Priority);
        }

        return router.State;
    }
}
