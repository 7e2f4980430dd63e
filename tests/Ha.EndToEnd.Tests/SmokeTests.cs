using System.Net;
using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;

namespace Ha.EndToEnd.Tests;

/// <summary>The pair that setup writes, with all three programs. It needs no browser and no native compiler.</summary>
[Trait(Category.Name, Category.Smoke)]
public sealed class SmokeTests(ITestOutputHelper output) : ClusterScenario(output)
{
    // A JIT agent on a busy machine must not be declared dead.
    private static readonly TimerProfile Timers = TimerProfile.Setup with { Deadtime = "8", Initdead = "120" };

    [Fact]
    public void SwitchoverOverRestCutsNoConnection_AndAFailoverReachesClientsAWebhookAndThePage()
    {
        BuildAndServe(Timers, haproxy: ReferenceHaproxy.Setup);
        S1.StartApi(S1.InstallApiToken());
        S1.StartWeb();
        using var api = new RestClient(S1.Node, HaNode.ApiToken);
        WaitUntil(() => api.TryGet("/health/ready")?.Status == HttpStatusCode.OK && S1.FrontEndsAnswer,
            "the API or the dashboard does not start");
        using var receiver = new WebhookReceiver(Cluster.Lab.Client);
        var webhook = api.Post("/api/v1/webhooks", $$"""{"url":"{{receiver.Url}}","kinds":["nodeDead"]}""");
        Assert.True(webhook.Status == HttpStatusCode.Created, webhook.Body);

        SwitchOverToS2(api);
        var session = SignIn();
        WaitUntilTheOverviewShows(session, "s2");

        S2.Node.Die();
        Probe.WaitUntilServedBy(S1.Node, Soon);

        WaitUntil(() => receiver.Messages.Count > 0, "the webhook has received nothing");
        Assert.Contains("\"kind\":\"nodeDead\"", receiver.Messages[0].Body, StringComparison.Ordinal);
        Assert.True(receiver.Messages[0].IsSignedWith((string)JsonNode.Parse(webhook.Body)!["secret"]!));
        WaitUntilTheOverviewShows(session, "s1");
    }

    private void SwitchOverToS2(RestClient api)
    {
        using var clients = new ConnectedClients(Cluster.Lab, 5);
        var accepted = api.Post("/api/v1/takeovers", """{"to":"s2"}""");
        Assert.True(accepted.Status == HttpStatusCode.Accepted, accepted.Body);
        WaitUntil(() => api.TryGet(accepted.Location!) is { Status: HttpStatusCode.OK } operation
            && operation.As(HaJson.Default.CommandSnapshot).State == CommandState.Succeeded, "the switchover failed");
        Probe.WaitUntilServedBy(S2.Node, Soon);
        var moved = LabClock.Now;
        WaitUntil(() => clients.HaveEndedWaiting(moved), "a client still waits");
        Assert.True(clients.Cut == 0, clients.Problem);
    }

    /// <returns>The header with the session's key.</returns>
    private string SignIn()
    {
        const string Antiforgery = "__RequestVerificationToken";
        var form = Browse("/sign-in").Split($"name=\"{Antiforgery}\" value=\"")[1].Split('"')[0];
        var next = Browse("/sign-in", "--output", "/dev/null", "--write-out", "%header{location}",
            "--data", $"_handler=sign-in&{Antiforgery}={form}&Token={HaNode.ApiToken}");
        Assert.StartsWith("/#", next, StringComparison.Ordinal);
        return next[2..].Replace('=', ':');
    }

    private void WaitUntilTheOverviewShows(string session, string owner)
    {
        var page = "";
        LabClock.WaitUntil(() => (page = Browse("/", "--header", session))
            .Contains($">on {owner}<", StringComparison.Ordinal), Soon, () => page);
    }

    private string Browse(string path, params string[] options)
    {
        var cookies = Path.Combine(Cluster.Lab.Folder, "cookies");
        return Cluster.Lab.Client.Run(["curl", "-sSf", "--cookie", cookies, "--cookie-jar", cookies, .. options,
            $"http://{S1.Node.Address}:{HaNode.WebPort}{path}"]);
    }
}
