using System.Net;
using System.Net.Sockets;
using System.Text;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>What stands around a dashboard: a proxy that ends TLS, a second dashboard on the same host, links from
/// alerts.</summary>
public sealed class SurroundingsTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    [Fact]
    public async Task ProxyThatEndsTls_WhoComesByHttpsStaysOnIt_AndHisCookieIsSecure()
    {
        using var client = Client();
        client.DefaultRequestHeaders.Host = "ha.example";
        client.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");

        using var first = await client.GetAsync("/");
        Assert.Equal("/sign-in?ReturnUrl=%2F", first.Headers.Location?.OriginalString);
        using var signedIn = await SignInAsync(client, first.Headers.Location!.OriginalString);

        Assert.Equal(HttpStatusCode.Found, signedIn.StatusCode);
        Assert.Equal("/", PageOf(signedIn));
        Assert.Contains("secure", signedIn.Headers.GetValues("Set-Cookie").Single(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/history?view=events&q=disk", "/history?view=events&q=disk")]
    [InlineData("//127.0.0.1/", "/")]
    [InlineData("https://127.0.0.1/", "/")]
    [InlineData("/\\127.0.0.1/", "/")]
    public async Task SignIn_LeadsToThePageThatWasAskedFor_ButToNoOtherHost(string wanted, string reached)
    {
        using var client = Client();

        using var signedIn = await SignInAsync(client, $"/sign-in?ReturnUrl={Uri.EscapeDataString(wanted)}");

        Assert.Equal((HttpStatusCode.Found, reached), (signedIn.StatusCode, PageOf(signedIn)));
    }

    [Fact]
    public async Task SignInPage_NamesTheFileInWhichSetupStoresTheToken()
    {
        using var client = Client();

        Assert.Contains(
            "/etc/ha-appliance/api-token", await client.GetStringAsync("/sign-in"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task TwoDashboardsOnOneHost_BothStaySignedIn()
    {
        await using var other = await DashboardProcess.StartAsync(Second.Address, First.Address);
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);

        var second = await page.Context.NewPageAsync();
        await second.GotoAsync(other.Address.AbsoluteUri);
        await Browser.SignInAsync(second, Token);
        foreach (var one in new[] { page, second })
        {
            await one.ReloadAsync();
            await Assertions.Expect(one.GetByRole(AriaRole.Heading, new() { Name = "192.168.1.100" }))
                .ToBeVisibleAsync();
        }
    }

    [Fact]
    public async Task LinkFromAnAlert_LeadsWhoIsSignedInToTheOverview()
    {
        using var alert = new TcpListener(IPAddress.Loopback, 0);
        alert.Start();
        var serving = ServeAsync(alert, $"<!DOCTYPE html><title>Alert</title><a href=\"{Dashboard.Address}\">Open</a>");
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);

        await page.GotoAsync($"http://localhost:{((IPEndPoint)alert.LocalEndpoint).Port}/");
        await page.GetByRole(AriaRole.Link, new() { Name = "Open" }).ClickAsync();

        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "192.168.1.100" })).ToBeVisibleAsync();
        alert.Stop();
        await serving;
    }

    private static string? PageOf(HttpResponseMessage redirect) =>
        redirect.Headers.Location?.OriginalString.Split('#')[0];

    // Follows no redirect: where it leads is what is asked.
    private HttpClient Client() =>
        new(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false })
        {
            BaseAddress = Dashboard.Address,
        };

    private async Task<HttpResponseMessage> SignInAsync(HttpClient client, string address)
    {
        using var form = await client.GetAsync(address);
        var page = await form.Content.ReadAsStringAsync();
        using var signIn = new HttpRequestMessage(HttpMethod.Post, address)
        {
            Content = new FormUrlEncodedContent(new Dictionary<string, string>
            {
                ["_handler"] = "sign-in", ["Token"] = Token,
                ["__RequestVerificationToken"] =
                    page.Split("name=\"__RequestVerificationToken\" value=\"")[1].Split('"')[0],
            }),
        };
        signIn.Headers.Add("Cookie", form.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        return await client.SendAsync(signIn);
    }

    private static async Task ServeAsync(TcpListener listener, string page)
    {
        var response = Encoding.ASCII.GetBytes("HTTP/1.1 200 OK\r\nContent-Type: text/html\r\nConnection: close\r\n"
            + $"Content-Length: {page.Length}\r\n\r\n{page}");
        try
        {
            while (true)
            {
                using var client = await listener.AcceptTcpClientAsync();
                var stream = client.GetStream();
                if (await stream.ReadAsync(new byte[8192]) > 0) await stream.WriteAsync(response);
            }
        }
        catch (Exception error) when (error is SocketException or InvalidOperationException or IOException)
        {
            // The listener was stopped.
        }
    }
}
