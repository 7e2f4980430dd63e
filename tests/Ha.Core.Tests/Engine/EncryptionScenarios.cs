using System.Collections.Immutable;
using System.Text;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.Engine;

/// <summary>Secrets do not cross the cluster network in clear text.</summary>
public sealed class EncryptionScenarios
{
    private const string Strong = "5d0b8e27c4f1a9630e7b2d48";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    [Fact]
    public void ConfidentialMessage_IsSentOnlyToOnePeer()
    {
        var cluster = WithKey(AuthenticationMethod.Sha256, Strong, "s1", "s2", "s3");
        Start(cluster);

        foreach (var peer in new[] { "s2", null }) cluster["s1"].SendConfidential(peer, "key");
        cluster.Run(Second);

        Assert.Single(cluster["s2"].Heard);
        Assert.Empty(cluster["s3"].Heard);
        Assert.True(cluster["s1"].Snapshot.View!.HasQuorum);
    }

    [Fact]
    public void ConfidentialMessage_IsNotSentWithACrcKey()
    {
        var cluster = WithKey(AuthenticationMethod.Crc, "", "s1", "s2");
        Start(cluster);

        cluster["s1"].SendConfidential("s2", "key");
        cluster.Run(Second);

        Assert.Empty(cluster["s2"].Heard);
    }

    // The last case shows that the eavesdropper finds each canary in clear text.
    [Theory]
    [InlineData(AuthenticationMethod.Sha256, true, false)]
    [InlineData(AuthenticationMethod.Md5, true, false)]
    [InlineData(AuthenticationMethod.Crc, false, true)]
    public void CanariesInEveryKindOfMessage_Arrive_AndAreNotOnTheWire(
        AuthenticationMethod method, bool isKeyStolen, bool isVisible)
    {
        var cluster = WithKey(method, method == AuthenticationMethod.Crc ? "" : Strong, "s1", "s2");
        var wire = new Eavesdropper(cluster);
        if (isKeyStolen) wire.Steal(cluster["s1"].Keys.Active);
        cluster.LosesEvery = 9;
        PlantInDocument(cluster, "canary-document");
        Start(cluster);
        var filler = string.Concat(Enumerable.Range(0, 4000).Select(static number => $"{number} "));

        cluster["s1"].Relay("s2", "users", "canary-short");
        cluster["s1"].Relay(null, "users", $"{filler[..3000]}canary-pieces");
        cluster["s1"].Relay(null, "users", $"{filler}canary-packed");
        cluster["s2"].See(ScenarioCluster.Proxy, "", "canary-report");
        cluster["s2"].Misses(ScenarioCluster.Proxy, WaitMessages.WaitForDevice("canary-event"));
        cluster["s2"].Ask(new OperatorCommand
        {
            Id = "1", Kind = CommandKind.Standby, Node = "s2", Actor = "anna", Reason = "canary-command",
        });
        cluster.Run(3 * Second);

        Assert.Equal(cluster["s1"].History.Current!.Hash, cluster["s2"].History.Current!.Hash);
        Assert.Equal(3, cluster["s2"].Heard.Count(text => text.Contains("canary")));
        var seenByS1 = cluster["s1"].Snapshot;
        Assert.Equal("canary-report", seenByS1.Groups[0].Resources[1].Nodes[1].Configuration!.Problem);
        Assert.Equal("canary-command", seenByS1.Operations[0].Reason);
        Assert.Contains(cluster["s1"].EventsOfOthers, seen => seen.Sentence.Contains("canary-event"));
        Assert.Contains("NS_rexmit", wire.Types);
        Assert.All(["document", "short", "pieces", "packed", "report", "event", "command"],
            kind => Assert.Equal(isVisible, wire.HasSeen($"canary-{kind}")));
        Assert.Equal(method == AuthenticationMethod.Crc, wire.Types.Any(IsClearText));
    }

    // The report shows that the eavesdropper reads what the cluster key has encrypted.
    [Fact]
    public void NodeIsDown_TheClusterKeyRevealsOnlyReports()
    {
        var cluster = WithKey(AuthenticationMethod.Sha256, Strong, "s1", "s2", "s3");
        var wire = new Eavesdropper(cluster);
        wire.Steal(cluster["s1"].Keys.Active);
        Start(cluster);
        cluster["s3"].KillAgent();
        cluster.Run(Long);

        cluster["s1"].Relay(null, "users", "canary-message");
        cluster["s1"].See(ScenarioCluster.Proxy, "", "canary-report");
        cluster.Run(Second);

        Assert.Single(cluster["s2"].Heard);
        Assert.Equal((false, true), (wire.HasSeen("canary-message"), wire.HasSeen("canary-report")));
    }

