using System.Text.Json;
using Ha.Api.Monitoring.Incidents;
using static Ha.Api.Tests.Incidents.SampleIncidents;

namespace Ha.Api.Tests.Incidents;

public sealed class ArchiveContentTests
{
    private static readonly DateTimeOffset Now = Sample.Noon;
    private static readonly RecentIncidents None = new([], null);

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void Merge_GivesTheSameContentInAnyOrder()
    {
        Incident[] copies =
        [
            Failure("a", Now, null), Failure("a", Now, 5, revision: 2), Failure("a", Now, 7, revision: 2),
            Failure("b", Now, 1), Failure("c", Now, 1), Failure("c", Now, 2, revision: 3) with { MergedIds = ["b"] },
        ];
        var random = new Random(Rounds.Seed(38));
        for (var run = 0; run < 100; run++)
        {
            random.Shuffle(copies);

            var archive = copies.Aggregate(ArchiveContent.Empty, static (content, copy) => Add(content, copy));

            Assert.Equal([("c", Now.AddSeconds(2)), ("a", Now.AddSeconds(7))],
                archive.View(None).Select(static incident => (incident.Id, incident.EndedAt!.Value)));
            Assert.Same(archive, Add(archive, [.. copies.Select(Copy)]));
        }
    }

    [Fact]
    public void IncidentsThatAbsorbEachOther_LeaveOne() => Assert.Equal(["a"], Add(ArchiveContent.Empty,
        Failure("a", Now, 1) with { MergedIds = ["b"] }, Failure("b", Now, 1) with { MergedIds = ["a"] })
        .Incidents.Keys);

    [Fact]
    public void OpenIncidentThatTheAgentHasLost_EndsWhenItWasLastSeen_UntilARevisionArrives()
    {
        var open = new RecentIncidents([Failure("a", Now, null)], null);
        var archive = ArchiveContent.Empty.With(open, [], Now).With(open, [], Now.AddMinutes(3.5));

        var lost = Assert.Single(archive.View(None));

        Assert.True(lost.IsClosed);
        Assert.All([lost.EndedAt, lost.Outages[0].To, lost.Problems[0].EndedAt],
            static end => Assert.Equal(Now.AddMinutes(3), end));
        Assert.Null(Assert.Single(archive.View(open)).EndedAt);
        Assert.Equal(Now.AddSeconds(200), Add(archive, Failure("a", Now, 200, revision: 2)).View(None)[0].EndedAt);
    }

    [Fact]
    public void IncidentThatTheAgentListsAsOpen_IsOpen_WhateverTheArchiveHas()
    {
        var archive = Add(ArchiveContent.Empty,
            Failure("a", Now, 5, revision: 9), Failure("c", Now, 5) with { MergedIds = ["b"] });

        var view = archive.View(new([Failure("a", Now, null), Failure("b", Now, null)], null));

        Assert.Equal(["b", "a"], view.Where(static one => one.EndedAt is null).Select(static one => one.Id));
    }

    [Fact]
    public void Incidents_ExpireAfterTheirEnd_AndNotWhileOpen()
    {
        var archive = Add(ArchiveContent.Empty, Failure("expired", Now.AddDays(-401), 1),
            Failure("kept", Now.AddDays(-399), 1), Failure("open", Now.AddDays(-500), null));

        Assert.Equal(["kept", "open"], archive.Incidents.Keys.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void SwitchoversAndWarnings_DoNotEvictOutages()
    {
        var many = Enumerable.Range(1, ArchiveContent.MaxPerClass + 1).SelectMany(static age => new[]
        {
            Switchover($"s{age}", Now.AddMinutes(-age), 1),
            Failure($"w{age}", Now.AddMinutes(-age), 1) with { Outages = [] },
        });

        var archive = Add(ArchiveContent.Empty, [Failure("old", Now.AddDays(-300), 1), .. many]);

        Assert.Equal((2 * ArchiveContent.MaxPerClass) + 1, archive.Incidents.Count);
        Assert.True(archive.Incidents.ContainsKey("old"));
        Assert.Same(archive, Add(archive, Switchover("evicted", Now.AddDays(-9), 1)));
    }

    private static ArchiveContent Add(ArchiveContent archive, params ImmutableArray<Incident> incidents) =>
        archive.With(new(incidents, null), [], Now);

    private static Incident Copy(Incident incident) => JsonSerializer.Deserialize(
        JsonSerializer.Serialize(incident, HaJson.Default.Incident), HaJson.Default.Incident)!;
}
