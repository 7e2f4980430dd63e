using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Incidents;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Incidents;

public sealed class ClientResetTests
{
    private readonly TrackedCluster tracked = new(EarlyPair.New());

    [Fact]
    public void DrainExpires_AndTheNewOwnerResetsItsClients_OnePlannedIncidentRecordsThatOnce()
    {
        tracked.Cluster["s2"].Reports(
            EventKind.ClientsDrained, "vip", DrainMessages.DrainExpired(TrackedCluster.Vip, TimeSpan.Zero, 7));
        tracked.Run(2);
        Tickle(by: "s1", of: "s2");

        Assert.All(tracked.Cluster.Names, name => AssertOneReset(name, IncidentKind.Maintenance));
    }

    [Fact]
    public void ResetWithoutAnyOutage_OpensAFailure()
    {
        Tickle(by: "s2", of: "s1");

        AssertOneReset("s1", IncidentKind.Failure);
    }

    [Fact]
    public void ResetAfterAFailover_JoinsItsIncident()
    {
        tracked.PowerOff("s1");
        tracked.Run(4);
        Tickle(by: "s2", of: "s1");

        AssertOneReset("s2", IncidentKind.Failure);
    }

    [Fact]
    public void FirewallReloadDuringADrain_OpensAFailure()
    {
        tracked.Cluster["s1"].Reports(
            EventKind.ClientsDrained, "vip", DrainMessages.DrainInterrupted(TrackedCluster.Vip));
        tracked.Run(25);

        var incident = Assert.Single(tracked.IncidentsOf("s2"));
        Assert.Equal((IncidentKind.Failure, false), (incident.Kind, incident.IsHarmless));
        Assert.Equal(IncidentMessages.EffectPossible(isActive: false).Text, incident.Effect);
    }

    private void Tickle(string by, string of)
    {
        tracked.Cluster[by].Reports(
            EventKind.ClientsTold, of, ClientResetMessages.ConnectionsReset(7, [TrackedCluster.Vip], false, of));
        tracked.Run(25);
    }

    private void AssertOneReset(string node, IncidentKind kind)
    {
        var incident = Assert.Single(tracked.IncidentsOf(node), static one => one.Problems.Any(ClientResets.IsReset));
        Assert.Equal((kind, false), (incident.Kind, incident.IsHarmless));
        Assert.Single(incident.Problems, static entry => entry.Problem.Code == "incidentClientsReset");
    }
}
