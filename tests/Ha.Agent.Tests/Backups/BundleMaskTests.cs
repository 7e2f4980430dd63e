using System.Text.Json.Nodes;
using Ha.Agent.Administration.Backups;

namespace Ha.Agent.Tests.Backups;

/// <summary>What a support bundle shows. Every secret in these tests contains <c>canary</c>.</summary>
public sealed class BundleMaskTests
{
    private const string Document = """
        {"resources":[{"id":"db","type":"ocf:heartbeat:mysql","parameters":{"port":"3306","pwd":"canary-one"}}],
         "checks":[{"id":"page","parameters":{"url":"https://user:canary-two@10.0.0.1/?key=canary-three"}}]}
        """;

    private const string HaCf = "deadtime 2 # canary\nstonith_host s1 ipmi 10.0.0.2 admin canary-four\ncanary\n";
    private const string AuthKeys = "auth 2\n#1 sha1 canary-five\n2 sha256 canary-six\n";

    private readonly BundleMask mask = new([JsonNode.Parse(Document)],
        [.. BundleMask.KeysIn(AuthKeys), .. BundleMask.ArgumentsIn(HaCf)], ["s1", "s2"]);

    [Theory]
    [InlineData("s1 logged in with canary-one, canary-two and canary-three", "s1 logged in with")]
    [InlineData("fencing s1 at 10.0.0.2 with canary-four", "s1 at 10.0.0.2")]
    [InlineData("keys canary-five and canary-six", "keys")]
    [InlineData("the token is ha_canary0123456789abcdefghij_-x", "the token is")]
    [InlineData("POST https://hooks.example.test/services/canary failed", "hooks.example.test")]
    [InlineData("/usr/bin/db start exited with 1: bad password canary", "exited with 1")]
    [InlineData("db::root::canary has failed", "has failed")]
    public void LogLine_KeepsItsMessage_WithoutTheSecret(string line, string kept) => Check(mask.Text(line), kept);

    [Fact]
    public void ConfigurationFiles_KeepTheirStructure_WithoutTheSecrets()
    {
        Check(mask.Json(JsonNode.Parse(Document)), "\"port\": \"3306\"");
        Check(mask.Json(JsonNode.Parse("""{"id":"db","output":"canary"}""")), "\"id\": \"db\"");
        Check(BundleMask.HaCf(HaCf), "deadtime 2\nstonith_host");
        Check(BundleMask.HaResources("s1 10.0.0.9 db::root::canary # canary\n"), "s1 10.0.0.9 db::");
        Check(BundleMask.Haproxy("listen stats\n  stats auth admin:canary\n"), "stats auth");
    }

    [Fact]
    public void ServicesFileSetsAndCertificates_KeepTheirState_WithoutTheSecrets()
    {
        Check(mask.Json(JsonNode.Parse("""
            {"services":[{"id":"shop","requestHeaders":[{"name":"X-Key","value":"canary"}],"backendLines":["canary"]}]}
            """)), "X-Key");
        Check(mask.Managed(JsonNode.Parse("""
            {"definition":{"reload":["redis-cli","-a","canary"]},"nodes":[{"problem":"canary"}],
             "files":[{"hash":"canary"}],"rollout":{"errors":[{"line":3,"message":"canary"}]}}
            """)), "redis-cli");
        Check(mask.Managed(JsonNode.Parse("""
            {"state":"failing","problem":"canary","acme":{"email":"canary@a.test","directory":"https://a.test/canary"}}
            """)), "failing");
    }

    [Fact]
    public void WithoutAReadableConfiguration_EveryQuotationIsMasked() =>
        Check(new BundleMask([], [], []).Text("db failed: canary-one"), "db failed");

    private static void Check(string masked, string kept)
    {
        Assert.DoesNotContain("canary", masked, StringComparison.Ordinal);
        Assert.Contains(kept, masked, StringComparison.Ordinal);
    }
}
