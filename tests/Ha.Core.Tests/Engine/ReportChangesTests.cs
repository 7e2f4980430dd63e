using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Core.Protocol;

namespace Ha.Core.Tests.Engine;

/// <summary>Whoever reads the changes of a report has the report.</summary>
public sealed class ReportChangesTests
{
    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void DrawnReports_OneAfterTheOther_AreMadeAgainFromTheirChanges()
    {
        var random = new SplitMix64(Rounds.LongSeed(22));
        var sent = Draw(random, version: 1);
        var known = sent;
        for (var version = 2; version < 300; version++)
        {
            var next = Draw(random, version);
            var changes = ReportChanges.Between(sent, next, elapsedMs: 10);
            var wire = JsonSerializer.Serialize(changes, EngineJson.Default.ReportChanges);
            (sent, known) = (next, Read(wire).ApplyTo(known)!);

            Assert.Equal(Text(sent), Text(known));
        }
    }

    [Fact]
    public void WhatHasOnlyGrownOlder_IsNotReportedAgain()
    {
        var (before, now) = (Draw(new SplitMix64(3), 1), Draw(new SplitMix64(3), 2));

        var changes = ReportChanges.Between(before, now, elapsedMs: 10);

        Assert.NotEmpty(now.Resources);
        Assert.Empty(changes.Resources!.Values);
    }

    [Fact]
    public void ChangesOfAnotherReport_OrOfNone_GiveNone()
    {
        var random = new SplitMix64(3);
        var first = Draw(random, 1);
        var changes = ReportChanges.Between(first, Draw(random, 2), 10);

        Assert.Null(changes.ApplyTo(null));
        Assert.Null(changes.ApplyTo(first with { Version = 0 }));
        Assert.Null(Read("{}").ApplyTo(first));
        ListChanges<ResourceReport>[] odd =
            [new(int.MaxValue, [], []), new(1, [1], [first.Resources[0]]), new(1, [0], [null!]), new(1, default, [])];
        Assert.All(odd, resources => Assert.Null((changes with { Resources = resources }).ApplyTo(first)));
    }

    private static ReportChanges Read(string wire) =>
        JsonSerializer.Deserialize(wire, EngineJson.Default.ReportChanges)!;

    private static string Text(NodeReport report) => JsonSerializer.Serialize(report, EngineJson.Default.NodeReport);

    // Each is 10 ms after the one before.
    private static NodeReport Draw(SplitMix64 random, int version)
    {
        IEnumerable<string> Some() => Enumerable.Range(0, random.Next(3, 7)).Select(static number => $"r{number}");
        bool Rarely() => random.Chance(1, 4);
        long Age() => (version * 10) + (Rarely() ? 5 : 0);
        var transition = Rarely() ? "1/1" : "1/2";
        return new NodeReport
        {
            Version = version, View = "1.0", Leaving = Rarely(), Intents = ClusterIntents.None,
            Resources = [.. Some().Select(id => Rarely() ? new ResourceReport { Id = id, State = ResourceState.Stopped }
                : new ResourceReport
                {
                    Id = id, State = ResourceState.Started, ActiveForMs = Age(), WaitsFor = Rarely() ? "a name" : "",
                    History = [new(OperationKind.Start, 0, OperationOutcome.Succeeded, Age(), "", Rarely())],
                })],
            Mappings = [.. Some().Select(id => new Core.Model.AddressMapping(id, "", Rarely()))],
            Placements = Rarely() ? null
                : [.. Some().Select(id => new GroupPlacement(id, [Rarely() ? "s1" : "s2"], false, $"{Rarely()}"))],
            Transition = Rarely() ? null : new(transition, $"why {transition}", [.. Some().Select(id =>
                new ActionSnapshot("s1", id, OperationKind.Stop, Rarely() ? StepState.Running : StepState.Pending))]),
        };
    }
}
