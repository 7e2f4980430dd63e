using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Json.Schema;

namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>The published schema, the reader and the records say the same.</summary>
public class SchemaTests
{
    internal const string Services = """
        {
          "resources": [
            { "id": "vip", "type": "builtin:vip", "parameters": { "address": "192.168.1.100" } },
            { "id": "proxy", "type": "builtin:haproxy", "safeWithoutFencing": false }
          ],
          "groups": [ { "id": "web", "members": [ "vip", "proxy" ] } ],
          "bgp": {
            "localAs": 4200000000, "bfd": true, "bfdInterval": "50ms", "holdTime": "30s",
            "neighbors": [ { "address": "10.1.0.1", "as": 65000, "nodes": [ "s1" ], "multihop": 2, "password": "a" } ]
          },
          "fencing": {
            "witness": {
              "address": "w1:8694", "lease": "3s",
              "sharedKey": "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"
            }
          },
          "accessLists": [ { "id": "staff", "access": { "allow": [ "10.0.0.0/8" ] } } ],
          "services": [
            {
              "id": "shop", "mode": "http", "haproxy": "proxy", "listen": [ "192.168.1.100:443" ],
              "hosts": [ "shop.test" ], "paths": [ "/shop" ], "certificates": [ "shop" ], "redirectToHttps": true,
              "servers": [
                { "address": "10.0.0.1:443", "weight": 2, "backup": false, "tls": "verified", "tlsName": "a.test" }
              ],
              "balance": "uri", "persistence": "cookie", "acceptProxy": false, "sendProxy": "v2",
              "check": { "type": "http", "path": "/up", "host": "a.test", "status": "200", "port": 81 },
              "timeouts": { "connect": "1s", "client": "2s", "server": "3s", "tunnel": "4s" },
              "requestHeaders": [ { "name": "A", "value": "b" } ], "responseHeaders": [ { "name": "Server" } ],
              "allow": [ "10.0.0.0/8" ], "deny": [ "10.0.0.9" ], "rateLimit": { "limit": 9, "period": "1min" },
              "maintenance": false, "notFound": false, "plainHttp": false, "maintenancePage": "<p>Back soon</p>",
              "frontendLines": [ "maxconn 99" ], "backendLines": [ "retries 2" ],
              "stripPath": true, "addPath": "/app", "serverProtocol": "http2", "hsts": "host", "requestLog": "full",
              "clientAuthorities": "-----BEGIN CERTIFICATE-----",
              "trustedProxies": { "networks": [ "10.1.0.0/16" ], "header": "X-Real-IP" },
              "basicAuth": {
                "users": [ { "name": "anna", "passwordHash": "$5$salt$0123456789012345678901234567890123456789012" } ]
              }
            },
            {
              "id": "wiki", "listen": [ "192.168.1.100:82" ], "servers": [ { "address": "10.0.0.3:80" } ],
              "forwardAuth": { "url": "http://10.0.0.4:9091", "provider": "authelia", "identityHeaders": [ "X-Id" ] },
              "satisfy": "all", "allowPreflight": true, "restorePath": false, "forwardHeaders": false,
              "protocol": "tcp", "mirror": false, "preserveClientAddress": false,
              "serverAuthorities": "-----BEGIN CERTIFICATE-----", "compression": true,
              "errorPages": [ { "status": 404, "html": "<p>Gone</p>" } ],
              "pathRules": [
                { "path": "/a", "public": true, "access": { "accessList": "staff" } },
                { "path": "/b", "redirectTo": "/a", "redirectExact": true },
                { "path": "/c", "servers": [ { "address": "10.0.0.5:80" } ], "checkPath": "/up" },
                { "path": "/d", "servers": [ { "address": "10.0.0.5:80" } ], "stripPath": true, "addPath": "/e" }
              ]
            },
            { "id": "old", "listen": [ "192.168.1.100:81" ], "redirectTo": "https://shop.test", "redirectStatus": 301 },
            {
              "id": "db", "mode": "tcp", "listen": [ "192.168.1.100:5432" ],
              "servers": [ { "address": "10.0.0.2:5432" } ], "check": { "type": "postgresql", "user": "check" },
              "balance": "first", "writes": "primary", "checkPassword": "secret"
            }
          ]
        }
        """;

