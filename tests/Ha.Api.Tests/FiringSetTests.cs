using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Api.Alerts.Webhooks;

namespace Ha.Api.Tests;

/// <summary>What receivers know after overlapping incidents, in virtual time.</summary>
public sealed class FiringSetTests
{
    private const string Address = "192.168.1.100";

    [Theory]
    [InlineData(WebhookFormat.Signed)]
    [InlineData(WebhookFormat.Pagerduty)]
    [InlineData(WebhookFormat.Slack)]
    [Trait(Category.Name, Rounds.Category)]
    public void AnyHistory_LeavesTheReceiverWithTheFiringSet_AndResolvesEachOpeningOnce(WebhookFormat format) =>
        Assert.All(Enumerable.Range(1, 150), seed =>
        {
            var (random, site) = (new Random(Rounds.Seed(seed)), new Site(format));
            for (var step = 0; step < 60; step++)
            {
                Disturb(site, random, $"i{step}");
                if (random.Next(8) == 0) site.Restart();
                site.Run(random.Next(1, 6), accepts: () => random.Next(3) > 0);
                if (step % 20 < 19) continue;

                site.Run(45);
                var firing = site.Incidents.Where(static incident => !incident.IsClosed).ToList();
                Assert.Equal(firing.Select(static incident => incident.Id).Order(),
                    site.Open.Values.Select(static alert => alert.Incident.Id).Distinct().Order());
                Assert.All(firing, incident => Assert.Contains(site.Open.Values, alert =>
                    alert.Incident.Id == incident.Id && alert.Severity >= incident.AlertSeverity));
                Assert.All(firing.Where(static incident => incident.AlertSeverity == EventSeverity.Critical
                    && IncidentAlert.HasOpenOutage(incident)), incident => Assert.Contains(site.Sent, alert =>
                        alert.Incident.Id == incident.Id && IncidentAlert.HasOpenOutage(alert.Incident)));
            }

            foreach (var incident in site.Incidents.FindAll(static one => !one.IsClosed)) site.Close(incident.Id);
            site.Run(15);
            Assert.Empty(site.Open);
            Assert.Distinct(site.Sent.Select(static alert => alert.MessageId));
        });

    [Fact]
    public void IncidentsThatEndTogether_AreResolvedUnderTheWorstOfThem()
    {
        var site = new Site(WebhookFormat.Slack);
        site.Show(site.Failure("node", "node/s1", EventSeverity.Warning));
        site.Run(1);
        site.Show(site.Failure("split", "group/vip", EventSeverity.Critical));
        site.Run(20);
        site.Close("node");
        site.Close("split");
        site.Run(20);

        Assert.Equal(2, site.Bodies.Count);
        Assert.All(site.Bodies, static body =>
            Assert.Contains("title of split", ((string)JsonNode.Parse(body)!["text"]!).Split('\n')[0]));
    }

    [Fact]
    public void FailoverAndItsNode_ShareOneMessage_AndAResolutionNamesWhatIsStillOpen()
    {
        var site = new Site(WebhookFormat.Slack);
        site.Show(site.Failure("failover", "group/vip", EventSeverity.Error));
        site.Run(7);
        site.Show(site.Failure("s1", "node/s1", EventSeverity.Error));
        site.Close("failover");
        site.Run(20);
        site.Show(site.Failure("disk", "topic/disk", EventSeverity.Warning));
        site.Run(20);
        site.Close("disk");
        site.Run(20);

        Assert.Equal(3, site.Bodies.Count);
        Assert.All(["title of failover", "title of s1"], part => Assert.Contains(part, site.Bodies[0]));
        Assert.All(["title of disk", "title of s1"], part => Assert.Contains(part, site.Bodies[2]));
        Assert.Equal(["s1"], site.Open.Keys);
    }

    [Theory]
    [InlineData(WebhookFormat.Slack, 1)]
    [InlineData(WebhookFormat.Signed, 30)]
    public void ThirtyServicesThatLoseAServerWithinFourSeconds_AreOneChatMessage_AfterFiveSeconds(
        WebhookFormat format, int messages)
    {
        var site = new Site(format);
        for (var second = 0; second < 30; second++)
        {
            for (var service = 0; service < 30; service++)
            {
                if (second == service % 5) site.Show(site.Outage($"s{service}", $"service/s{service}"));
                if (second == (service % 5) + 3)
                    site.Change($"s{service}", static known => known with { AlertSeverity = EventSeverity.Critical });
            }

            site.Run(1);
            if (second == 5) Assert.NotEmpty(site.Bodies);
        }

        Assert.Equal((messages, 30), (site.Bodies.Count, site.Open.Count));
    }

