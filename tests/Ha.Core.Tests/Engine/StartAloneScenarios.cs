using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A node that has not met the others since it booted waits, until an operator says otherwise.</summary>
public sealed class StartAloneScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static OperatorCommand Command(string node, string reason = "s1 has burnt") => new()
    {
        Id = Guid.NewGuid().ToString("N"), Kind = CommandKind.StartAlone, Node = node, Actor = "anna", Reason = reason,
    };

    private static ScenarioCluster Waiting(params string[] names)
    {
        var cluster = new ScenarioCluster(AutoFailback.Off, names)
        {
            Reconfigure = static one => one with { Safety = one.Safety with { WaitForAll = true } },
        };
        foreach (var name in cluster.Names.Skip(1)) cluster[name].Start();
        cluster.Run(10 * Second);
        Assert.Empty(cluster.HoldersOf(Group));
        return cluster;
    }

    [Fact]
    public void StartAlone_StartsTheResources_AndTheEventNamesUserAndReason()
    {
        var cluster = Waiting();
        cluster["s2"].Ask(Command("s2"));
        cluster.RunUntil(() => cluster["s2"].Runs(Proxy), 5 * Second);
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.AuthorityDecided && one.Sentence
            == QuorumMessages.QuorumStartsAlone("s2", ["s1"], "anna", "s1 has burnt").Text);
        Assert.Equal(CommandState.Succeeded, cluster["s2"].Snapshot.Operations[0].State);

        // The agent starts again in the same boot: nobody has to say it twice.
        cluster["s2"].KillAgent();
        cluster["s2"].Start();
        cluster.Run(10 * Second);
        Assert.True(cluster["s2"].Runs(Proxy));
    }

    [Fact]
    public void ThreeNodes_TwoWait_OneIsNotified_BothStart()
    {
        var cluster = Waiting("s1", "s2", "s3");
        cluster["s3"].Ask(Command("s3"));
        cluster.RunUntil(() => cluster.HoldersOf(Proxy).Any(), 5 * Second);
        cluster["s1"].Start();
        cluster.Run(5 * Second);
        Assert.Single(cluster.HoldersOf(Proxy));
    }

    [Fact]
    public void FirstNodeStartsAgainWhileAnotherIsOff_ItNeedNotWaitForThatOneEither()
    {
        var cluster = new ScenarioCluster(AutoFailback.Off, "s1", "s2", "s3")
        {
            Reconfigure = static one => one with { Safety = one.Safety with { WaitForAll = true } },
        };
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Proxy), 5 * Second);
        cluster["s3"].Stop();
        cluster.Run(Second);
        cluster["s1"].Stop();
        cluster.RunUntil(() => cluster["s1"].Halted is not null, 5 * Second);
        cluster["s1"].PowerOff();
        cluster["s1"].Start();
        cluster.RunUntil(() => cluster.HoldersOf(Proxy).Any(), 10 * Second);
    }

    [Fact]
    public void StartAlone_IsRejectedForAnotherNode_WithoutAReason_OrIfTheNodeIsNotWaiting()
    {
        var waiting = Waiting();
        waiting["s2"].Ask(Command("s1"));
        Assert.Equal(RejectionCode.WrongBelief, waiting["s2"].LastAnswer!.Rejection!.Code);
        waiting["s2"].Ask(Command("s2", reason: " "));
        Assert.Equal(RejectionCode.Malformed, waiting["s2"].LastAnswer!.Rejection!.Code);

        var cluster = new ScenarioCluster();
        cluster.StartAll();
        cluster.Run(3 * Second);
        cluster["s1"].Ask(Command("s1"));
        var rejection = cluster["s1"].LastAnswer!.Rejection!;
        Assert.Equal(RejectionCode.WrongBelief, rejection.Code);
        Assert.Contains("not waiting", rejection.Detail, StringComparison.Ordinal);
    }
}
