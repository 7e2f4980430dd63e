using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Ha.Packages.Tests;

/// <summary>What the user of a reverse proxy needs next, from the browser and without a raw line.</summary>
public sealed partial class GettingStartedTests
{
    [Fact]
    public async Task CommonNeeds_AreMetInTheForms_AndTheLogShowsRequestsAcrossAFailover()
    {
        using var servers = new WebServers(Lab);
        using var authority = new AcmeAuthority(Lab);
        var token = SetUpFreshCluster();
        await using var browser = await ClientBrowser.StartAsync(Lab);
        var page = await browser.NewWindowAsync();
        try
        {
            await SignInAsync(page, token);
            await SaveWideAndNarrowAsync(page, "welcome");
            await AddProtectedSiteAsync(page, authority);
            string[] trusted = ["--cacert", authority.RootFile], signedIn = [.. trusted, "-u", "anna:secret"];
            SiteResponse.WaitFor(Lab, Site, static _ => true, signedIn);
            Assert.Equal(401, SiteResponse.Get(Lab, Site, trusted).Status);
            Assert.Equal(403, SiteResponse.Get(Lab, Site, [.. signedIn, "-H", "X-Forwarded-For: 203.0.113.9"]).Status);
            Assert.Contains("strict-transport-security", SiteResponse.Get(Lab, Site, [.. signedIn, "-i"]).Body);

            await AddRedirectAsync(page);
            Assert.Contains("location: https://other.example.test/x?y",
                SiteResponse.Get(Lab, $"{Site}old/x?y", [.. signedIn, "-i"]).Body);
            await AddTcpServicesAsync(page);
            Assert.Equal(200, SiteResponse.Get(Lab, "https://api.example.test/health/live", "--insecure").Status);
            Assert.Equal("web1", SiteResponse.Get(Lab, $"http://{Laboratory.VirtualAddress}:8000/").Body);
            await page.ClickAsync("#show-shop");
            await page.GetByLabel($"Drain {WebServers.Address(1)} of shop", new() { Exact = true }).ClickAsync();
            await page.Locator("dialog[open] button", new() { HasTextString = "Drain" }).ClickAsync();
            await Expect(page.Locator("[data-server-state=maintenance]")).ToBeVisibleAsync();
            await SaveWideAndNarrowAsync(page, "list");
            await ShowProvidersAndUploadDerAsync(page);

            Assert.Contains("shop.example.test/", S2.Run("ha-agent", "service", "log", "shop", "--status", "401"));
            Assert.Contains("ha.shop/<NOSRV>", S1.Run("journalctl", "--unit", "haproxy", "--no-pager"));
            await page.GotoAsync("about:blank");
            S1.Host.Die();
            SiteResponse.WaitFor(Lab, $"{Site}after", static response => response.Node == "s2", signedIn);
            await page.GotoAsync($"{Dashboard}services/log?id=shop");
            await Expect(page.Locator("tr[data-status='200']").First).ToContainTextAsync("/after");
            await Expect(page.Locator("tr[data-status='403']")).ToContainTextAsync("203.0.113.9");
            await SaveWideAndNarrowAsync(page, "log");
        }
        catch
        {
            output.WriteLine($"{page.Url}\n{await page.InnerTextAsync("body")}\n{S2.Diagnostics()}");
            throw;
        }
    }

