using System.Text.Json;
using Ha.Web.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>The dashboard of a user who is limited to some services, and the forms that set a limit.</summary>
public sealed class LimitedUserTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    private static readonly ServiceLimit Shop = ServiceLimit.Of(["shop", "shop-*"], ["*.shop.test"]);

    [Fact]
    public async Task EveryVisibleLink_LeadsToAPageThatTheUserMayOpen()
    {
        await StartAsync("/services");
        First.Caller = Second.Caller = new("anna", [Right.Read, Right.Operate]) { Limit = Shop };
        await Expect(".is-limited").ToBeVisibleAsync();
        await Page.GotoAsync("/nodes");
        await Page.WaitForURLAsync("**/services");

        List<string> links = ["services"];
        for (var index = 0; index < links.Count; index++)
        {
            var path = links[index].Split('?')[0];
            await Page.GotoAsync($"/{links[index]}");
            await Expect("#limit").ToBeVisibleAsync();
            await AssertUsableAsync($"limited {path.Replace('/', ' ')}", ".is-limited");

            Assert.Equal($"/{path}", new Uri(Page.Url).AbsolutePath);
            var found = await Page.EvaluateAsync<string[]>("""
                [...document.querySelectorAll('main a[href], .pages a')]
                  .filter(a => a.checkVisibility() && a.origin === location.origin).map(a => a.getAttribute('href'))
                """);
            links = [.. links.Concat(found).DistinctBy(static link => link.Split('?')[0])];
        }

        Assert.Equal(6, links.Count);
    }

    [Fact]
    public async Task FormsOfUsersAndTokens_SetAndRemoveALimit()
    {
        First.People = Second.People =
            [new() { Id = "p-1", Name = "ci", Rights = [], TokenSince = DateTimeOffset.UtcNow, Limit = Shop }];
        Answer(_ => Results.Json(First.People[0], ApiSession.Json));
        await StartAsync("/people");
        var (user, token) = (Page.GetByLabel("New user"), Page.GetByLabel("Settings of ci"));

        await user.GetByLabel("User name").FillAsync("anna");
        await user.GetByLabel("Password").FillAsync("correct horse battery");
        await user.GetByLabel("Role").SelectOptionAsync("Operator");
        await user.GetByLabel("Limit to some services").CheckAsync();
        await user.GetByLabel("Services", new() { Exact = true }).FillAsync("shop-*, shop");
        await user.GetByLabel("Host names").FillAsync("*.Shop.test");
        await Page.GetByLabel("Edit ci").ClickAsync();
        await AssertUsableAsync("limit forms", "[aria-label='Settings of ci']");
        await token.GetByLabel("Limit to some services").UncheckAsync();
        await ConfirmAsync(token, "Save");
        await ConfirmAsync(user, "Add user");

        Assert.Equal([ServiceLimit.Removal, Shop], Commands.Select(static command =>
            command.Body.GetProperty("limit").Deserialize<ServiceLimit>(ApiSession.Json)));
    }

    private async Task ConfirmAsync(ILocator form, string action)
    {
        await form.GetByRole(AriaRole.Button, new() { Name = $"{action} …" }).ClickAsync();
        var dialog = Page.GetByRole(AriaRole.Dialog);
        await dialog.GetByRole(AriaRole.Button, new() { Name = action }).ClickAsync();
        await Assertions.Expect(dialog).ToBeHiddenAsync();
    }
}
