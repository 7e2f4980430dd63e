using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Agent.Tests.Service;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Health;
using static Ha.Agent.Tests.Service.HaproxySamples;

namespace Ha.Agent.Tests;

/// <summary>What clients get is found on one node and said by all.</summary>
public sealed class ServiceWatchTests : IDisposable
{
    private readonly WatchingNode s1 = new("s1");
    private readonly WatchingNode s2 = new("s2");

    public ServiceWatchTests() => (s1.Other, s2.Other) = (s2, s1);

    public void Dispose()
    {
        s1.Dispose();
        s2.Dispose();
    }

    [Fact]
    public void OnlyServerOfTheBackendIsTakenOut_EveryNodeReportsTheEmptyBackend()
    {
        s1.Haproxies = [Live(sessions: 5, ("app", false))];
        foreach (var node in new[] { s1, s2 }) node.WaitForProblem("backend app");

        s1.Haproxies = [Live(sessions: 9, ("app", true))];
        foreach (var node in new[] { s1, s2 }) node.WaitUntilVerdictIs(VerdictLevel.Well);
    }

    [Fact]
    public void BackendThatNobodyIsLedTo_WakesNobody_UntilAClientIs()
    {
        s1.Haproxies = [Live(sessions: 5, ("blue", true), ("green", false)) with { Resource = "first" }];
        s1.WaitForProbes(3);
        Assert.Empty(s1.Snapshot.EmptyBackends);

        s1.Haproxies = [Live(sessions: 6, ("blue", true), ("green", false)) with { Resource = "first" }];
        s1.WaitForProblem("backend green");
    }

    [Fact]
    public void ProbeOfTheVirtualIpFails_EveryNodeReportsIt()
    {
        using var server = new TcpListener(IPAddress.Parse(ProbedCluster.Address), 0);
        server.Start();
        var port = ((IPEndPoint)server.LocalEndpoint).Port;
        s1.Configuration = s2.Configuration = ProbedCluster.WithTcpCheck(port);
        foreach (var node in new[] { s1, s2 }) node.WaitForSuccessfulProbe(port);

        server.Stop();
        foreach (var node in new[] { s1, s2 })
        {
            node.WaitUntilVerdictIs(VerdictLevel.Down);
            WatchingNode.Until(() => node.Snapshot is { ServiceProbes: [_, var probe], ClientLooks: [var attempt] }
                && probe is { From: "s2", Problem: { } problem }
                && attempt == new ClientLook("s2", ProbedCluster.Group, "s1", problem), () => node.Said);
            node.WaitForProblem("on s1", node.Snapshot.ServiceProbes[1].Problem!);
        }
    }

    [Fact]
    public void ServerFailsItsCheck_EveryNodeListsIt()
    {
        s1.Haproxies = [HaproxySamples.WithServers("DOWN", "UP")];

        foreach (var node in new[] { s1, s2 })
        {
            WatchingNode.Until(() => !node.Snapshot.DownServers.IsEmpty, () => node.Said);
            Assert.Equal(new DownServer("s1", "haproxy", "app", "web0"), Assert.Single(node.Snapshot.DownServers));
        }
    }

    [Fact]
    public void FindingOfOneNode_IsAWarningOnEveryNode_UntilItIsResolved()
    {
        s2.Haproxies = [Live(sessions: 0) with { Node = "s2", ForeignPid = 4711 }];
        foreach (var node in new[] { s1, s2 })
        {
            node.WaitUntilVerdictIs(VerdictLevel.Warning);
            var finding = Assert.Single(node.Snapshot.ServiceFindings);
            Assert.Equal(("s2", ServiceFinding.SecondInstance), (finding.Node, finding.Kind));
            Assert.Contains(finding.Sentence, node.Said, StringComparison.Ordinal);
        }

        s2.Haproxies = [];
        foreach (var node in new[] { s1, s2 }) node.WaitUntilVerdictIs(VerdictLevel.Well);
    }

    [Fact]
    public void Exception_IsReported_AndTheWatchContinues()
    {
        s1.IsQueueClosed = true;
        s1.Haproxies = [Live(sessions: 5, ("app", false))];
        WatchingNode.Until(() => !s1.Warnings.IsEmpty, () => "no warning");

        s1.IsQueueClosed = false;

        s2.WaitForProblem("backend app");
    }

