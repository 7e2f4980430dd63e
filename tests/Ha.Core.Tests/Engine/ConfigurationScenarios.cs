using System.Text;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.ConfiguredCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A cluster configuration is changed while the cluster lives.</summary>
public sealed class ConfigurationScenarios
{
    [Fact]
    public void NewDocumentGivenToAnyMember_IsAdoptedEverywhere_AndOnlyWhatChangedIsTouched()
    {
        var cluster = Started();
        var before = cluster["s1"].Operations.Count;
        Configure(cluster, "s2", WithResource(cluster["s2"].History.Current!.Document, "mail"));

        cluster.RunUntil(() => cluster["s1"].Runs("mail") || cluster["s2"].Runs("mail"), Long);
        cluster.RunUntil(() => Ended(cluster["s2"]), Long);
        Assert.Equal(CommandState.Succeeded, cluster["s2"].Snapshot.Operations[0].State);
        Assert.All(["s1", "s2"], name =>
        {
            Assert.Equal("2.0", cluster[name].History.Current!.Version.ToString());
            Assert.Equal("2.0", cluster[name].Snapshot.ConfigurationVersion);
        });
        Assert.Equal("anna", cluster["s1"].History.Current!.Actor);
        Assert.Equal("mail is needed", cluster["s1"].History.Current!.Reason);
        Assert.DoesNotContain(cluster["s1"].Operations.Skip(before), one =>
            one.Text.EndsWith(ScenarioCluster.Proxy, StringComparison.Ordinal)
            && (one.Text.StartsWith("Start", StringComparison.Ordinal)
                || one.Text.StartsWith("Stop", StringComparison.Ordinal)));
    }

    [Fact]
    public void ParameterIsCorrected_TheServiceStartsAtOnce_WhateverFailedBefore()
    {
        var cluster = Started();
        foreach (var name in cluster.Names)
        {
            cluster[name].Fate = static run => run.Kind == OperationKind.Start && run.Resource.Id == "mail"
                && run.Resource.Parameters["option"] == "wrong" ? OperationOutcome.Failed : null;
        }

        var good = cluster["s2"].History.Current!.Document;
        Configure(cluster, "s2", WithResource(good, "mail", "wrong"));
        cluster.Run(TimeSpan.FromMinutes(3));
        Assert.Empty(cluster.HoldersOf("mail"));

        Configure(cluster, "s2", WithResource(good, "mail", "right") with
        {
            Version = cluster["s2"].History.Current!.Version,
        });
        cluster.RunUntil(() => cluster.HoldersOf("mail").Any(), TimeSpan.FromSeconds(1));
    }

    [Fact]
    public void AddressGetsAnotherInterface_WhereItDoesNotRun_ItsNewPlaceIsChecked()
    {
        var cluster = Started();
        var request = new List<string?>();
        cluster["s2"].Fate = run =>
        {
            if (run is { Kind: OperationKind.Probe, Resource.Vip: { } vip }) request.Add(vip.Interface);
            return null;
        };
        var before = cluster["s2"].History.Current!.Document;

        Configure(cluster, "s2", before with
        {
            Resources = [.. before.Resources.Select(static one => one.Id != ScenarioCluster.Group ? one : one with
            {
                Parameters = one.Parameters.SetItem("interface", "eth1").SetItem("label", "eth1:0"),
            })],
        });
        cluster.RunUntil(() => AllAt(cluster, "2.0"), Long);

        Assert.Equal(["eth1"], request);
    }

