using Ha.Simulation.Faults;

namespace Ha.Simulation.Tests;

/// <summary>Guarantee 6 of docs/concepts/guarantees.md, in virtual time.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class OutageSeedTests
{
    [Theory]
    [InlineData(198, FaultKind.OneWay, "an owner that cannot send does not refute its peers")]
    [InlineData(379, FaultKind.Deaf, "clients before and after an outage do not refute it")]
    [InlineData(388, FaultKind.Isolate, "a single answered client is a success")]
    [InlineData(192, FaultKind.Isolate, "an isolation does not begin at the gateway's last reply")]
    [InlineData(99, FaultKind.AgentKilled, "a restarted agent does not vouch for a peer")]
    [InlineData(144, FaultKind.ServiceKilled, "an isolated former owner does not hide its successor's outage")]
    [InlineData(371, FaultKind.Isolate, "an isolated standby invents no outage")]
    [InlineData(373, FaultKind.Pause, "a time that no agent saw is an upper bound")]
    [InlineData(1108, FaultKind.AgentKilled, "a time without the owner's agent is an upper bound")]
    [InlineData(12, FaultKind.CutPair, "an owner's clients refute a peer even after a power loss")]
    [InlineData(187, FaultKind.Isolate, "an owner that returns recalls the clients of a lost peer")]
    [InlineData(789, FaultKind.Deaf, "it also recalls those of a peer that receives nothing")]
    [InlineData(828, FaultKind.Deaf, "clients that find an owner before its announcement are served")]
    [InlineData(2011, FaultKind.AgentKilled, "a time that no probe covers is an upper bound")]
    [InlineData(1155, FaultKind.Deaf, "a takeover does not prove that a stalled owner has failed")]
    [InlineData(779, FaultKind.HostChanged, "the time between two slow probes is no success")]
    [InlineData(2947, FaultKind.CutPair, "an outage begins after the owner's last answered client")]
    [InlineData(4088, FaultKind.ArbiterDown, "an owner's log outweighs its outdated heartbeats")]
    [InlineData(2722, FaultKind.OneWay, "handshakes whose answers were lost are no success")]
    [InlineData(2188, FaultKind.CutPair, "an owner's last clients count although its link is in doubt")]
    [InlineData(1616, FaultKind.Deaf, "an owner recalls the clients of a peer that claims and answers no ARP")]
    [InlineData(2789, FaultKind.Isolate, "it also recalls those of a lost peer that vanishes")]
    [InlineData(5307, FaultKind.OneWay, "a replaced owner does not hide its successor's outage")]
    [InlineData(7211, FaultKind.HostChanged, "an ARP reply refutes no failed connection")]
    [InlineData(5709, FaultKind.Deaf, "an owner without a view knows that it runs")]
    [InlineData(5417, FaultKind.Pause, "a node's own log outweighs what a peer remembers of it")]
    [InlineData(2846, FaultKind.Pause, "but not for the time of its stall")]
    [InlineData(5539, FaultKind.CutPair, "a failure whose start no node saw is an upper bound")]
    [InlineData(6786, FaultKind.GracefulStop, "an owner that stops keeps its last answered clients")]
    [InlineData(4476, FaultKind.CutPair, "a node without a view shows no outage")]
    [InlineData(4730, FaultKind.CutPair, "a failure that began while clients were served is an upper bound")]
    [InlineData(11542, FaultKind.GracefulStop, "an isolated node that shuts down releases when its authority ends")]
    [InlineData(2651, FaultKind.CutPair, "an owner stops accepting when its last peer joins another view")]
    [InlineData(4074, FaultKind.Deaf, "a successor behind a closed gate does not serve")]
    [InlineData(1111, FaultKind.Isolate, "an observer that was cut off at first still sees the rest of a failure")]
    public void KnownCase_IsRecordedAsClientsSawIt(ulong seed, FaultKind fault, string expected)
    {
        var result = SimulationRun.Seed(seed, new SeedOptions { Mix = ClusterMix.Outages });

        Assert.Contains(result.Plan.Faults, drawn => drawn.Kind == fault);
        Assert.True(result.Violation is null, $"{expected}: {result.Violation}");
    }
}
