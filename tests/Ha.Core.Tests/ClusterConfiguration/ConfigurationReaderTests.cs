using System.Text;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Policy.Model;
using Ha.Core.Policy.Rules;
using Ha.Core.Primitives;

namespace Ha.Core.Tests.ClusterConfiguration;

public class ConfigurationReaderTests
{
    [Fact]
    public void EmptyDocument_IsAClusterWithoutResources()
    {
        var reading = Documents.Read("{}");

        Assert.Empty(reading.Findings);
        Assert.Empty(reading.Active!.Groups);
        Assert.Equal(["s1", "s2"], reading.Active.Model.Nodes.Select(node => node.Name));
    }

    [Fact]
    public void WatchdogSettings_AreRejectedOnANodeWithoutAWatchdog()
    {
        var reading = ConfigurationReader.Read(
            Encoding.UTF8.GetBytes(Documents.Full), Documents.Facts with { HasWatchdog = false });

        Assert.Null(reading.Active);
        Assert.Equal("/fencing/watchdog", Assert.Single(reading.Findings).Pointer);
    }

    [Fact]
    public void FullDocument_CompilesToWhatItSays()
    {
        var active = Documents.Read(Documents.Full).Active!;

        Assert.Equal("3.1", active.Version.ToString());
        Assert.Equal(["vip", "v6", "data", "feeds", "old"], active.Groups.Select(group => group.Id));
        Assert.Equal(["s1", null, null, null, null], active.Groups.Select(group => group.PreferredNode));
        Assert.Equal([2, 1], active.Votes.ToArray());
        Assert.Equal((10, TimeSpan.FromMinutes(5)), (active.BatchLimit, active.RecheckInterval));
        Assert.Equal((NoQuorumPolicy.Freeze, "off", true, false), (active.Model.Options.NoQuorumPolicy,
            active.Model.Options.FencingAction, active.Model.Options.FencingEnabled,
            active.Model.Options.SymmetricCluster));
        var web = active.Groups[0].Resources[1];
        Assert.Equal(["a", "b"], web.Arguments.ToArray());
        Assert.Equal((5, 90, 120), (web.ProbeTimeout.TotalSeconds, web.StartTimeout.TotalSeconds,
            web.StopTimeout.TotalSeconds));
        var monitor = Assert.Single(web.Monitors);
        Assert.Equal((5, 4, 10), (monitor.Interval.TotalSeconds, monitor.Timeout.TotalSeconds, monitor.Depth));
        Assert.Equal(30, Assert.Single(active.Groups[1].Resources[0].Monitors).Timeout.TotalSeconds);
        Assert.Equal(["v6-feeds", "old-feeds"],
            active.Model.Colocations.Skip(1).Select(one => $"{one.Dependent}-{one.Primary}"));
        Assert.Equal(["data-vip", "feeds,v6-old"],
            active.Model.Orders.Select(one => $"{string.Join(',', one.First)}-{one.Then}"));
        var rule = active.Model.Locations[2].Rule!;
        Assert.True(rule.All);
        Assert.IsType<NodeCondition>(rule.Conditions[0]);
        Assert.IsType<CalendarCondition>(Assert.IsType<Rule>(rule.Conditions[2]).Conditions[0]);
        Assert.Equal(["ipmi1", "ipmi2"], active.Safety.Devices.Select(device => device.Id));
        Assert.True(active.Safety is { HasArbiter: true, WaitForAll: true, Watchdog: not null });
    }

    [Fact]
    public void WrittenAndReadAgain_IsTheSameText()
    {
        var document = Documents.Good(Documents.Full);
        var text = ConfigurationText.Write(document);
        var again = ConfigurationReader.Read(text, Documents.Facts);

        Assert.Equal(Encoding.UTF8.GetString(text), Encoding.UTF8.GetString(ConfigurationText.Write(again.Document!)));
        Assert.Equal(ConfigurationText.Hash(document), again.Active!.Hash);
    }

