using System.Collections.Concurrent;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Rollouts;

/// <summary>The node that applies a document is lost. The other ends with all of it or none, and says which.</summary>
public sealed class InterruptedApplyTests(ITestOutputHelper output)
{
    private const string Unloadable = "unloadable";

    /// <summary>The coordinator is s1. A last step that fails makes the node undo the others.</summary>
    public static TheoryData<string, string, bool> Cases => new()
    {
        { "s1", "s2", false }, { "s2", "s1", false }, { "s1", "s2", true }, { "s2", "s1", true },
    };

    [Theory]
    [MemberData(nameof(Cases))]
    public void LossAtSomeSteps_LeavesAllOrNothing(string lost, string survivor, bool fails) =>
        Sweep(lost, survivor, fails, stride: 13);

    [Theory]
    [MemberData(nameof(Cases))]
    [Trait(Category.Name, Category.Extended)]
    public void LossAtEveryStep_LeavesAllOrNothing(string lost, string survivor, bool fails) =>
        Sweep(lost, survivor, fails, stride: 1);

    [Fact]
    public void FileThatHasChangedMeanwhile_IsKept_AndNamed()
    {
        using var pair = new ApplyingPair();
        pair["s2"].Service.Changing = LoseOnceAdopted(pair);
        Assert.ThrowsAny<OperationCanceledException>(() => pair.Apply("s1", "new"));
        pair.Join("s2");
        pair.Put("s2", "b", "later");

        Assert.Single(pair.Resume("s2")!.Applied!.Warnings);
        Assert.Equal(["new", "new", "new", "later"], pair.TextsOf("s2"));
    }

    [Fact]
    public void NodeThatRestartsAlone_CompletesItsChange_OnceItHasQuorum()
    {
        using var pair = new ApplyingPair();
        pair["s2"].Service.Changing = LoseOnceAdopted(pair);
        Assert.ThrowsAny<OperationCanceledException>(() => pair.Apply("s1", "new"));
        pair.Boot(pair["s1"]);
        pair.HasQuorum = false;
        pair.Join("s1");
        Assert.Null(pair["s1"].Turns
            .Resume(new(new(ControlMethod.Appliance), "ha", CancellationToken.None)).Begun);
        pair.HasQuorum = true;
        pair.Join("s1");

        Assert.Null(pair.Resume("s1")!.Rejection);
        Assert.Equal(["new", "new", "new", "new"], pair.TextsOf("s1"));
    }

    [Fact]
    public void NodeThatLosesQuorum_LeavesTheChangeOpen()
    {
        using var pair = new ApplyingPair();
        pair["s2"].Service.Changing = () =>
        {
            if (pair.TextsOf("s2")[0] != "new" || !pair.HasQuorum) return;
            pair.HasQuorum = false;
            pair.Join("s1");
        };

        Assert.True(Assert.Throws<RejectedException>(() => pair.Apply("s1", "new")).Rejection.IsActive);
        pair.HasQuorum = true;
        pair["s2"].Service.Changing = static () => { };
        pair.Join("s1", "s2");

        Assert.Null(pair.Resume("s1")!.Rejection);
        Assert.Equal(["new", "new", "new", "new"], pair.TextsOf("s2"));
    }

    [Fact]
    public void NodeThatWasAwayForManyChanges_DoesNotBringItsOwnBack()
    {
        using var pair = new ApplyingPair();
        pair["s2"].Service.Changing = LoseOnceAdopted(pair);
        Assert.ThrowsAny<OperationCanceledException>(() => pair.Apply("s1", "new"));
        pair.Join("s2");
        pair.Resume("s2");
        foreach (var number in Enumerable.Range(3, 20))
            pair["s2"].Sets.Share(new($"{number}", number, "s2", Turn: 1, PlanStage.Ended));

        pair.Boot(pair["s1"]);
        pair.Join("s1", "s2");

        Assert.Null(pair.Resume("s1"));
    }

    // s1 is lost when s2 installs the first set that follows the configuration.
    private static Action LoseOnceAdopted(ApplyingPair pair)
    {
        var power = pair["s1"].Power;
        return () =>
        {
            if (pair.TextsOf("s2")[0] == "new") power.Cancel();
        };
    }

    /// <returns>Null if the change has ended before that step.</returns>
    private static string? LoseAt(int step, string lost, string survivor, bool fails)
    {
        using var pair = new ApplyingPair();
        pair[lost].StepsUntilLoss = step;
        var error = Record.Exception(() => pair.Apply(lost, "new", fails ? Unloadable : null));
        Assert.True(error is null or OperationCanceledException || (fails && error is RejectedException), $"{error}");
        var hasEnded = !pair[lost].Power.IsCancellationRequested;
        pair[lost].Power.Cancel();
        pair.Join(survivor);

        var reply = pair.Resume(survivor);

        var isApplied = reply is { Rejection: null };
        Assert.Equal(!fails && (reply is not null || hasEnded), isApplied);
        Assert.Null(reply?.Rejection?.IsActive);
        Assert.Empty(reply?.Applied?.Warnings ?? []);
        if (reply is not null) Assert.Equal(("anna", ApplyingPair.Rest), (reply.Begun!.Actor, reply.Begun.Rest));
        AwaitWhole(survivor);
        pair.Boot(pair[lost]);
        pair.Join(survivor, lost);
        Assert.Null(pair.Resume(lost));
        AwaitWhole(lost);
        AwaitWhole(survivor);
        return hasEnded ? null : reply is null ? "not begun, or ended" : isApplied ? "applied" : "undone";

        void AwaitWhole(string node) => Wait.Until(
            () => pair.TextsOf(node).All(text => text == (isApplied ? "new" : "old"))
                && pair[node].Sets.Committed(FakeService.Set)!.Files.Length == (isApplied ? 1 : 2),
            () => $"step {step}, {node}: {string.Join(' ', pair.TextsOf(node))}", 20);
    }

    private void Sweep(string lost, string survivor, bool fails, int stride)
    {
        var outcomes = new ConcurrentBag<string>();
        Parallel.ForEach(Partitioner.Create(Enumerable.Range(0, 1000), EnumerablePartitionerOptions.NoBuffering),
            new() { MaxDegreeOfParallelism = 6 }, (number, loop) =>
            {
                if (LoseAt(number * stride, lost, survivor, fails) is { } outcome) outcomes.Add(outcome);
                else loop.Break();
            });

        output.WriteLine(string.Join(", ", outcomes.CountBy(static outcome => outcome)));
        Assert.Contains(fails ? "undone" : "applied", outcomes);
    }
}
