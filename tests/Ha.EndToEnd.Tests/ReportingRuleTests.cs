using Ha.Core.Contracts;
using Ha.Lab.Reporting;
using static Ha.Core.Contracts.VerdictLevel;
using static Ha.Lab.Reporting.ReceivedAlert;

namespace Ha.EndToEnd.Tests;

/// <summary>The rules by which the lab checks health, incidents and alerts, on recorded data. Times are seconds.
/// </summary>
public sealed class ReportingRuleTests
{
    private static readonly ClientRecord LongOutage = Client((10, 40));

    [Theory]
    [InlineData(19, 0)]
    [InlineData(21, 1)]
    public void Health_MustBeDownWithinTenSeconds(double downAt, int violations) => Assert.Equal(violations,
        HealthRule.Check(LongOutage, [Health("s1", 0, downAt, Warning), Health("s1", downAt, 40, Down)]).Count());

    [Fact]
    public void Health_NeedNotReportAShortOutage() =>
        Assert.Empty(HealthRule.Check(Client((10, 14.9)), [Health("s1", 0, 60, Well)]));

    [Fact]
    public void Health_IsNotDueWhileNoAgentIsAMember() => Assert.Empty(HealthRule.Check(LongOutage,
    [
        Health("s1", 0, 10.5, Well), Health("s1", 20, 38, Unknown) with { Members = [] }, Health("s1", 38, 60, Well),
    ]));

    [Theory]
    [InlineData(34, 0)]
    [InlineData(36, 1)]
    public void Health_IsDueTenSecondsAfterAnAgentJoins(double downAt, int violations) => Assert.Equal(violations,
        HealthRule.Check(LongOutage, [Health("s1", 25, downAt, Warning), Health("s1", downAt, 40, Down)]).Count());

    [Theory]
    [InlineData(14, true, 0)]
    [InlineData(16, true, 1)]
    [InlineData(40, false, 0)]
    public void Health_OfAnotherMemberMustNotStayHealthy(double healthyUntil, bool isMember, int violations)
    {
        var other = Health("s2", 0, healthyUntil, Well) with { Members = isMember ? ["s1", "s2"] : ["s2"] };

        Assert.Equal(violations, HealthRule.Check(LongOutage, [Health("s1", 12, 40, Down), other]).Count());
    }

    [Theory]
    [InlineData(9.1, 40.9, true)]
    [InlineData(10.9, 39.1, true)]
    [InlineData(13, 40, false)]
    [InlineData(10, 43, false)]
    public void Incident_MustHaveTheClientsDuration(double from, double to, bool isRight) =>
        Assert.Equal(isRight, !IncidentRule.Check(LongOutage, OnBoth(Failure("a", (from, to)))).Any());

    [Fact]
    public void Incident_MayDeviateByTheToleranceOfTheFault() =>
        Assert.Empty(IncidentRule.Check(LongOutage with { Tolerance = _ => 3 }, OnBoth(Failure("a", (6, 40)))));

    [Fact]
    public void Incident_MayReportAnOutageInParts() =>
        Assert.Empty(IncidentRule.Check(LongOutage, OnBoth(Failure("a", (10, 20), (21, 40)))));

    [Fact]
    public void Incident_MayMissAShortReturnOfTheService() =>
        Assert.Empty(IncidentRule.Check(Client((10, 20), (20.5, 30)), OnBoth(Failure("a", (10, 30)))));

    [Fact]
    public void Incident_MayBeFollowedByAFailback() => Assert.Empty(IncidentRule.Check(LongOutage,
        OnBoth(Failure("a", (10, 39.5)), Failure("b", (39.6, 40)) with { Kind = IncidentKind.Switchover })));

    [Theory]
    [InlineData(10.2, true)]
    [InlineData(15, false)]
    public void Incident_MayFollowAShutdownThatEndsWithItsStart(double end, bool isRight)
    {
        var shutdown = Failure("b", (9, end)) with { Kind = IncidentKind.Maintenance };

        Assert.Equal(isRight, !IncidentRule.Check(LongOutage, OnBoth(Failure("a", (10, 40)), shutdown)).Any());
    }

    [Fact]
    public void Incident_MustBeTheSameSingleOneOnAllNodes()
    {
        var (first, second) = (Failure("a", (10, 40)), Failure("b", (10, 40)));

        Assert.Single(IncidentRule.Check(LongOutage, OnBoth()));
        Assert.Single(IncidentRule.Check(LongOutage, OnBoth(first, second)));
        Assert.Single(IncidentRule.Check(LongOutage, Listed([first], [second])));
        Assert.Single(IncidentRule.Check(LongOutage, Listed([first], [])));
    }

