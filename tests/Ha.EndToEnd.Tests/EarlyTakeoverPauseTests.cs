using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// The active node pauses and returns. These tests run alone, because a standby that reads its neighbour's response
/// late waits for the deadtime (docs/internals/engine.md#early-takeover).
/// </summary>
[CollectionDefinition(nameof(EarlyTakeoverPauseTests), DisableParallelization = true)]
[Collection(nameof(EarlyTakeoverPauseTests))]
public sealed class EarlyTakeoverPauseTests(ITestOutputHelper output) : EarlyTakeoverScenario(output)
{
    [Theory]
    [InlineData(300)]
    [InlineData(50)]
    public void EachNodePausesInTurn_TheOtherServesNewClients_AndNoConnectionOfEitherIsCut(int delayMs)
    {
        Serve(Lenient, delayMs);
        using var onS1 = new ConnectedClients(Cluster.Lab, 10);

        using var onS2 = PauseUntilTheOtherServes(S1, S2);
        using var again = PauseUntilTheOtherServes(S2, S1);

        var over = LabClock.Now;
        Assert.All([onS1, onS2, again], clients =>
        {
            WaitUntil(() => clients.HaveEndedWaiting(over), "a client still waits");
            Assert.True(clients.Cut == 0, clients.Problem);
        });
        Assert.Equal(("s1", "s2"), (onS1.Nodes.Single(), onS2.Nodes.Single()));
        Assert.DoesNotContain(S1.Events, static one => one.Kind is EventKind.NodeDead or EventKind.AddressConflict);
    }

    private ConnectedClients PauseUntilTheOtherServes(HaNode active, HaNode standby)
    {
        var (from, resume) = (LabClock.Now, active.Node.Pause());
        ConnectedClients clients;
        try
        {
            Probe.WaitUntilServedBy(standby.Node, Soon);
            Print($"outage: {OutageMs(from)} ms");
            clients = new ConnectedClients(Cluster.Lab, 10);
            WaitUntil(() => clients.Answers > 1, "the new owner does not serve");
        }
        finally
        {
            resume();
        }

        WaitUntil(() => active.Snapshot?.Groups.Single(static group => group.Id == "vip").Resources[0].Nodes
            .Any(on => on.Node == active.Node.Name && on.Drain is not null) == true, "the former owner does not drain");
        WaitUntilReady(active);
        return clients;
    }
}
