using System.Collections.Immutable;
using System.Net;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Tests.Resources;

/// <summary>The pure comparisons of a host with what it should have.</summary>
public sealed class HostPlanTests
{
    private static readonly NetworkInterface Link = new(2, "eth0", true, true, false, new byte[6]) { Mtu = 1500 };

    private static readonly TableName[] OwnTables =
        [KeptTables.Forwarded, new("arp", "ha_return_4"), new("netdev", "ha_pass_0a"), new("ip6", "ha_silent_fd")];

    private static readonly TableName[] OtherTables =
        [new("inet", "filter"), new("ip", "ha_return_4"), new("netdev", "ha_pass_mine")];

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void AnyHost_ReachesOneStateWhereverTheAgentRestarts_AndKeepsWhatOthersHaveAdded()
    {
        for (var seed = 0; seed < 2000; seed++)
        {
            var random = new Random(Rounds.Seed(seed));
            var start = Draw(random);
            var end = Steps(start).Aggregate(start, static (node, step) => step(node));
            Assert.Empty(Steps(end));

            var restarted = start;
            // Each agent carries out one operation, and then dies.
            for (var agents = 0; agents < 50 && Steps(restarted) is [_, ..] steps; agents++)
                restarted = steps[random.Next(steps.Count)](restarted);

            Assert.Equal(Describe(end.Host), Describe(restarted.Host));
            Assert.Equal(OthersOf(start), OthersOf(end));
            Assert.All(start.Desired.Addresses, vip => Assert.Equal(vip.HeldOn is not null, end.Host.Addresses.Any(
                found => found.Address.Equals(vip.Settings.Address) && (found.IsMarked || vip.HeldOn is not null))));
            Assert.All(OwnTables.Where(table => start.Desired.Tables.GetValueOrDefault(table, 0) is not null), table =>
                Assert.Equal(start.Desired.Tables.ContainsKey(table), end.Host.Tables!.ContainsKey(table)));
        }
    }

    [Theory]
    [InlineData("10.0.0.1", false, true, true, "10.0.0.1/24 10.0.0.100/24")]
    [InlineData("10.0.0.1", true, true, true, "10.0.0.100/32 10.0.0.1/24 10.9.0.1/24")]
    [InlineData("10.0.0.1", false, false, true, "10.0.0.1/24")]
    [InlineData("fd00::1", true, true, true, "fd00::100/64 fd00::1/64")]
    [InlineData("10.0.0.100", true, true, false, "10.0.0.1/24 10.0.0.100/24")]
    [InlineData("10.0.0.100", true, true, false, "10.0.0.100/32 10.0.0.1/24")]
    [InlineData("10.9.0.100", true, true, false, "10.0.0.1/24 10.9.0.100/24")]
    [InlineData("10.9.0.100", true, false, false, "10.9.0.100/24")]
    [InlineData("fd00::100", true, true, false, "10.0.0.1/24 fd00::100/64")]
    public void UnmarkedAddress_IsTheHostsOwn_UnlessKeepalivedOrHeartbeatCanHaveAddedIt(
        string address, bool isPlaced, bool carriesHeartbeats, bool isOwn, string addresses)
    {
        var vip = Vip(address) with { Interface = isPlaced ? "eth0" : null, PrefixLength = isPlaced ? 24 : null };
        var present = addresses.Split(' ').Select(static text => text.Split('/'))
            .Select(static parts => new InterfaceAddress(2, IPAddress.Parse(parts[0]), byte.Parse(parts[1], null), ""))
            .ToList();
        var found = present.Single(one => one.Address.Equals(vip.Address));

        Assert.Equal(isOwn, HostConditions.IsHostsOwn(vip, found, Link, present, carriesHeartbeats));
        Assert.False(HostConditions.IsHostsOwn(vip, found with { IsMarked = true }, Link, present, carriesHeartbeats));
    }