    [Fact]
    public void OutageOfAnAddress_StandsForTheServicesThatDoNotOutlastIt()
    {
        var site = new Site(WebhookFormat.Slack);
        site.Show(site.Outage("vip", "group/vip") with { AlertSeverity = EventSeverity.Critical });
        foreach (var id in new[] { "shop", "wiki" })
            site.Show(site.Failure(id, $"service/{id}", EventSeverity.Warning));
        site.Run(20);
        site.Close("shop");
        site.Close("vip");
        site.Run(20);

        Assert.Equal(["vip/opened", "vip/resolved", "wiki/opened"], site.Sent.Select(static alert => alert.MessageId));
    }

    [Fact]
    public void WarningThatBeganBeforeAnotherAlert_IsNamedInIt()
    {
        var site = new Site(WebhookFormat.Mail);
        site.Show(site.Failure("s2", "node/s2", EventSeverity.Warning));
        site.Run(20);
        site.AddProblem("s2", "full disk");
        site.Run(5);
        site.Change("s2", static known => known with { AlertSeverity = EventSeverity.Critical });
        site.Run(60);

        Assert.Equal(2, site.Bodies.Count);
        Assert.Contains("full disk", site.Bodies[1]);
    }

    [Fact]
    public void NewProblem_PagesAgainAfterAnAcknowledgement_WithAKeyOfItsOwn()
    {
        var site = new Site(WebhookFormat.Pagerduty);
        site.Show(site.Failure("a", "topic/certificates", EventSeverity.Warning));
        site.Run(5);
        site.Silences = [new()
        {
            Kind = SilenceKind.Incident, Target = "a", Actor = "", Reason = "", At = site.Now,
            Until = site.Now.AddDays(1),
        }];
        site.Change("a", static known => known with { AlertSeverity = EventSeverity.Error });
        site.Run(60);
        Assert.Single(site.Open);

        site.AddProblem("a", "second certificate");
        site.Run(60);

        Assert.Equal(2, site.Open.Count);
        Assert.Contains("second certificate", site.Bodies[^1]);
    }

    [Fact]
    public void AlertOfAnUnknownIncident_IsResolvedOnlyWhenItsSenderIsAMember()
    {
        var site = new Site(WebhookFormat.Signed);
        site.Show(site.Failure("a", "node/s2", EventSeverity.Error));
        site.Run(1);
        site.Incidents.Clear();
        site.AbsentNodes = ["s1"];
        site.Run(60);
        Assert.Single(site.Open);

        site.AbsentNodes = ["s2"];
        site.Run(1);

        Assert.Empty(site.Open);
        Assert.Equal("title of a", (string)JsonNode.Parse(site.Bodies[1])!["data"]!["title"]!);
    }

    private static void Disturb(Site site, Random random, string newId)
    {
        var open = site.Incidents.FindAll(static incident => !incident.IsClosed);
        var id = open.Count == 0 ? "" : open[random.Next(open.Count)].Id;
        switch (open.Count == 0 ? 0 : random.Next(9))
        {
            case < 3:
                site.Show(site.Failure(newId, $"{(random.Next(2) == 0 ? "node" : "service")}/{newId}",
                    random.Next(2) == 0 ? EventSeverity.Warning : EventSeverity.Error));
                break;
            case 3:
                site.AddProblem(id, $"problem {random.Next(3)}");
                break;
            case 4 or 5:
                site.Change(id, known => known with
                {
                    AlertSeverity = EventSeverity.Critical,
                    Outages = [new("vip", site.Now, random.Next(2) == 0 ? site.Now : null)],
                });
                break;
            case 6:
                site.Incidents.RemoveAll(incident => incident.Id == id); // the agents have lost it
                break;
            default:
                site.Close(id);
                break;
        }
    }

