using Ha.Core.Contracts;
using Ha.Lab.Probing;

namespace Ha.EndToEnd.Tests;

/// <summary>Clients that wait for an answer while their node dies.</summary>
public sealed class WaitingClientsTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const int Count = 50;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void ActiveNodeDies_EveryClientThatWaitsForAnAnswerIsNotified()
    {
        BuildAndServe(Quick);
        using var clients = new WaitingClients(S1.Node, Count);
        // The other node learns of them within a second.
        Last(3);

        S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);

        WaitUntil(() => clients.Told == Count, "clients wait in vain");
        WaitUntil(() => S2.Saw(EventKind.ClientsTold, one => one.Subject == "s1"), "no event tells of it");
    }
}