    private async Task AddProtectedSiteAsync(IPage page, AcmeAuthority authority)
    {
        await page.ClickAsync("#first-service");
        await page.FillAsync("#service-id", "shop");
        await page.FillAsync("#service-hosts", Name);
        await page.ClickAsync("#order-certificate");
        await page.FillAsync("#service-acme-email", AcmeAuthority.Email);
        await page.CheckAsync("#service-acme-acceptTerms");
        await page.ClickAsync("#section-authority summary");
        await page.FillAsync("#service-acme-directory", AcmeAuthority.DirectoryUrl);
        await page.FillAsync("#service-acme-directoryCa", authority.DirectoryCa);
        await SaveWideAndNarrowAsync(page, "order");
        await page.ClickAsync("#order-review");
        await ApplyAsync(page);
        await Expect(page.Locator("#service-certificate-shop")).ToBeCheckedAsync();
        await page.SelectOptionAsync("#service-serverProtocol", "http2");
        await page.FillAsync("#service-servers-0-address", WebServers.Address(1));
        await page.ClickAsync("#add-server");
        await page.FillAsync("#service-servers-1-address", WebServers.Address(2));
        foreach (var section in (string[])["access", "tls", "paths", "proxy", "log"])
            await page.ClickAsync($"#section-{section} summary");
        await page.FillAsync("#service-deny", "203.0.113.0/24");
        await page.ClickAsync("#add-user");
        await page.FillAsync("#service-basicAuth-users-0-name", "anna");
        await page.FillAsync("#service-basicAuth-users-0-password", "secret");
        await page.SelectOptionAsync("#service-hsts", "host");
        await page.FillAsync("#service-addPath", "/shop");
        await page.FillAsync("#service-trustedProxies-networks", Lab.Client.Address);
        await SaveWideAndNarrowAsync(page, "sections");
        await page.ClickAsync("#service-review");
        await Expect(page.Locator("#change-summary")).ToHaveTextAsync($"https://{Name} to 2 servers");
        await SaveWideAndNarrowAsync(page, "summary");
        await ApplyAsync(page);
    }

    private static async Task AddRedirectAsync(IPage page)
    {
        await page.ClickAsync("#show-shop");
        await page.ClickAsync("#duplicate-service");
        await page.FillAsync("#service-paths", "/old");
        await page.SelectOptionAsync("#service-target", "True");
        await page.FillAsync("#service-redirectTo", "https://other.example.test");
        await page.ClickAsync("#section-paths summary");
        await page.CheckAsync("#service-stripPath");
        await page.ClickAsync("#service-review");
        await ApplyAsync(page);
    }

    private async Task AddTcpServicesAsync(IPage page)
    {
        foreach (var (id, mode, port, server) in ((string, string, string, string)[])
        [
            ("api", "passthrough", "443", $"{S2.Host.Address}:8443"),
            ("range", "tcp", "7998-8002", WebServers.Address(1)),
        ])
        {
            await page.ClickAsync("#add-service");
            await page.CheckAsync("#template-tcp");
            await Expect(page.Locator("#service-mode")).ToHaveValueAsync("tcp");
            await page.FillAsync("#service-id", id);
            await page.SelectOptionAsync("#service-mode", mode);
            if (mode == "passthrough") await page.FillAsync("#service-hosts", "api.example.test");
            await page.FillAsync("#service-listen-0-port", port);
            await page.FillAsync("#service-servers-0-address", server);
            await page.ClickAsync("#service-review");
            await ApplyAsync(page);
        }
    }

    private async Task ShowProvidersAndUploadDerAsync(IPage page)
    {
        var (certificate, key) = (Path.Combine(Lab.Folder, "own.cer"), Path.Combine(Lab.Folder, "own.key"));
        Command.Run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=own.example.test",
            "-outform", "der", "-out", certificate, "-keyout", key]);
        await page.GotoAsync($"{Dashboard}certificates/new");
        await Expect(page.Locator("#certificate-acme-email")).ToHaveValueAsync(AcmeAuthority.Email);
        await page.SelectOptionAsync("#certificate-acme-challenge", "dns");
        await page.SelectOptionAsync("#certificate-acme-dnsProvider", "cloudflare");
        await Expect(page.Locator("#certificate-acme-variables-CF_DNS_API_TOKEN")).ToBeVisibleAsync();
        await SaveWideAndNarrowAsync(page, "cloudflare");
        await page.CheckAsync("#source-upload");
        await page.FillAsync("#certificate-name", "own");
        await page.SetInputFilesAsync("#certificate-pkcs12", [certificate, key]);
        await page.ClickAsync("#certificate-save");
        await ApplyAsync(page);
        await Expect(page.Locator("tr[data-certificate=own]")).ToBeVisibleAsync();
    }

    private static async Task SaveWideAndNarrowAsync(IPage page, string name)
    {
        foreach (var width in (int[])[390, 1440])
        {
            await page.SetViewportSizeAsync(width, 900);
            await SaveScreenshotAsync(page, $"{name}-{width}", fullPage: true);
        }
    }
}