    [Fact]
    public void HeartbeatInterface_LacksWhatTheStateShows()
    {
        var own = new InterfaceAddress(2, IPAddress.Parse("10.0.0.1"), 24, "");
        WaitCondition Of(NetworkInterface link, InterfaceAddress address) => HeartbeatLinks.ConditionOf(
            new UnicastMedium("eth0", "10.0.0.2", 694),
            new() { Links = HostState.Empty.Links.Add(2, link), Addresses = [address] });

        Assert.Equal(WaitCondition.None, Of(Link, own));
        Assert.Equal(WaitMessages.WaitForInterface("eth0"), Of(Link with { Name = "ens3" }, own));
        Assert.Equal(WaitMessages.WaitForPortRelease("eth0"), Of(Link with { IsPort = true }, own));
        Assert.Equal(WaitMessages.WaitForHostAddress("eth0"), Of(Link, own with { IsMarked = true }));
        Assert.Equal(WaitMessages.WaitForHostAddress("eth0"), Of(Link, own with { Address = IPAddress.IPv6Loopback }));
    }

    private static VirtualIpSettings Vip(string address) => new() { Address = IPAddress.Parse(address) };

    private static Node Draw(Random random)
    {
        IEnumerable<T> Some<T>(IEnumerable<T> all) => [.. all.Where(_ => random.Next(2) == 0)];
        var addresses = Enumerable.Range(1, 6).Select(static number => $"10.0.0.{number}").ToList();
        string[] settings = ["a", "b", "c", "d"];
        return new(new()
        {
            Addresses =
                [.. Some(addresses).Select(one => new DesiredAddress(one, Vip(one), random.Next(2) == 0 ? 2 : null))],
            Tables = Some(OwnTables)
                .ToImmutableDictionary(static table => table, _ => random.Next(4) is < 3 and var n ? n : (long?)null),
            Settings = Some(settings).ToImmutableDictionary(static one => one, _ => random.Next(1, 3)),
            Borrowed = [.. Some(settings)],
        }, new()
        {
            Addresses = [.. Some(addresses).Select(one => new InterfaceAddress(
                random.Next(2, 4), IPAddress.Parse(one), 24, "") { IsMarked = random.Next(2) == 0 })],
            Tables = Some(OwnTables.Concat(OtherTables))
                .ToImmutableDictionary(static table => table, _ => (long)random.Next(3)),
            Settings = settings.ToImmutableDictionary(static one => one, _ => random.Next(3)),
        });
    }

    // What the kernel and the agent's records do on each operation.
    private static List<Func<Node, Node>> Steps(Node now)
    {
        const long Fresh = 9;
        var plan = HostPlan.Of(now.Desired, now.Host);
        List<Func<Node, Node>> steps = [];
        void Add(Func<HostState, HostState> change, Func<DesiredHost, DesiredHost>? record = null) =>
            steps.Add(node => new(record?.Invoke(node.Desired) ?? node.Desired, change(node.Host)));
        foreach (var (_, vip, link) in plan.MissingAddresses)
        {
            var added = new InterfaceAddress(link!.Value, vip.Address, 24, "") { IsMarked = true };
            Add(host => host with { Addresses = host.Addresses.Add(added) });
        }

        foreach (var (_, vip, _) in plan.StrayAddresses)
            Add(host => host with { Addresses = host.Addresses.RemoveAll(one => one.Address.Equals(vip.Address)) });
        foreach (var table in plan.DamagedTables)
        {
            Add(host => host with { Tables = host.Tables!.SetItem(table, Fresh) },
                desired => desired with { Tables = desired.Tables.SetItem(table, Fresh) });
        }

        foreach (var table in plan.StrayTables) Add(host => host with { Tables = host.Tables!.Remove(table) });
        foreach (var (setting, value) in plan.RaisedSettings)
            Add(host => host with { Settings = host.Settings.SetItem(setting, value) });
        foreach (var setting in plan.ReturnedSettings)
        {
            Add(host => host with { Settings = host.Settings.SetItem(setting, 0) },
                desired => desired with { Borrowed = desired.Borrowed.Remove(setting) });
        }

        return steps;
    }

    private static List<string> OthersOf(Node node) => Describe(node.Host with
    {
        Addresses = node.Host.Addresses.RemoveAll(static found => found.IsMarked),
        Tables = node.Host.Tables!.RemoveRange(OwnTables), Settings = [],
    });

    private static List<string> Describe(HostState host) =>
    [
        .. host.Addresses.Select(static one => $"{one}").Concat(host.Tables!.Select(static one => $"{one}"))
            .Concat(host.Settings.Select(static one => $"{one}")).Order(StringComparer.Ordinal),
    ];

    private sealed record Node(DesiredHost Desired, HostState Host);
}
