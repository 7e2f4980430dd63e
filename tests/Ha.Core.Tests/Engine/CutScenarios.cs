using Ha.Core.Catalog;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.ServingPair;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>Both nodes live and have served apart: one owner is left when they hear each other again.</summary>
public sealed class CutScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void LinkIsCutAndHealed_OneOwnerSoonAfter_AndNeverNone()
    {
        var cluster = Running();
        cluster.CutBoth("s1", "s2");
        cluster.Run(8 * Second);
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Group));
        cluster.HealAll();
        var took = cluster.RunUntil(() =>
        {
            Assert.NotEmpty(cluster.HoldersOf(Group));
            return Serves(cluster, "s1") && AtRest(cluster);
        }, 3 * Second);
        Assert.True(took < Second, $"{took}");
        Assert.True(cluster["s1"].Operations.Exists(one => one.Text == $"Announce {Group}"),
            string.Join("\n", cluster["s1"].Events.Where(one => one.Kind == EventKind.TransitionStarted)
                .Select(one => one.Sentence + "\n" + one.Data["plan"])) + cluster.Transcript);
    }

    [Fact]
    public void CutHeals_TheKeeperAnnouncesFirst_ThenTheOtherLetsGoOfTheAddressBeforeTheRest()
    {
        var cluster = Running();
        cluster.CutBoth("s1", "s2");
        cluster.Run(8 * Second);
        var healed = cluster.Now;
        cluster.HealAll();
        cluster.RunUntil(() => Serves(cluster, "s1") && AtRest(cluster), 3 * Second);

        var operations = new[] { "s1", "s2" }.SelectMany(node => cluster[node].Operations
            .Where(one => one.At >= healed && !one.Text.StartsWith("Monitor", StringComparison.Ordinal)))
            .OrderBy(one => one.At).Select(one => one.Text).ToList();
        Assert.Equal([$"Announce {Group}", $"Stop {Group}", $"Announce {Group}", $"Stop {Proxy}"], operations);
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void PartitionHealsInOneDirectionFirst_NoNodeLosesAuthority_AndOneOwnerRemains(string first, string second)
    {
        var cluster = Running();
        cluster.CutBoth("s1", "s2");
        cluster.Run(8 * Second);

        cluster.HealButHold(second, first);
        cluster.Run(TimeSpan.FromMilliseconds(750));
        cluster.HealAll();
        cluster.RunUntil(() =>
        {
            Assert.NotEmpty(cluster.HoldersOf(Group));
            return Serves(cluster, "s1") && AtRest(cluster);
        }, TimeSpan.FromMilliseconds(150));

        Assert.All(cluster.Names, name => Assert.DoesNotContain(
            cluster[name].Events, one => one.Kind == EventKind.AuthorityLost));
    }

    [Fact]
    public void StopFailsOnOneOfTwoOwners_TheOtherKeepsRunning_AndCanShutDown()
    {
        var cluster = Running();
        cluster.CutBoth("s1", "s2");
        cluster.RunUntil(() => cluster["s2"].Runs(Proxy), 2 * Second);
        cluster["s2"].Fate = run =>
            run.Kind == OperationKind.Stop && run.Resource.Id == Proxy ? OperationOutcome.Failed : null;
        cluster.HealAll();
        var blocked = PlacementMessages.PlacementBlocked(Message.None).Text;
        cluster.RunUntil(
            () => cluster["s1"].Snapshot.Groups[0].Reason.EndsWith(blocked, StringComparison.Ordinal), 10 * Second);
        Assert.True(cluster["s1"].Runs(Proxy));
        cluster["s1"].Stop();
        cluster.RunUntil(() => cluster["s1"].Halted is { Clean: true }, 2 * Second);
    }
}