    [Theory]
    [InlineData("[]", "", "object", "version, options")]
    [InlineData("{\"options\":{},\"options\":{}}", "/options", "duplicate", "[options]")]
    [InlineData("{\"options\":{\"no-quorum-policy\":\"stop\"}}", "/options/no-quorum-policy", "`\"noQuorumPolicy\"`")]
    [InlineData("{\"options\":{\"recheckInterval\":90}}", "/options/recheckInterval", "`\"90s\"`", "`\"90ms\"`")]
    [InlineData("{\"options\":{\"noQuorumPolicy\":\"fence\"}}", "/options/noQuorumPolicy", "/fencing")]
    [InlineData("{\"options\":{\"failback\":true},\"resourceDefaults\":{\"stickiness\":1}}",
        "/options/failback", "resourceDefaults.stickiness")]
    [InlineData("{\"nodes\":[{\"name\":\"s1\",\"attributes\":{\"standby\":\"on\"}}]}",
        "/nodes/0/attributes/standby", "`\"standby\": true`")]
    [InlineData("{\"nodes\":[{\"name\":\"s1\",\"votes\":0},{\"name\":\"s2\",\"votes\":0}]}", "/nodes", "quorum")]
    [InlineData("{\"resources\":[{\"id\":\"../x\",\"type\":\"systemd:a\"}]}", "/resources/0/id", "[../x]", "`..`")]
    [InlineData("{\"resources\":[{\"id\":\"a\"}]}", "/resources/0", "[type]", "`\"type\"`")]
    [InlineData("{\"resources\":[{\"id\":\"a\",\"type\":\"builtin:vip\"}]}", "/resources/0/parameters", "[address]")]
    [InlineData("{\"resources\":[{\"id\":\"a\",\"type\":\"builtin:vib\"}]}", "/resources/0/type", "`\"builtin:vip\"`")]
    [InlineData("{\"resources\":[{\"id\":\"a\",\"type\":\"exec:run.sh\"}]}", "/resources/0/type", "path")]
    [InlineData("{\"resources\":[{\"id\":\"a\",\"type\":\"exec:/bin/../run\"}]}", "/resources/0/type", "path")]
    [InlineData("{\"resources\":[{\"id\":\"a\",\"type\":\"heartbeat:../run\"}]}", "/resources/0/type", "script")]
    [InlineData("{\"resources\":[{\"id\":\"a\",\"type\":\"ocf:Dummy\"}]}", "/resources/0/type", "`ocf:provider:type`")]
    [InlineData("{\"resources\":[{\"id\":\"a\",\"type\":\"stonith:fence_sbd\"}]}",
        "/resources/0/type", "/fencing/devices")]
    [InlineData("{\"resources\":[{\"id\":\"a\",\"type\":\"systemd:a\",\"meta\":{\"requires\":\"fencing\"}}]}",
        "/resources/0/meta/requires", "/fencing")]
    [InlineData("{\"resources\":[{\"id\":\"\\ud800\",\"type\":\"systemd:a\"}]}", "/resources/0/id", "escape")]
    public void SingleError_IsReported(string text, string pointer, params string[] terms) =>
        Documents.AssertError(text, pointer, terms);

