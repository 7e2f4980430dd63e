using System.Net;
using System.Net.Sockets;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Monitoring.Connectivity;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Resources;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Observations;

namespace Ha.Agent.Tests.Service;

/// <summary>Two probers on a bridge, whose host is their gateway and a client.</summary>
public sealed class ProberTests : IDisposable
{
    private const string Four = "10.77.0.100", Six = "fd77::100";
    private const int Port = KeeperNode.Port;

    private readonly TestHost gateway = new();
    private readonly ProberNode holder;
    private readonly ProberNode standby;

    public ProberTests()
    {
        gateway.Execute("ip", "link", "add", "eth0", "address", "02:00:00:00:00:09", "type", "bridge");
        HostPair.Configure(gateway, 9);
        (holder, standby) = (new(gateway, 1), new(gateway, 2));
    }

    [Theory]
    [InlineData(Four, 81, 82, 83, Port)]
    [InlineData(Six, Port)]
    [InlineData(Four)]
    public void HealthyPair_SeesEachOther_AndTheServiceSeesNoConnection(string address, params int[] ports)
    {
        Start(address, ports);

        Assert.False(holder.Service.Poll(0, SelectMode.SelectRead));
        Assert.False(standby.Service.Poll(0, SelectMode.SelectRead));
    }

    [Fact]
    public void HolderDropsConnectionsForAWhile_TheReadingsDateTheFailureFromBeforeItWasFound()
    {
        Start(Four, Port);

        holder.Filter("input", "meta l4proto tcp drop");
        var filteredAt = DateTimeOffset.UtcNow;
        standby.Await("s1", Sight.Failed, Sight.Failed);
        holder.Change("nft", "delete table inet wall");
        standby.Await("s1", Sight.Served, Sight.Served);

        List<Reading> seen = [];
        while (standby.Prober.Readings.Take() is { } reading) seen.Add(reading);
        Assert.Equal((Sight.Served, "s1"), (seen[^1].Sight, seen[^1].On));
        var failure = seen.FindLast(static one => one is { Sight: Sight.Failed, On: "s1" });
        Assert.InRange(failure.From, seen[0].From.AddMilliseconds(-1), filteredAt);
    }

    [Theory]
    [InlineData(Four, "input", "meta l4proto tcp drop")]
    [InlineData(Four, "input", "ct state new meta l4proto tcp reject with icmpx type admin-prohibited")]
    [InlineData(Six, "output", "meta l4proto tcp drop")]
    public void FirewallOnTheStandby_FailsItsHost_AndItStillSeesTheHolderServe(string address, string hook, string rule)
    {
        Start(address, Port);

        standby.Filter(hook, rule);

        holder.Await("s2", Sight.Blind, Sight.Failed);
        Assert.Equal("s1", standby.Ask<AddressServed>(standby.Prober.RequestAddresses).Node);
        standby.Ask<ProbeAnswered>(() => standby.Prober.Request(new(ProberNode.Resource, ProbeAim.Host)));
        standby.Await("s1", Sight.Served, Sight.Served);
        holder.Await("s1", Sight.Served, Sight.Blind);
    }

    [Theory]
    [InlineData(Four, "ip daddr " + Four + " drop")]
    [InlineData(Six, "ip6 daddr " + Six + " drop")]
    [InlineData(Four, "meta l4proto tcp reject with tcp reset")]
    [InlineData(Six, "ct state new meta l4proto tcp reject with tcp reset")]
    [InlineData(Four, "fib daddr type local meta l4proto tcp reject with tcp reset")]
    public void StandbyThatWouldBlockClients_FailsWithItsPorts_AndThenKeepsATableOnlyForIpv6(
        string address, string rule)
    {
        Start(address, Port, 81);

        standby.Filter("input", rule);

        holder.Await("s2", Sight.Blind, Sight.Failed);
        holder.AwaitClosed("s2", 81, Port);
        standby.Change("nft", "delete table inet wall");
        AwaitHealth();
        Assert.Equal(address == Six ? "table inet ha_probe" : "", standby.Host.Execute("nft", "list", "tables"));
    }

