using System.Net;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>Whoever signs out is out: in every tab, and with every copy of the cookie.</summary>
public sealed class SessionTests(Browser browser, DashboardSite site) : DashboardStory(browser, site)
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

        using var answer = await client.SendAsync(signIn);

        Assert.Equal(leadsTo, answer.Headers.Location?.OriginalString);
    }

    private async Task<HttpStatusCode> OpenWithAsync(string cookies)
    {
        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false });
        using var request = new HttpRequestMessage(HttpMethod.Get, Dashboard.Address);
        request.Headers.Add("Cookie", cookies);
        using var answer = await client.SendAsync(request);
        return answer.StatusCode;
    }
}
