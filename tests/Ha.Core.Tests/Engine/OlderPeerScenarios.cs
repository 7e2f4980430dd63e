using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.Engine;

/// <summary>A node shares a cluster with the previous release, and with no older one.</summary>
public sealed class OlderPeerScenarios
{
    private const string Group = ScenarioCluster.Group, TooOld = "6", Previous = "7";

    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    private readonly ScenarioCluster cluster = new();

    // The protocol versions that nodes announce instead of the present one.
    private readonly Dictionary<string, string> protocols = [];
    private bool isCut;

    public OlderPeerScenarios() => cluster.Line = (from, datagram) =>
    {
        if (isCut) return;
        var arrives = protocols.TryGetValue(from, out var protocol) ? WithProtocol(datagram, protocol) : datagram;
        cluster.At(cluster.Now + TimeSpan.FromMilliseconds(1),
            () => cluster[from == "s1" ? "s2" : "s1"].Receive(arrives, cluster[from].Address));
    };

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void StartingNode_HaltsBeforeAnyChange_AndTheOlderOneKeepsServing(string older, string newer)
    {
        protocols[older] = TooOld;
        ServeAlone(older);
        var history = cluster[newer].History;

        cluster[newer].Start();
        cluster.Run(Long);

        Assert.True(cluster[newer].Halted is { IsForOlderPeer: true, Clean: true });
        Assert.Contains(cluster[newer].Events, raised => raised.Fact("peer") == older
            && raised.Fact(Message.CodeKey) == Message.CodeOf(nameof(ReleaseMessages.AgentStoppedForOlderPeer)));
        Assert.DoesNotContain(cluster[newer].Events, static raised => raised.Kind == EventKind.ViewInstalled);
        Assert.All(cluster[newer].Operations, static done => Assert.StartsWith("Probe", done.Text));
        Assert.Same(history, cluster[newer].History);
        Assert.Equal([older], cluster.HoldersOf(Group));
    }

    [Fact]
    public void RestartedNode_HaltsWithoutStoppingItsResources()
    {
        protocols["s2"] = TooOld;
        ServeAlone("s1");
        cluster["s2"].Start();
        cluster.Run(Long);

        cluster["s1"].KillAgent();
        cluster["s1"].Start();
        cluster.RunUntil(() => cluster["s1"].Halted is not null, Long);

        Assert.True(cluster["s1"].Halted is { IsForOlderPeer: true, Clean: false });
        Assert.Equal(["s1"], cluster.HoldersOf(Group));
    }

    // s1 is the preferred node, so its return would move the group.
    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void OlderNodeAppears_TheServingOneKeepsItsGroup_AndHealthNamesIt_UntilItIsUpgraded(
        string older, string newer)
    {
        protocols[older] = TooOld;
        ServeAlone(newer);
        cluster[newer].Operations.Clear();

        cluster[older].Start();
        cluster.Run(Long);

        Assert.Equal([newer], cluster.HoldersOf(Group));
        Assert.DoesNotContain(cluster[newer].Operations, static done => done.Text.StartsWith("Stop"));
        Assert.DoesNotContain(cluster[older].Operations, static done => done.Text.StartsWith("Start"));
        Assert.Equal([older], NamedByHealth(newer));

        cluster[older].KillAgent();
        protocols.Clear();
        cluster[older].Start();
        cluster.Run(Long);

        Assert.Equal(2, cluster[newer].Snapshot.View!.Members.Length);
        Assert.Empty(NamedByHealth(newer));
    }

    [Fact]
    public void OlderNodeWaits_TheServingOneStillRecoversItsResources()
    {
        protocols["s1"] = TooOld;
        ServeAlone("s2");
        cluster["s1"].Start();
        cluster.Run(Long);

        cluster["s2"].TakeAway(Group);
        cluster.Run(2 * Long);

        Assert.Equal(["s2"], cluster.HoldersOf(Group));
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void BothServeInAPartition_TheNewerNodeEndsTheSplitBrain(string older, string newer)
    {
        (protocols[older], isCut) = (TooOld, true);
        cluster.StartAll();
        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Count() == 2, Long);

        isCut = false;
        cluster.Run(Long);

        Assert.Equal([older], cluster.HoldersOf(Group));
        Assert.True(cluster[newer].Halted is { IsForOlderPeer: true, Clean: true });
    }

    [Fact]
    public void ReplayedHeartbeatsOfAnOlderRelease_DoNotHaltANode()
    {
        var recorded = new List<byte[]>();
        cluster.Overhears = (from, sent) => recorded.AddRange(from == "s2" ? [WithProtocol(sent, TooOld)] : []);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Group), Long);
        foreach (var name in cluster.Names) cluster[name].PowerOff();

        cluster["s1"].Start();
        foreach (var datagram in recorded)
        {
            cluster["s1"].Receive(datagram);
            cluster.Run(TimeSpan.FromMilliseconds(10));
        }

        cluster.RunUntil(() => cluster["s1"].Runs(Group), Long);
        Assert.Null(cluster["s1"].Halted);
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void PreviousRelease_IsAMember(string older)
    {
        protocols[older] = Previous;
        cluster.StartAll();
        cluster.Run(Long);

        Assert.All(cluster.Names, name => Assert.Equal(2, cluster[name].Snapshot.View!.Members.Length));
        Assert.Equal(["s1"], cluster.HoldersOf(Group));
    }

    private void ServeAlone(string node)
    {
        cluster[node].Start();
        cluster.RunUntil(() => cluster[node].Runs(ScenarioCluster.Proxy), Long);
    }

    private IEnumerable<string?> NamedByHealth(string node) =>
        VerdictRules.Of(cluster[node].Snapshot, cluster.Clock.Wall).Problems
            .Where(static problem => problem.Code == Message.CodeOf(nameof(ReleaseMessages.HealthReleaseTooOld)))
            .Select(static problem => problem.Node);

    private byte[] WithProtocol(byte[] datagram, string protocol)
    {
        var keys = cluster["s1"].Keys;
        Assert.Equal(DecodeResult.Ok, new MessageDecoder(keys).TryDecode(datagram, out var message));
        var encoder = new MessageEncoder(keys, innerAuth: false);
        foreach (var field in message)
        {
            if (field.Name.SequenceEqual("hap"u8)) encoder.Add(field.Name, protocol);
            else if (!field.Name.SequenceEqual(FieldNames.Authentication)) encoder.Add(field);
        }

        return encoder.Finish().ToArray();
    }
}
