using System.Text;
using System.Text.Json;
using Ha.Api.Tests.LoadBalancer;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Tests;

namespace Ha.Api.Tests;

/// <summary>A cluster with a different secret in each place that can hold one. Each contains "kanar".</summary>
internal static class CanaryCluster
{
    public const string Marker = Canaries.Marker;
    public const string Script = "backup::nightly::kanarId";

    public const string Document =
        """
        {"version":{"epoch":2,"update":0},
         "resources":[
          {"id":"vip","type":"builtin:vip","parameters":{"address":"192.168.1.100","prefix":"24"}},
          {"id":"db","type":"ocf:heartbeat:pgsql","parameters":{"port":"5432","host":"10.0.0.7","pwd":"kanarPwd",
           "credentials":"kanarCredentials-that-are-long","dsn":"postgres://app:kanarDsn@db/shop",
           "password":"kanarNamed","timeout":"kanarNoNumber","options":"user=app pw=kanarOption"}},
          {"id":"app","type":"heartbeat:app","arguments":["--password=kanarArgument","10.0.0.8"]},
          {"id":"backup::nightly::kanarId","type":"heartbeat:backup","arguments":["nightly","kanarId"]}],
         "locations":[{"id":"backup::nightly::kanarId-prefers-s1","resource":"backup::nightly::kanarId","node":"s1",
           "score":100}],
         "checks":[
          {"id":"web","type":"http","parameters":{"url":"http://127.0.0.1:8080/kanarPath?token=kanarQuery",
           "contains":"kanarText"}},
          {"id":"probe","type":"exec","parameters":{"path":"/usr/local/bin/probe"},"arguments":["kanarCheck"]}],
         "fencing":{"devices":[{"id":"pdu","agent":"fence_apc_snmp","plugs":{"s1":"1","s2":"2"},
           "parameters":{"ip":"10.0.0.9","community":"kanarCommunity","hexadecimal_kg":"kanarKg"}}]}}
        """;

    public const string HaproxyFile =
        """
        backend app
            server web1 10.0.0.1:80 check inter 2s cookie kanarCookie
            timeout server 30s # kanarComment
            tcp-check send AUTH\ kanarRedis\r\n
            tcp-check send "AUTH kanarQuoted"
            option httpchk GET /health?apikey=kanarApi
            acl ok req.hdr(X-Auth) -m str kanarAcl
            acl signed urlp(sig) kanarSig
            http-request set-var(txn.a) str(kanarVar)
            setenv DB_PW kanarEnv
            stats auth admin kanarTypo
        # kanarLine
        kanarWrapped
        """;

    private const string Older =
        """
        {"version":{"epoch":1,"update":0},
         "resources":[{"id":"db","type":"ocf:heartbeat:pgsql","parameters":{"port":"6432","pwd":"kanarOld"}},
          {"id":"app","type":"heartbeat:app","arguments":["kanarOldArgument"]}],
         "fencing":{"arbiter":{"endpoints":["https://10.0.0.5:2379"]},
          "witness":{"address":"w1","sharedKey":"kanarWitness"}},
         "bgp":{"localAs":1,"neighbors":[{"address":"10.1.0.1","as":2,"password":"kanarBgp"}]}}
        """;

    private const string CheckUrl = "http://127.0.0.1:8080/kanarPath?token=kanarQuery";
    private const string Printed =
        "login with kanarPwd, kanarDsn, kanarOption, kanarArgument, kanarOld, kanarCreden ...";
    private const string Broken =
        "/etc/haproxy/haproxy.cfg is refused by haproxy -c: parsing [/etc/haproxy/haproxy.cfg:5]: unknown 'kanarFile'.";

    private const string Conflict = "s2 runs version 6.0 of s1 meanwhile; its own version 6.0 is kept: "
        + "/resources/1/parameters/pwd is \"kanarOtherSide\" on s2 and \"kanarPwd\" on s1";

    /// <summary>The sentences of the events. Only the last quotes a secret that no configuration contains.</summary>
    public static readonly ImmutableArray<string> Sentences =
    [
        $"check web on s1 has failed 3 times: {Printed}", $"the configuration does not pass its check: {Broken}",
        Conflict, $"{Script} runs on s1", "gone::kanarFormerId is stopped on s1",
        "check old on s1 has failed once: HTTP 200 OK, but without the text 'kanarFormerText'",
        "configure is refused: /resources/0/parameters/pin: `kanarRejected` is not a number",
        "s1 waits for a configuration that passes its check: unknown backend 'kanarCondition'",
        "on s1, start of db failed: /usr/lib/ocf/pgsql start exited with 1 (failed): kanarFromAFile",
    ];

    public static IEnumerable<ClusterEvent> Events() => Sentences.Select((text, index) =>
        Sample.Event(index + 1, EventKind.CheckFailed, subject: Script, text: text) with
        {
            At = DateTimeOffset.UtcNow,
            Data = ImmutableSortedDictionary<string, string>.Empty.Add("target", CheckUrl).Add("output", Printed),
        }).Append(Sample.Event(99, EventKind.DrillEnded) with { Data = Drill().ToData() });

