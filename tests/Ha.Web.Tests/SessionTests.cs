using System.Net;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>Whoever signs out is out: in every tab, and with every copy of the cookie.</summary>
public sealed class SessionTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    [Fact]
    [Trait(Category.Name, Category.Smoke)]
    public async Task SignOutInOneTab_EndsTheOther_AndTheOldCookieOpensNothing_AlsoAfterARestart()
    {
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);
        var other = await page.Context.NewPageAsync();
        await other.GotoAsync(Dashboard.Address.AbsoluteUri);
        await Assertions.Expect(other.GetByRole(AriaRole.Heading, new() { Name = "192.168.1.100" })).ToBeVisibleAsync();
        var cookies = string.Join("; ", (await page.Context.CookiesAsync()).Select(one => $"{one.Name}={one.Value}"));
        Assert.Equal(HttpStatusCode.OK, await OpenWithAsync(cookies));

        await page.GetByRole(AriaRole.Button, new() { Name = "Sign out" }).ClickAsync();

        await Assertions.Expect(other.GetByLabel("API token")).ToBeVisibleAsync();
        Assert.Equal(HttpStatusCode.Found, await OpenWithAsync(cookies));
        await Dashboard.KillAsync();
        await Dashboard.StartAgainAsync();
        Assert.Equal(HttpStatusCode.Found, await OpenWithAsync(cookies));
    }

    [Fact]
    public async Task SignOut_EndsTheSessionOnAnotherNode_AlsoOnOneThatWasDown()
    {
        var (page, cookies) = await SignInAsync();
        await using var other = await Dashboard.StartTwinAsync("127.0.0.2", withSameKeys: true);
        Assert.Equal(HttpStatusCode.OK, await OpenWithAsync(cookies, other.Address));
        var (_, otherSession) = await SignInAsync();
        await other.KillAsync();

        await SignOutAsync(page);
        await other.StartAgainAsync();

        // The other session continues. Its request also warms up the dashboard, which waits only briefly for an API.
        Assert.Equal(HttpStatusCode.OK, await OpenWithAsync(otherSession, other.Address));
        Assert.Equal(HttpStatusCode.Found, await OpenWithAsync(cookies, other.Address));
    }

    [Fact]
    public async Task SignOutThatNoApiAccepted_IsReportedLater_AndEndsAnOpenPageOfAnotherNode()
    {
        var (page, _) = await SignInAsync();
        await using var other = await Dashboard.StartTwinAsync("127.0.0.2", withSameKeys: true);
        var open = await Browser.OpenAsync(other.Address);
        await open.Context.AddCookiesAsync((await page.Context.CookiesAsync()).Select(cookie =>
            new Microsoft.Playwright.Cookie
            {
                Name = cookie.Name, Value = cookie.Value, Url = other.Address.AbsoluteUri,
            }));
        await open.GotoAsync(other.Address.AbsoluteUri);
        await Assertions.Expect(open.GetByRole(AriaRole.Heading, new() { Name = "192.168.1.100" })).ToBeVisibleAsync();
        First.AcceptsSignOuts = Second.AcceptsSignOuts = false;

        await SignOutAsync(page);
        await Dashboard.KillAsync();
        var pending = Assert.Single(Directory.GetFiles(Path.Combine(Dashboard.StateDirectory, "sign-outs")));
        Assert.DoesNotContain(Token, await File.ReadAllTextAsync(pending), StringComparison.Ordinal);
        Second.AcceptsSignOuts = true;
        await Dashboard.StartAgainAsync();

        await Assertions.Expect(open.GetByLabel("API token")).ToBeVisibleAsync();
        Assert.Contains(Path.GetFileName(pending), Second.SignOuts);
    }

    [Theory]
    [InlineData(10, "/")]
    [InlineData(32 * 1024, "/sign-in?expired=true")]
    public async Task LargeForm_IsNotRead_AlsoWithTheRightToken(int more, string leadsTo)
    {
        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false })
        {
            BaseAddress = Dashboard.Address,
        };
        using var form = await client.GetAsync("/sign-in");
        var page = await form.Content.ReadAsStringAsync();
        using var signIn = new HttpRequestMessage(HttpMethod.Post, "/sign-in")
        {
            Content = new FormUrlEncodedContent(new Dictionary<string, string>
            {
                ["_handler"] = "sign-in", ["Token"] = Token, ["more"] = new string('x', more),
                ["__RequestVerificationToken"] =
                    page.Split("name=\"__RequestVerificationToken\" value=\"")[1].Split('"')[0],
            }),
        };
        signIn.Headers.Add("Cookie", form.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        signIn.Headers.ExpectContinue = true;

        using var response = await client.SendAsync(signIn);

        Assert.Equal(leadsTo, response.Headers.Location?.OriginalString);
    }

    private async Task<(IPage Page, string Cookies)> SignInAsync()
    {
        var page = await OpenAsync("/");
        var cookies = await page.Context.CookiesAsync();
        return (page, string.Join("; ", cookies.Select(cookie => $"{cookie.Name}={cookie.Value}")));
    }

    private static async Task SignOutAsync(IPage page)
    {
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign out" }).ClickAsync();
        await Assertions.Expect(page.GetByLabel("API token")).ToBeVisibleAsync();
    }

    private async Task<HttpStatusCode> OpenWithAsync(string cookies, Uri? dashboard = null)
    {
        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false });
        using var request = new HttpRequestMessage(HttpMethod.Get, dashboard ?? Dashboard.Address);
        request.Headers.Add("Cookie", cookies);
        using var response = await client.SendAsync(request);
        return response.StatusCode;
    }
}
