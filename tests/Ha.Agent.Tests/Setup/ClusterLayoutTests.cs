using System.Net;
using System.Text;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands;
using Ha.Agent.Commands.Setup;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Setup;
using Ha.Core.Model;
using Ha.Core.Policy.Model;

namespace Ha.Agent.Tests.Setup;

/// <summary>The cluster configuration that each command line of <c>setup</c> gives.</summary>
public sealed class ClusterLayoutTests : IDisposable
{
    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("", null, "vip: vip")]
    [InlineData("haproxy", null, "haproxy-clone: haproxy | vip: vip")]
    [InlineData("haproxy.service", true, "haproxy-clone: haproxy | vip: vip")]
    [InlineData("haproxy", false, "haproxy-group: vip haproxy")]
    [InlineData("db app.service", null, "db-group: vip db app")]
    [InlineData("dns", true, "dns-clone: dns | vip: vip")]
    [InlineData("db app", true, "db-clone: db app | vip: vip")]
    [InlineData("db haproxy", false, "haproxy-clone: haproxy | db-group: vip db")]
    [InlineData("haproxy dns", true, "haproxy-clone: haproxy | dns-clone: dns | vip: vip")]
    public void Services_AreClonedOrMoveWithTheVirtualIp(string services, bool? onAllNodes, string expected)
    {
        var (document, active) = Build(new SetupRequest
        {
            Services = [.. services.Split(' ', StringSplitOptions.RemoveEmptyEntries)], OnAllNodes = onAllNodes,
        });

        Assert.Equal(expected, string.Join(" | ", active.Groups.Select(static group =>
            $"{group.Id}: {string.Join(' ', group.Resources.Select(static resource => resource.Id))}")));
        var clones = document.Clones.Select(static clone => clone.Id).ToList();
        Assert.Equal(clones, document.Colocations.Select(static colocation => colocation.With));
        Assert.Equal(clones, document.Orders.Where(static order => order.Kind == OrderKind.Optional)
            .Select(static order => order.First));
        Assert.Equal("s1", active.Groups[^1].PreferredNode);
    }

    [Fact]
    public void BgpNeighbors_PutTheAddressesOnLoopback_WithoutEarlyTakeover()
    {
        var (document, active) = Build(new SetupRequest
        {
            Addresses = ["203.0.113.10/32", "2001:DB8:ffff::10"], BgpAs = 65010, BgpNeighborAs = 65000,
            BgpNeighbors = ["S1=10.1.0.1", "s2=10.1.0.1", "2001:db8:0::1"],
        });

        Assert.Equal([new("203.0.113.10", 32, "lo", null, null), new("2001:db8:ffff::10", 128, "lo", null, null)],
            active.Groups.Single().Resources.Select(static resource => resource.Vip!));
        Assert.Equal(["10.1.0.1 s1,s2", "2001:db8::1 "],
            document.Bgp!.Neighbors.Select(static one => $"{one.Address} {string.Join(',', one.Nodes)}"));
        Assert.True(document.Options is { EarlyTakeover: null, StallTolerance: null });
    }

    [Theory]
    [InlineData("203.0.113.10/24", "10.1.0.1")]
    [InlineData("203.0.113.10/32", "router")]
    [InlineData("203.0.113.10/32", "s1=10.1.0.1")]
    [InlineData("203.0.113.10/32", "s9=10.1.0.1")]
    [InlineData("2001:db8:ffff::10/128", "10.1.0.1")]
    public void AddressThatANodeCouldNotAnnounce_IsRejected(string address, string neighbor)
    {
        SetupRequest request = new() { Addresses = [address], BgpNeighbors = [neighbor], BgpAs = 1, BgpNeighborAs = 2 };
        var layout = new RequestedLayout(new(folder.Path, folder.Path, folder.Path, "s1"), TextWriter.Null);

        Assert.Throws<SetupException>(() => BgpSetup.Verify(layout.Of(request).NewDocument("s1", 2), ["s1", "s2"]));
    }

    [Fact]
    public void CloudSettings_AddACloudAddressAfterTheServices_AsEditorsSaveThem()
    {
        File.WriteAllText(folder.File("cloud.conf"), "\uFEFF# Ours\r\ndriver = script\r\n\r\npath=/a\r\ntoken=b=c");

        var (document, active) =
            Build(new() { Addresses = ["203.0.113.10"], Services = ["db"], CloudFile = folder.File("cloud.conf") });

        Assert.Equal(["vip", "db", "cloud-ip"], active.Groups.Single().Resources.Select(static one => one.Id));
        Assert.Equal(["203.0.113.10", "script", "/a", "b=c"], document.Resources[^1].Parameters.Values);
    }

    [Theory]
    [InlineData("driver=script\npath /a")]
    [InlineData("driver=script\npath=/a\naddress=203.0.113.10")]
    public void CloudSettingsWithAStrayLine_AreRejected(string text)
    {
        File.WriteAllText(folder.File("cloud.conf"), text);

        Assert.Throws<SetupException>(() => CloudSetup.Read(folder.File("cloud.conf")));
    }

    [Fact]
    public void SeveralAddresses_MoveTogether_AndKeepTheirParameters()
    {
        var (_, active) = Build(new SetupRequest { Addresses = ["192.0.2.100/24/lo/192.0.2.255", "2001:DB8::1/64"] });

        var group = Assert.Single(active.Groups);
        Assert.Equal("vips", group.Id);
        Assert.Equal(["vip", "vip-2"], group.Resources.Select(static resource => resource.Id));
        Assert.Equal(new VirtualIp("192.0.2.100", 24, "lo", null, "192.0.2.255"), group.Resources[0].Vip);
        Assert.Equal(new VirtualIp("2001:db8::1", 64, null, null, null), group.Resources[1].Vip);
    }

    [Theory]
    [InlineData(true, "127.0.0.1", null, "vip")]
    [InlineData(false, "192.0.2.100", CheckPlace.Active, "web-group")]
    public void HealthCheck_ConnectsWhereTheServiceRuns(bool allNodes, string address, CheckPlace? where, string group)
    {
        var request = new SetupRequest { Services = ["web"], OnAllNodes = allNodes, CheckPort = 8080 };

        var check = Assert.Single(Build(request).Document.Checks, static check => check.Type == CheckKind.Tcp);

        Assert.Equal((address, "8080", where, group),
            (check.Parameters["address"], check.Parameters["port"], check.Where, check.Effect!.Group));
        Assert.Equal(CheckKind.Service, Assert.Single(Build(request with { CheckPort = 0 }).Document.Checks).Type);
    }

    [Theory]
    [InlineData("haproxy", null, "vip")]
    [InlineData("haproxy", false, "haproxy-group")]
    [InlineData("dns", true, "vip")]
    [InlineData("db", null, "db-group")]
    public void EveryService_GetsAServiceCheckOfTheGroupThatMoves(string service, bool? onAllNodes, string group)
    {
        var (_, active) = Build(new SetupRequest { Services = [service], OnAllNodes = onAllNodes, CheckPort = 0 });

        var check = Assert.Single(active.Checks);
        Assert.Equal((CheckKind.Service, group), (check.Kind, check.Group));
    }

    [Fact]
    public void VirtualIpWithoutAService_GetsNoCheck() => Assert.Empty(Build(new SetupRequest()).Document.Checks);

    [Theory]
    [InlineData("0.0.0.0:443 [::]:80 127.0.0.1:25", 80)]
    [InlineData("127.0.0.1:5432 0.0.0.0:40000", null)]
    public void DetectedPort_IsTheLowestFixedOneOnAllAddresses(string listeners, int? expected) =>
        Assert.Equal(expected, ServicePort.Choose(listeners.Split(' ').Select(IPEndPoint.Parse)));

    [Theory]
    [InlineData("global\n  daemon\n# frontend www\n", false, false)]
    [InlineData("frontend www\n  bind *:80\n", true, false)]
    [InlineData("listen www\n  bind 192.0.2.100:80 transparent\n", true, false)]
    [InlineData("frontend www\n  bind :81,192.0.2.100:80\n", true, true)]
    public void HaproxyConfiguration_ShowsFrontendsAndBindsToTheVirtualIp(string text, bool hasFrontend, bool binds)
    {
        var file = Path.Combine(folder.Path, "haproxy.cfg");
        File.WriteAllText(file, text);
        var haproxy = new HaproxySetup(file, []);
        var nonLocalBind = File.ReadAllText("/proc/sys/net/ipv4/ip_nonlocal_bind") == "1\n";

        Assert.Equal(hasFrontend, haproxy.HasFrontend);
        Assert.Equal(binds && !nonLocalBind, haproxy.FindExclusiveBind([IPAddress.Parse("192.0.2.100")]) is not null);
    }

    [Theory]
    [InlineData("--all-nodes --one-node")]
    [InlineData("--dry-run")]
    [InlineData("--keep-files")]
    [InlineData("--convert --service haproxy")]
    [InlineData("--print --invite")]
    [InlineData("--check-port 65536")]
    [InlineData("--check-port http")]
    [InlineData("--bgp-neighbor 10.1.0.1 --bgp-as 1")]
    [InlineData("--bgp-as 1 --bgp-neighbor-as 2")]
    public void ContradictoryOptions_AreUsageErrors(string options) =>
        Assert.NotEmpty(CommandLine.Tree().Parse(["setup", .. options.Split(' ')]).Errors);

    private (ConfigurationDocument Document, ActiveConfiguration Active) Build(SetupRequest request)
    {
        request = request with
        {
            Addresses = request.Addresses.IsEmpty ? ["192.0.2.100/24"] : request.Addresses, Print = true,
        };
        var paths = new AgentPaths(folder.Path, folder.Path, folder.Path, "s1");
        var layout = new RequestedLayout(paths, TextWriter.Null).Of(request);
        var text = ConfigurationText.Write(layout.NewDocument("s1", 2));
        var reading = ConfigurationReader.Read(
            text, new ClusterFacts(["s1", "s2"], SetupTimers.Deadtime, TimeSpan.FromMilliseconds(500)));
        Assert.True(reading.Findings.IsEmpty, string.Join('\n', reading.Findings) + Encoding.UTF8.GetString(text));
        return (reading.Document!, reading.Active!);
    }
}