    private const string FromKeepalived = """
        {
          "resources": [ { "id": "vip", "type": "builtin:vip", "parameters": { "address": "192.168.1.100" } } ],
          "groups": [ { "id": "web", "members": [ "vip" ], "meta": { "failbackDelay": "1min" } } ],
          "locations": [ { "id": "late", "resource": "web", "node": "s1", "score": 1, "failbackDelay": "5s" } ],
          "roleHooks": [ { "id": "notify", "group": "web", "command": "/bin/true", "syncGroup": true } ],
          "virtualServers": [
            {
              "id": "dns", "firewallMark": 7, "protocol": "udp", "scheduler": "rr", "forwarding": "direct",
              "onePacket": true, "quiesce": true, "quorum": 1, "servers": [ { "address": "10.0.0.1", "port": 53 } ],
              "hooks": [ { "on": "down", "command": "/bin/true" } ]
            }
          ],
          "vrrp": {
            "enabled": false,
            "instances": [
              {
                "id": "a", "node": "s1", "group": "web", "interface": "eth0", "routerId": 51, "version": 2,
                "priority": 100, "interval": "1s", "addresses": [ "192.168.1.100" ], "preempt": true,
                "preemptDelay": "5s", "password": "1111", "source": "192.168.1.202", "unicastPeer": "192.168.1.203",
                "multicastGroup": "224.0.0.19", "checksum": "messageOnly"
              }
            ]
          }
        }
        """;

    private static readonly JsonElement Schema = JsonSerializer.Deserialize<JsonElement>(ConfigurationSchema.Write());

    [Fact]
    public void EveryMemberOfTheRecords_IsInTheSchema_AndTheOtherWayRound()
    {
        var compared = new HashSet<Type>();
        Compare(ConfigurationText.TypeInfo, Schema, compared);
        Assert.Equal(50, compared.Count);
    }

    [Fact]
    public void FullDocument_IsGoodForBoth_AndUsesEveryMember()
    {
        foreach (var document in (string[])[Documents.Full, Services, FromKeepalived])
        {
            using var json = JsonDocument.Parse(document);
            Assert.NotNull(Documents.Good(document));
            Assert.True(Validator().Evaluate(json.RootElement).IsValid);
        }

        var both = Documents.Full + Services + FromKeepalived;
        var unused = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var definition in Schema.GetProperty("$defs").EnumerateObject())
        {
            foreach (var member in definition.Value.GetProperty("properties").EnumerateObject())
                if (!both.Contains($"\"{member.Name}\"", StringComparison.Ordinal)) unused.Add(member.Name);
        }