    public static void Plant(FakeAgent agent, string haproxyFile)
    {
        agent.Versions = [Version("2.0", Document), Version("1.0", Older)];
        agent.Differences = [.. Differences(Older, Document), .. Differences("{}", Document)];
        agent.Results = [new(Script, "s1", [new ResourceResult
        {
            Number = 1, Operation = OperationKind.Start, IntervalMs = 0, At = Sample.Noon, DurationMs = 1,
            Outcome = OperationOutcome.Failed, Reason = Printed, Output = "kanarOutput",
        }])];
        agent.Haproxies = [Haproxy("s1", haproxyFile)];
        agent.OnLoadBalancer = SampleLoadBalancer.RespondAsync;
        agent.Situation = Situation();
        agent.Incidents = [Incident()];
        agent.Show(Snapshot("s1"));
    }

    public static Incident Incident() => new()
    {
        Id = "incident1", Kind = IncidentKind.Failure, Severity = EventSeverity.Critical, StartedAt = Sample.Noon,
        Title = Broken, Effect = $"{CheckUrl} returned HTTP 503", Remedy = $"ha-agent cleanup {Script}",
        Nodes = ["s1"], Addresses = ["192.168.1.100"],
        Problems =
        [
            new(new(VerdictLevel.Down, Script, Conflict, $"ha-agent cleanup {Script}")
            {
                Id = $"healthGroupFailed:{Script}", Group = Script, Target = Script, Topic = $"finding/{Script}",
            }, Sample.Noon, null),
        ],
        Outages = [new(Script, Sample.Noon, null) { Addresses = ["192.168.1.100"], Cause = Printed }],
    };

    public static HaproxyStatus Haproxy(string node, string file)
    {
        var status = HaproxyTests.Live("haproxy");
        var server = status.Backends[0].Servers[0] with
        {
            Check = new("L7RSP", "Layer7 invalid response", "TCPCHK did not match content 'kanarExpect'", 0, 1, 1, 1),
        };
        return status with
        {
            Node = node, Configuration = new(file, $"hash-{node}", Broken, Sample.Noon, true),
            Backends = [status.Backends[0] with { Servers = [server] }],
        };
    }

    public static ClusterSnapshot Snapshot(string node)
    {
        var cluster = Sample.Cluster(version: 2, node: node);
        var failed = new ResourceOnNode("s1", ResourceState.Failed, Printed)
        {
            Configuration = new("haproxy", "1", Broken),
        };
        return cluster with
        {
            ConfigurationVersion = "2.0", Warnings = [Conflict],
            Groups =
            [
                cluster.Groups[0], cluster.Groups[0] with
                {
                    Id = Script, State = GroupState.Failed, Reason = Printed,
                    Resources =
                    [
                        new() { Id = Script, Type = "heartbeat:backup", Nodes = [failed] },
                        new() { Id = "haproxy", Type = "builtin:haproxy", Nodes = [failed] },
                    ],
                },
            ],
            Operations =
                [Sample.Operation("op1", CommandState.Failed) with { Title = $"move {Script}", Detail = Printed }],
            Checks =
            [
                new()
                {
                    Id = "web", Type = "http", Target = CheckUrl,
                    Nodes = [new("s1", CheckState.Unhealthy, "expected kanarText and kanarCheck", Sample.Noon)],
                },
            ],
            Fencing = new([], [new("s1", "pdu", "s2", false, "snmpget -c kanarCommunity kanarKg", Sample.Noon)], []),
            ClientLooks = [new("s2", Sample.Group, "s1", $"{CheckUrl} answers with 503")],
            ServiceProbes = [new("s2", Script, "s1", "192.168.1.100", 80, $"{CheckUrl} returned HTTP 503")],
            DownServers = [new("s1", Script, "app", "one")],
            Duplicates = [new("s1", Script, "192.168.1.100", "02:00:00:00:00:02", "s2")],
            ProblemStarts = [new($"healthGroupFailed:{Script}", Sample.Noon, "incident1")],
        };
    }

    private static ClusterSituation Situation()
    {
        using var document = JsonDocument.Parse(Document);
        var failed = new ResourceReport
        {
            Id = "db", State = ResourceState.Stopped, Detail = Printed,
            Failures = [new("start", 1_000_000, 1, Printed)],
        };
        return new()
        {
            Node = "s1", Coordinator = "s1", KeepaliveMs = 100, DeadtimeMs = 400,
            Configuration = document.RootElement.Clone(),
            State = new()
            {
                Nodes =
                [
                    new() { Name = "s1", Presence = NodePresence.Member, IsCoordinator = true, Resources = [failed] },
                    new() { Name = "s2", Presence = NodePresence.Member, IsCoordinator = false, Resources = [] },
                ],
                HaveQuorum = true, Intents = ClusterIntents.None, At = Sample.Noon,
            },
        };
    }

    private static DrillReport Drill() => new()
    {
        Id = "drill1", Kind = DrillKind.Move, Group = Script, Address = "192.168.1.100", On = "s1", From = "s2",
        Actor = "anna", StartedAt = Sample.Noon, Problem = Printed,
    };

    private static IEnumerable<ConfigurationDifference> Differences(string from, string to) =>
        ConfigurationDiff.Between(
            ConfigurationText.Read(Encoding.UTF8.GetBytes(from)), ConfigurationText.Read(Encoding.UTF8.GetBytes(to)))
        .Select(static change => new ConfigurationDifference(change.Pointer, change.Old, change.New));

    private static ConfigurationView Version(string version, string document) => new()
    {
        Version = version, Hash = $"kanarHash{version}", Actor = "anna", At = Sample.Noon, Reason = "",
        Document = Encoding.UTF8.GetBytes(document),
    };
}
