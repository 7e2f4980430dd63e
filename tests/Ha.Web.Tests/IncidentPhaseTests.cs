using Ha.Web.Model;

namespace Ha.Web.Tests;

/// <summary>The parts of an incident.</summary>
public sealed class IncidentPhaseTests
{
    [Fact]
    public void WhatHappenedWhatWasDoneAndWhatCameAfterIt_AreDistinguished()
    {
        var phases = IncidentPhase.Of(
        [
            At(0, EventKind.NodeDead), At(0.1, EventKind.ViewInstalled),
            At(0.2, EventKind.TransitionStarted), At(0.3, EventKind.OperationDone),
            At(0.4, EventKind.TransitionCompleted), At(0.4, EventKind.GroupActive),
            At(60, EventKind.NodeHeard), At(61, EventKind.LinkUp),
            At(62, EventKind.TransitionStarted), At(63, EventKind.TransitionCompleted),
        ]);

        Assert.Equal(
            [("Detection", 2), ("Recovery", 4), ("Follow-up", 2), ("Recovery", 2)],
            phases.Select(phase => (phase.Title, phase.Steps.Length)));
    }

    [Fact]
    public void NothingIsKnown_ThereAreNoParts() => Assert.Empty(IncidentPhase.Of([]));

    private static ClusterEvent At(double seconds, EventKind kind) =>
        SampleCluster.Event((int)(seconds * 10), $"{kind}", at: SampleCluster.Then.AddSeconds(seconds), kind: kind);
}
