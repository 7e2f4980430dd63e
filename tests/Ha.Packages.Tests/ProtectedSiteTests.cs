using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using static Microsoft.Playwright.Assertions;

namespace Ha.Packages.Tests;

/// <summary>Path rules, an access list and the real oauth2-proxy, as an operator sets them and a browser sees them.
/// </summary>
[Trait(Category.Name, Category.Ci)]
public sealed class ProtectedSiteTests : PackageScenario
{
    private const string Vip = Laboratory.VirtualAddress, Site = "https://shop.example.test";
    private const string Secret = "0123456789abcdef";

    [Fact]
    public async Task SignedInUser_KeepsAccessAcrossAReloadAndAFailover_AndNoOneElseGainsIt()
    {
        using var servers = new WebServers(Lab);
        var artifacts = Path.Join(Programs.RepositoryRoot, "artifacts");
        using var provider = Lab.Client.StartServer("provider",
            "node", $"{artifacts}/oidc-provider/provider.mjs", "9000", Secret, $"{Site}/oauth2/callback");
        BootCluster();
        SiteResponse.WaitFor(Lab, "http://127.0.0.1:9000/.well-known/openid-configuration", static _ => true);
        using var proxy = Lab.Client.StartServer("oauth2-proxy", $"{artifacts}/oauth2-proxy/bin/oauth2-proxy",
            $"--http-address={Lab.Client.Address}:4180", "--reverse-proxy", "--set-xauthrequest", "--provider=oidc",
            "--oidc-issuer-url=http://localhost:9000", "--client-id=ha-appliance", $"--client-secret={Secret}",
            $"--cookie-secret={Secret}{Secret}", "--email-domain=*", "--oidc-email-claim=sub",
            "--code-challenge-method=S256", "--request-logging=false", "--ping-user-agent=probe");
        SiteResponse.WaitFor(Lab, $"http://{Lab.Client.Address}:4180/ping", static _ => true);
        S1.Shell($"""
            set -e
            ha-agent certificate add shop --self-signed --domain shop.example.test --wait
            ha-agent access-list set staff --forward-auth http://{Lab.Client.Address}:4180 --wait
            ha-agent service add shop --listen {Vip}:443 --certificate shop --server {WebServers.Address(1)} --wait
            ha-agent service set-path shop '/admin/*' --access-list staff --server {WebServers.Address(2)} --wait
            ha-agent service set-path shop /files --basic-auth - --wait <<<anna:secret
            """);
        Assert.Equal([200, 401, 400, 401, 200],
            [Status("/"), Status("/admin"), Status("//admin"), Status("/files"), Status("/files", "-uanna:secret")]);
        Assert.NotEqual(200, Status("/admin", "-Aprobe"));

        await using var browser = await ClientBrowser.StartAsync(Lab);
        var page = await browser.NewWindowAsync();
        await page.GotoAsync($"{Site}/admin/page?a=1&b=2");
        await page.GetByLabel("Login").FillAsync("olga");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page).ToHaveURLAsync($"{Site}/admin/page?a=1&b=2");
        await Expect(page.Locator("body")).ToHaveTextAsync("web2");

        var change = Task.Run(() => S2.Shell("ha-agent access-list set staff --deny 203.0.113.9 --wait"));
        while (!change.IsCompleted) Assert.Equal(200, await FetchAsync());
        await change;
        Assert.Contains("203.0.113.9", S1.Host.Read("/etc/haproxy/ha-appliance/services.cfg"));
        Assert.Equal(409, S2.Rest("DELETE", "access-lists/staff").Status);
        var (active, standby) = ServedBy() == "s1" ? (S1, S2) : (S2, S1);
        WaitUntilReadyForFailover(standby);
        active.Host.Die();
        Eventually(() => standby.Placement().EndsWith($"vip: {standby.Host.Name}"), standby.StatusText);
        Assert.Equal((200, 302), (await FetchAsync(), Status("/admin", "-HAccept: text/html")));

        Lab.Client.Run("nft", "table ip down { chain input { type filter hook input priority 0; "
            + "tcp dport 4180 reject with tcp reset; }; }");
        Assert.Equal((503, 200), (await FetchAsync(), Status("/")));
        Eventually(() => standby.Run("ha-agent", "service", "list", "--json").Contains("\"down\""), standby.StatusText);

        Task<int> FetchAsync() => page.EvaluateAsync<int>(
            "fetch('/admin/data', { cache: 'no-store', redirect: 'manual' }).then(response => response.status)");
    }

    [Fact]
    public void SecondDenyEntry_LiftsTheFirstOnlyAfterAConfirmation_AndSoDoesARollback()
    {
        using var servers = new WebServers(Lab);
        BootCluster();
        WaitUntilReadyForFailover(S2);
        S1.Shell($"""
            set -e
            ha-agent certificate add shop --self-signed --domain shop.example.test
            ha-agent service add shop --listen {Vip}:443 --certificate shop --server {WebServers.Address(1)}
            """);
        var open = S1.Run("ha-agent", "config", "history").Split(' ')[0];
        string[] deny = ["ha-agent", "service", "set", "shop", "--deny"];
        string[] rollback = ["ha-agent", "config", "rollback", open];
        S1.Run([.. deny, Lab.Client.Address]);

        foreach (var command in (string[][])[[.. deny, "203.0.113.9"], rollback, [.. rollback, "--force"]])
        {
            var rejected = S1.Try(command);
            Assert.Equal((4, 403), (rejected.ExitCode, Status("/")));
            Assert.Contains(Lab.Client.Address, rejected.Error, StringComparison.Ordinal);
            Assert.Contains(rejected.Error.Split('\n')[0], S1.Run([.. command, "--dry-run"]), StringComparison.Ordinal);
        }

        S1.Run([.. deny, "203.0.113.9", "--yes"]);
        Assert.Equal(200, Status("/"));
        S1.Run([.. rollback, "--yes"]);
    }

    private int Status(string path, params string[] options) =>
        SiteResponse.Get(Lab, $"https://{Vip}{path}", ["--insecure", "--path-as-is", .. options]).Status;
}