    [Theory]
    [InlineData(Four, "ct state new ip daddr != " + Four + " drop")]
    [InlineData(Six, "ct state new meta l4proto tcp ip6 daddr != " + Six + " reject with tcp reset")]
    [InlineData(Four, "fib daddr type != local drop")]
    public void StandbyThatAdmitsClients_HasOnlyItsBlockedPortClosed(string address, string rule)
    {
        Start(address, Port, 81, 82);

        standby.Filter("input", rule);
        standby.Filter("input", "ct state invalid drop");
        standby.Filter("output", "ct state invalid drop");
        standby.Filter("input", "tcp dport 82 reject with tcp reset");

        holder.AwaitClosed("s2", 82);
        Assert.Equal(Sight.Served, holder.Of("s2").Host);
        standby.AwaitClosed("s1");
    }

    [Fact]
    public void ForwardedPort_IsOpenOnAStandbyWhoseInputChainDropsAll()
    {
        Start(Four, Port);
        standby.Filter("input", "ct state new drop");
        holder.Await("s2", Sight.Blind, Sight.Failed);

        standby.Change("nft", "table inet ha_forward { chain untranslated { type filter hook input priority -10; "
            + $"ip daddr {Four} tcp dport {Port} tcp flags & (syn|ack) == syn synproxy; }}; }}");

        holder.Await("s2", Sight.Blind, Sight.Served);
    }

    [Fact]
    public void HolderThatLosesItsOwnAddress_StillServes_AndSeesThePeersCopy()
    {
        Start(Four, Port);

        holder.Host.Run(static () => File.WriteAllText("/proc/sys/net/ipv4/conf/eth0/promote_secondaries", "1"));
        holder.Host.Execute("ip", "addr", "del", "10.77.0.1/24", "dev", "eth0");
        standby.Await("s1", Sight.Served, Sight.Failed);
        Assert.Equal("s1", standby.Ask<AddressServed>(standby.Prober.RequestAddresses).Node);
        Assert.DoesNotContain(standby.Posted.OfType<SightingsChanged>().SelectMany(static one => one.Sightings),
            static seen => seen.IsUnresolved);

        holder.See(NodeState.Dead, ResourceState.Started);
        standby.Host.Execute("ip", "addr", "add", $"{Four}/24", "dev", "eth0");
        Wait.Until(() => holder.Of("s1").IsUnresolved && holder.Of("s2").Address == Sight.Served, "the sightings");
    }

    [Theory]
    [InlineData(Four, "input", "meta l4proto tcp drop")]
    [InlineData(Six, "output", "ct state established meta l4proto tcp drop")]
    [InlineData(Four, "input", "meta l4proto tcp reject with tcp reset")]
    public void FirewallOnTheHolder_FailsTheAddressForBoth_UntilItIsRemoved(string address, string hook, string rule)
    {
        Start(address, Port);

        holder.Filter(hook, rule);

        standby.Await("s1", Sight.Failed, Sight.Failed);
        holder.Await("s1", Sight.Failed, Sight.Blind);
        holder.Await("s2", Sight.Blind, Sight.Served);
        holder.Change("nft", "flush ruleset");
        AwaitHealth();
    }

    [Theory]
    [InlineData(Four, "arp", "drop")]
    [InlineData(Six, "inet", "icmpv6 type nd-neighbor-solicit drop")]
    public void HolderThatStopsAnsweringArp_IsUnresolved(string address, string family, string rule)
    {
        Start(address, Port);

        holder.Filter("input", rule, family);

        standby.Await("s1", Sight.Failed, Sight.Failed, isUnresolved: true);
    }

    [Fact]
    public void CutCable_FailsTheNodeForItsPeer_AndBlindsTheNodeItself()
    {
        Start(Four, Port);

        gateway.Execute("ip", "link", "set", "port1", "nomaster", "arp", "off");

        standby.Await("s1", Sight.Failed, Sight.Failed, isUnresolved: true);
        standby.Ask<ProbeAnswered>(() => standby.Prober.Request(new(ProberNode.Resource, ProbeAim.Neighbour)),
            static answer => answer.By == ProbeAim.Neighbour);
        holder.Await("s1", Sight.Blind, Sight.Blind);
        holder.Await("s2", Sight.Blind, Sight.Blind);
    }

    [Fact]
    public void HolderWithoutAPeer_IsServedByAClientsHandshake()
    {
        holder.Start(Four, Port);

        Wait.Until(() =>
        {
            using var client = gateway.Run(static () => new TcpClient(Four, Port));
            using var accepted = holder.Service.Accept();
            return holder.Of("s1").Address == Sight.Served;
        }, "the sighting", seconds: 20);
    }

