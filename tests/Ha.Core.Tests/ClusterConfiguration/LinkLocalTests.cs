namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>A link-local address is unique on its link only; every other address is unique in the cluster.</summary>
public sealed class LinkLocalTests
{
    [Theory]
    [InlineData("fe80::1", "eth0", "eth1", true)]
    [InlineData("fe80::1", "eth0", "eth0", false)]
    [InlineData("fe80::1", "eth0", null, false)]
    [InlineData("fe80::1", null, "eth0", false)]
    [InlineData("fd00::1", "eth0", "eth1", false)]
    public void SameAddressTwice_IsValidOnlyIfLinkLocalOnDifferentInterfaces(
        string address, string? first, string? second, bool isValid)
    {
        var reading = Documents.Read($$"""{ "resources": [ {{Vip("a", first)}}, {{Vip("b", second)}} ] }""");

        Assert.Equal(isValid, reading.Document is not null);

        string Vip(string id, string? link) => $$"""
            { "id": "{{id}}", "type": "builtin:vip", "parameters": { "address": "{{address}}"{{(link is null ? ""
                : $", \"interface\": \"{link}\"")}} } }
            """;
    }
}
