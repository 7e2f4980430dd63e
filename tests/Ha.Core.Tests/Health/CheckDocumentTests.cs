using System.Text.Json;
using Ha.Core.Configuration;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Primitives;
using Ha.Core.Tests.ClusterConfiguration;

namespace Ha.Core.Tests.Health;

/// <summary>Health checks in the cluster configuration: their meaning, and each error with its location.</summary>
public class CheckDocumentTests
{
    [Fact]
    public void ShortestCheck_HasTheDocumentedDefaults()
    {
        var check = Assert.Single(Compile("""{"id":"gw","type":"ping","parameters":{"address":"192.168.1.2"}}"""));

        Assert.Equal(("gw", CheckKind.Ping, "192.168.1.2"), (check.Id, check.Kind, check.Target));
        Assert.Equal((5000, 2000), ((int)check.Interval.TotalMilliseconds, (int)check.Timeout.TotalMilliseconds));
        Assert.Equal((2, 3, CheckStart.Unknown), (check.Rise, check.Fall, check.StartAs));
        Assert.Equal((30, CheckPlace.Everywhere), ((int)check.HoldDown.TotalSeconds, check.Where));
        Assert.True(check.IsFor("s1") && check.IsFor("s2"));
        Assert.Null(check.Group);
        Assert.Null(check.Attribute);
    }

    [Fact]
    public void FullCheck_CompilesToWhatItSays()
    {
        var checks = Documents.Read(Documents.Full).Active!.Checks;

        Assert.Equal((TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(2), 1, 5),
            (checks[0].Interval, checks[0].Timeout, checks[0].Rise, checks[0].Fall));
        Assert.Equal((CheckStart.Healthy, TimeSpan.FromMinutes(1), CheckPlace.Active, "vip"),
            (checks[0].StartAs, checks[0].HoldDown, checks[0].Where, checks[0].Group));
        Assert.Equal(new CheckAttribute("disk", "yes", "no"), checks[1].Attribute);
        Assert.Equal("-w", Assert.Single(checks[1].Arguments));
        Assert.NotEqual(checks[0].Digest, checks[1].Digest);
    }

    [Fact]
    public void ShortInterval_MakesTheTimeoutShort() => Assert.Equal(TimeSpan.FromMilliseconds(500), Assert.Single(
        Compile("""{"id":"x","type":"systemd","parameters":{"unit":"x"},"interval":"500ms"}""")).Timeout);

    [Fact]
    public void OtherDefinition_HasAnotherDigest_AndTheSameHasTheSame()
    {
        const string Text = """{"id":"x","type":"file","parameters":{"path":"/run/x"}}""";
        Assert.Equal(Compile(Text)[0].Digest, Compile(Text)[0].Digest);
        var other = Text.Replace("/run/x", "/run/y", StringComparison.Ordinal);
        Assert.NotEqual(Compile(Text)[0].Digest, Compile(other)[0].Digest);
    }

    [Fact]
    public void ChangedCheck_IsDiffedFieldByField()
    {
        const string Text = """{"checks":[{"id":"x","type":"file","parameters":{"path":"/x"},"interval":"5s"}]}""";
        var old = Documents.Good(Text);
        var young = Documents.Good(Text.Replace("5s", "7s", StringComparison.Ordinal));

        var change = Assert.Single(ConfigurationDiff.Between(old, young));
        Assert.Equal("/checks/0/interval: \"5s\" -> \"7s\"", change.ToString());
    }

    [Fact]
    public void EveryParameterOfEveryKind_IsTakenWithItsOwnExample()
    {
        foreach (var kind in Enum.GetValues<CheckKind>())
        {
            foreach (var parameter in CheckParameters.Of(kind))
            {
                var needed = CheckParameters.Of(kind).Where(one => one.Required && one != parameter).Append(parameter)
                    .ToDictionary(one => one.Name, one => one.Example);
                if (kind == CheckKind.Exec && parameter.Name != "command") needed.TryAdd("path", "/bin/true");
                if (kind == CheckKind.Process && parameter.Name is "least" or "match") needed.Add("command", "haproxy");
                if (parameter.Name is "ca" or "days" or "verify") needed["url"] = "https://127.0.0.1/";
                var check = "{\"id\":\"x\",\"type\":\"" + JsonNamingPolicy.CamelCase.ConvertName(kind.ToString())
                    + "\",\"parameters\":" + JsonSerializer.Serialize(needed) + "}";

                Assert.Single(Compile(check));
            }
        }
    }

