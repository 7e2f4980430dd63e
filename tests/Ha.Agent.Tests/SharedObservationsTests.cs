using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Agent.Tests.Resources;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests;

/// <summary>All members list the same alert senders and duplicate addresses. In virtual time.</summary>
public sealed class SharedObservationsTests : IDisposable
{
    private readonly Member s1 = new("s1");
    private readonly Member s2 = new("s2");

    public SharedObservationsTests()
    {
        (s1.Peer, s2.Peer) = (s2, s1);
        Run(seconds: 1);
    }

    public void Dispose()
    {
        s1.Dispose();
        s2.Dispose();
        Assert.Empty(s2.Warnings);
    }

    [Fact]
    public void Reports_ReachAllMembersWithinASecond_InTheOrderOfTheNodes()
    {
        s2.Report(2, "chat");
        s1.Report(2);
        Run(seconds: 0.5);

        AssertSenders("s1 True 2 []", "s2 True 2 [chat]");
    }

    [Fact]
    public void ThreeMissedReports_MarkTheSenderAsStopped_UntilItReportsAgain()
    {
        s1.Report(2, "chat");
        Run(seconds: 6);
        AssertSenders("s1 True 2 [chat]");

        Run(seconds: 0.25);
        AssertSenders("s1 False 2 []");

        s1.Report(3);
        Run(seconds: 0.25);
        AssertSenders("s1 True 3 []");
    }

    [Fact]
    public void UnchangedReport_CausesNoSnapshotAndNoMessage()
    {
        s1.Report(2, "chat", "mail");
        Run(seconds: 2);
        var before = (s1.Snapshots, s2.Snapshots, s1.Sent.Count);

        s1.Report(2, "mail", "chat");
        s2.Routes.TryDeliver(s1.Sent[^1]);
        Run(seconds: 2);

        Assert.Equal(before, (s1.Snapshots, s2.Snapshots, s1.Sent.Count));
    }

    [Fact]
    public void Names_AreBoundedAndPrintable()
    {
        s1.Report(500, ["a\n\e\u202Eb", null!, .. Enumerable.Repeat(new string('x', 1000), 500)]);
        Run(seconds: 0.25);

        var names = Assert.Single(s2.Snapshot.AlertSenders).Failing;
        Assert.Equal((64, "a   b", 64), (names.Length, names[0], names[^1].Length));
    }

    [Fact]
    public void LostMessage_IsRepeatedWithinASecond()
    {
        s1.Peer = null;
        s1.Report(1);
        Run(seconds: 0.25);
        s1.Peer = s2;
        Run(seconds: 0.5);

        AssertSenders("s1 True 1 []");
    }

    [Fact]
    public void NewViewWithTheSameMembers_SendsTheListsAgain()
    {
        s1.Peer = null;
        s1.Report(1);
        Run(seconds: 2);
        s1.Peer = s2;

        s1.See(new("4.s1", "s1", ["s1", "s2"]));
        Run(seconds: 1);

        AssertSenders("s1 True 1 []");
    }

    [Fact]
    public void NodeWithoutAView_ListsOnlyItself()
    {
        s1.Report(1);
        s2.Report(1);
        Run(seconds: 1);

        s2.See(view: null);
        Run(seconds: 0.25);

        Assert.Equal("s2", Assert.Single(s2.Snapshot.AlertSenders).Node);
    }

    [Fact]
    public void StandbySeesAForeignHost_TheHolderProbes_AndBothListTheConflictUntilItEnds()
    {
        s2.Vip.Release(AddressPhase.Absent);
        s1.HasForeignHost = true;
        s2.ObserveForeignHost();
        Run(seconds: 3);
        Assert.All([s1, s2], static member => Assert.Equal("s1", Assert.Single(member.Snapshot.Duplicates).Node));

        s1.HasForeignHost = false;
        Run(seconds: 3);
        Assert.All([s1, s2], static member => Assert.Empty(member.Snapshot.Duplicates));
    }

    [Fact]
    public void Exception_IsReportedOnce_AndTheExchangeContinues()
    {
        s1.IsQueueClosed = true;
        s1.Report(1);
        Run(seconds: 1);
        s1.IsQueueClosed = false;
        Run(seconds: 0.25);

        Assert.Single(s1.Warnings);
        AssertSenders("s1 True 1 []");
    }

    private void AssertSenders(params string[] expected) => Assert.All([s1, s2], member => Assert.Equal(expected,
        member.Snapshot.AlertSenders.Select(static sender =>
            $"{sender.Node} {sender.IsRunning} {sender.Receivers} [{string.Join(' ', sender.Failing)}]")));

    private void Run(double seconds)
    {
        for (var ticks = TimeSpan.FromSeconds(seconds) / SharedObservations.Interval; ticks > 0; ticks--)
        {
            s1.Tick();
            s2.Tick();
        }
    }

    /// <summary>A node whose loop only publishes the snapshots that are requested.</summary>
    private sealed class Member : IDisposable
    {
        private readonly Publication publication = new();
        private readonly DuplicateDetector detector;
        private ClusterSnapshot cluster;
        private MonotonicTime now;

        public Member(string name)
        {
            cluster = ExampleCluster.Snapshot() with { Node = name };
            detector = new(KeeperParts.Callbacks(() => true, _ => { }) with { Peers = new(() => cluster) },
                Probe, _ => false);
            Observations = new SharedObservations(publication, detector, Post, Warnings.Add);
            Observations.Register(Routes);
            publication.Complete = Observations.Complete;
            publication.WakeLoop = () => publication.Publish(cluster);
            publication.Renew();
        }

        public SharedObservations Observations { get; }

        public FeatureRoutes Routes { get; } = new();

        public ManagedAddress Vip { get; } = DuplicateDetectorTests.Held(100);

        public List<SideMessageReceived> Sent { get; } = [];

        public List<string> Warnings { get; } = [];

        public bool IsQueueClosed { get; set; }

        public Member? Peer { get; set; }

        public bool HasForeignHost { get; set; }

        public ClusterSnapshot Snapshot => publication.Current!.Snapshot;

        public long Snapshots => publication.Current!.Number;

        public void Report(int receivers, params string[] failing) =>
            Observations.LocalSender.Report(new AlertSender("ignored", receivers, [.. failing]));

        public void ObserveForeignHost() => detector.Observe(
            Vip, new NeighbourClaim(Vip.Link!.Index, Vip.Settings.Address, [2, 0, 0, 0, 0, 9], ClaimKind.Response));

        public void See(ViewSnapshot? view) => publication.Publish(cluster = cluster with { View = view });

        public void Tick()
        {
            detector.Advance([Vip], now += SharedObservations.Interval);
            Observations.Tick();
        }

        public void Dispose()
        {
            Observations.Dispose();
            publication.Dispose();
        }

        private void Probe(IReadOnlyList<ManagedAddress> addresses)
        {
            if (HasForeignHost && addresses.Count > 0) ObserveForeignHost();
        }

        private bool Post(ClusterInput input)
        {
            ObjectDisposedException.ThrowIf(IsQueueClosed, this);
            var message = Assert.IsType<SendSideMessage>(input);
            Sent.Add(new SideMessageReceived(cluster.Node, message.Topic, message.Text));
            return Peer?.Routes.TryDeliver(Sent[^1]) ?? true;
        }
    }
}
