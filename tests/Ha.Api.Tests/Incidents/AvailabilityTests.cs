using Ha.Api.Monitoring.Incidents;
using static Ha.Api.Tests.Incidents.SampleIncidents;

namespace Ha.Api.Tests.Incidents;

public sealed class AvailabilityTests
{
    private static readonly DateTimeOffset Now = Sample.Noon;

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void RandomOutages_AgreeWithACountOfEverySecond_InAnyOrderAndWithDuplicates()
    {
        var random = new Random(Rounds.Seed(38));
        for (var run = 0; run < 1000; run++)
        {
            var outages = Enumerable.Range(0, random.Next(8)).Select(_ => Outage(Now.AddSeconds(random.Next(-20, 120)),
                random.Next(10) == 0 ? null : random.Next(-2, 30), isPlanned: random.Next(2) == 0)).ToList();
            var seconds = Enumerable.Range(0, 100).Select(second => Now.AddSeconds(second + 0.5))
                .Select(time => outages.Where(outage => outage.From < time && !(outage.To < time)).ToList()).ToList();
            var down = seconds.Count(static active => active.Exists(static outage => !outage.IsPlanned));

            var period = Outages.Availability(outages, Now, Now.AddSeconds(100));

            Assert.Equal(down, period.OutageSeconds);
            Assert.Equal(seconds.Count(static active => active.Count > 0) - down, period.PlannedSeconds);
            Assert.Equal(100 - down, period.Percent, precision: 9);
            Assert.InRange(period.Outages, Math.Min(down, 1), outages.Count(static outage => !outage.IsPlanned));
            Assert.Equal(period.PlannedSeconds > 0, period.PlannedOutages > 0);
            Assert.Equal(period,
                Outages.Availability([.. outages.AsEnumerable().Reverse(), .. outages], Now, Now.AddSeconds(100)));
        }
    }

    [Fact]
    public void OverlappingOutages_CountOnce_AndTouchingOnesTwice()
    {
        var period = Outages.Availability(
            [Outage(Now, 10), Outage(Now.AddSeconds(5), 10), Outage(Now.AddSeconds(15), 0.429)], Now, Now.AddHours(1));

        Assert.Equal(2, period.Outages);
        Assert.Equal(15.429, period.OutageSeconds, precision: 6);
    }

    [Fact]
    public void Periods_BeginNoEarlierThanTheRecordsOfTheClusterAndTheAddress()
    {
        var recent = new RecentIncidents([Switchover("move", Now.AddDays(-2), 1)], Now.AddDays(-100));
        var archive = ArchiveContent.Empty.With(recent with { Incidents = [] }, [Address], Now.AddDays(-40));

        // The agent has lost its state since, and reports a later start.
        var item = Read(archive, recent with { ObservedFrom = Now.AddDays(-3) });

        Assert.Equal((Now.AddDays(-1), Now.AddDays(-30), Now.AddDays(-40)),
            (item.Day.From, item.Month.From, item.Year.From));
        Assert.Equal((0, 1, 100), (item.Day.PlannedOutages, item.Month.PlannedOutages, item.Month.Percent));
    }

    [Fact]
    public void OutageBeforeTheArchiveSawTheAddress_Counts()
    {
        var item = Read(ArchiveContent.Empty, new([Failure("a", Now.AddSeconds(-100), 25)], Now.AddDays(-9)));

        Assert.Equal(new(Now.AddSeconds(-100), 75, 1, 25, 0, 0), item.Year);
    }

    [Fact]
    public void NothingObserved_IsAnEmptyPeriod() =>
        Assert.Equal(new(Now, 100, 0, 0, 0, 0), Read(ArchiveContent.Empty, new([], null)).Year);

    [Fact]
    public void FullArchive_ClaimsNothingAboutTheTimeOfEvictedOutages()
    {
        var failures = Enumerable.Range(1, ArchiveContent.MaxPerClass + 5)
            .Select(static hours => Failure($"f{hours}", Now.AddHours(-hours), 1));
        var archive = ArchiveContent.Empty.With(new([.. failures], Now.AddDays(-300)), [Address], Now.AddDays(-300));

        Assert.Equal(Now.AddHours(-ArchiveContent.MaxPerClass).AddSeconds(1), Read(archive, new([], null)).Year.From);
    }

    private static AddressAvailability Read(ArchiveContent archive, RecentIncidents recent) =>
        Assert.Single(new ArchiveReading(archive, recent, Sample.Cluster(), Now).Availability().Items);
}