    [Fact]
    public void Finding_BeginsAndEnds_OnlyWhenTwoSearchesAgree()
    {
        var events = new List<ClusterInput>();
        var history = new FindingHistory(events.Add);
        var finding = new ServiceFinding("s1", "haproxy", ServiceFinding.NoFrontend, "sentence", "remedy");
        bool[] found = [true, false, true, true, false, true, false, false];

        var holds = found.Select(isFound => !history.Update(isFound ? [finding] : []).IsEmpty).ToList();

        Assert.Equal([false, false, false, true, true, true, true, false], holds);
        Assert.Equal([EventKind.ConfigurationWarning, EventKind.ConfigurationMended],
            events.Cast<ShellReported>().Select(static reported => reported.Kind));
    }

    /// <summary>A node whose loop does nothing but publish what is asked for.</summary>
    private sealed class WatchingNode : IDisposable
    {
        private readonly string name;
        private readonly Publication publication = new();
        private readonly FeatureRoutes routes = new();
        private readonly ServiceWatch watch;
        private readonly Lock gate = new();
        private volatile int probes;

        public WatchingNode(string name)
        {
            this.name = name;
            publication.WakeLoop = Publish;
            var ports = new PortSearch(new(() => Configuration, static _ => null, []), static (_, _) => false);
            var sources = new ServiceSources(() =>
            {
                probes++;
                return Haproxies;
            }, static _ => true, static (_, haproxies) => [.. haproxies.SelectMany(HaproxyFindings.Of)],
                new ProbePlanner(() => Configuration, ports, Post));
            watch = new ServiceWatch(publication, sources, Post, new Shortages(name, static _ => true),
                Warnings.Enqueue, TimeSpan.FromMilliseconds(10));
            publication.Complete = watch.Complete;
            watch.Register(routes);
            Publish();
        }

        public ConcurrentQueue<string> Warnings { get; } = new();

        public bool IsQueueClosed { get; set; }

        public WatchingNode? Other { get; set; }

        public ImmutableArray<HaproxyStatus> Haproxies { get; set; } = [];

        public ActiveConfiguration Configuration { get; set; } = ProbedCluster.Configured();

        public ClusterSnapshot Snapshot => publication.Current!.Snapshot;

        public string Said => VerdictRules.Of(Snapshot, Snapshot.TakenAt).Sentence;

        public void WaitForProbes(int more)
        {
            var before = probes;
            Until(() => probes >= before + more, () => "it does not look");
        }

        public void WaitForProblem(params string[] terms) => Until(
            () => VerdictRules.Of(Snapshot, Snapshot.TakenAt) is { Level: not VerdictLevel.Well } health
                && terms.All(term => health.Sentence.Contains(term, StringComparison.Ordinal)),
            () => $"{name} says: {Said}");

        public void WaitForSuccessfulProbe(int port)
        {
            Until(() => Snapshot is { ServiceProbes: [{ From: "s1" }, { From: "s2", On: "s1", Problem: null }] }
                and { ClientLooks: [{ On: "s1", Problem: null }] }, () => $"{name} says: {Said}");
            Assert.Equal(port, Snapshot.ServiceProbes[0].Port);
            WaitUntilVerdictIs(VerdictLevel.Well);
            var unprobed = Snapshot with { ClientLooks = [], ServiceProbes = [] };
            Assert.NotEqual(VerdictRules.Of(unprobed, Snapshot.TakenAt).Sentence, Said);
        }

        public void WaitUntilVerdictIs(VerdictLevel level) =>
            Until(() => VerdictRules.Of(Snapshot, Snapshot.TakenAt).Level == level, () => $"{name} says: {Said}");

        public void Dispose()
        {
            watch.Dispose();
            publication.Dispose();
        }

        public static void Until(Func<bool> condition, Func<string> otherwise) =>
            Assert.True(SpinWait.SpinUntil(condition, TimeSpan.FromSeconds(60)), otherwise());

        private bool Post(ClusterInput input)
        {
            ObjectDisposedException.ThrowIf(IsQueueClosed, this);
            if (input is SendSideMessage reported)
                Other?.routes.TryDeliver(new SideMessageReceived(name, reported.Topic, reported.Text));
            return true;
        }

        private void Publish()
        {
            var cluster = ExampleCluster.Snapshot();
            var group = cluster.Groups[0];
            ImmutableArray<ResourceSnapshot> resources =
                [group.Resources[0] with { Id = "address" }, group.Resources[1] with { Type = "builtin:haproxy" }];
            // Two threads of the watch request snapshots.
            lock (gate)
            {
                publication.Publish(cluster with
                {
                    Node = name, Groups = [group with { Id = ProbedCluster.Group, Resources = resources }],
                });
            }
        }
    }
}