    [Theory]
    [InlineData(Four, false)]
    [InlineData(Six, false)]
    [InlineData(Four, true)]
    public void NodeThatHasNeverMetTheHolder_FindsThatItServes(string address, bool lacksAddress)
    {
        holder.Start(address, Port);
        standby.See(NodeState.Dead, ResourceState.Unknown, knowsPeer: false);
        if (lacksAddress) standby.Host.Execute("ip", "-4", "addr", "flush", "eth0");
        standby.Filter("input", "meta l4proto tcp drop");
        standby.Start(address, Port);

        var served = standby.Ask<AddressServed>(standby.Prober.RequestAddresses);

        Assert.Equal((ProberNode.Resource, null), (served.Resource, served.Node));
    }

    [Fact]
    public void VirtualMac_IsProbedAsClientsAddressIt()
    {
        const string Mac = "00:00:5e:00:01:07";
        holder.Host.Execute("ip", "link", "add", "vmac7", "link", "eth0", "address", Mac, "up", "type", "macvlan");
        (holder.Mac, holder.Device, standby.Mac) = (Mac, "vmac7", Mac);
        Start(Four, Port);

        holder.Filter("input", "iifname vmac7 drop");

        standby.Await("s1", Sight.Failed, Sight.Served);
    }

    [Fact]
    public void TwoOwners_SeeEachOthersCopy()
    {
        holder.See(NodeState.Dead, ResourceState.Started);
        standby.See(NodeState.Dead, ResourceState.Unknown);
        holder.Start(Four, Port);
        standby.Start(Four, holds: true, Port);

        holder.Await("s2", Sight.Served, Sight.Served);
        standby.Await("s1", Sight.Served, Sight.Served);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("input")]
    [InlineData("output")]
    public void Process_CountsAsRunning_AlsoBehindThisNodesOwnFirewall(string? hook)
    {
        Start(Four, Port);
        if (hook is not null) standby.Filter(hook, "meta l4proto tcp drop");

        standby.Ask<ProbeAnswered>(() =>
        {
            if (holder.Service.Poll(0, SelectMode.SelectRead)) holder.Service.Accept().Dispose();
            standby.Prober.Request(new(ProberNode.Resource, ProbeAim.Service));
        }, static answer => answer.By == ProbeAim.Service);
    }

    [Fact]
    public void HungProcess_ShowsOnlyItsKernel()
    {
        Start(Four, Port);

        for (var i = 0; i < 5; i++)
            standby.Ask<ProbeAnswered>(() => standby.Prober.Request(new(ProberNode.Resource, ProbeAim.Service)));

        Assert.All(standby.Posted.OfType<ProbeAnswered>(), static answer => Assert.Equal(ProbeAim.Host, answer.By));
    }

    [Theory]
    [InlineData(Four)]
    [InlineData(Six)]
    public void Probes_AreNoClientTraffic(string address)
    {
        var vip = RawSocketAddress.AddressOf(IPAddress.Parse(address));
        Start(address, Port);
        using var traffic = holder.Host.Run(() => new TrafficSocket(address == Six, [vip]));
        using var handshakes = holder.Host.Run(static () => new SynCapture());
        handshakes.Watch(new HashSet<UInt128> { vip });
        HashSet<UInt128> destinations = [];
        var connections = 0;
        (int, int) Read()
        {
            traffic.Read(destinations);
            handshakes.Read((_, _) => connections++);
            return (destinations.Count, Math.Min(connections, 1));
        }

        standby.Ask<AddressServed>(standby.Prober.RequestAddresses);
        Assert.Equal((0, 0), Read());

        using var client = gateway.Run(() => new TcpClient(address, Port));
        Assert.Equal((1, 1), Read());
    }

    public void Dispose()
    {
        holder.Dispose();
        standby.Dispose();
        gateway.Dispose();
        Assert.Empty(holder.Warnings.Concat(standby.Warnings));
    }

    private void Start(string address, params int[] ports)
    {
        holder.Start(address, ports);
        standby.Start(address, ports);
        AwaitHealth();
    }

    private void AwaitHealth()
    {
        standby.Await("s1", Sight.Served, Sight.Served);
        holder.Await("s2", Sight.Blind, Sight.Served);
        holder.Await("s1", Sight.Served, Sight.Blind);
    }
}