    // A message without a slot for its recipient is lost, so a member's key must never be missing.
    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    public void NodesRestartOnALossyLink_MembersGetEachMessage_AndTheClusterKeyRevealsNone(int losesEvery)
    {
        var cluster = WithKey(AuthenticationMethod.Sha256, Strong, "s1", "s2");
        var wire = new Eavesdropper(cluster);
        wire.Steal(cluster["s1"].Keys.Active);
        Start(cluster);

        foreach (var (round, name) in ((string[])["s1", "s2", "s2", "s1"]).Index())
        {
            cluster.LosesEvery = losesEvery;
            cluster[name].KillAgent();
            cluster[name].Start();
            cluster.RunUntil(() => cluster[name].Snapshot.View?.Members.Length == 2, Long);
            cluster.LosesEvery = 0;
            foreach (var sender in cluster.Names) cluster[sender].Relay(null, "users", $"canary-{round}");
            cluster.Run(2 * Second);

            Assert.All(cluster.Names, receiver => Assert.Equal(round + 1, cluster[receiver].Heard.Count));
        }

        Assert.False(wire.HasSeen("canary"));
    }

    [Theory]
    [InlineData(AuthenticationMethod.Crc, "", 1)]
    [InlineData(AuthenticationMethod.Md5, "Hello!", 1)]
    [InlineData(AuthenticationMethod.Sha1, "HeartbeatLabKey", 1)]
    [InlineData(AuthenticationMethod.Sha256, "abababababababababababababababab", 1)]
    [InlineData(AuthenticationMethod.Sha1, "d41d8cd98f00b204e9800998ecf8427e", 1)]
    [InlineData(AuthenticationMethod.Sha1, Strong, 0)]
    public void WeakKey_IsAWarningOfTheSnapshot(AuthenticationMethod method, string secret, int warnings)
    {
        var cluster = WithKey(method, secret, "s1", "s2");
        var wire = new Eavesdropper(cluster);
        Start(cluster);

        Assert.Equal(warnings, cluster["s1"].Snapshot.Warnings.Length);
        Assert.Equal(secret.Length == 0, wire.Types.Any(IsClearText));
    }

    [Fact]
    public void ThirdNodeWasNeverSeen_NothingIsSentInClearText()
    {
        var cluster = WithKey(AuthenticationMethod.Sha256, Strong, "s1", "s2", "s3");
        var wire = new Eavesdropper(cluster);
        cluster["s1"].Start();
        cluster["s2"].Start();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);

        Assert.Contains("ha_enc_report", wire.Types);
        Assert.DoesNotContain(wire.Types, IsClearText);
    }

    [Theory]
    [InlineData(AuthenticationMethod.Sha256, Strong + "0")]
    [InlineData(AuthenticationMethod.Md5, "Hello!")]
    public void KeyIsRenewedNodeByNode_MessagesArriveEncryptedAtEveryStep(AuthenticationMethod method, string secret)
    {
        var cluster = WithKey(method, secret, "s1", "s2");
        var wire = new Eavesdropper(cluster);
        Start(cluster);
        var old = cluster["s1"].Keys.Active;
        var renewed = new AuthenticationKey(2, AuthenticationMethod.Sha256, Encoding.ASCII.GetBytes(Strong));

        foreach (var keys in (AuthenticationKeys[])[new(1, [old, renewed]), new(2, [old, renewed]), new(2, [renewed])])
        {
            foreach (var changing in cluster.Names)
            {
                cluster[changing].Keys = keys;
                Restart(cluster, changing);
                foreach (var name in cluster.Names) cluster[name].Relay(null, "users", "canary");
                cluster.Run(Second / 10);
            }
        }

        Assert.All(cluster.Names, name => Assert.Equal(6, cluster[name].Heard.Count));
        Assert.DoesNotContain(wire.Types, IsClearText);
        Assert.Empty(cluster["s1"].Snapshot.Warnings);
    }

    private static bool IsClearText(string type) =>
        type.StartsWith("ha_") && !type.StartsWith("ha_enc_") && !type.StartsWith("ha_ses_")
        && type is not ("ha_view" or "ha_viewack" or "ha_ask");

    private static ScenarioCluster WithKey(AuthenticationMethod method, string secret, params string[] names)
    {
        var cluster = new ScenarioCluster(names: names);
        foreach (var name in names)
            cluster[name].Keys = new(1, [new AuthenticationKey(1, method, Encoding.ASCII.GetBytes(secret))]);
        return cluster;
    }

    private static void PlantInDocument(ScenarioCluster cluster, string canary)
    {
        var history = cluster["s1"].History;
        var document = history.Current!.Document;
        var database = new ConfiguredResource
        {
            Id = "database", Type = "ocf:heartbeat:anything",
            Parameters = ImmutableSortedDictionary<string, string>.Empty.Add("password", canary),
        };
        cluster["s1"].History = history.Adopt(
            history.Next(document with { Resources = [.. document.Resources, database] }), "anna",
            cluster.Clock.Wall, "");
    }

    private static void Start(ScenarioCluster cluster)
    {
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        AwaitAll(cluster);
    }

    private static void Restart(ScenarioCluster cluster, string name)
    {
        cluster[name].KillAgent();
        cluster[name].Start();
        AwaitAll(cluster);
    }

    private static void AwaitAll(ScenarioCluster cluster)
    {
        cluster.Run(2 * Second);
        Assert.All(cluster.Names,
            name => Assert.Equal(cluster.Names.Length, cluster[name].Snapshot.View?.Members.Length));
    }
}
