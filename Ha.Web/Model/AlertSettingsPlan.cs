namespace Ha.Web.Model;

public static class AlertSettingsPlan
{
    private const string Path = "api/v1/alert-settings";

    public static CommandPlan SetMailServer(MailServerSettings server) => Plan(
        $"Send email through {server.Host}?", "Save",
        [
            "All nodes use this server immediately, also for queued messages.",
            .. server.Tls == MailTlsMode.None ? ["Messages are sent without encryption."] : Array.Empty<string>(),
        ],
        "Mail server saved. Test an email receiver to verify it.", ClusterCommand.SetMailServer(server)) with
    {
        Evidence = new(Path, "mail/server", new { server.Host, server.Port, server.Tls, server.User }),
    };

    public static CommandPlan RemoveMailServer() => Plan(
        "Remove the mail server?", "Remove",
        [
            "The server and its password are deleted on all nodes.",
            "A node can then send email only if its option Webhooks:MailServer is set.",
        ],
        "Mail server removed.", ClusterCommand.RemoveMailServer());

    public static CommandPlan SetDashboardUrl(string url) => Plan(
        "Change the links in alerts?", "Save", [$"New alerts link to {url}."],
        "Dashboard URL saved.", ClusterCommand.SetDashboardUrl(url)) with
    {
        Evidence = Uri.TryCreate(url, UriKind.Absolute, out var address)
            ? new(Path, "dashboard", new { Source = SettingSource.Cluster, Url = address.AbsoluteUri.TrimEnd('/') })
            : null,
    };

    public static CommandPlan RemoveDashboardUrl() => Plan(
        "Remove the dashboard URL?", "Remove", ["New alerts link to the dashboard of the node that sends them."],
        "Dashboard URL removed.", ClusterCommand.RemoveDashboardUrl());

    public static CommandPlan SetDeadMansSwitch(string url) => Plan(
        "Set the dead man's switch?", "Save",
        [$"One node calls {AlertPlan.Host(url)} every minute while the cluster is healthy."],
        "Dead man's switch saved.", ClusterCommand.SetDeadMansSwitch(url)) with
    {
        Evidence = Uri.TryCreate(url, UriKind.Absolute, out var address)
            ? new(Path, "deadMansSwitch", new { Url = $"{address.GetLeftPart(UriPartial.Authority)}/***" }) : null,
    };

    public static CommandPlan RemoveDeadMansSwitch() => Plan(
        "Remove the dead man's switch?", "Remove",
        ["The calls stop. Pause the monitor first, or it reports an outage."],
        "Dead man's switch removed.", ClusterCommand.RemoveDeadMansSwitch());

    public static CommandPlan TestDeadMansSwitch() => Plan(
        "Test the dead man's switch?", "Call now",
        ["The URL is called once, even if the cluster is not healthy. The monitor counts it as a regular call."],
        "The monitor accepted the call.", ClusterCommand.TestDeadMansSwitch()) with { Failure = FailureOf };

    private static CommandPlan Plan(
        string title, string confirm, ImmutableArray<string> effects, string done, ClusterCommand command) =>
        new(title, confirm, effects, done, (_, _) => command) { TakesReason = false };

    private static string? FailureOf(JsonElement response) =>
        response.Deserialize<CheckIn>(ApiSession.Json)?.Error is { } error ? $"Test failed: {error}" : null;
}