    [Fact]
    public void TimeoutAboveTheInterval_LeavesTheInterval()
    {
        var check =
            Compile("""{"id":"x","type":"file","parameters":{"path":"/x"},"interval":"2s","timeout":"3s"}""")[0];

        Assert.Equal((2, 3), (check.Interval.Seconds, check.Timeout.Seconds));
    }

    [Fact]
    public void ExamplesOfTheDocumentation_AreGood()
    {
        var text = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/concepts/health-checks.md"));
        var examples = text.Split("```json\n").Skip(1).Select(part => part.Split("\n```")[0]).ToList();

        Assert.True(examples.Count >= 2);
        foreach (var example in examples) Assert.Empty(Documents.Read(example).Findings);
    }

    [Fact]
    public void EveryParameter_IsInTheDocumentation()
    {
        var text = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/concepts/health-checks.md"));
        foreach (var parameter in Enum.GetValues<CheckKind>().SelectMany(kind => CheckParameters.Of(kind)))
            Assert.Contains($"`{parameter.Name}`", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ping", "{}", "", "[address]", "missing", "`\"192.168.1.2\"`")]
    [InlineData("ping", "{\"adress\":\"1.2.3.4\",\"address\":\"1.2.3.4\"}",
        "/adress", "ping", "[adress]", "`\"address\"`")]
    [InlineData("ping", "{\"address\":\"gateway\"}", "/address", "[gateway]", "IP address")]
    [InlineData("ping", "{\"address\":\"0.0.0.0\"}", "/address", "[0.0.0.0]", "IP address")]
    [InlineData("ping", "{\"address\":\"FE80::1\"}", "/address", "[FE80::1]", "IP address")]
    [InlineData("tcp", "{\"address\":\"1.2.3.4\",\"port\":\"0\"}", "/port", "[0]", "1 to 65535")]
    [InlineData("tcp", "{\"address\":\"1.2.3.4\",\"port\":\"22\",\"interface\":\"a/b\"}",
        "/interface", "[a/b]", "interface")]
    [InlineData("http", "{\"url\":\"ftp://1.2.3.4/\"}", "/url", "URL")]
    [InlineData("http", "{\"url\":\"http://u:p@1.2.3.4/\"}", "/url", "URL", "credentials")]
    [InlineData("http", "{\"url\":\"http://1.2.3.4/a b\"}", "/url", "URL")]
    [InlineData("http", "{\"url\":\"http://1.2.3.4/\\r\\nX: y\"}", "/url")]
    [InlineData("http", "{\"url\":\"http://www.example.org/\"}", "/url", "[www.example.org]", "`\"address\"`")]
    [InlineData("http", "{\"url\":\"http://1.2.3.4/\",\"status\":\"200-\"}", "/status", "[200-]", "100 to 599")]
    [InlineData("http", "{\"url\":\"http://1.2.3.4/\",\"status\":\"399-200\"}", "/status", "[399-200]", "100 to 599")]
    [InlineData("http", "{\"url\":\"http://1.2.3.4/\",\"days\":\"7\"}", "/days", "HTTPS")]
    [InlineData("http", "{\"url\":\"https://1.2.3.4/\",\"verify\":\"no\"}", "/verify", "[no]", "true, false")]
    [InlineData("http", "{\"url\":\"https://1.2.3.4/\",\"verify\":\"false\",\"ca\":\"/ca.pem\"}", "/ca", "`verify`")]
    [InlineData("dns", "{\"server\":\"1.2.3.4\",\"name\":\"a..b\"}", "/name", "[a..b]", "host name")]
    [InlineData("dns", "{\"server\":\"1.2.3.4\",\"name\":\"a\",\"record\":\"any\"}", "/record", "[any]", "a, aaaa")]
    [InlineData("dns", "{\"server\":\"1.2.3.4\",\"name\":\"a\",\"answer\":\"::1\"}", "/answer", "type a;", "`record`")]
    [InlineData("process", "{}", "", "no process", "`name`", "`pidFile`")]
    [InlineData("process", "{\"name\":\"a\",\"pidFile\":\"/a\"}", "", "`name`", "`pidFile`")]
    [InlineData("process", "{\"name\":\"a\",\"match\":\"exact\"}", "/match", "`command`")]
    [InlineData("process", "{\"pidFile\":\"/a\",\"least\":\"2\"}", "/least", "`pidFile`")]
    [InlineData("systemd", "{}", "", "[unit]", "missing")]
    [InlineData("file", "{\"path\":\"relative\"}", "/path", "[relative]", "absolute")]
    [InlineData("file", "{\"path\":\"/a\",\"maxAge\":\"5\"}", "/maxAge", "[5]", "`\"5min\"`")]
    [InlineData("file", "{\"path\":\"/a\",\"state\":\"absent\",\"maxAge\":\"5s\"}", "/maxAge", "`state`")]
    [InlineData("exec", "{\"path\":\"look\"}", "/path", "[look]", "absolute")]
    public void InvalidParameter_IsOneErrorAtItsLocation(
        string type, string parameters, string pointer, params string[] terms) => Documents.AssertError(
        $$$"""{"checks":[{"id":"x","type":"{{{type}}}","parameters":{{{parameters}}}}]}""",
        "/checks/0/parameters" + pointer, terms);

    [Theory]
    [InlineData("\"type\":\"pong\"", "/type", "\"pong\"", "use `\"ping\"`")]
    [InlineData("\"type\":\"file\",\"rise\":0", "/rise", "1 to 100")]
    [InlineData("\"type\":\"file\",\"interval\":\"100ms\"", "/interval", "200ms to 24h")]
    [InlineData("\"type\":\"file\",\"arguments\":[\"a\"]", "/arguments", "exec")]
    [InlineData("\"type\":\"file\",\"nodes\":[\"s3\"]", "/nodes/0", "[s3]", "ha.cf")]
    [InlineData("\"type\":\"file\",\"nodes\":[\"s1\",\"s1\"]", "/nodes/1", "[s1]", "twice")]
    [InlineData("\"type\":\"file\",\"effect\":{}", "/effect", "neither")]
    [InlineData("\"type\":\"file\",\"effect\":{\"group\":\"a\",\"attribute\":\"b\"}", "/effect", "both")]
    [InlineData("\"type\":\"file\",\"effect\":{\"group\":\"ghost\"}", "/effect/group", "[ghost]", "unknown")]
    [InlineData("\"type\":\"file\",\"effect\":{\"group\":\"b\"}", "/effect/group", "[b]", "[g]", "`\"g\"`")]
    [InlineData("\"type\":\"file\",\"effect\":{\"group\":\"c\"}", "/effect/group", "[c]", "[cc]", "`\"cc\"`")]
    [InlineData("\"type\":\"file\",\"effect\":{\"group\":\"a\",\"healthy\":\"1\"}",
        "/effect", "`healthy`", "`attribute`")]
    [InlineData("\"type\":\"file\",\"effect\":{\"attribute\":\"standby\"}",
        "/effect/attribute", "[standby]", "reserved")]
    [InlineData("\"type\":\"file\",\"effect\":{\"attribute\":\"x\",\"healthy\":\"0\"}", "/effect", "same value")]
    [InlineData("\"type\":\"file\",\"where\":\"active\"", "/where", "`group`")]
    [InlineData("\"type\":\"file\",\"where\":\"active\",\"effect\":{\"group\":\"a\"},\"holdDown\":\"0s\"",
        "/holdDown", "`\"1s\"`")]
    public void InvalidField_IsOneErrorAtItsLocation(string fields, string pointer, params string[] terms) =>
        Documents.AssertError("""
            {"resources":[{"id":"a","type":"systemd:a"},{"id":"b","type":"systemd:b"},{"id":"c","type":"systemd:c"}],
            "groups":[{"id":"g","members":["b"]}],"clones":[{"id":"cc","resource":"c"}],
            "checks":[{"id":"x","parameters":{"path":"/run/x"},
            """ + fields + "}]}", "/checks/0" + pointer, terms);

    [Theory]
    [InlineData("", "", "`group`")]
    [InlineData(",\"effect\":{\"attribute\":\"a\"}", "", "`group`")]
    [InlineData(",\"effect\":{\"group\":\"a\"},\"where\":\"active\"", "/where", "`where`")]
    [InlineData(",\"effect\":{\"group\":\"a\"},\"parameters\":{\"port\":\"80\"}", "/parameters/port", "[port]")]
    public void InvalidServiceCheck_IsOneErrorAtItsLocation(string fields, string pointer, string term) =>
        Documents.AssertError("""{"resources":[{"id":"a","type":"systemd:a"}],"checks":[{"id":"x","type":"service" """
            + fields + "}]}", "/checks/0" + pointer, term);

    [Fact]
    public void ServiceCheck_FollowsItsResourceIntoAGroup()
    {
        var document = Documents.Good("""
            {"resources":[{"id":"a","type":"systemd:a"},{"id":"b","type":"systemd:b"}],
             "groups":[{"id":"g","members":["a","b"]}],
             "checks":[{"id":"x","type":"service","effect":{"group":"a"}}]}
            """);

        Assert.Equal("g", Assert.Single(CheckCompiler.Compile(document)).Group);
    }

    [Fact]
    public void DuplicateIdAndAttribute_AreErrorsThatNameTheFirstCheck()
    {
        const string One = """{"id":"x","type":"file","parameters":{"path":"/x"},"effect":{"attribute":"x"}}""";
        var findings = Documents.Read($$"""{"checks":[{{One}},{{One}}]}""").Findings;

        Assert.Equal(["/checks/1/id", "/checks/1/effect/attribute"], findings.Select(one => one.Pointer));
        Assert.All(findings, finding =>
        {
            Assert.Equal(FindingSeverity.Error, finding.Severity);
            Assert.Matches(@"\[x\].*/checks/0", finding.Problem);
        });
    }

    [Fact]
    public void TooManyConcurrentProbes_AreAWarning()
    {
        var checks = string.Join(",", Enumerable.Range(0, 6).Select(i =>
            $$$"""{"id":"c{{{i}}}","type":"file","parameters":{"path":"/x"},"interval":"1s","timeout":"1s"}"""));
        var finding = Assert.Single(Documents.Read($$"""{"checks":[{{checks}}]}""").Findings);

        Assert.Equal((FindingSeverity.Warning, "/checks"), (finding.Severity, finding.Pointer));
        Assert.Matches(@"\b6\b.*\b4\b", finding.Problem);
    }

    [Theory]
    [InlineData(3, 1)]
    [InlineData(4, 0)]
    public void ServiceCheckThatIsFasterThanTheReports_IsAWarning(int fall, int warnings) => Assert.Equal(warnings,
        Documents.Read($$$"""
            {"resources":[{"id":"vip","type":"builtin:vip","parameters":{"address":"192.0.2.1"}}],
             "checks":[{"id":"x","type":"service","fall":{{{fall}}},"effect":{"group":"vip"}}]}
            """).Findings.Count(static found => found is { Severity: FindingSeverity.Warning, Pointer: "/checks/0" }));

    [Theory]
    [InlineData("10s", 0)]
    [InlineData("30s", 1)]
    public void ServerCheckThatOutlastsTheServiceCheck_IsAWarning(string interval, int warnings) => Assert.Equal(
        warnings, ServiceCheckTiming.Warnings(
            new() { Id = "shop", Check = new() { Type = ServerCheckType.Tcp, Interval = interval } },
            new() { Checks = [new() { Id = "x", Type = CheckKind.Service }] }).Count());

    [Fact]
    public void ShortHttpsTimeout_IsAWarning()
    {
        var finding = Assert.Single(Documents.Read("""
            {"checks":[{"id":"x","type":"http","parameters":{"url":"https://127.0.0.1/"},"timeout":"1s"}]}
            """).Findings);

        Assert.Equal((FindingSeverity.Warning, "/checks/0/timeout"), (finding.Severity, finding.Pointer));
        Assert.Contains("HTTPS", finding.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void NumberOfChecks_IsBounded()
    {
        var checks = string.Join(",", Enumerable.Range(0, 65).Select(i =>
            $$$"""{"id":"c{{{i}}}","type":"file","parameters":{"path":"/x"}}"""));

        Documents.AssertError($$"""{"checks":[{{checks}}]}""", "/checks", "65", "64");
    }

    private static System.Collections.Immutable.ImmutableArray<CheckDefinition> Compile(string check)
    {
        var reading = Documents.Read("{\"checks\":[" + check + "]}");
        Assert.True(reading.Findings.IsEmpty, $"{check}: {string.Join("\n", reading.Findings)}");
        return reading.Active!.Checks;
    }
}