        Assert.Equal(["minutes", "monthDays", "months", "seconds", "weekYears", "weeks", "yearDays"], unused);
    }

    [Fact]
    public void ExamplesOfTheDocumentation_AreGoodForBoth()
    {
        var text = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/reference/cluster-configuration.md"));
        var examples = text.Split("```json\n").Skip(1).Select(part => part.Split("\n```")[0]).ToList();

        Assert.Equal(2, examples.Count);
        foreach (var example in examples)
        {
            Assert.Empty(Documents.Read(example).Findings);
            using var json = JsonDocument.Parse(example);
            Assert.True(Validator().Evaluate(json.RootElement).IsValid);
        }
    }

    /// <summary>Each value of the full document replaced by each of these: what the schema refuses the reader refuses;
    /// what it takes the reader finds no fault in, but bounds of times and what members mean together.</summary>
    [Theory]
    [InlineData("null")]
    [InlineData("7")]
    [InlineData("-2000000")]
    [InlineData("1.5")]
    [InlineData("true")]
    [InlineData("\"\"")]
    [InlineData("\"white space\"")]
    [InlineData("\"10s\"")]
    [InlineData("\"-INFINITY\"")]
    [InlineData("\"2026-01-01T00:00:00Z\"")]
    [InlineData("[]")]
    [InlineData("[\"a\"]")]
    [InlineData("{}")]
    [InlineData("{\"unknown\":1}")]
    [Trait(Category.Name, Category.Ci)]
    public void OneValueReplaced_SchemaAndReaderAgree(string replacement)
    {
        var validator = Validator();
        var count = 0;
        foreach (var path in Paths(JsonNode.Parse(Documents.Full)!, []))
        {
            var changed = JsonNode.Parse(Documents.Full)!;
            var parent = path.SkipLast(1).Aggregate(changed, (node, step) => Step(node, step));
            if (path[^1] is int index) parent[index] = JsonNode.Parse(replacement);
            else parent[(string)path[^1]] = JsonNode.Parse(replacement);

            using var json = JsonDocument.Parse(changed.ToJsonString());
            var findings = new DocumentFindings();
            new StructureCheck(findings).Check("", json.RootElement, DocumentShapes.Document);
            var refused = findings.ToImmutable().Any(
                finding => !finding.Advice.Contains("duration from", StringComparison.Ordinal));
            Assert.True(validator.Evaluate(json.RootElement).IsValid == !refused,
                $"{string.Join('/', path)}: the schema disagrees with the reader: "
                    + string.Join("; ", findings.ToImmutable()));
            count++;
        }

        Assert.InRange(count, 200, 1000);
    }

    [Fact]
    public void Schema_IsValidJsonSchema() => Assert.True(MetaSchemas.Draft202012.Evaluate(Schema).IsValid);

    private static JsonSchema Validator() =>
        JsonSchema.FromText(Schema.GetRawText(), new() { SchemaRegistry = new() });

    private static void Compare(JsonTypeInfo type, JsonElement schema, HashSet<Type> compared)
    {
        if (!compared.Add(type.Type)) return;
        var members = schema.GetProperty("properties");
        // Only the cluster writes this section.
        var properties = type.Properties.Where(static property => property.Name != "conflicts").ToList();
        Assert.Equal(properties.Select(property => property.Name).Order(StringComparer.Ordinal),
            members.EnumerateObject().Select(member => member.Name).Order(StringComparer.Ordinal));
        foreach (var property in properties)
        {
            var member = members.GetProperty(property.Name);
            var required = schema.TryGetProperty("required", out var names)
                && names.EnumerateArray().Any(one => one.GetString() == property.Name);
            Assert.True(property.IsRequired == required || type.Type == typeof(ConfigurationVersion),
                $"{type.Type.Name}.{property.Name}");
            if (member.TryGetProperty("items", out var items)) member = items;
            if (!member.TryGetProperty("$ref", out var reference)) continue;
            var inner = type.Options.GetTypeInfo(
                Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType);
            if (inner.Kind == JsonTypeInfoKind.Enumerable) inner = type.Options.GetTypeInfo(inner.ElementType!);
            var name = reference.GetString()!["#/$defs/".Length..];
            Compare(inner, Schema.GetProperty("$defs").GetProperty(name), compared);
        }
    }

    private static IEnumerable<object[]> Paths(JsonNode node, object[] path)
    {
        if (path.Length > 0) yield return path;
        var children = node switch
        {
            JsonObject known => known.Select(member => ((object)member.Key, member.Value)),
            JsonArray list => list.Select((item, index) => ((object)index, item)),
            _ => [],
        };
        foreach (var (step, child) in children)
        {
            foreach (var inner in Paths(child!, [.. path, step])) yield return inner;
        }
    }

    private static JsonNode Step(JsonNode node, object step) => step is int index ? node[index]! : node[(string)step]!;
}
