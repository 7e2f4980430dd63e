using System.Text.Json.Nodes;
using Ha.Api.Alerts.Webhooks;
using static Ha.Api.Tests.AlertPair;

namespace Ha.Api.Tests;

/// <summary>Which incident alerts are due, who sends them, and what they contain.</summary>
public sealed class AlertRuleTests
{
    private const string Link = "https://s1.example:8443/incidents/a";
    private static readonly DateTimeOffset Now = Sample.Noon;
    private static readonly Incident Open = Incident("a") with { StartedAt = Now.AddSeconds(-102) };
    private static readonly Incident Ended = Open with { EndedAt = Now, IsClosed = true };

    private readonly Dictionary<string, LedgerEntry> ledger = [];

    [Fact]
    public void Incident_IsOpenedAtTheMinimumSeverity_EscalatedOnce_AndResolvedWhenClosed()
    {
        var chat = Receiver(WebhookFormat.Slack, EventSeverity.Error);
        var critical = Open with { AlertSeverity = EventSeverity.Critical };

        Assert.Empty(Deliver(chat, Open with { AlertSeverity = null }));
        Assert.Empty(Deliver(chat, Open with { AlertSeverity = EventSeverity.Warning }));
        Assert.Equal(["a/opened"], Deliver(chat, Open));
        Assert.Equal(["a/escalated/critical"], Deliver(chat, critical));
        Assert.Empty(Deliver(chat, critical with { EndedAt = Now }));
        Assert.Equal(["a/resolved"], Deliver(chat, critical with { EndedAt = Now, IsClosed = true }));
        Assert.Empty(Deliver(chat, critical with { EndedAt = Now, IsClosed = true, Revision = 9 }));
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void AnyOutage_IsReportedAsLasting_WithAtMostTwoAlerts() => Assert.All(Enumerable.Range(1, 200), seed =>
    {
        var (random, chat, isTold) = (new Random(Rounds.Seed(seed)), Receiver(WebhookFormat.Slack), false);
        var incident = Open with { Id = $"{seed}", AlertSeverity = EventSeverity.Critical, Outages = [] };
        for (var step = 0; step < 8; step++)
        {
            var lasts = random.Next(2) == 0;
            incident = incident with
            {
                Outages = [.. incident.Outages.Select(static earlier => earlier with { To = Now }),
                    new("vip", Now, lasts ? null : Now) { Service = random.Next(2) == 0 ? "shop" : null }],
            };
            Assert.Equal(step == 0 ? [$"{seed}/opened"] : lasts && !isTold ? [$"{seed}/escalated/relapse"] : [],
                Deliver(chat, incident));
            isTold |= lasts;
        }
    });

    [Theory]
    [InlineData(EventSeverity.Info, 60, 1)]
    [InlineData(EventSeverity.Info, 20, 0)]
    [InlineData(EventSeverity.Error, 60, 0)]
    public void FurtherWarning_IsNamedInOneAlert_IfItLastsAndIsWanted(EventSeverity minimum, int seconds, int count)
    {
        var chat = Receiver(WebhookFormat.Mail, minimum);
        var incident = Open with { Problems = [new(new(VerdictLevel.Warning, "s1", "full disk", null), Now, null)] };
        Deliver(chat, Open);

        var sent = Enumerable.Range(0, seconds).SelectMany(second => Send(chat, incident, Now.AddSeconds(second)))
            .Select(alert => WebhookBody.Of(chat, new([alert]), "reference", static _ => Link, Now).Title).ToList();

        Assert.Equal(count, sent.Count);
        Assert.All(sent, static title => Assert.Contains("full disk", title, StringComparison.Ordinal));
    }

    [Fact]
    public void ProblemsOfALastingOutage_GetNoAlert()
    {
        var (chat, lasting) = (Receiver(WebhookFormat.Slack), Open with { Outages = [new("vip", Now, null)] });
        var probes = new IncidentProblem(new(VerdictLevel.Down, "vip", "", null), Now, null);
        Deliver(chat, lasting);

        Assert.Empty(Send(chat, lasting with { Problems = [probes] }, Now.AddMinutes(1)));
    }

    [Theory]
    [InlineData(EventSeverity.Error, 1, 2, 2)]
    [InlineData(EventSeverity.Critical, 1, 2, 0)]
    [InlineData(EventSeverity.Error, 2, 1, 0)]
    [InlineData(EventSeverity.Error, 25, 48, 0)]
    public void ClosedIncident_IsSentOnlyIfItIsWantedAndRecent(
        EventSeverity minimum, int endedHoursAgo, int createdHoursAgo, int count) =>
        Assert.Equal(count, new FiringSet(Receiver(WebhookFormat.Signed, minimum),
            [Ended with { EndedAt = Now.AddHours(-endedHoursAgo) }], Now.AddHours(-createdHoursAgo), Now)
            .Due([]).Count);

    [Theory]
    [InlineData(WebhookFormat.Slack, "a/opened", "a/escalated/error")]
    [InlineData(WebhookFormat.Pagerduty, "", "a/opened")]
    public void Drill_PagesNoOne_UntilItBecomesAFailure(WebhookFormat format, string asDrill, string asFailure)
    {
        var drill = Open with { Kind = IncidentKind.Drill, AlertSeverity = EventSeverity.Info };

        Assert.Equal(asDrill, string.Concat(Deliver(Receiver(format), drill)));
        Assert.Equal([asFailure], Deliver(Receiver(format), Open));
    }

    [Theory]
    [InlineData(WebhookFormat.Slack, "b/resolved")]
    [InlineData(WebhookFormat.Pagerduty, "b/resolved c/resolved")]
    public void MergedIncident_IsNotOpenedAgain_AndPagerdutyResolvesEveryKey(WebhookFormat format, string resolved)
    {
        Deliver(Receiver(format), Open with { Id = "b" });
        Deliver(Receiver(format), Open with { Id = "c" });

        Assert.Empty(Deliver(Receiver(format), Open with { MergedIds = ["b", "c"] }));
        Assert.Equal(resolved.Split(' '), Deliver(Receiver(format), Ended with { MergedIds = ["b", "c"] }));
        Assert.Empty(Deliver(Receiver(format), Ended with { MergedIds = ["b", "c"] }));
    }

    [Fact]
    public void IncidentThatContinues_IsOpened_AlthoughAMergedPartWasResolved()
    {
        Deliver(Receiver(WebhookFormat.Slack), Ended with { Id = "b" });

        Assert.Equal(["a/opened"], Deliver(Receiver(WebhookFormat.Slack), Open with { MergedIds = ["b"] }));
    }

    [Fact]
    public void RefutedIncident_IsResolvedIfItWasOpened_AndOtherwiseNotSent()
    {
        var chat = Receiver(WebhookFormat.Slack);
        var refuted = Ended with { Severity = EventSeverity.Warning, Outages = [] };

        Assert.Empty(Deliver(chat, refuted));
        Deliver(chat, Open);
        Assert.Equal(["a/resolved"], Deliver(chat, refuted));
    }

    [Fact]
    public void SeverityThatFallsAndReturns_AndAnIncidentThatEndsAndReopens_SendNothingMore()
    {
        var chat = Receiver(WebhookFormat.Slack, EventSeverity.Error);
        var fallen = Open with { AlertSeverity = EventSeverity.Warning };
        Deliver(chat, Open);

        Assert.All([fallen, Open with { EndedAt = Now }, Open], incident => Assert.Empty(Deliver(chat, incident)));
        Assert.Equal(["a/resolved"], Deliver(chat, fallen with { EndedAt = Now, IsClosed = true }));
    }

    [Theory]
    [InlineData("Équipe 🔔", "Équipe 🔔")]
    [InlineData("On\u200Dcall", "wh-1")]
    public void Label_IsTheName_UnlessTheAgentWouldChangeIt(string name, string label)
    {
        var receiver = Receiver(WebhookFormat.Slack);
        receiver.Name = name;

        Assert.Equal(label, SenderElection.LabelOf(receiver, [receiver]));
    }

    [Fact]
    public void FlappingLink_DoesNotExtendTheWaitWithoutLimit()
    {
        var (period, length) = (new SyncPeriod(TimeSpan.Zero, TimeSpan.Zero), TimeSpan.FromSeconds(5));
        foreach (var second in new[] { 3, 6, 9, 12 }) period = period.Restarted(TimeSpan.FromSeconds(second), length);

        Assert.False(period.IsOver(TimeSpan.FromSeconds(13), length));
        Assert.True(period.IsOver(TimeSpan.FromSeconds(14), length));
        Assert.False(period.Restarted(TimeSpan.FromSeconds(15), length).IsOver(TimeSpan.FromSeconds(19), length));
    }

    [Fact]
    public void UnreachableReceiver_IsRetriedWithinSeconds_HoweverLongTheOutage()
    {
        var failed = new FailedAttempt(new(null, "Network is unreachable"), DeliveryOrigin.Incident, Failures: 2000);

        Assert.InRange(failed.Backoff(new()).TotalSeconds, 3, 5);
        Assert.Equal(TimeSpan.Zero, (failed with { Elapsed = TimeSpan.FromSeconds(20) }).Backoff(new()));
    }

    [Theory]
    [InlineData(false, 1, 1)]
    [InlineData(false, 4, 8)]
    [InlineData(false, 2000, 900)]
    [InlineData(true, 1, 1)]
    [InlineData(true, 2000, 30)]
    public void Backoff_DoublesUpToItsLimit_UnlessTheReceiverRequestsAnother(bool isIncident, int failures, int seconds)
    {
        Assert.InRange(Backoff(null), 0.75 * seconds, seconds);
        Assert.Equal((120, 900), (Backoff(TimeSpan.FromMinutes(2)), Backoff(TimeSpan.FromDays(1))));

        double Backoff(TimeSpan? retryAfter) => new FailedAttempt(new(new(503, retryAfter), "error"),
            isIncident ? DeliveryOrigin.Incident : DeliveryOrigin.Event, failures).Backoff(new()).TotalSeconds;
    }

    [Theory]
    [InlineData("", null, "s1", "s1")]
    [InlineData("s2 s1", null, "s1", "s1")]
    [InlineData("s1:stopped s2", null, "s2", "s2")]
    [InlineData("s1:failing s2", null, "s2", "s1")]
    [InlineData("s2:failing s1:failing", null, "s1", "s1")]
    [InlineData("s1 s2", "s2", "s2", "s1")]
    [InlineData("s1 s2:failing", "s2", "s1", "s1")]
    [InlineData("s2", null, "s2", "s2")]
    [InlineData("s1:stopped s3", null, "s1", "s1")]
    public void Sender_IsARunningMember_PreferablyNotFailing_ThenTheSubstitute_ThenTheCoordinator(
        string senders, string? substitute, string ofIncidents, string ofEvents)
    {
        var cluster = Sample.Cluster() with
        {
            AlertSenders = [.. senders.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(text => text.Split(':'))
                .Select(parts => new AlertSender(parts[0], 1, parts is [_, "failing"] ? ["chat"] : ["other"])
                {
                    IsRunning = parts is not [_, "stopped"],
                })],
        };

        Assert.Equal((ofIncidents, ofEvents),
            (SenderElection.ForIncidents(cluster, "chat", substitute), SenderElection.Default(cluster)));
    }

    [Fact]
    public void Alerts_WaitWhenContactIsGained_ButNotWhenItIsLost()
    {
        var whole = Sample.Cluster() with { AlertSenders = [Running("s1"), Running("s2")] };
        ClusterSnapshot[] reduced =
        [
            whole with { View = new("2.s1", "s1", ["s1"]) },
            whole with { AlertSenders = [Running("s1")] },
            whole with { Nodes = [whole.Nodes[0] with { Loss = NodeLoss.Isolated }, whole.Nodes[1]] },
        ];

        Assert.All(reduced, less =>
            Assert.Equal((true, false), (SyncWait.GainsContact(less, whole), SyncWait.GainsContact(whole, less))));
    }

    [Fact]
    public void Receiver_IsFailingOnlyAfterThreeFailuresInARow()
    {
        var state = FailureCounts.None;
        List<bool> failing = [];
        foreach (var status in new[] { 503, 200, 503, 503, 503, 200 })
        {
            state = state.After("a/opened", new(new(status, null), status == 200 ? null : "error"));
            failing.Add(state.IsFailing);
        }

        Assert.Equal([false, false, false, false, true, false], failing);
    }

    [Theory]
    [InlineData(WebhookFormat.Slack)]
    [InlineData(WebhookFormat.Teams)]
    [InlineData(WebhookFormat.Mail)]
    [InlineData(WebhookFormat.Telegram)]
    [InlineData(WebhookFormat.Discord)]
    [InlineData(WebhookFormat.Ntfy)]
    [InlineData(WebhookFormat.Pagerduty)]
    public void Alert_NamesClusterNodeAddressEffectAndRemedy_AndHasAnUnescapedLink(WebhookFormat format) => Assert.All(
        ["reference", "s1", "192.168.1.100", Open.Title, Open.Effect, Open.Remedy!, Link],
        part => Assert.Contains(part, Render(format, AlertStage.Opened, Open).Body, StringComparison.Ordinal));

    [Fact]
    public void Resolution_GivesTheDuration_AndAMailStartsWithItsSubject()
    {
        var mail = Render(WebhookFormat.Mail, AlertStage.Resolved, Ended);

        Assert.Equal(mail.Title, mail.Body.Split("\n\n")[0]);
        Assert.Contains("1 min 42 s", mail.Body, StringComparison.Ordinal);
        Assert.Contains("12.0 s", Render(WebhookFormat.Mail, AlertStage.Resolved,
            Ended with { StartedAt = Now.AddSeconds(-12) }).Body, StringComparison.Ordinal);
    }

    [Fact]
    public void PlannedWorkAndDrills_AreMarkedInEveryStage()
    {
        var titles = from kind in new[] { IncidentKind.Failure, IncidentKind.Maintenance, IncidentKind.Drill }
                     from stage in new[] { AlertStage.Opened, AlertStage.Resolved }
                     select Render(WebhookFormat.Slack, stage, Ended with { Kind = kind }).Title;

        Assert.Equal(6, titles.Distinct().Count());
    }

    [Theory]
    [InlineData(IncidentKind.Failure, false, true)]
    [InlineData(IncidentKind.Failure, true, true)]
    [InlineData(IncidentKind.Drill, false, false)]
    public void IncidentWithoutARemedy_NamesACommandIfItIsAFailure(IncidentKind kind, bool hasEnded, bool isNamed)
    {
        var incident = (hasEnded ? Ended : Open) with { Kind = kind, Remedy = null };

        var body = Render(WebhookFormat.Mail, AlertStage.Opened, incident).Body;

        Assert.Equal(isNamed, body.Contains("ha-agent status", StringComparison.Ordinal));
    }

    [Fact]
    public void ReceiverOfErrors_GetsTheFailoverAndTheReturnOfTheNode_ButNoLaterMove()
    {
        var receiver = Receiver(WebhookFormat.Slack, EventSeverity.Error);
        ClusterEvent[] events =
        [
            Sample.Event(0, EventKind.NodeDead, severity: EventSeverity.Error),
            Sample.Event(1, EventKind.HookFailed, severity: EventSeverity.Error, subject: "hook"),
            Active(2, "web", "failover"), Active(3, "mail", "failover"), Active(4, "web", "move"),
            Sample.Event(5, EventKind.NodeHeard), Active(6, "web", "failback"),
            Sample.Event(7, EventKind.HookFailed, severity: EventSeverity.Error, subject: "hook"),
            Active(8, "web", "restart"),
        ];

        Assert.Equal([0, 1, 2, 3, 5, 7, 8],
            Enumerable.Range(0, events.Length).Where(index => Recovery.Wants(receiver, events[index], [])).ToList());

        static ClusterEvent Active(int number, string group, string transition) =>
            Sample.Event(number, EventKind.GroupActive, subject: group) with { TransitionId = transition };
    }

    [Fact]
    public void ReceiverOfErrors_GetsTheRecoveryOfEachOverlappingIncident()
    {
        var receiver = Receiver(WebhookFormat.Signed, EventSeverity.Error);

        Assert.All([Of("a", EventKind.CheckFailed), Of("b", EventKind.CheckFailed),
            Of("b", EventKind.CheckRecovered), Of("a", EventKind.CheckRecovered)],
            happened => Assert.True(Recovery.Wants(receiver, happened, [])));
        Assert.False(Recovery.Wants(receiver, Of("a", EventKind.CheckRecovered), [EventKind.NodeDead]));

        static ClusterEvent Of(string incident, EventKind kind) => Sample.Event(0, kind) with
        {
            Severity = kind == EventKind.CheckFailed ? EventSeverity.Critical : EventSeverity.Info,
            Data = ImmutableSortedDictionary<string, string>.Empty.Add("incident", incident),
        };
    }

    [Fact]
    public void LongAlert_KeepsItsLink_WithinTheLimitOfDiscord()
    {
        var body = Render(WebhookFormat.Discord, AlertStage.Opened, Open with { Title = new string('*', 3000) }).Body;

        var text = (string)JsonNode.Parse(body)!["content"]!;
        Assert.InRange(text.Length, 1990, 2000);
        Assert.EndsWith($"\n{Link}", text, StringComparison.Ordinal);
    }

    private static OutgoingMessage Render(WebhookFormat format, AlertStage stage, Incident incident) =>
        WebhookBody.Of(
            Receiver(format), new([new(stage, incident, incident.Id)]), "reference", static _ => Link, Now);

    private static WebhookRow Receiver(WebhookFormat format, EventSeverity minimum = EventSeverity.Info) =>
        new SharedWebhook("wh-1", "", "", true, null, minimum, "[]", 0, 0) { Format = format }.ToRow();

    private List<string> Deliver(WebhookRow receiver, Incident incident) =>
        Send(receiver, incident, Now).ConvertAll(static alert => alert.MessageId);

    private List<IncidentAlert> Send(WebhookRow receiver, Incident incident, DateTimeOffset at)
    {
        // The ledger is shared by incidents that the test shows one at a time, so their sender counts as absent.
        var due = new FiringSet(receiver, [incident], Now.AddHours(-1), at) { AbsentNodes = ["s1"] }
            .Due([.. ledger.Values]).SelectMany(static group => group.Alerts).ToList();
        foreach (var entry in due.SelectMany(alert => alert.EntriesFor(receiver, "s1", at)))
            ledger[entry.Subject] = ledger.GetValueOrDefault(entry.Subject, entry).Merge(entry);
        return due;
    }
}