    [Fact]
    public void GroupIsTakenOut_ItStopsFromLastToFirst()
    {
        var cluster = Started();
        var before = cluster["s2"].History.Current!.Document;
        var grown = new[] { "disk", "base", "shop" }.Aggregate(before, static (document, id) =>
            WithResource(document, id));
        Configure(cluster, "s2", grown with
        {
            Groups = [.. grown.Groups, new ConfiguredGroup { Id = "sales", Members = ["disk", "base", "shop"] }],
        });
        cluster.RunUntil(() => cluster.HoldersOf("shop").Any() && cluster.IsAtRest(), Long);
        var owner = cluster[cluster.HoldersOf("shop").Single()];
        owner.Fate = static run => run is { Kind: OperationKind.Stop, Resource.Id: "base" }
            ? OperationOutcome.Failed : null;

        Configure(cluster, "s2", before with { Version = cluster["s2"].History.Current!.Version });
        cluster.Run(Long);
        Assert.True(owner.Runs("disk"), "the disk stays under the database that cannot be stopped");

        owner.Fate = static _ => null;
        cluster.RunUntil(() => !cluster.HoldersOf("disk").Any(), Long);
        Assert.Equal(["Stop shop", "Stop base", "Stop disk"], owner.Operations.Select(static one => one.Text)
            .Where(static text => text is "Stop shop" or "Stop base" or "Stop disk").Distinct());
    }

    [Fact]
    public void PacketsAreLost_LargeDocumentStillArrivesWhole()
    {
        var cluster = Started();
        cluster.LosesEvery = 5;
        var document = cluster["s2"].History.Current!.Document;
        for (var i = 0; i < 60; i++) document = WithResource(document, $"unit{i}", new string('x', 500));
        Configure(cluster, "s2", document);

        cluster.RunUntil(() => AllAt(cluster, "2.0"), Long);
        Assert.Equal(cluster["s1"].History.Current!.Hash, cluster["s2"].History.Current!.Hash);
        Assert.True(cluster["s1"].History.Current!.Size > 30_000);
        cluster.LosesEvery = 0;
        cluster.RunUntil(() => Ended(cluster["s2"]), TimeSpan.FromMinutes(2));
    }

