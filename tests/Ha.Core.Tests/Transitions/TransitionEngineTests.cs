using System.Collections.Immutable;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Core.Scheduling;

namespace Ha.Core.Tests.Transitions;

/// <summary>Which actions of a plan are begun when.</summary>
public sealed class TransitionEngineTests
{
    [Fact]
    public void MoreIsUnderWayThanABatchHolds_AllAnswersCount_AndNothingIsBegunBeforeThereIsRoom()
    {
        ImmutableArray<TransitionAction> actions =
        [
            .. Enumerable.Range(0, 3).Select(number => Action(number, OperationKind.Probe, underWay: true)),
            Action(3, OperationKind.Start, underWay: false),
        ];
        var engine = new TransitionEngine(1, "1", "", new TransitionGraph(actions), new MonotonicTime(1),
            batchLimit: 2);

        Assert.Equal([0, 1, 2], engine.TakeReady().Select(action => action.Number));
        // Whatever is answered first: what is left is still what would be planned now.
        Assert.True(engine.Complete(2, succeeded: true));
        Assert.True(engine.StillFits(new TransitionGraph([actions[0], actions[1], actions[3]])));
        Assert.Empty(engine.TakeReady());
        Assert.True(engine.Complete(0, succeeded: true));
        Assert.Equal([3], engine.TakeReady().Select(action => action.Number));
    }

    [Theory]
    [InlineData(true, StepState.Running)]
    [InlineData(false, StepState.Cancelled)]
    public void ServiceAfterARunOfAddresses_WaitsForAllOfThem_AndAMonitorOnlyForItsOwn(bool succeeds, StepState service)
    {
        var starts = Enumerable.Range(0, 4).Select(number => Action(number, OperationKind.Start, false)).ToList();
        var engine = Walk(
        [
            starts[0], starts[1] with { With = [0] }, starts[2] with { With = [1] }, starts[3] with { After = [2] },
            starts[2] with { Number = 4, Kind = OperationKind.Monitor, After = [2] },
        ], limit: 30);
        Assert.Equal([0, 1, 2], engine.Graph.ExpandPrerequisites()[3]);
        Assert.Equal([0, 1, 2], engine.TakeReady().Select(action => action.Number));

        engine.Complete(2, succeeded: true);
        engine.Complete(1, succeeded: true);
        Assert.Equal([4], engine.TakeReady().Select(action => action.Number));
        engine.Complete(0, succeeds);
        engine.TakeReady();

        Assert.Equal(service, engine.StateOf(3));
    }

    [Fact]
    public void HundredsOfGroupsMove_FewAreAwayAtOnce_TheFirstComeFirst()
    {
        var engine = Walk([.. Enumerable.Range(0, 200).SelectMany(group => Move(group, number: 2 * group))], limit: 30);

        Assert.Equal([0, 2, 4, 6], engine.TakeReady().Select(action => action.Number));
        Assert.True(engine.Complete(4, succeeded: true));
        Assert.Equal([5], engine.TakeReady().Select(action => action.Number));
        Assert.True(engine.Complete(5, succeeded: true));
        Assert.Equal([8], engine.TakeReady().Select(action => action.Number));
    }

    [Fact]
    public void AllThatAreAwayWaitForOneThatHasNotBegun_ItBegins()
    {
        var last = Move(20, number: 40);
        var engine = Walk(
        [
            .. Enumerable.Range(0, 20).SelectMany(group => Move(group, number: 2 * group, after: 41)), .. last,
        ], limit: 30);

        while (engine.TakeReady() is { IsEmpty: false } ready)
        {
            foreach (var action in ready) Assert.True(engine.Complete(action.Number, succeeded: true));
        }

        Assert.True(engine.Finished);
    }

    private static TransitionEngine Walk(ImmutableArray<TransitionAction> actions, int limit) =>
        new(1, "1", "", new TransitionGraph(actions), new MonotonicTime(1), limit);

    // From s2 to s1; the start may wait for another action.
    private static TransitionAction[] Move(int group, int number, int? after = null)
    {
        var stop = Action(number, OperationKind.Stop, underWay: false) with
        {
            Node = "s2", Group = $"unit{group}", Resource = $"unit{group}",
        };
        return
        [
            stop,
            stop with
            {
                Number = number + 1, Node = "s1", Kind = OperationKind.Start,
                After = after is { } other ? [number, other] : [number],
            },
        ];
    }

    private static TransitionAction Action(int number, OperationKind kind, bool underWay) => new()
    {
        Number = number, Node = "s1", Group = $"unit{number}", Resource = $"unit{number}", Kind = kind, After = [],
        UnderWay = underWay,
    };
}