    [Fact]
    public void FailureTimeoutBelowTheOperationTimeout_IsAWarning()
    {
        var finding = Assert.Single(Documents.Read(
            """{"resources":[{"id":"a","type":"systemd:a","meta":{"failureTimeout":"30s"}}]}""").Findings);

        Assert.Equal(
            (FindingSeverity.Warning, "/resources/0/meta/failureTimeout"), (finding.Severity, finding.Pointer));
        Assert.Contains("`\"60s\"`", finding.Advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\"address\":\"192.168.1.0\",\"prefix\":\"24\"", "prefix", "192.168.1.0/24")]
    [InlineData("\"address\":\"10.0.0.1\",\"lease\":\"3s\"", "lease", "[3s]", " seconds", "0 to 3600", "`\"3\"`")]
    [InlineData("\"address\":\"224.0.0.1\"", "address", "[224.0.0.1]", "unicast")]
    [InlineData("\"address\":\"fd00:0::1\"", "address", "`\"fd00::1\"`")]
    [InlineData("\"address\":\"fd00::1\",\"label\":\"eth0:0\"", "label", "IPv6")]
    [InlineData("\"address\":\"10.0.0.1\",\"interface\":\"eth0:0\"", "interface", "[eth0:0]")]
    [InlineData("\"address\":\"10.0.0.1\",\"interface\":\"eth0\",\"label\":\"eth1:0\"", "label", "`\"eth0:0\"`")]
    [InlineData("\"address\":\"10.0.0.1\",\"label\":\"eth1:0\"", "label", "`\"interface\"`")]
    [InlineData("\"address\":\"10.0.0.1\",\"broadcast\":\"all\"", "broadcast", "[all]")]
    [InlineData("\"address\":\"10.0.0.1\",\"prefix\":24", "prefix", "string", "quote")]
    public void InvalidVirtualIpParameter_IsReported(string parameters, string name, params string[] terms) =>
        Documents.AssertError(
            "{\"resources\":[{\"id\":\"v\",\"type\":\"builtin:vip\",\"parameters\":{" + parameters + "}}]}",
            $"/resources/0/parameters/{name}", terms);