    /// <summary>A cluster's incidents and ledger, and one receiver that rejects alerts out of order.</summary>
    private sealed class Site(WebhookFormat format)
    {
        private readonly WebhookRow receiver =
            new SharedWebhook("wh-1", "", "", true, null, EventSeverity.Info, "[]", 0, 0) { Format = format }.ToRow();
        private Dictionary<string, LedgerEntry> ledger = [];
        private DateTimeOffset? dueSince;

        public DateTimeOffset Now { get; private set; } = Sample.Noon;

        public List<Incident> Incidents { get; } = [];

        public ImmutableArray<Silence> Silences { get; set; } = [];

        public ImmutableArray<string> AbsentNodes { get; set; } = [];

        /// <summary>The last alert of each key that the receiver holds open.</summary>
        public Dictionary<string, IncidentAlert> Open { get; } = [];

        public List<IncidentAlert> Sent { get; } = [];

        public List<string> Bodies { get; } = [];

        public Incident Failure(string id, string subject, EventSeverity severity) => new()
        {
            Id = id, Subject = subject, Kind = IncidentKind.Failure, Severity = severity, AlertSeverity = severity,
            StartedAt = Now, Title = $"title of {id}", Addresses = [Address], Problems = [Problem($"title of {id}")],
        };

        public Incident Outage(string id, string subject) => Failure(id, subject, EventSeverity.Error) with
        {
            AlertSeverity = null, Outages = [new("vip", Now, null) { Addresses = id == "vip" ? [Address] : [] }],
        };

        public void Show(Incident incident) => Incidents.Add(incident);

        public void Change(string id, Func<Incident, Incident> change)
        {
            var index = Incidents.FindIndex(incident => incident.Id == id);
            Incidents[index] = change(Incidents[index]);
        }

        public void AddProblem(string id, string text) =>
            Change(id, known => known with { Problems = known.Problems.Add(Problem(text)) });

        public void Close(string id) => Change(id, known => known with
        {
            EndedAt = Now, IsClosed = true,
            Problems = [.. known.Problems.Select(entry => entry with { EndedAt = Now })],
            Outages = [.. known.Outages.Select(outage => outage with { To = outage.To ?? Now })],
        });

        public void Restart()
        {
            var stored = JsonSerializer.Serialize(new(Now, [.. ledger.Values]), ApiJson.Shared.StoredLedger);
            ledger = JsonSerializer.Deserialize(stored, ApiJson.Shared.StoredLedger)!.Entries
                .ToDictionary(static entry => entry.Subject);
            dueSince = null;
        }

        public void Run(int seconds, Func<bool>? accepts = null)
        {
            for (var end = Now.AddSeconds(seconds); Now < end; Now = Now.AddSeconds(1))
            {
                for (var sent = 0; Next() is { } group && accepts?.Invoke() != false; sent++)
                {
                    Assert.InRange(sent, 0, 200);
                    Receive(group);
                }
            }
        }

        private IncidentProblem Problem(string text) =>
            new(new(VerdictLevel.Warning, "", text, null) { Id = text }, Now, null);

        private AlertGroup? Next()
        {
            var due = new FiringSet(receiver, [.. Incidents], Sample.Noon, Now)
            {
                Silences = Silences, AbsentNodes = AbsentNodes,
            }.Due([.. ledger.Values]);
            dueSince = due.Count == 0 ? null : dueSince ?? Now;
            return due is [var next, ..] && Now - dueSince >= next.Wait(new()) ? next : null;
        }

        private void Receive(AlertGroup group)
        {
            Bodies.Add(WebhookBody.Of(receiver, group, "reference", static id => id, Now).Body);
            dueSince = null;
            foreach (var alert in group.Alerts)
            {
                var isPager = format == WebhookFormat.Pagerduty;
                var key = isPager ? (string)JsonNode.Parse(Bodies[^1])!["dedup_key"]! : alert.Incident.Id;
                Assert.Equal(alert.Stage == AlertStage.Resolved || (alert.Stage == AlertStage.Escalated && !isPager),
                    Open.Remove(key));
                if (alert.Stage != AlertStage.Resolved) Open[key] = alert;
                Sent.Add(alert);
                foreach (var entry in alert.EntriesFor(receiver, "s1", Now))
                    ledger[entry.Subject] = ledger.GetValueOrDefault(entry.Subject, entry).Merge(entry);
            }
        }
    }
}
