using System.Collections.Immutable;
using System.Net;
using Ha.Agent.Addresses.Vips;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Resources;

public sealed class VirtualIpSettingsTests
{
    [Fact]
    public void AddressOfHaresources_HasTheUsualLease()
    {
        var settings = VirtualIpSettings.Read(
            Resource([]) with { Vip = new VirtualIp("192.168.1.100", 24, "eth0", "eth0:0", "192.168.1.255") }, out _)!;

        Assert.Equal(IPAddress.Parse("192.168.1.100"), settings.Address);
        Assert.Equal((24, "eth0", "eth0:0"), (settings.PrefixLength, settings.Interface, settings.Label));
        Assert.Equal(IPAddress.Parse("192.168.1.255"), settings.Broadcast);
        Assert.Equal(3u, settings.LeaseSeconds);
        Assert.Equal(TimeSpan.FromSeconds(60), settings.AnnounceRefresh);
    }

    [Fact]
    public void ParametersOfIPaddr2_AreUnderstood()
    {
        var settings = VirtualIpSettings.Read(
            Resource([("ip", "10.0.0.1"), ("cidr_netmask", "255.255.240.0"), ("nic", "bond0"), ("lease", "10s"),
                ("arp_interval", "50ms"), ("carrier_debounce", "0")]), out _)!;

        Assert.Equal(IPAddress.Parse("10.0.0.1"), settings.Address);
        Assert.Equal((20, "bond0"), (settings.PrefixLength, settings.Interface));
        Assert.Equal(10u, settings.LeaseSeconds);
        Assert.Equal(TimeSpan.FromMilliseconds(50), settings.AnnounceInterval);
        Assert.Equal(TimeSpan.Zero, settings.CarrierDebounce);
    }

    [Theory]
    [InlineData("address", "10.0.0.300", "'10.0.0.300' is not an IP address")]
    [InlineData("prefix", "33", "prefix 33 must be between 1 and 32")]
    [InlineData("cidr_netmask", "255.0.255.0", "netmask")]
    [InlineData("lease", "-1", "lease '-1' must be an integer between 0 and 3600")]
    [InlineData("lease", "1.5", "lease '1.5' must be an integer")]
    [InlineData("arp_count", "0", "arp_count '0' must be an integer between 1 and 60")]
    [InlineData("clusterip_hash", "x", "no parameter 'clusterip_hash'; valid parameters: address, arp_count,")]
    public void WhatMakesNoSense_IsReported(string name, string value, string text)
    {
        var parameters = Resource([("address", "10.0.0.1")]).Parameters.SetItem(name, value);

        Assert.Null(VirtualIpSettings.Read(Resource([]) with { Parameters = parameters }, out var problem));
        Assert.Contains(text, problem, StringComparison.Ordinal);
    }

    [Fact]
    public void WithoutAddress_ItIsRefused()
    {
        Assert.Null(VirtualIpSettings.Read(Resource([]), out var problem));
        Assert.Contains("'address' is required", problem, StringComparison.Ordinal);
    }

    internal static ResourceDefinition Resource((string Name, string Value)[] parameters) => new()
    {
        Id = "vip",
        Class = "builtin",
        Type = "vip",
        Parameters = parameters.ToImmutableSortedDictionary(one => one.Name, one => one.Value, StringComparer.Ordinal),
    };
}
