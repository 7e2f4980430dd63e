using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Readiness;
using static Ha.Core.Tests.Verdict.ExampleSnapshot;

namespace Ha.Core.Tests.Verdict;

public sealed class DoctorRulesTests
{
    private static readonly NodeInspection Sound =
        new(FirewallKind.Ufw, [8443], [], [new("/etc/haproxy/haproxy.cfg", 100_000)], 262_144);

    private static readonly StoredBackups Copied =
        new("/b", 1, 1) { IntervalSeconds = 3600, IsCopied = true, CopiedAt = Now.AddHours(-2) };

    private static readonly DoctorFacts Prepared = new(Cluster(), Settings(Sound, Sound, Copied),
        [("new", false), ("chat", true)], Administrators: 1, [], [new() { Id = "witness" }]);

    [Fact]
    public void NewCluster_LacksFourThings_AndEachHasACommand()
    {
        var open = Open(new(Cluster(), Settings(Sound, Sound, new("/b", 0, 0)), [], 0, [], []));

        Assert.Equal(["receiver", "backup", "witness", "administrator"], open.Select(static finding => finding.Id));
        Assert.All(open, static finding => Assert.NotNull(finding.Command));
        Assert.Empty(Open(Prepared));
        var local = Settings(Sound, Sound, Copied with { IsCopyLocal = true });
        Assert.Equal("backup", Assert.Single(Open(Prepared with { Settings = local })).Id);
    }

    [Fact]
    public void UntestedReceiver_OverdueCopyAndLowLimits_AreOpen()
    {
        var small = Sound with { Limits = [new("/etc/my haproxy.cfg", 100)], ConntrackLimit = 8192 };

        var open = Open(Prepared with
        {
            Receivers = [("on call", false)],
            Settings = Settings(Sound, small, Copied with { CopiedAt = Now.AddHours(-2.1) }),
        });

        Assert.Equal(["receiver", "backup", "maxconn", "conntrack-s2"], open.Select(static finding => finding.Id));
        Assert.Equal("ha-agent receiver test 'on call'", open[0].Command);
    }

    [Fact]
    public void Port_IsBlockedOnlyIfItsNodeListens()
    {
        var prober = Sound with { Unreached = [new("s2", 8443, "10.0.0.1"), new("s2", 10694, "10.0.0.1")] };
        ServiceProbe[] probes =
        [
            Standby("s2", 80, null), Standby("s1", 80, null), Standby("s2", 443, null), Standby("s1", 443, "timeout"),
            Standby("s2", 25, "refused"), Standby("s1", 25, "refused"), Standby("s1", 26, "refused"),
        ];

        var open = Open(Prepared with
        {
            Cluster = Prepared.Cluster with { ServiceProbes = [.. probes] }, Settings = Settings(prober, Sound, Copied),
        });

        Assert.Equal([("s2", "ufw allow 443/tcp"), ("s2", "ufw allow proto tcp from 10.0.0.1 to any port 8443")],
            open.Select(static finding => (finding.Node, finding.Command)));
    }

    [Fact]
    public void SilentNode_PassesNoCheckOfItsOwn()
    {
        var findings = DoctorRules.Of(Prepared with { Settings = Settings(Sound, null, Copied) }, Now).Findings;

        Assert.Equal(FindingState.Unknown,
            Assert.Single(findings, static one => one.Kind is DoctorCheck.Limits or DoctorCheck.Firewall).State);
    }

    [Fact]
    public void AcknowledgedWarning_IsNotOpen_ButAnotherIs()
    {
        var facts = Prepared with { Cluster = Cluster() with { Warnings = ["site a is open"] } };
        facts = facts with { Acknowledgements = [.. facts.Acknowledgements, new() { Id = Open(facts)[0].Id }] };

        var open = Open(facts with { Cluster = Cluster() with { Warnings = ["site a is open", "site b is open"] } });

        Assert.Equal("site b is open", Assert.Single(open).Text);
    }

    [Fact]
    public void WarningOfTheStart_IsOneFinding()
    {
        var message = LifecycleMessages.AgentStartupWarning("ha.cf:3: unused");
        var reported = new ClusterEvent
        {
            Id = "s1/1/1", Node = "s1", At = Now, MonotonicMicroseconds = 1, Kind = EventKind.ConfigurationWarning,
            Severity = EventSeverity.Warning, Subject = "s1", Sentence = message.Text, Data = message.ToEventData(null),
        };

        Assert.Single(Open(Prepared with
        {
            Cluster = Cluster() with { Warnings = ["ha.cf:3: unused"] }, OpenEvents = [new(1, reported)],
        }));
    }

    private static List<DoctorFinding> Open(DoctorFacts facts) =>
        [.. DoctorRules.Of(facts, Now).Findings.Where(static finding => finding.State == FindingState.Open)];

    private static ServiceProbe Standby(string from, int port, string? problem) =>
        new(from, Web, "s2", Vip, port, problem) { IsStandby = true };

    private static ClusterSettings Settings(NodeInspection first, NodeInspection? second, StoredBackups backups)
    {
        var node = new NodeSettings("s1", "ha", new(100, 400, 1000), ["s1", "s2"], backups) { Inspection = first };
        return new([node, node with { Node = "s2", Inspection = second }], [], []);
    }
}