    [Theory]
    [InlineData(10, 16, 1)]
    [InlineData(10, 14, 0)]
    [InlineData(-30, -10, 0)]
    public void Incident_MustNotClaimALongOutageThatTheClientDidNotHave(double from, double to, int violations) =>
        Assert.Equal(violations,
            IncidentRule.Check(Client((10, 10.5)), Listed([Failure("a", (from, to))], [])).Count());

    [Fact]
    public void Alerts_AreOneOpeningAndOneResolution()
    {
        var (opened, resolved) = (Alert(13, "s1", Opened, "a"), Alert(50, "s1", Resolved, "a"));

        Assert.Empty(CheckAlerts([], opened, Alert(15, "s1", Escalated, "a"), resolved, Alert(55, "s1", Opened, "z")));
        Assert.Single(CheckAlerts([], opened));
        Assert.Single(CheckAlerts([], resolved));
        Assert.Single(CheckAlerts([], opened, opened with { Sender = "s2" }, resolved));
        Assert.Single(CheckAlerts([], opened, resolved, Alert(51, "s2", Resolved, "merged")));
    }

    [Fact]
    public void Alerts_MayBeRetriedByTheirSender() => Assert.Empty(CheckAlerts(
        [], Alert(13, "s1", Opened, "a"), Alert(14, "s1", Opened, "a"), Alert(50, "s1", Resolved, "a")));

    [Theory]
    [InlineData(20, 0)]
    [InlineData(45, 1)]
    public void Alerts_MayOpenOnEachSideOnlyDuringAPartition(double secondAt, int violations)
    {
        HealthPeriod[] health = [Health("s2", 10, 40, Down) with { Members = ["s2"] }, Health("s2", 40, 60, Well)];

        Assert.Equal(violations, CheckAlerts(health, Alert(13, "s1", Opened, "a"),
            Alert(secondAt, "s2", Opened, "merged"), Alert(50, "s1", Resolved, "a")).Count);
    }

    [Theory]
    [InlineData(8, 41, 0)]
    [InlineData(5, 20, 1)]
    [InlineData(20, 45, 1)]
    public void Resolution_MayBeRepeatedOnlyByANodeThatCannotKnowOfIt(double first, double second, int violations) =>
        Assert.Equal(violations, CheckAlerts([Health("s2", 10, 40, Down) with { Members = ["s2"] }],
            Alert(1, "s1", Opened, "a"), Alert(first, "s1", Resolved, "a"), Alert(second, "s2", Resolved, "a")).Count);

    [Theory]
    [InlineData(EventSeverity.Warning, false, 1)]
    [InlineData(EventSeverity.Warning, true, 0)]
    [InlineData(EventSeverity.Info, false, 0)]
    public void QuietTime_AllowsNothingAboveInfo(EventSeverity severity, bool wasDisturbed, int violations) =>
        Assert.Equal(violations,
            AlertRule.CheckQuiet([Failure("a") with { Severity = severity }], _ => wasDisturbed).Count());

    private static List<string> CheckAlerts(HealthPeriod[] health, params ReceivedAlert[] alerts) =>
        [.. AlertRule.Check(Failure("a") with { MergedIds = ["merged"] }, alerts, health)];

    private static DateTimeOffset At(double seconds) => DateTimeOffset.UnixEpoch.AddSeconds(seconds);

    private static ClientRecord Client(params (double From, double To)[] outages) => new(new Period(At(0), At(60)),
        [.. outages.Select(outage => new Period(At(outage.From), At(outage.To)))], _ => 0);

    private static HealthPeriod Health(string node, double from, double to, VerdictLevel level) =>
        new(node, new Period(At(from), At(to)), level, ["s1", "s2"], []);

    private static Incident Failure(string id, params (double From, double To)[] outages) => new()
    {
        Id = id, Kind = IncidentKind.Failure, Severity = EventSeverity.Critical, StartedAt = At(10),
        Outages = [.. outages.Select(outage => new ServiceOutage("web", At(outage.From), At(outage.To)))],
    };

    private static ReceivedAlert Alert(double at, string sender, string type, string incident) =>
        new(At(at), sender, $"{incident}/{type}", type, Failure(incident));

    private static Dictionary<string, IReadOnlyList<Incident>> OnBoth(params Incident[] incidents) =>
        Listed(incidents, incidents);

    private static Dictionary<string, IReadOnlyList<Incident>> Listed(Incident[] s1, Incident[] s2) =>
        new() { ["s1"] = s1, ["s2"] = s2 };
}
