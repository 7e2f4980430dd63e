using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A change of the command line of a warm HAProxy.</summary>
public sealed class RestartTurnScenarios
{
    [Fact]
    public void StandbyRestartsFirst_AndTheOwnerAfterItsDrain()
    {
        var cluster = Warm();

        Change(cluster, "unit", "other.service");
        cluster.RunUntil(() => Changes(cluster).Contains("s2 Start haproxy"), Long);
        cluster["s1"].Serves(Address, 3);
        cluster.Run(5 * Second);

        Assert.Equal(["s2 Stop haproxy", "s2 Start haproxy", "s1 Stop address", "s2 Start address"], Changes(cluster));
        Assert.Equal(CommandState.Running, cluster["s1"].Snapshot.Operations[0].State);

        cluster["s1"].Serves(Address, 0);
        cluster.Run(5 * Second);

        Assert.Equal(["s1 Stop haproxy", "s1 Start haproxy", "s2 Stop address", "s1 Start address"],
            Changes(cluster).Skip(4));
        Assert.Equal(CommandState.Succeeded, cluster["s1"].Snapshot.Operations[0].State);
    }

    [Fact]
    public void StandbyCannotStartIt_TheOwnerKeepsServing()
    {
        var cluster = Warm();
        cluster["s2"].Fate = static run =>
            run is { Resource.Id: Haproxy, Kind: OperationKind.Start } ? OperationOutcome.Failed : null;

        Change(cluster, "unit", "other.service");
        cluster.Run(Long);

        Assert.Contains("s2 Start haproxy", Changes(cluster));
        Assert.DoesNotContain(Changes(cluster), static change => change.StartsWith("s1", StringComparison.Ordinal));
        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        Assert.Equal(CommandState.Failed, cluster["s1"].Snapshot.Operations[0].State);

        // The fault is not that of a later change.
        var present = cluster["s1"].History.Current!.Document;
        Submit(cluster, present with { Options = present.Options! with { BatchLimit = 7 } });
        cluster.Run(Long);
        Assert.Equal(CommandState.Succeeded, cluster["s1"].Snapshot.Operations[0].State);
    }

    [Fact]
    public void NoOtherNodeCanServe_ItRestartsInPlace()
    {
        var cluster = Warm();
        cluster["s2"].Ask(Ask(CommandKind.Standby));
        cluster.Run(2 * Second);

        Change(cluster, "unit", "other.service");
        cluster.Run(5 * Second);

        Assert.Equal(["s1 Stop haproxy", "s1 Start haproxy"], Changes(cluster));
    }

    [Fact]
    public void BothNodesHaveAnAddress_NoneRestartsWithOne()
    {
        var cluster = Warm(static document => document with
        {
            Resources = document.Resources.Add(document.Resources[1] with
            {
                Id = "second",
                Parameters = document.Resources[1].Parameters.SetItem("address", "192.168.1.101").Remove("label"),
            }),
            Locations = document.Locations.Add(document.Locations[0] with
            {
                Id = "second-prefers-s2", Resource = "second", Node = "s2",
            }),
            Colocations = document.Colocations.Add(document.Colocations[0] with { Id = "tie", Resource = "second" }),
            Orders = document.Orders.Add(document.Orders[0] with { Id = "order", Then = "second" }),
        });

        Change(cluster, "unit", "other.service");
        cluster.RunUntil(() =>
        {
            Assert.All(cluster.HoldersOf(Address).Concat(cluster.HoldersOf("second")),
                node => Assert.True(cluster[node].Runs(Haproxy)));
            return cluster["s1"].Snapshot.Operations is [{ State: CommandState.Succeeded }, ..];
        }, Long);

        // No address moves during a restart, where it would wait for the start.
        var changes = Changes(cluster);
        Assert.All(cluster.Names,
            name => Assert.Equal($"{name} Start haproxy", changes[changes.IndexOf($"{name} Stop haproxy") + 1]));
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Address).Concat(cluster.HoldersOf("second")));
    }

    [Fact]
    public void ParameterGetsItsDefaultValue_NothingRestarts()
    {
        var cluster = Warm(static document => document with
        {
            Resources = document.Resources.SetItem(
                0, document.Resources[0] with { Parameters = document.Resources[0].Parameters.Clear() }),
        });

        Change(cluster, "binary", "/usr/sbin/haproxy");
        cluster.Run(5 * Second);

        Assert.Empty(Changes(cluster));
    }

    private static void Change(ScenarioCluster cluster, string name, string value)
    {
        foreach (var node in cluster.Names) cluster[node].Operations.Clear();
        var present = cluster["s1"].History.Current!.Document;
        var haproxy = present.Resources.Single(static resource => resource.Id == Haproxy);
        var changed = haproxy with { Parameters = haproxy.Parameters.SetItem(name, value) };
        Submit(cluster, present with { Resources = present.Resources.Replace(haproxy, changed) });
    }

    private static void Submit(ScenarioCluster cluster, ConfigurationDocument next)
    {
        cluster["s1"].Ask(Ask(CommandKind.Configure) with
        {
            Document = ConfigurationText.Write(next), ExpectedVersion = $"{next.Version}",
        });
        Assert.Null(cluster["s1"].LastAnswer!.Rejection);
    }

    private static List<string> Changes(ScenarioCluster cluster) =>
    [
        .. from name in cluster.Names
           from operation in cluster[name].Operations
           where operation.Text.StartsWith("St", StringComparison.Ordinal)
           orderby operation.At
           select $"{name} {operation.Text}",
    ];
}
