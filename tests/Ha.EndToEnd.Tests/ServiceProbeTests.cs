using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>The probes of every port, as the snapshots of all nodes show them.</summary>
public sealed class ServiceProbeTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string Config = "/etc/haproxy/haproxy.cfg";

    private const string Database = """

        listen database
            mode tcp
            bind *:3306
            server gone 127.0.0.1:9

        """;

    private const string Secure = """

        frontend secure
            mode http
            bind *:443 ssl crt /run/site.pem
            http-request return status 200

        """;

    [Fact]
    public void StandbyLacksThePortForTls_ThatPortFailsThere_AndForClientsAfterAFailover()
    {
        Build(Calm, haproxy: ReferenceHaproxy.Warm);
        Cluster.StartAndServe();
        S1.Node.Run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
            "-subj", "/CN=test", "-keyout", "/run/site.pem.key", "-out", "/run/site.pem");
        WaitForPorts("s1 is not probed from s2", ProbeResults.OfService, (80, "http", true));
        AddFrontends(S2, Database);
        AddFrontends(S1, Database + Secure);

        WaitForPorts("not every port is probed", ProbeResults.OfService,
            (80, "http", true), (443, "tls", true), (3306, "tcp", true));
        WaitForPorts("the standby's missing port does not fail",
            static (cluster, group) => ProbeResults.OfStandby(cluster, group, "s2"),
            (80, "http", true), (443, "tcp", false), (3306, "tcp", true));
        WaitUntil(() => S1.Snapshot!.ServiceProbes.Any(static probe =>
            probe is { From: "s1", On: "s2", Port: 80, Problem: null }), "the standby is not probed from outside");

        S1.Node.Die();

        WaitUntil(() => S2.Snapshot is { } cluster && cluster.ServiceProbes.Select(static probe =>
                (probe.From, probe.On, probe.Port, ProbeResults.IsFailure(probe))).Order()
            .SequenceEqual([("s2", "s2", 80, false), ("s2", "s2", 443, true), ("s2", "s2", 3306, false)]),
            "the new holder does not report the missing port");
    }

    [Fact]
    public void FirewallOfTheStandby_IsNamedWithItsPorts_AndAFrozenProcessOfTheHolderIsCritical()
    {
        Build(Calm, haproxy: ReferenceHaproxy.Warm);
        Cluster.StartAndServe();
        WaitForPorts("s1 is not probed from s2", ProbeResults.OfService, (80, "http", true));
        FailoverCandidate Standby() => S1.Snapshot is { } cluster
            ? FailoverCandidates.Of(cluster, cluster.Groups.Single(static group => group.Id == "address"))[0]
            : throw new InvalidOperationException("s1 has no status");
        WaitUntil(() => Standby().Obstacle is null, "s2 is not ready");

        S2.Node.Run("nft", "table ip test { chain c { type filter hook input priority 0; "
            + "iifname eth0 tcp dport 80 reject with tcp reset; }; }");
        WaitUntil(() => Standby().Against == FailoverCandidateMessages.CandidatePortFailing(
            "s2", ["80"], ProbeMessages.ProbeBlocked("s2").Text).Text, "s2 still counts as ready");
        S2.Node.Run("nft", "delete table ip test");
        WaitUntil(() => Standby().Obstacle is null, "s2 does not recover");

        Assert.Equal(0, S1.Cli("maintenance", "on", "--wait").ExitCode);
        S1.Node.Freeze("haproxy");
        WaitUntil(() => Cluster.Nodes.All(static node => node.Snapshot is { } cluster && cluster.Groups
            .SelectMany(group => ProbeResults.OfService(cluster, group)).Any(static probe => probe.IsSilent)),
            "the frozen HAProxy passes");
        S1.Node.Thaw("haproxy");
        WaitForPorts("HAProxy does not recover", ProbeResults.OfService, (80, "http", true));
    }

    private void AddFrontends(HaNode node, string sections)
    {
        WaitUntil(() => node.Snapshot is { Transition: null }, "the cluster is not idle");
        node.Node.Write(Config, node.Node.Read(Config) + sections);
        var reload = node.Cli("haproxy", "reload");
        Assert.True(reload.ExitCode == 0, reload.Output + reload.Error);
    }

    private void WaitForPorts(string otherwise, Func<ClusterSnapshot, GroupSnapshot, List<ServiceProbe>> results,
        params (int Port, string Protocol, bool Passes)[] expected) =>
        WaitUntil(() => Cluster.Nodes.All(node => node.Snapshot is { } cluster && cluster.Groups
            .SelectMany(group => results(cluster, group))
            .Where(static probe => probe is { From: "s2", IsNeverReached: false })
            .Select(static probe => (probe.Port, probe.Protocol, probe.Problem is null)).Order()
            .SequenceEqual(expected)), otherwise);
}
