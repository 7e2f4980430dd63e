using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>Pages follow the permissions of the signed-in user.</summary>
public sealed class PermissionPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    [Fact]
    public async Task PermissionIsRevokedWhileThePageIsOpen_ItsButtonsAreDisabled()
    {
        First.Caller = Second.Caller = new Caller("carla", [Right.Read, Right.Operate]);
        var page = await OpenAsync("/");

        First.Caller = Second.Caller = new Caller("carla", [Right.Read]);

        await Assertions.Expect(page.Locator("button", new() { HasText = "standby …" }).First).ToBeDisabledAsync();
    }

    [Fact]
    public async Task UserWithoutAdminister_SeesTheRequiredPermissionInsteadOfUsersAndAuditLog()
    {
        First.Caller = Second.Caller = new Caller("carla", [Right.Read, Right.Operate]);

        var page = await OpenAsync("/people");

        await Assertions.Expect(page.Locator("[aria-labelledby=permission-title] code")).ToHaveTextAsync("administer");
        await Assertions.Expect(page.Locator("#people-title, #record-title, .notice")).ToHaveCountAsync(0);
        await Assertions.Expect(page.Locator(".pages :is([href=alerts], [href=people]):visible")).ToHaveCountAsync(0);
        var swagger = new Uri((await page.GetAttributeAsync("#swagger", "href"))!);
        Assert.Equal((Dashboard.Address.Host, "/swagger"), (swagger.Host, swagger.AbsolutePath));
        Assert.NotEqual(Dashboard.Address.Port, swagger.Port);
    }
}
