using System.Text;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands.Setup;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.State;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Documents;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Setup;

/// <summary>The configuration that <c>setup --convert</c> makes of a cluster with haresources.</summary>
public sealed class HaproxyConversionTests
{
    private static readonly TimeSpan Deadtime = TimeSpan.FromSeconds(3);

    [Theory]
    [InlineData("s2 192.0.2.100/24/lo:0 systemd::haproxy", "off", "vip")]
    [InlineData("s2 192.0.2.100 192.0.2.101/24 systemd::haproxy.service", "on", "vips")]
    public void ConvertedCluster_KeepsAddressesAndPreference_AndHasNoWarning(string line, string failback, string id)
    {
        var files = Files(line, failback);
        var before = files.Import();

        var converted = HaproxyConversion.Convert(before, Deadtime);

        var active = ConfigurationFiles
            .ReadDocument("cluster.json", ConfigurationText.Write(converted), files, out var findings).Active!;
        Assert.Empty(findings);
        Assert.Equal("haproxy.service", active.GroupNamed("haproxy-clone")!.FindWarmHaproxy()!.HaproxyUnit);
        var moving = active.GroupNamed(id)!;
        Assert.Equal("s2", moving.PreferredNode);
        Assert.Equal(files.Groups[0].Resources.SkipLast(1).Select(static resource => resource.Vip),
            moving.Resources.Select(static resource => resource.Vip));
        Assert.Equal(before.Options, converted.Options);
        Assert.Equal((false, true), (HaproxyConversion.IsConverted(before), HaproxyConversion.IsConverted(converted)));
    }

    [Theory]
    [InlineData(0.02, "1")]
    [InlineData(2.9, "1")]
    [InlineData(3, "2")]
    [InlineData(30, "3")]
    public void Lease_IsTheLongestThatTheDeadtimeAllows(double deadtime, string lease)
    {
        var converted = HaproxyConversion.Convert(
            Files("s1 192.0.2.100 systemd::haproxy").Import(), TimeSpan.FromSeconds(deadtime));

        Assert.Equal(lease, converted.Resources.Single(static resource => resource.Id == "vip").Parameters["lease"]);
    }

    [Fact]
    public void HealthCheckOfTheGroup_DecidesWhereTheVirtualIpRuns()
    {
        var check = new ConfiguredCheck { Id = "up", Type = CheckKind.Ping, Effect = new() { Group = "192.0.2.100" } };
        var before = Files("s1 192.0.2.100 systemd::haproxy").Import() with { Checks = [check] };

        Assert.Equal([("up", "vip"), ("service", "vip")],
            HaproxyConversion.Convert(before, Deadtime).Checks.Select(static kept => (kept.Id, kept.Effect!.Group!)));
    }

    [Theory]
    [InlineData(CheckKind.Ping, "service-2")]
    [InlineData(CheckKind.Service, "service")]
    public void ConvertedCluster_HasOneServiceCheck_WithAnUnusedId(CheckKind existing, string id)
    {
        var before = Files("s1 192.0.2.100 systemd::haproxy").Import() with
        {
            Checks = [new ConfiguredCheck { Id = "service", Type = existing }],
        };

        var checks = HaproxyConversion.Convert(before, Deadtime).Checks;

        Assert.Equal(id, Assert.Single(checks, static check => check.Type == CheckKind.Service).Id);
    }

    [Theory]
    [InlineData("s1 192.0.2.100")]
    [InlineData("s1 systemd::haproxy")]
    [InlineData("s1 192.0.2.100 haproxy")]
    [InlineData("s1 192.0.2.100 systemd::haproxy systemd::nginx")]
    [InlineData("s1 192.0.2.100 systemd::haproxy\ns2 192.0.2.101")]
    public void OtherClusters_AreRejected(string haResources) =>
        Assert.Throws<SetupException>(() => HaproxyConversion.Convert(Files(haResources).Import(), Deadtime));

    private static BootstrapConfiguration Files(string haResources, string failback = "off") =>
        BootstrapConfiguration.Parse(
            ConfigurationFile.Of("ha.cf",
                Encoding.ASCII.GetBytes($"node s1 s2\nucast lo 192.0.2.3\nauto_failback {failback}\n"), 0),
            ConfigurationFile.Of("authkeys", Encoding.ASCII.GetBytes(ClusterTexts.AuthKeys()), 0b110_000_000),
            ConfigurationFile.Of("haresources", Encoding.ASCII.GetBytes(haResources + "\n"), 0),
            "s1", HostFactsReader.Read("/nonexistent"), out _)!;
}
