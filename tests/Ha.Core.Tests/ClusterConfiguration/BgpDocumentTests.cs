using Ha.Core.Catalog;
using Ha.Core.Configuration.Routing;
using Ha.Core.Configuration.Versions;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Core.Tests.ClusterConfiguration;

public sealed class BgpDocumentTests
{
    private const string Shared = """{ "address": "10.1.0.1", "as": 65000 }""";

    [Fact]
    public void EachNode_HasItsOwnNeighbors_AndTheAddressesOnLoopback()
    {
        var reading = Documents.Read(With($$"""{{Shared}}, { "address": "10.2.0.1", "as": 1, "nodes": ["s2"] }"""));
        var (s1, s2) = (NodeRouting.Of(reading.Active!, "s1")!, NodeRouting.Of(reading.Active!, "s2")!);

        Assert.Empty(reading.Findings);
        Assert.Equal((1, 2), (s1.Neighbors.Length, s2.Neighbors.Length));
        Assert.Equal("203.0.113.10", Assert.Single(s1.Addresses));
    }

    [Theory]
    [InlineData("""{ "address": "router", "as": 1 }""", "/0/address")]
    [InlineData("""{ "address": "10.1.0.1; }", "as": 1 }""", "/0/address")]
    [InlineData("""{ "address": "fe80::1", "as": 1 }""", "/0/address")]
    [InlineData("""{ "address": "10.1.0.1", "as": 0 }""", "/0/as")]
    [InlineData("""{ "address": "10.1.0.1", "as": 1, "password": "a\";b" }""", "/0/password")]
    [InlineData(Shared + "," + Shared, "/1/address")]
    public void InvalidNeighbor_IsReported(string neighbors, string pointer) =>
        Documents.AssertError(With(neighbors), "/bgp/neighbors" + pointer);

    [Fact]
    public void RoutedSubnet_IsRejected() =>
        Documents.AssertError(With(Shared, prefix: 24), "/resources/0/parameters");

    [Theory]
    [InlineData("""{ "address": "2001:db8::1", "as": 1 }""")]
    [InlineData("""{ "address": "10.1.0.1", "as": 1, "nodes": ["s1"] }""")]
    [InlineData("""{ "address": "10.1.0.1", "as": 1, "nodes": ["s1", "s2", "s3"] }""")]
    public void NodeWithoutNeighbor_OrUnknownNode_IsOnlyAWarning(string neighbor) =>
        Assert.Equal(FindingSeverity.Warning, Documents.Read(With(neighbor)).Findings.Max(static one => one.Severity));

    [Fact]
    public void RoutedAddress_IsNotTakenOverEarly_AndKeepsItsLease()
    {
        var active = Documents.Read(With(Shared)).Active!;

        Assert.Contains(("routed", EarlyObstacle.NoDrain), active.EarlyTakeover.Groups);
        Assert.Equal(StallObstacle.RoutedAddress, active.StallTolerance.Obstacle);
    }

    [Fact]
    public void Password_AppearsInNeitherDifferencesNorAdvice()
    {
        var secret = With("""{ "address": "10.1.0.1", "as": 65000, "password": "canary" }""");
        var routing = NodeRouting.Of(Documents.Read(secret).Active!, "s1")!;

        var shown = string.Concat(ConfigurationDiff.Between(Documents.Good(With(Shared)), Documents.Good(secret)))
            + FrrText.Advice(routing, "10.1.0.2", []) + BirdText.AdviceForExistingSessions(routing);

        Assert.DoesNotContain("canary", shown, StringComparison.Ordinal);
    }

    private static string With(string neighbors, int prefix = 32) => $$"""
        {
          "options": { "earlyTakeover": "300ms", "stallTolerance": "10s" },
          "resources": [
            {
              "id": "routed", "type": "builtin:vip",
              "parameters": { "address": "203.0.113.10", "prefix": "{{prefix}}", "interface": "lo" }
            },
            { "id": "local", "type": "builtin:vip", "parameters": { "address": "192.168.1.100" } }
          ],
          "bgp": { "localAs": 65010, "neighbors": [ {{neighbors}} ] }
        }
        """;
}
