using Ha.Api.Access.Audit;

namespace Ha.Api.Tests;

/// <summary>Every node ends up with each audit log entry exactly once.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class AuditReplicationTests : IDisposable
{
    private readonly AuditCluster cluster = new();

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void NewEntry_ReachesAllNodesWithinASecond_AndIsNotSentAgain()
    {
        var (s1, s2, s3) = (cluster.Add("s1"), cluster.Add("s2"), cluster.Add("s3"));
        cluster.Run(5);

        s1.Log(1);
        cluster.Run(1);

        Assert.Equal("s1", Assert.Single(s2.Entries).Node);
        AssertSame(1, s1, s2, s3);
        Assert.Equal(0, cluster.EntriesSentIn(65));
    }

    [Fact]
    public void EntriesFromBothSidesOfAPartition_AreMergedWithoutDuplicates_InSmallPacedMessages()
    {
        var (s1, s2) = (cluster.Add("s1"), cluster.Add("s2"));
        cluster.Partition();
        s1.Log(400); // the same times on both nodes
        s2.Log(300);
        cluster.Run(10);

        cluster.Heal();
        cluster.Run(60);

        AssertSame(700, s1, s2);
        Assert.All(cluster.Sent, static sent =>
            Assert.InRange(sent.Message.Text.Length, 1, AuditMessage.MaxEntryCharacters + 1024));
        foreach (var sender in cluster.Sent.GroupBy(static sent => sent.From))
        {
            Assert.All(sender.Zip(sender.Skip(1)), static pair =>
            {
                var gap = pair.Second.At - pair.First.At;
                Assert.True(gap >= AuditExchange.MinGap);
                Assert.True(pair.First.Message.Text.Length <= gap.TotalSeconds * AuditExchange.MaxCharactersPerSecond);
            });
        }
    }

    [Fact]
    public void OneLostEntry_IsFetchedWithoutSendingTheWholeLog()
    {
        var (s1, s2) = (cluster.Add("s1"), cluster.Add("s2"));
        s1.Log(600);
        cluster.Run(40);
        cluster.Delivers = static (_, _) => false;
        s1.Log(1, age: TimeSpan.FromSeconds(40.3));
        cluster.Run(1);
        cluster.Delivers = static (_, _) => true;

        Assert.InRange(cluster.EntriesSentIn(35), 1, 64);
        AssertSame(601, s1, s2);
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void NodeThatWasAway_GetsTheEntriesOfADeadNodeFromAThird_DespiteLostMessages()
    {
        var (s1, s2, s3) = (cluster.Add("s1"), cluster.Add("s2"), cluster.Add("s3"));
        cluster.Delivers = static (from, to) => from != "s3" && to != "s3";
        s1.Log(100);
        cluster.Run(10);

        var random = new Random(Rounds.Seed(1));
        cluster.Delivers = (from, to) => from != "s1" && to != "s1" && random.Next(5) > 0;
        cluster.Run(600);

        AssertSame(100, s2, s3);
        Assert.All(s3.Entries, static entry => Assert.Equal("s1", entry.Node));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void RestoredOrBlankNode_GetsItsOwnLaterEntriesBack_AndItsNewOnesStayDistinct(bool hasBackup)
    {
        var (s1, s2) = (cluster.Add("s1"), cluster.Add("s2"));
        s1.Log(3);
        var backup = s1.BackUp();
        s1.Log(3);
        cluster.Run(5);

        s1.Restore(hasBackup ? backup : null);
        s1.Log(3);
        cluster.Run(5);

        AssertSame(9, s1, s2);
    }

    [Fact]
    public void EntriesOfTheOlderRelease_AreReplicatedOnce_EvenIfItsBackupIsRestoredAgain()
    {
        var (s2, s3) = (cluster.Add("s2", days: 36_500), cluster.Add("s3", days: 36_500));
        var released = File.ReadAllBytes(
            Path.Combine(AppContext.BaseDirectory, "releases/db4ea691/var/lib/ha-api/api/audit.db"));
        s2.Restore(released);
        cluster.Run(5);
        s2.Restore(released);
        cluster.Run(40);

        AssertSame(10, s2, s3);
        Assert.Equal([("s2", 10)], s3.Entries.CountBy(static entry => entry.Node!)
            .Select(static group => (group.Key, group.Value)).Order());
    }

    [Fact]
    public void Retention_KeepsTheNewestEntriesOfAllNodes_AndExpiredOnesDoNotReturn()
    {
        var (s1, s2) = (cluster.Add("s1", maxEntries: 50), cluster.Add("s2", days: 1));
        var s3 = cluster.Add("s3");
        cluster.Partition();
        s3.Log(5, age: TimeSpan.FromDays(2));
        s1.Log(40, age: TimeSpan.FromHours(1));
        cluster.Heal();
        cluster.Run(10);
        s2.Log(80);
        cluster.Run(70);

        Assert.Equal(125, s3.Entries.Count);
        Assert.Equal(s3.Entries.Take(50), s1.Entries);
        Assert.Equal(s3.Entries.Take(120), s2.Entries);
        Assert.Equal(0, cluster.EntriesSentIn(65));
        Assert.DoesNotContain(cluster.Sent, static sent => AuditMessage.Read(sent.Message)!.Parts is not null);
        Assert.Equal((50, 120), (s1.Entries.Count, s2.Entries.Count));
    }

    [Fact]
    public void MinorEntries_EvictOnlyEachOther_AndAllNodesKeepTheSame()
    {
        var (s1, s2) = (cluster.Add("s1", maxEntries: 50), cluster.Add("s2", maxEntries: 50));
        s1.Log(30, age: TimeSpan.FromHours(1));
        s1.Log(120, isMinor: true);
        s2.Log(120, isMinor: true);
        cluster.Run(70);

        AssertSame(80, s1, s2);
        Assert.Equal(30, s2.Entries.Count(static entry => entry.Status == 201));
        Assert.Equal(0, cluster.EntriesSentIn(65));
    }

    [Fact]
    public void ForwardJumpOfTheClock_DeletesNoAcceptedChange()
    {
        var (s1, s2) = (cluster.Add("s1"), cluster.Add("s2"));
        s1.Log(150);
        cluster.Run(10);

        cluster.ClockError = TimeSpan.FromDays(1000);
        s1.Log(1);
        s1.Log(100, isMinor: true);
        cluster.Run(65);

        AssertSame(251, s1, s2);
    }

    [Fact]
    public void FloodOfNewEntries_StaysWithinTheBudget_DelaysNoAcceptedChange_AndIsFetchedLater()
    {
        var (s1, s2, s3) = (cluster.Add("s1"), cluster.Add("s2"), cluster.Add("s3"));
        cluster.Run(5);
        cluster.Sent.Clear();

        for (var second = 0; second < 10; second++)
        {
            s1.Log(10, isMinor: true);
            cluster.Run(1);
        }

        s1.Log(1);
        cluster.Run(1);
        Assert.All([s2, s3], static node => Assert.Equal(201, node.Entries[0].Status));
        s1.Log(50);
        cluster.Run(4);

        Assert.InRange(cluster.Sent.Sum(static sent => sent.Message.Text.Length),
            AuditBudget.Burst, AuditBudget.Burst + (15 * AuditBudget.CharactersPerSecond));
        cluster.Run(60);
        AssertSame(151, s1, s2, s3);
    }

    [Fact]
    public void NewEntry_ReachesAllPeers_InOneMessage()
    {
        var (s1, s2, s3) = (cluster.Add("s1"), cluster.Add("s2"), cluster.Add("s3"));
        cluster.Run(5);

        s1.Log(1);

        Assert.Equal(1, cluster.EntriesSentIn(5));
        AssertSame(1, s1, s2, s3);
    }

    [Theory]
    [InlineData("not JSON")]
    [InlineData("null")]
    [InlineData("""{"entries":[null],"parts":[null],"laterField":1}""")]
    [InlineData("""{"entries":[{"id":1}]}""")]
    [InlineData("""
        {"entries":[{"id":1,"uid":"1-1","node":"s2","at":"2026-11-22T12:00:00Z","actor":"a","from":"","what":"",
        "request":"","status":200}]}
        """)]
    public void MalformedMessage_IsIgnored(string text)
    {
        var s1 = cluster.Add("s1");

        s1.Exchange.Receive(new(PeerTopics.AuditEntries.Name, text) { Node = "s2" });

        Assert.Empty(s1.Entries);
    }

    private static void AssertSame(int count, params AuditCluster.Node[] nodes)
    {
        var expected = nodes[0].Entries;
        Assert.Equal((count, count), (expected.Count, expected.DistinctBy(static entry => entry.Uid).Count()));
        Assert.All(nodes, node => Assert.Equal(expected, node.Entries));
    }
}