    [Theory]
    [InlineData("\"groups\":[{\"id\":\"b\",\"members\":[\"a\",\"b\"]}]", "/groups/0/id", "[b]", "resource")]
    [InlineData("\"groups\":[{\"id\":\"g\",\"members\":[]}]", "/groups/0/members", "empty")]
    [InlineData("\"groups\":[{\"id\":\"g\",\"members\":[\"a\",\"a\"]}]", "/groups/0/members/1", "/groups/0/members/0")]
    [InlineData("\"groups\":[{\"id\":\"g\",\"members\":[\"a\"]}],\"clones\":[{\"id\":\"k\",\"resource\":\"a\"}]",
        "/clones/0/resource", "[a]", "[g]")]
    [InlineData("\"clones\":[{\"id\":\"k\",\"resource\":\"a\"},{\"id\":\"d\",\"resource\":\"a\"}]",
        "/clones/1/resource", "/clones/0/resource")]
    [InlineData("\"clones\":[{\"id\":\"k\",\"resource\":\"a\",\"cloneNodeMax\":2}]",
        "/clones/0/cloneNodeMax", "`\"globallyUnique\": true`")]
    [InlineData("\"locations\":[{\"id\":\"l\",\"resource\":\"a\",\"node\":\"s1\"}]", "/locations/0", "`score`")]
    [InlineData("\"locations\":[{\"id\":\"l\",\"resource\":\"a\",\"score\":1}]", "/locations/0", "neither")]
    [InlineData("\"locations\":[{\"id\":\"l\",\"resource\":\"A\",\"node\":\"s1\",\"score\":1}]",
        "/locations/0/resource", "`\"a\"`")]
    [InlineData("\"locations\":[{\"id\":\"l\",\"resource\":\"a\",\"node\":\"s1\",\"scoreAttribute\":\"x\"}]",
        "/locations/0/scoreAttribute", "`rule`")]
    [InlineData("\"locations\":[{\"id\":\"l\",\"resource\":\"a\",\"score\":1,\"rule\":{\"attribute\":\"x\"}}]",
        "/locations/0/rule", "[x]", "`\"value\"`")]
    [InlineData("\"locations\":[{\"id\":\"l\",\"resource\":\"a\",\"score\":1,\"rule\":{}}]",
        "/locations/0/rule", "empty")]
    [InlineData("\"locations\":[{\"id\":\"l\",\"resource\":\"a\",\"score\":1,"
        + "\"rule\":{\"calendar\":{\"hours\":\"9-8\"}}}]",
        "/locations/0/rule/calendar/hours", "\"9-8\"", "before")]
    [InlineData("\"locations\":[{\"id\":\"l\",\"resource\":\"a\",\"score\":1,"
        + "\"rule\":{\"from\":\"2026-01-01T00:00:00\"}}]",
        "/locations/0/rule/from", "UTC")]
    [InlineData("\"colocations\":[{\"id\":\"k\",\"resource\":\"a\"}]", "/colocations/0", "`with`", "`sets`")]
    [InlineData("\"colocations\":[{\"id\":\"c\",\"resource\":\"a\",\"with\":\"b\"},"
        + "{\"id\":\"d\",\"resource\":\"b\",\"with\":\"a\",\"score\":\"-INFINITY\"}]",
        "/colocations/1", "[b]", "[a]", "different nodes")]
    [InlineData("\"groups\":[{\"id\":\"g\",\"members\":[\"a\",\"b\"]}],"
        + "\"colocations\":[{\"id\":\"d\",\"resource\":\"b\",\"with\":\"g\",\"score\":1}]",
        "/colocations/0", "[b]", "[g]", "overlap")]
    [InlineData("\"groups\":[{\"id\":\"g\",\"members\":[\"a\",\"b\"]}],"
        + "\"orders\":[{\"id\":\"o\",\"first\":\"b\",\"then\":\"a\"}]",
        "/orders/0", "a -> b -> a")]
    [InlineData("\"orders\":[{\"id\":\"o\",\"first\":\"a\",\"then\":\"a\"}]", "/orders/0", "[a]", "itself")]
    [InlineData("\"orders\":[{\"id\":\"o\",\"first\":\"a\",\"then\":\"b\",\"sets\":[{\"resources\":[\"c\"]}]}]",
        "/orders/0", "`then`", "`sets`")]
    [InlineData("\"orders\":[{\"id\":\"o\",\"kind\":\"serialize\",\"sets\":[{\"resources\":[\"a\",\"b\",\"a\"]}]}]",
        "/orders/0/sets/0/resources/2", "[a]", "/orders/0/sets/0/resources/0")]
    [InlineData("\"fencing\":{\"enabled\":true}", "/fencing", "/fencing/devices", "watchdog")]
    [InlineData("\"fencing\":{\"devices\":[{\"id\":\"f\",\"agent\":\"fence_x\",\"plugs\":{\"s1\":\"1\"}}]}",
        "/fencing/devices", "`\"s2\"`")]
    [InlineData("\"fencing\":{\"watchdog\":{\"timeout\":\"15s\"},\"authorityValidity\":\"3s\"}",
        "/fencing/watchdog/timeout", "deadtime")]
    [InlineData("\"fencing\":{\"arbiter\":{\"endpoints\":[\"192.168.1.9\"]}}", "/fencing/arbiter/endpoints/0", "etcd")]
    [InlineData("\"fencing\":{\"takeoverDelay\":\"20s\"}", "/fencing/takeoverDelay", "`watchdog`")]
    public void SingleErrorAmongThreeResources_IsReported(string more, string pointer, params string[] terms) =>
        Documents.AssertError(Documents.With("a b c", more), pointer, terms);

    [Fact]
    public void LongCycle_IsReported_AtTheOrderThatClosesIt()
    {
        var ids = Enumerable.Range(0, 1500).Select(number => $"r{number}").ToList();
        var orders = ids.Select((id, number) =>
            $$"""{"id":"o{{number}}","first":"{{id}}","then":"{{ids[(number + 1) % ids.Count]}}"}""");
        var text = Documents.With(string.Join(' ', ids), $"\"orders\":[{string.Join(",", orders)}]");

        Documents.AssertError(text, "/orders/1499", ": r0 -> r1 -> r2");
    }

