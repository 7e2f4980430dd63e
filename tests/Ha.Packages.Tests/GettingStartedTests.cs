using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Ha.Packages.Tests;

/// <summary>
/// Follows docs/getting-started/first-site.md on the installed package. After setup, only the browser changes the
/// cluster. If
/// <c>HA_SCREENSHOTS</c> names a directory, the page's screenshots are saved there.
/// </summary>
public sealed partial class GettingStartedTests(ITestOutputHelper output) : PackageScenario
{
    private const string Name = "shop.example.test";
    private const string Site = $"https://{Name}/";
    private const string Dashboard = $"https://{Laboratory.VirtualAddress}:8080/";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task FreshCluster_GetsAnHttpsSiteFromTheBrowser_AndKeepsASessionWhenTheActiveNodeFails()
    {
        using var servers = new WebServers(Lab);
        using var authority = new AcmeAuthority(Lab);
        var token = SetUpFreshCluster();
        await using var browser = await ClientBrowser.StartAsync(Lab);
        var (page, visitor) = (await browser.NewWindowAsync(), await browser.NewWindowAsync());
        try
        {
            await SignInAsync(page, token);
            await OrderCertificateAsync(page, authority);
            await AddServiceAsync(page);
            AssertNewClientsReach(authority, "web1", "web2");
            await visitor.GotoAsync($"http://{Name}/");
            Assert.Equal(Site, visitor.Url);
            var server = await visitor.InnerTextAsync("body");

            await AddThirdServerAsync(page);
            AssertNewClientsReach(authority, "web1", "web2", "web3");
            await AssertSessionAsync(visitor, server, through: S1);
            await DiagnoseAsync(page, token);

            // An open dashboard reloads itself after the failover, which would interrupt the navigation below.
            await page.GotoAsync("about:blank");
            S1.Host.Die();
            SiteResponse.WaitFor(Lab, Site, static response => response.Node == "s2", "--cacert", authority.RootFile);
            await AssertSessionAsync(visitor, server, through: S2);
            await page.GotoAsync(Dashboard);
            await Expect(page.GetByText("on s2", new() { Exact = true }).First).ToBeVisibleAsync();
            await page.Locator(".owner-bar[aria-label^='Latest owners: s2 ']").WaitForAsync();
            await SaveScreenshotAsync(page, "failover");

            // Beyond the page: the sandboxed units can read a managed certificate.
            S2.Run("ha-agent", "certificate", "dashboard", "shop", "--wait");
            foreach (var url in (string[])[$"https://{Name}:8080/sign-in", $"https://{Name}:8443/health/ready"])
                SiteResponse.WaitFor(Lab, url, static _ => true, "--cacert", authority.RootFile);
        }
        catch
        {
            output.WriteLine($"{S1.Diagnostics()}\n{S2.Diagnostics()}\n{authority.Log}");
            output.WriteLine($"{page.Url}\n{await page.InnerTextAsync("body")}");
            var file = Path.Combine(Programs.RepositoryRoot, "artifacts", "test-results", "getting-started.png");
            await page.ScreenshotAsync(new() { Path = file, FullPage = true });
            throw;
        }
    }

    /// <summary>Runs setup beside Debian's unchanged HAProxy, and returns the API token.</summary>
    private string SetUpFreshCluster()
    {
        Parallel.ForEach((Server[])[S1, S2], static server =>
        {
            server.Boot();
            server.Run("systemctl", "enable", "--now", "--quiet", "haproxy");
        });
        FollowReadme();
        var token = S1.Host.Read("/etc/ha-appliance/api-token").Trim();
        Eventually(() => S1.Placement() == "haproxy-clone: s1 s2 | vip: s1", S1.Diagnostics);
        WaitForDashboards();
        return token;
    }

    private static async Task SignInAsync(IPage page, string token)
    {
        await page.GotoAsync(Dashboard);
        await page.GetByLabel("API token").FillAsync(token);
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        await Expect(page.Locator("#first-service")).ToBeVisibleAsync();
        await Expect(page.Locator(".verdict.tone-good")).ToBeVisibleAsync();
    }

