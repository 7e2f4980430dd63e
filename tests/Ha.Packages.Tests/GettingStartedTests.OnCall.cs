using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Ha.Packages.Tests;

/// <summary>What the person on call needs: the cause of a failure, and no more alerts than causes.</summary>
public sealed partial class GettingStartedTests
{
    [Fact]
    public async Task FlappingServerOfThreeSites_IsOneAlert_AndASilencedServiceOrNodeSendsNone()
    {
        using var servers = new WebServers(Lab);
        using var receiver = new WebhookReceiver(Lab.Client);
        var token = SetUpFreshCluster();
        await using var browser = await ClientBrowser.StartAsync(Lab);
        var (page, client) = (await browser.NewWindowAsync(), new LoadBalancerClient(Lab.S1));
        await SignInAsync(page, token);
        Request(S1, token, "webhooks", "--json",
            $$"""{"url":"{{receiver.Url}}","format":"slack","minimumSeverity":"warning"}""");
        for (var site = 0; site < 3; site++) client.Put(WebServers.Service($"site{site}", 80 + site, servers: 1));
        client.Put(WebServers.Service("shop", 90) with { Servers = [new() { Address = WebServers.Address(2) }] });
        await SilenceAsync(page, "services/show?id=shop", ".service-heading");

        for (var cycle = 0; cycle < 3; cycle++)
        {
            if (cycle > 0) SetServer(1, isUp: true, port: 80);
            SetServer(1, isUp: false, port: 80);
            Eventually(() => receiver.Messages.Count > 0, S1.Diagnostics);
        }

        SetServer(2, isUp: false, port: 90);
        await page.GotoAsync($"{Dashboard}services/show?id=site0");
        await Expect(page.Locator(".incident-list li")).ToContainTextAsync("Flapping");
        await SaveWideAndNarrowAsync(page, "failing");
        await SilenceAsync(page, "nodes", "[data-host=s2]");
        await SaveWideAndNarrowAsync(page, "nodes");
        S2.Host.Die();
        Eventually(() => Request(S1, token, "incidents?state=open").Split("\"alertSeverity\"").Length > 5,
            S1.Diagnostics);
        Request(S1, token, "services/shop/silence", "-X", "DELETE");
        Eventually(() => receiver.Messages.Count > 1, S1.Diagnostics);
        Request(S1, token, "nodes/s2/silence", "-X", "DELETE");
        Eventually(() => receiver.Messages.Count > 2, S1.Diagnostics);

        output.WriteLine(string.Join('\n', receiver.Messages.Select(static alert => alert.Body)));
        Assert.Collection(receiver.Messages,
            static alert => Assert.Contains(
                ClusterHealthMessages.HealthSharedServerDown(WebServers.Address(1), 3, "site").Text, alert.Body),
            static alert => Assert.Contains("shop", alert.Body), static alert => Assert.Contains("s2", alert.Body));
    }

    private static async Task SilenceAsync(IPage page, string path, string within)
    {
        await page.GotoAsync(Dashboard + path);
        await page.ClickAsync($"{within} button:has-text('Silence alerts')");
        await page.ClickAsync("dialog[open] [data-submits]");
        await Expect(page.Locator("[data-silence]")).ToBeVisibleAsync();
    }

    private async Task DiagnoseAsync(IPage page, string token)
    {
        Assert.Equal(404, SiteResponse.Get(Lab, "https://other.example.test/", "--insecure").Status);
        Assert.Equal(0, SiteResponse.Get(Lab, Site).Status);
        Assert.Equal(1, S2.Try("ha-agent", "service", "test", "https://other.example.test/").ExitCode);
        Assert.Contains(WebServers.Address(3), S2.Run("ha-agent", "service", "test", Site));

        (string, string)[] searches = [("id=.", "noService"), ("id=.", "handshake"), ("status=3xx", "httpsRedirect")];
        foreach (var (query, rule) in searches)
        {
            await page.GotoAsync($"{Dashboard}services/log?{query}");
            await Expect(page.Locator($"[data-rule={rule}]:has-text('{Lab.Client.Address}')").First).ToBeVisibleAsync();
        }

        Assert.Contains("other.example.test/", S2.Run("ha-agent", "service", "log", "--unmatched"));
        Assert.Contains(",other.example.test,", Request(S2, token, "requests/export?status=404"));

        await SilenceAsync(page, "services/show?id=shop", ".service-heading");
        Eventually(() => Request(S2, token, "silences").Contains("shop"), S2.Diagnostics);
        await Expect(page.Locator("#service-changes time")).ToHaveCountAsync(2);
        await page.ClickAsync("#test-url");
        await Expect(page.Locator(".url-route")).ToContainTextAsync(WebServers.Address(3));
        Request(S2, token, "services/shop/silence", "-X", "DELETE");
        Assert.Contains("\"node\":\"s2\"", Request(S2, token, "host"));
    }

    private void SetServer(int number, bool isUp, int port)
    {
        Lab.Gateway.Run("ip", "addr", isUp ? "add" : "del", $"{WebServers.Host(number)}/24", "dev", "eth0");
        var client = new LoadBalancerClient(Lab.S1);
        Eventually(() => client.Services.Where(status => status.ServerNames.Contains(WebServers.Address(number)))
            .All(status => status.Health?.State == (isUp ? ServiceState.Online : ServiceState.Down)), S1.Diagnostics);
        Assert.Equal(isUp ? 200 : 503, SiteResponse.Get(Lab, $"http://{Laboratory.VirtualAddress}:{port}/").Status);
    }

    private string Request(Server node, string token, string path, params string[] options) => Lab.Client.Run(
        ["curl", "-sfk", "--oauth2-bearer", token, $"https://{node.Host.Address}:8443/api/v1/{path}", .. options]);
}