    [Fact]
    public void MemberCannotApplyTheConfiguration_ItKeepsItsOwn_AndRunsNoResources()
    {
        var cluster = new ScenarioCluster();
        // A watchdog that fits the deadtime of s1 does not fit that of s2.
        cluster["s1"].Deadtime = TimeSpan.FromSeconds(5);
        cluster.StartAll();
        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Any(), Long);
        cluster["s1"].Ask(Ask(CommandKind.Move) with { Group = ScenarioCluster.Group, To = "s2" });
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy) && Ended(cluster["s1"]), Long);
        Configure(cluster, "s1", Guarded(WithResource(cluster["s1"].History.Current!.Document, "mail")));

        cluster.RunUntil(() => Ended(cluster["s1"]), Long);
        var operation = cluster["s1"].Snapshot.Operations[0];
        Assert.Equal(CommandState.Failed, operation.State);
        Assert.Contains(CommandResultMessages.CommandResultRejectedByNode("s2", "").Text, operation.Detail,
            StringComparison.Ordinal);
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.ConfigurationRefused);
        Assert.Equal("1.0", cluster["s2"].Snapshot.ConfigurationVersion);
        Assert.True(cluster["s1"].Runs(ScenarioCluster.Proxy));
        Assert.True(cluster["s1"].Runs("mail"));
        Assert.False(cluster["s2"].Runs(ScenarioCluster.Proxy));
    }

    [Fact]
    public void CoordinatorDiesWhileItsDocumentIsOnTheWay_TheOthersGoOnWithWhatTheyHave()
    {
        var cluster = Started("s1", "s2", "s3");
        var document = cluster["s1"].History.Current!.Document;
        for (var i = 0; i < 60; i++) document = WithResource(document, $"unit{i}", new string('x', 500));
        Configure(cluster, "s1", document);
        cluster.Run(TimeSpan.FromMilliseconds(5));
        Assert.Equal("2.0", cluster["s1"].History.Current!.Version.ToString());
        cluster["s1"].PowerOff();

        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), Long);
        Assert.Equal("1.0", cluster["s2"].Snapshot.ConfigurationVersion);
        Assert.Equal("1.0", cluster["s3"].Snapshot.ConfigurationVersion);
        // It was adopted on one node: when that returns it holds.
        cluster["s1"].Start();
        cluster.RunUntil(() => AllAt(cluster, "2.0"), Long);
        cluster.RunUntil(() => cluster.HoldersOf("unit7").Count() == 1, TimeSpan.FromMinutes(2));
    }

    [Fact]
    public void RemovedResourceIsStoppedAndForgotten_ChangedOneIsRestarted()
    {
        var cluster = Started();
        Configure(cluster, "s1", WithResource(WithResource(cluster["s1"].History.Current!.Document, "old"), "kept"));
        cluster.RunUntil(() => Ended(cluster["s1"]), Long);
        var holder = cluster["s1"].Runs("old") ? cluster["s1"] : cluster["s2"];
        var before = holder.Operations.Count;
        var document = cluster["s1"].History.Current!.Document;
        Configure(cluster, "s1", document with
        {
            Resources = [.. document.Resources.Where(one => one.Id != "old").Select(one => one.Id == "kept"
                ? one with { Parameters = one.Parameters.SetItem("option", "other") } : one)],
        });
        cluster.RunUntil(() => Ended(cluster["s1"]), Long);

        Assert.Equal(CommandState.Succeeded, cluster["s1"].Snapshot.Operations[0].State);
        Assert.Empty(cluster.HoldersOf("old"));
        Assert.Single(cluster.HoldersOf("kept"));
        var restarts = cluster["s1"].Operations.Concat(cluster["s2"].Operations).Select(one => one.Text).ToList();
        Assert.Equal(2, restarts.Count(one => one == "Start kept"));
        Assert.Contains("Stop old", holder.Operations.Skip(before).Select(one => one.Text));
        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text == $"Stop {ScenarioCluster.Proxy}");
    }

    [Fact]
    public void TwoChangesFromTheSameVersion_OneWins()
    {
        var cluster = Started();
        var document = cluster["s1"].History.Current!.Document;
        Configure(cluster, "s2", WithResource(document, "second"));
        Configure(cluster, "s1", WithResource(document, "first"));
        cluster.RunUntil(() => cluster["s2"].Snapshot.Operations.Length == 2
            && cluster["s2"].Snapshot.Operations.All(one => IsFinal(one.State)), Long);

        Assert.True(AllAt(cluster, "2.0"));
        var lost = Assert.Single(cluster["s2"].Snapshot.Operations, one => one.State == CommandState.Failed);
        Assert.Contains("not 1.0", lost.Detail, StringComparison.Ordinal);
        Submit(cluster, "s2", WithResource(document, "third"));
        Assert.Equal(RejectionCode.VersionConflict, cluster["s2"].LastAnswer!.Rejection!.Code);
    }

    [Fact]
    public void DocumentWithErrors_IsRefusedWithAllOfThem_AndChangesNothing()
    {
        var cluster = Started();
        cluster["s2"].Ask(Ask(CommandKind.Configure) with
        {
            ExpectedVersion = "1.0",
            Document = Encoding.UTF8.GetBytes("""
                {"resources":[{"id":"a","type":"nonsense"},{"id":"a","type":"systemd:a"}],
                 "groups":[{"id":"g","members":["b"]}]}
                """),
        });

        var rejection = cluster["s2"].LastAnswer!.Rejection!;
        Assert.Equal(RejectionCode.InvalidConfiguration, rejection.Code);
        Assert.True(rejection.Errors.Length >= 3, rejection.Detail);
        Assert.Contains(rejection.Errors, one => one.Pointer == "/resources/0/type");
        Assert.True(AllAt(cluster, "1.0"));
    }

    private static ConfigurationDocument Guarded(ConfigurationDocument document) => document with
    {
        Fencing = new ConfiguredFencing
        {
            Enabled = false, AuthorityValidity = TimeSpan.FromSeconds(1),
            Watchdog = new ConfiguredWatchdog
            {
                Timeout = TimeSpan.FromSeconds(1), ResetLatency = TimeSpan.FromMilliseconds(100),
            },
        },
    };
}
