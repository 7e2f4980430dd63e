using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>Other services overload the owner's only processor. No other test runs at the same time.</summary>
[CollectionDefinition(nameof(OverloadTests), DisableParallelization = true)]
[Collection(nameof(OverloadTests))]
public sealed class OverloadTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    public void GarbageCollectionsOnAnOverloadedOwner_CauseNoFailover()
    {
        BuildAndServe(Quick);
        var from = LabClock.Now;

        // The kernel shares a processor among sessions as among systemd's services, whatever their nice values.
        S1.Node.Run("sh", "-c", $"""
            processor=$(taskset -cp $$ | grep -o '[0-9]*$')
            taskset -acp $processor $(pgrep -ox {HaNode.AgentProcess}) || exit
            for n in $(seq 40); do
                timeout 90 taskset -c $processor setsid nice -n -10 sh -c 'while :; do :; done' >/dev/null 2>&1 &
            done
            """);
        // Requests create garbage, and keep ordinary threads busy when a collection begins.
        Parallel.For(0, 4, _ =>
        {
            while (LabClock.Milliseconds(from, LabClock.Now) < 40_000) ControlClient.Events(S1.Node);
        });

        Assert.False(S2.Saw(EventKind.NodeDead), Cluster.Transcript);
        Assert.True(Cluster.Lab.Vip.IsOnlyOn(S1.Node), Cluster.Lab.Vip.Ownership.Since(from));
    }
}