    private static async Task OrderCertificateAsync(IPage page, AcmeAuthority authority)
    {
        await page.ClickAsync("nav.pages a[href=certificates]");
        await page.ClickAsync("#add-certificate");
        await page.FillAsync("#certificate-name", "shop");
        await page.FillAsync("#certificate-names", Name);
        await page.FillAsync("#certificate-acme-email", AcmeAuthority.Email);
        await page.CheckAsync("#certificate-acme-acceptTerms");
        await SaveScreenshotAsync(page, "certificate");
        await page.ClickAsync("#section-authority summary");
        await page.FillAsync("#certificate-acme-directory", AcmeAuthority.DirectoryUrl);
        await page.FillAsync("#certificate-acme-directoryCa", authority.DirectoryCa);
        await page.ClickAsync("#certificate-save");
        await ApplyAsync(page);
        await Expect(page.Locator("tr[data-certificate=shop]")).ToHaveAttributeAsync("data-state", "valid");
    }

    private static async Task AddServiceAsync(IPage page)
    {
        await page.ClickAsync("nav.pages a[href=services]");
        await page.ClickAsync("#add-service");
        await page.FillAsync("#service-id", "shop");
        await page.FillAsync("#service-hosts", Name);
        await page.CheckAsync("#service-certificate-shop");
        await page.FillAsync("#service-servers-0-address", WebServers.Address(1));
        await page.ClickAsync("#add-server");
        await page.FillAsync("#service-servers-1-address", WebServers.Address(2));
        await SaveScreenshotAsync(page, "service", fullPage: true);
        await page.ClickAsync("#service-review");
        await ApplyAsync(page);
        await Expect(ServersThatAreUp(page)).ToHaveCountAsync(2);
    }

    private static async Task AddThirdServerAsync(IPage page)
    {
        await page.ClickAsync("#edit-service-shop");
        await page.ClickAsync("#add-server");
        await page.FillAsync("#service-servers-2-address", WebServers.Address(3));
        await page.ClickAsync("#service-review");
        await Expect(page.Locator("#change-diff")).ToContainTextAsync(WebServers.Address(3));
        await Expect(page.Locator("#change .notice")).ToHaveCountAsync(0);
        await SaveScreenshotAsync(page, "review");
        await ApplyAsync(page);
        await Expect(ServersThatAreUp(page)).ToHaveCountAsync(3);
        await SaveScreenshotAsync(page, "services");
    }

    private static async Task ApplyAsync(IPage page)
    {
        await page.ClickAsync("#change-apply");
        var outcome = page.Locator("#change-rollout:not([data-state=running]), #change-fault").First;
        Assert.Equal("succeeded", await outcome.GetAttributeAsync("data-state"));
        await page.ClickAsync("#change-close");
    }

    private static ILocator ServersThatAreUp(IPage page) =>
        page.Locator("tr[data-service=shop] [data-server-state=up]");

    /// <summary>Clients without a cookie trust the certificate, and are spread over all servers.</summary>
    private void AssertNewClientsReach(AcmeAuthority authority, params string[] servers) => Assert.Equal(servers,
        Enumerable.Range(0, 4 * servers.Length)
            .Select(_ => SiteResponse.Get(Lab, Site, "--cacert", authority.RootFile).Body).Distinct().Order());

    private static async Task AssertSessionAsync(IPage visitor, string server, Server through)
    {
        // Without persistence, round robin would choose another server within these requests.
        for (var request = 0; request < 5; request++)
        {
            var response = (await visitor.ReloadAsync())!;
            Assert.Equal((200, server, through.Host.Address),
                (response.Status, await response.TextAsync(), await response.HeaderValueAsync("x-peer")));
        }
    }

    private static async Task SaveScreenshotAsync(IPage page, string name, bool fullPage = false)
    {
        if (Environment.GetEnvironmentVariable("HA_SCREENSHOTS") is not { Length: > 0 } directory) return;
        await Expect(page.Locator("[aria-busy=true]")).ToHaveCountAsync(0);
        await page.EvaluateAsync("scrollTo(0, 0)");
        // A tall window, because the form's buttons stick to its lower edge.
        var window = page.ViewportSize!;
        if (fullPage)
            await page.SetViewportSizeAsync(window.Width, await page.EvaluateAsync<int>("document.body.scrollHeight"));
        await page.ScreenshotAsync(new()
        {
            Path = Path.Combine(directory, $"getting-started-{name}.png"),
            Animations = ScreenshotAnimations.Disabled,
        });
        await page.SetViewportSizeAsync(window.Width, window.Height);
    }
}
