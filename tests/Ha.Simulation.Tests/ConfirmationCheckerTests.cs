using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.Tests;

/// <summary>S14: engines that act on a confirmation that no operator gave, or fail to revoke one.</summary>
public sealed class ConfirmationCheckerTests
{
    private static readonly Message Confirmed = FenceMessages.FenceConfirmedManually("n2", 9, "simulation");

    [Fact]
    public void ConfirmationWithoutACommand_IsAViolation()
    {
        var books = new CheckerRecords().Talk(1);

        var broken = CheckerRecords.Broken(() => Raise(books, Confirmed));

        Assert.Equal("S14 nobody confirmed", broken.Rule);
    }

    [Fact]
    public void ConfirmationOfAnotherGeneration_IsAViolation()
    {
        var books = new CheckerRecords().Talk(1);
        books.Checker.Confirmations.ConfirmationGiven(books.Now, 1, generation: 8);

        var broken = CheckerRecords.Broken(() => Raise(books, Confirmed));

        Assert.Equal("S14 nobody confirmed", broken.Rule);
    }

    [Fact]
    public void ConfirmationWithTheWrongActor_IsAViolation()
    {
        var books = new CheckerRecords().Talk(1);
        books.Checker.Confirmations.ConfirmationGiven(books.Now, 1, generation: 9);

        var broken = CheckerRecords.Broken(() => Raise(books, FenceMessages.FenceConfirmedManually("n2", 9, "anna")));

        Assert.Equal("S14 nobody confirmed", broken.Rule);
    }

    [Fact]
    public void ConfirmedNodeSendsHeartbeats_KeepingTheConfirmationIsAViolation()
    {
        var books = new CheckerRecords().Talk(1);
        books.Checker.Confirmations.ConfirmationGiven(books.Now, 1, generation: 9);
        Raise(books, Confirmed);
        books.Talk(5);
        books.Checker.Confirmations.StatusHeard(books.Now, receiver: 0, sender: 1, generation: 9);

        var broken = CheckerRecords.Broken(() => books.Talk(5));

        Assert.Equal("S14 confirmation not void", broken.Rule);
        Assert.Equal(1, books.Coverage[CoverageMark.ConfirmedByOperator]);
    }

    [Fact]
    public void ConfirmedNodeSendsHeartbeats_RevokingTheConfirmationIsAllowed()
    {
        var books = new CheckerRecords().Talk(1);
        books.Checker.Confirmations.ConfirmationGiven(books.Now, 1, generation: 9);
        Raise(books, Confirmed);
        books.Checker.Confirmations.StatusHeard(books.Now, receiver: 0, sender: 1, generation: 9);
        Raise(books, FenceMessages.FenceConfirmationRevoked("n2", 9, "simulation"), number: 2);

        books.Talk(5);

        Assert.Equal(1, books.Coverage[CoverageMark.ConfirmationVoid]);
    }

    [Fact]
    public void NextGenerationOfAConfirmedNode_NeedsNoRevocation()
    {
        var books = new CheckerRecords().Talk(1);
        books.Checker.Confirmations.ConfirmationGiven(books.Now, 1, generation: 9);
        Raise(books, Confirmed);

        books.Checker.Confirmations.StatusHeard(books.Now, receiver: 0, sender: 1, generation: 10);
        books.Talk(5);

        Assert.Equal(1, books.Coverage[CoverageMark.ConfirmedByOperator]);
    }

    private static void Raise(CheckerRecords books, Message message, int number = 1)
    {
        var effects = new EffectList();
        effects.Add(new AppendEvent(new ClusterEvent
        {
            Id = $"n1/7/{number}", Node = "n1", At = DateTimeOffset.UnixEpoch, MonotonicMicroseconds = books.Now,
            Kind = EventKind.FencingNeedsAttention, Severity = EventSeverity.Critical, Subject = "n2",
            Sentence = message.Text, TransitionId = null, Data = message.ToEventData(null),
        }));
        books.Checker.Steps.StepDone(books.Now, 0, TimeAdvanced.Instance, effects, replayed: false);
    }
}
