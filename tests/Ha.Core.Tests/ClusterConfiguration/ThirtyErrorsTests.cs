using System.Text;
using Ha.Core.Configuration.Reading;
using Ha.Core.Primitives;

namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>One configuration with thirty different errors: each is reported with its location.</summary>
public class ThirtyErrorsTests
{
    private const string Text = """
        {
          "optoins": { },
          "options": { "noQuorumPolicy": "stpo", "batchLimit": -1, "recheckInterval": "15", "symmetricCluster": "yes" },
          "nodes": [ { "name": "s1" }, { "name": "s9" }, { "name": "s1" } ],
          "resources": [
            { "id": "vip", "type": "builtin:vip",
              "parameters": { "address": "192.168.1.300", "prefix": "24" } },
            { "id": "vip2", "type": "builtin:vip",
              "parameters": { "address": "192.168.1.101", "prefix": "33", "nic": "eth0" } },
            { "id": "web server", "type": "systemd:nginx" },
            { "id": "db", "type": "ofc:heartbeat:pgsql" },
            { "id": "db", "type": "systemd:postgresql" },
            { "id": "mail", "type": "lsb:postfix", "parameters": { "config": "/etc/postfix" } },
            { "id": "app", "type": "systemd:app", "meta": { "migrationThreshold": -3 },
              "operations": [
                { "name": "start", "interval": "10s" }, { "name": "monitor", "timeout": 20 },
                { "name": "stop", "onFail": "restart" }
              ] }
          ],
          "groups": [
            { "id": "g1", "members": [ "vip", "app" ] },
            { "id": "g2", "members": [ "app", "ghost" ] },
            { "id": "mail", "members": [ "mail", "vip2", "g1" ] }
          ],
          "clones": [
            { "id": "c1", "resource": "mail" },
            { "id": "c2", "resource": "c1" }
          ],
          "locations": [
            { "id": "l1", "resource": "g1", "node": "s7", "score": 100 },
            { "id": "l2", "resource": "g1", "score": 1000000,
              "rule": { "calendar": { "hours": "8-25" } } }
          ],
          "colocations": [
            { "id": "l1", "resource": "g1", "with": "g1" }
          ],
          "orders": [
            { "id": "o1", "first": "vip2", "then": "db" },
            { "id": "o2", "first": "db", "then": "vip2" }
          ],
          "fencing": {
            "enabled": true,
            "devices": [ { "id": "f1", "agent": "fence_ipmilan", "plugs": { "s1": "1", "s2": "1" } } ],
            "levels": [ { "node": "s1", "index": 1, "devices": [ "f2" ] } ],
            "watchdog": { "timeout": "0s" }
          }
        }
        """;

    // The pointer, a term of the problem, and a term of the fix.
    private static readonly (string Pointer, string Problem, string Advice)[] Expected =
    [
        ("/optoins", "[optoins]", "`\"options\"`"),
        ("/options/noQuorumPolicy", "\"stpo\"", "`\"stop\"`"),
        ("/options/batchLimit", "-1", "1 to 1000"),
        ("/options/recheckInterval", "\"15\"", "`30s`"),
        ("/options/symmetricCluster", "\"yes\"", "`true`"),
        ("/resources/2/id", "\"web server\"", "whitespace"),
        ("/resources/6/meta/migrationThreshold", "-3", "0 to 999999"),
        ("/resources/6/operations/1/timeout", "20", "`\"20s\"` or `\"20ms\"`"),
        ("/locations/1/score", "1000000", "`\"INFINITY\"`"),
        ("/fencing/watchdog/timeout", "\"0s\"", "1s to 1h"),
        ("/nodes/1/name", "s1, s2", "`\"s1\"`"),
        ("/nodes/2/name", "/nodes/0", "merge"),
        ("/resources/0/parameters/address", "[192.168.1.300]", "`\"address\": \"192.168.1.100\""),
        ("/resources/1/parameters/nic", "[nic]", "address, prefix, interface"),
        ("/resources/1/parameters/prefix", "1 to 32", "`\"24\"`"),
        ("/resources/3/type", "[ofc]", "`\"ocf:"),
        ("/resources/4/id", "/resources/3", "unique"),
        ("/resources/5/parameters", "[lsb:postfix]", "remove"),
        ("/resources/6/operations/0/interval", "start", "`\"monitor\"`"),
        ("/resources/6/operations/2/onFail", "failed stop", "`\"fence\"`"),
        ("/groups/1/members/0", "/groups/0/members/1", "one group"),
        ("/groups/1/members/1", "[ghost]", "define"),
        ("/groups/2/members/2", "[g1]", "individually"),
        ("/clones/0/resource", "[vip2]", "virtual IP"),
        ("/clones/1/resource", "[c1]", "resource or group"),
        ("/locations/0/node", "[s7]", "`\"s1\"`"),
        ("/locations/1/rule/calendar/hours", "\"8-25\"", "`\"0-23\"`"),
        ("/colocations/0/id", "/locations/0", "unique"),
        ("/colocations/0", "[g1]", "different"),
        ("/orders/1", "vip2 -> db -> vip2", "remove"),
        ("/fencing/devices/0/plugs/s2", "[1]", "s2"),
        ("/fencing/levels/0/devices/0", "[f2]", "`\"f1\"`"),
    ];

    [Fact]
    public void EveryError_IsReportedWithItsLocationAndFix_AndNothingElse()
    {
        var reading = ConfigurationReader.Read(Encoding.UTF8.GetBytes(Text), Documents.Facts);

        Assert.True(Expected.Length >= 30);
        Assert.Equal(Expected.Select(one => one.Pointer).Order(StringComparer.Ordinal),
            reading.Findings.Where(finding => finding.Severity == FindingSeverity.Error)
                .Select(finding => finding.Pointer).Order(StringComparer.Ordinal));
        foreach (var (pointer, problem, advice) in Expected)
        {
            var finding = Assert.Single(reading.Findings, finding => finding.Pointer == pointer
                && finding.Severity == FindingSeverity.Error);
            Assert.Contains(problem, finding.Problem, StringComparison.Ordinal);
            Assert.Contains(advice, finding.Advice, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void NothingIsAdopted()
    {
        var before = Documents.Adopted();
        var hash = before.Current!.Hash;

        var reading = ConfigurationReader.Read(Encoding.UTF8.GetBytes(Text), Documents.Facts);

        Assert.Null(reading.Document);
        Assert.Null(reading.Active);
        Assert.Equal(hash, before.Current!.Hash);
        Assert.Single(before.Records);
    }
}
