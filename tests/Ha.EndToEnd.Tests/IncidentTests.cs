using System.Globalization;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Reporting;
using static Ha.EndToEnd.Tests.AlertingCluster;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// Health, incidents and alerts of a real cluster, compared with the client's record. A cluster takes long to start,
/// so each test runs several scenarios in turn, each of which waits until its incidents are closed.
/// </summary>
public sealed class IncidentTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string Certificate = "/etc/haproxy/site.pem";

    [Fact]
    public void BackendFailures_AreIncidentsWithTheRightSeverity_AndCountAgainstAvailability() =>
        Run(ReferenceHaproxy.Cold,
            DefaultBackendDown_IsOneCriticalIncident_WithTheClientsDuration,
            ColdSwitchover_CountsAsPlanned,
            OneServerDown_IsAWarning_AndAllServersDown_IsCritical);

    [Fact]
    public void NodeFailure_PagesUntilTheNodeIsBack_AndADrillPagesNoOne() =>
        Run(ReferenceHaproxy.Warm,
            NodeDiesAndReturns_TheAddressHasTheOutage_AndTheNodeItsIncident,
            CutDrill_SendsOnlyMarkedInfoMessages);

    [Fact]
    public void SplitBrain_IsCritical_AndFailingAlertsAreNoticed() =>
        Run(ReferenceHaproxy.Warm,
            Split_IsDownOnBothNodes_AndOneIncidentAfterwards,
            FailingReceiver_IsAWarningOnBothNodes_AndAnotherNodeSendsForAStoppedApi);

    [Fact]
    public void ProblemsOfFiles_AreWarnings_ThatResolveWhenTheFilesAreFixed() =>
        Run(ReferenceHaproxy.Warm,
            ExpiringCertificate_ResolvesOnRenewal,
            BrokenStandbyConfiguration_DoesNotAbsorbALaterSwitchover);

    private void DefaultBackendDown_IsOneCriticalIncident_WithTheClientsDuration(AlertingCluster on)
    {
        var from = LabClock.Now;
        on.SetStoppedServers(Cluster.Lab.Gateway.Address);
        on.AwaitHealth(VerdictLevel.Down);
        on.Await(() => LabClock.Milliseconds(Probe.LastAnswer, LabClock.Now) > 7000, "the client is still served");
        on.SetStoppedServers();

        var incident = AwaitClosed(on, from, "group/");
        on.AwaitMessages(on.Errors, incident, 2);
        var client = on.Client(from);
        Assert.Equal(EventSeverity.Critical, incident.Severity);
        Assert.Empty(HealthRule.Check(client, on.Reports.Health.Periods));
        Assert.Empty(IncidentRule.Check(client, on.Reports.Incidents));
        Assert.Empty(AlertRule.Check(incident, on.Reports.Alerts, on.Reports.Health.Periods));
        on.Await(() => on.EventKinds.Contains("checkFailed") && on.EventKinds.Contains("checkRecovered"),
            "the event webhook has not received the start and the end of the outage");

        var outage = client.Outages.MaxBy(one => one.Seconds);
        var tolerance = 2 + client.Tolerance(outage);
        var day = AvailabilityOfDay(on);
        Assert.Equal((1, 0), (day.Outages, day.PlannedOutages));
        Assert.Equal(outage.Seconds, day.OutageSeconds, tolerance);
        Assert.InRange(day.Percent, 0, 99.9);
        Assert.Equal(1, OutageHistogram(on, "count"));
        Assert.Equal(outage.Seconds, OutageHistogram(on, "sum"), tolerance);
    }

    private void ColdSwitchover_CountsAsPlanned(AlertingCluster on)
    {
        var (before, messages) = (AvailabilityOfDay(on), on.Everything.Messages.Count);

        Succeeds(S2, "takeover", "--wait");

        on.Await(() => AvailabilityOfDay(on) is { PlannedOutages: 1, PlannedSeconds: > 0 }, "no planned outage");
        var after = AvailabilityOfDay(on);
        Assert.Equal((before.Outages, before.OutageSeconds), (after.Outages, after.OutageSeconds));
        Assert.Equal(messages, on.Everything.Messages.Count);
    }

    private void OneServerDown_IsAWarning_AndAllServersDown_IsCritical(AlertingCluster on)
    {
        var from = LabClock.Now;
        on.SetStoppedServers(App1);
        on.AwaitHealth(VerdictLevel.Warning, "healthServersDown");
        var warning = on.AwaitIncident(from, S1, one => one.AlertSeverity is not null, "is due for an alert");
        on.AwaitMessages(on.Everything, warning, 1);
        Assert.Equal((EventSeverity.Warning, "200"), (warning.Severity, StatusOfApp()));
        Assert.Empty(warning.Outages);
        Assert.Empty(MessagesAbout(on.Errors, warning));

        StopAllServersOfApp(on);
        on.Await(() => on.Reports.Alerts.Any(alert => alert.Incident.Id == warning.Id
            && alert.Incident.Severity == EventSeverity.Critical), "no alert says that the incident is critical");
        on.SetStoppedServers();

        var incident = AwaitClosed(on, from);
        on.AwaitMessages(on.Errors, incident, 2);
        Assert.Equal((warning.Id, EventSeverity.Critical), (incident.Id, incident.Severity));
        // The API may report the empty backend as a further fault just before the agent raises the severity.
        var alerts = on.Reports.Alerts.Where(alert => alert.Incident.Id == incident.Id && alert is not
            { Type: ReceivedAlert.Escalated, Incident.Severity: < EventSeverity.Critical });
        Assert.Equal([ReceivedAlert.Opened, ReceivedAlert.Escalated, ReceivedAlert.Resolved],
            alerts.Select(alert => alert.Type));
        Assert.Equal(2, MessagesAbout(on.Errors, incident).Count);
    }

    private void NodeDiesAndReturns_TheAddressHasTheOutage_AndTheNodeItsIncident(AlertingCluster on)
    {
        var from = S1.Node.Die();
        var open = on.AwaitIncident(from, S2, one => one.Outages is [{ To: not null }], "has one ended outage");
        on.Await(() => on.Errors.Messages.Count > 0, "the failover has paged no one");
        var client = on.Client(from);
        var (experienced, reported) = (client.Outages.MaxBy(one => one.Seconds), open.Outages[0]);
        Assert.Equal(experienced.Seconds, (reported.To!.Value - reported.From).TotalSeconds,
            0.25 + client.Tolerance(experienced));
        Assert.Equal(("s1", "s2", false), (reported.Before, reported.After, reported.IsPlanned));
        var node = on.AwaitIncident(from, S2, one => one is { Subject: "node/s1", AlertSeverity: not null }, "is s1's");
        Assert.Equal((EventSeverity.Error, null), (node.AlertSeverity, node.EndedAt));

        S1.Node.Boot();
        S1.StartAgent();
        S1.StartApi(S1.InstallApiToken());

        AwaitClosed(on, from, "group/");
        var incident = AwaitClosed(on, from, "node/s1");
        on.Await(() => MessagesAbout(on.Errors, incident).Exists(last => last != on.Errors.Messages[0]),
            "no resolution");
        Assert.InRange(on.Errors.Messages.Count, 2, 3);
        string[] facts = [S2.Snapshot!.Cluster, "s1", Laboratory.VirtualAddress, "/incidents/"];
        Assert.All(facts, fact => Assert.Contains(fact, TextOf(on.Errors.Messages[0]), StringComparison.Ordinal));
        Assert.Contains("nodeDead", on.EventKinds);
    }

    private void CutDrill_SendsOnlyMarkedInfoMessages(AlertingCluster on)
    {
        var from = LabClock.Now;
        var (everything, errors, alerts) =
            (on.Everything.Messages.Count, on.Errors.Messages.Count, on.Reports.Alerts.Count);

        Succeeds(S2, "drill", "cut", "--force");

        var incident = AwaitClosed(on, from, "group/");
        on.Await(() => on.Everything.Messages.Count > everything, "the drill has sent no message");
        Assert.Equal(errors, on.Errors.Messages.Count);
        Assert.All(on.Everything.Messages.Skip(everything),
            message => Assert.Contains("drill", TextOf(message), StringComparison.OrdinalIgnoreCase));
        Assert.All(on.Reports.Alerts.Skip(alerts).Select(alert => alert.Incident).Append(incident),
            drill => Assert.Equal((IncidentKind.Drill, EventSeverity.Info), (drill.Kind, drill.Severity)));
    }

    private void Split_IsDownOnBothNodes_AndOneIncidentAfterwards(AlertingCluster on)
    {
        var from = LabClock.Now;
        var heal = Cluster.Lab.Switch.Partition(S1.Node, S2.Node, keepsDiscovery: true);
        on.AwaitHealth(VerdictLevel.Down, "healthAddressDuplicate");
        foreach (var node in Cluster.Nodes)
            on.AwaitIncident(from, node, one => one.AlertSeverity == EventSeverity.Critical, "is critical");
        heal();

        var incident = AwaitClosed(on, from, "group/");
        var types = on.Reports.Alerts.Where(alert => alert.Incident.Subject == incident.Subject)
            .CountBy(alert => alert.Type).ToDictionary();
        Assert.Equal(EventSeverity.Critical, incident.Severity);
        Assert.InRange(types.GetValueOrDefault(ReceivedAlert.Opened), 1, 2);
        Assert.Equal(1, types[ReceivedAlert.Resolved]);
        on.AwaitMessages(on.Everything, incident, 2);
        Assert.InRange(MessagesAbout(on.Everything, incident).Count, 2, 4);
        Assert.All(incident.MergedIds,
            id => Assert.Equal(incident.Id, on.Get(S2, "/api/v1/incidents/" + id, HaJson.Default.Incident)?.Id));
    }

    private void FailingReceiver_IsAWarningOnBothNodes_AndAnotherNodeSendsForAStoppedApi(AlertingCluster on)
    {
        var from = LabClock.Now;
        on.Everything.IsUnavailable = true;
        on.SetStoppedServers(App1);
        on.AwaitHealth(VerdictLevel.Warning, "healthAlertsFailing");

        on.Everything.IsUnavailable = false;
        var incident = on.AwaitIncident(from, S2, one => one.Subject == "topic/haproxy", "is of the server");
        on.AwaitMessages(on.Everything, incident, 1);
        on.Await(() => on.Reports.Health.AllReport(health => !health.Codes.Contains("healthAlertsFailing")),
            "health still reports failing alerts after the delivery");

        var coordinator = Cluster.Nodes.Single(node => node.Node.Name == S1.Snapshot!.View!.Coordinator);
        Assert.Equal(1, coordinator.Node.Kill("ha-api"));
        StopAllServersOfApp(on);
        on.AwaitMessages(on.Errors, incident, 1);
        var message = Assert.Single(MessagesAbout(on.Errors, incident));
        Assert.Equal(Cluster.Lab.Other(coordinator.Node).Name, message.Sender);
    }

    private void ExpiringCertificate_ResolvesOnRenewal(AlertingCluster on)
    {
        var from = LabClock.Now;
        InstallCertificate(days: 9);
        foreach (var node in Cluster.Lab.Nodes)
        {
            node.Write(HaproxyFile, node.Read(HaproxyFile)
                + $"\nfrontend tls\n    bind *:443 ssl crt {Certificate}\n    default_backend hello\n");
        }
        ReloadHaproxy();
        on.AwaitHealth(VerdictLevel.Warning, "healthServiceFinding");
        var open = on.AwaitIncident(from, S1, one => one.AlertSeverity is not null, "is due for an alert");
        on.AwaitMessages(on.Everything, open, 1);

        InstallCertificate(days: 365);
        ReloadHaproxy();

        var incident = AwaitClosed(on, from);
        on.AwaitMessages(on.Everything, incident, 2);
        // A receiver with the default severity must learn of it in time.
        on.AwaitMessages(on.Errors, incident, 2);
        Assert.Equal(EventSeverity.Error, incident.Severity);
        Assert.Contains(incident.Problems, one => one.Problem.Sentence.Contains(Certificate, StringComparison.Ordinal));
        Assert.Equal((2, 2), (on.Everything.Messages.Count, on.Errors.Messages.Count));
    }

    private void BrokenStandbyConfiguration_DoesNotAbsorbALaterSwitchover(AlertingCluster on)
    {
        var (from, valid, errors) = (LabClock.Now, S2.Node.Read(HaproxyFile), on.Errors.Messages.Count);
        S2.Node.Write(HaproxyFile, valid + "this is no configuration\n");
        on.AwaitIncident(from, S1, one => one.EndedAt is null, "is open");
        S2.Node.Write(HaproxyFile, valid);
        on.AwaitHealth(VerdictLevel.Well);
        var ended = on.AwaitIncident(from, S1, one => one.EndedAt is not null, "has ended");

        Succeeds(S2, "takeover", "--wait");

        var incident = AwaitClosed(on, from);
        Assert.Equal((EventSeverity.Warning, ended.EndedAt), (incident.Severity, incident.EndedAt));
        Assert.Empty(incident.Outages);
        Assert.Equal(errors, on.Errors.Messages.Count);
    }

    private void Run(ReferenceHaproxy haproxy, params Action<AlertingCluster>[] scenarios)
    {
        using var on = new AlertingCluster(Build(Quick, haproxy: haproxy));
        try
        {
            on.Start();
            foreach (var scenario in scenarios) scenario(on);
        }
        finally
        {
            Print(on.Describe());
        }
    }

    /// <summary>Waits for the resolution, after which all nodes must list the same single incident.</summary>
    /// <param name="subject">The beginning of its subject.</param>
    private Incident AwaitClosed(AlertingCluster on, long from, string subject = "")
    {
        on.AwaitHealth(VerdictLevel.Well);
        on.Await(() => Cluster.Nodes.All(node => on.IncidentsSince(from, node) is [_, ..] all
            && all.TrueForAll(static one => one.IsClosed)), "an incident is open");
        bool IsWanted(Incident one) =>
            one.Kind != IncidentKind.Switchover && one.Subject!.StartsWith(subject, StringComparison.Ordinal);
        var incident = Assert.Single(on.IncidentsSince(from, S1), IsWanted);
        Assert.Equal(incident.Id, Assert.Single(on.IncidentsSince(from, S2), IsWanted).Id);
        on.AwaitResolution(incident);
        return incident;
    }

    // A backend that no client uses, as in a blue-green deployment, is only a warning.
    private void StopAllServersOfApp(AlertingCluster on)
    {
        on.SetStoppedServers(App1, App2);
        on.Await(() => StatusOfApp() == "503" && on.Reports.Health.AllReport(now => now.Level == VerdictLevel.Down),
            "health is not Down although clients get 503");
    }

    private AvailabilityPeriod AvailabilityOfDay(AlertingCluster on) =>
        on.Get(S1, "/api/v1/availability", HaJson.Default.Availability)!.Items
            .Single(item => item.Address == Laboratory.VirtualAddress).Day;

    private double OutageHistogram(AlertingCluster on, string series) =>
        on.Reports.Api(S1).TryGet("/metrics")!.Body.Split('\n')
            .Where(line => line.StartsWith($"ha_outage_duration_seconds_{series}", StringComparison.Ordinal))
            .Sum(line => double.Parse(line.Split(' ')[^1], CultureInfo.InvariantCulture));

    private string StatusOfApp() => Cluster.Lab.Client.Run("curl", "-s", "--noproxy", "*", "-m", "10",
        "-o", "/dev/null", "-w", "%{http_code}", $"http://{Laboratory.VirtualAddress}/app");

    private void InstallCertificate(int days)
    {
        var pem = S1.Node.Run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
            "-nodes", "-subj", "/CN=www.example", "-days", $"{days}", "-keyout", "-");
        foreach (var node in Cluster.Lab.Nodes) node.Write(Certificate, pem, ClusterFiles.SecretMode);
    }

    private void ReloadHaproxy()
    {
        foreach (var node in Cluster.Nodes) Succeeds(node, "haproxy", "reload");
    }

    private static void Succeeds(HaNode node, params string[] command)
    {
        var result = node.Cli(command);
        Assert.True(result.ExitCode == 0, result.Output + result.Error);
    }
}
