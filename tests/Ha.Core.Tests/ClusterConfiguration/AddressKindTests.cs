using Ha.Core.Model;

namespace Ha.Core.Tests.ClusterConfiguration;

public sealed class AddressKindTests
{
    private const string Bgp = """, "bgp": { "localAs": 1, "neighbors": [ { "address": "10.1.0.1", "as": 2 } ] }""";

    [Theory]
    [InlineData("eth0", "203.0.113.10", Bgp, AddressKind.Link)]
    [InlineData("lo", "203.0.113.11", Bgp, AddressKind.Bgp)]
    [InlineData("lo", "203.0.113.10", "", AddressKind.Cloud)]
    [InlineData("lo", "203.0.113.11", "", AddressKind.External)]
    public void VirtualIp_CompilesToOneKind(string link, string cloudAddress, string bgp, AddressKind kind) =>
        Assert.Equal(kind, Documents.Read($$"""
            { "resources": [
              { "id": "vip", "type": "builtin:vip",
                "parameters": { "address": "203.0.113.10", "prefix": "32", "interface": "{{link}}" } },
              { "id": "cloud", "type": "builtin:cloud-ip",
                "parameters": { "address": "{{cloudAddress}}", "driver": "script", "path": "/bin/move" } }
            ] {{bgp}} }
            """).Active!.Find("vip")!.AddressKind);
}