    [Fact]
    public void GroupWithTheIdOfItsFirstMember_IsMeantByConstraints()
    {
        var active = Documents.Read(Documents.With("a b",
            "\"groups\":[{\"id\":\"a\",\"members\":[\"a\",\"b\"]}],"
            + "\"locations\":[{\"id\":\"l\",\"resource\":\"a\",\"node\":\"s2\",\"score\":\"INFINITY\"}]")).Active!;

        var group = Assert.Single(active.Groups);
        Assert.Equal(("a", "s2"), (group.Id, group.PreferredNode));
        Assert.Equal(["a", "b"], group.Resources.Select(resource => resource.Id));
    }

    [Theory]
    [InlineData("", "line 1, byte 1")]
    [InlineData("{\n  \"options\": {},\n}", "line 3, byte 1")]
    [InlineData("{ // comment\n}", "line 1, byte 3")]
    public void InvalidJson_IsReportedWithItsPosition(string text, string position) =>
        Documents.AssertError(text, "", "JSON", position);

    [Fact]
    public void Size_Depth_AndNumberOfFindings_AreBounded()
    {
        var large = Encoding.UTF8.GetBytes("{" + new string(' ', ConfigurationReader.MaxBytes) + "}");
        Assert.Contains("4 MiB",
            Assert.Single(ConfigurationReader.Read(large, Documents.Facts).Findings).Problem, StringComparison.Ordinal);

        var deep = string.Concat(Enumerable.Repeat("{\"rule\":", 40)) + "1" + new string('}', 40);
        Documents.AssertError(deep, "", "depth");

        var many = $"{{{string.Join(",", Enumerable.Range(0, 50_000).Select(number => $"\"x{number}\":1"))}}}";
        var findings = Documents.Read(many).Findings;
        Assert.Equal(1001, findings.Length);
        Assert.Contains("1000 findings", findings[^1].Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void InvalidUtf8_IsReported()
    {
        var reading = ConfigurationReader.Read(new byte[] { (byte)'{', 0xFF, (byte)'}' }, Documents.Facts);

        Assert.Contains("UTF-8", Assert.Single(reading.Findings).Problem, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    [Trait(Category.Name, Rounds.Category)]
    public void FiveThousandMutations_AreReadOrRejected_NeverThrown()
    {
        var random = new SplitMix64(Rounds.LongSeed(7));
        var good = Encoding.UTF8.GetBytes(Documents.Full);
        var read = 0;
        for (var round = 0; round < 5_000; round++)
        {
            var text = good.ToArray();
            for (var change = 0; change <= (int)(random.Next() % 3); change++)
            {
                var from = (int)(random.Next() % (ulong)good.Length);
                var length = Math.Min((int)(random.Next() % 12), good.Length - from);
                good.AsSpan(from, length).CopyTo(text.AsSpan((int)(random.Next() % (ulong)(text.Length - length + 1))));
            }

            var reading = ConfigurationReader.Read(text, Documents.Facts);
            Assert.Equal(reading.Document is null,
                reading.Findings.Any(finding => finding.Severity == FindingSeverity.Error));
            if (reading.Document is not null) read++;
        }

        Assert.InRange(read, 25, 4_900);
    }

    [Theory]
    [InlineData("0s", 0, "0s")]
    [InlineData("1500ms", 1500, "1500ms")]
    [InlineData("60s", 60_000, "60s")]
    [InlineData("15min", 900_000, "15min")]
    [InlineData("120min", 7_200_000, "2h")]
    [InlineData("1m", -1, "")]
    [InlineData("-1s", -1, "")]
    [InlineData("01s", -1, "")]
    [InlineData("9000h", -1, "")]
    [InlineData("s", -1, "")]
    public void Durations(string text, int milliseconds, string shown)
    {
        var time = DurationText.TryParse(text);

        Assert.Equal(milliseconds < 0 ? null : TimeSpan.FromMilliseconds(milliseconds), time);
        if (time is { } value) Assert.Equal(shown, DurationText.Show(value));
    }
}
