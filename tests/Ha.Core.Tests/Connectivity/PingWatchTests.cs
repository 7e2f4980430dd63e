using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine.Fencing;
using Ha.Core.Primitives;
using Ha.Tests;

namespace Ha.Core.Tests.Connectivity;

[Collection(MeasuredAlone.Name)]
public sealed class PingWatchTests
{
    private static readonly TimeSpan Deadping = TimeSpan.FromSeconds(10);
    private static readonly PingCompleted Answered = new(0, PingOutcome.Answered);
    private static readonly PingCompleted Missed = new(0, PingOutcome.Missed);

    private readonly PingWatch watch = new(["gateway"], Deadping);
    private int second = 100;

    private PingState After(int seconds, PingCompleted received)
    {
        for (var end = second + seconds; second < end; second++) watch.Record(received, At(second));
        return watch.StateOf(0);
    }

    private static ClusterTime At(int second) => new(new MonotonicTime(second * 1_000_000L), second * 1000L);

    [Fact]
    public void Silence_IsLate_ThenDead_AndAReturnIsOnTrial()
    {
        Assert.Equal(PingState.Answers, After(1, Answered));
        Assert.Equal(PingState.Answers, After(4, Missed));
        Assert.Equal(PingState.Late, After(5, Missed));
        Assert.Equal(PingState.Dead, After(1, Missed));
        Assert.Equal(PingState.Returning, After(10, Answered));
        Assert.Equal(PingState.Answers, After(1, Answered));
    }

    [Fact]
    public void WhatComesAndGoes_IsOnTrialForLongerEachTime()
    {
        After(1, Answered);
        After(10, Missed);
        After(11, Answered);
        After(10, Missed);
        Assert.Equal(PingState.Dead, watch.StateOf(0));
        Assert.Equal(PingState.Returning, After(20, Answered));
        Assert.Equal(PingState.Answers, After(1, Answered));
    }

    [Fact]
    public void NobodyAsked_ThatIsNoSilence()
    {
        After(1, Answered);
        second += 60;
        Assert.Equal(PingState.Answers, After(2, Missed));
    }

    [Fact]
    public void PingNodeThatHasNeverAnswered_IsNoProofThatThisNodeIsCutOff_NorThatItIsNot()
    {
        After(30, Missed);
        Assert.Equal(PingEvidence.NotConfigured, watch.Evidence(needsProof: false));
        Assert.Equal(PingEvidence.Lost, watch.Evidence(needsProof: true));
        After(1, Answered);
        Assert.Equal(PingEvidence.Lost, watch.Evidence(needsProof: true));
        After(11, Answered);
        Assert.Equal(PingEvidence.Some, watch.Evidence(needsProof: true));
        After(11, Missed);
        Assert.Equal(PingEvidence.Lost, watch.Evidence(needsProof: false));
    }

    [Fact]
    public void Answers_AllocateNothing()
    {
        After(2, Answered);
        Assert.Equal(0, Allocated.Least(() =>
        {
            for (var i = 0; i < 1000; i++) watch.Record(i % 3 == 0 ? Missed : Answered, At(second));
        }));
    }
}
