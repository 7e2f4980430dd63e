using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>The replicated audit log on the page Users.</summary>
public sealed class AuditPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    [Fact]
    public async Task ReplicatedEntry_IsListedOnce_WithItsNodeTargetAndChange()
    {
        var shared = new AuditEntry
        {
            Id = 1, Uid = "a-1", Node = "node3", At = DateTimeOffset.UtcNow, Actor = "anna", From = "10.0.0.9",
            What = "Create a user", Target = new("user", "<b>bert</b>", "p-1"),
            Changes = [new("permissions", "read", "read, fence")], Request = "POST /api/v1/users", Status = 201,
        };
        var older = shared with { Id = 2, At = shared.At.AddMinutes(-1), Target = null, Changes = null };
        First.Audit = [shared, older with { Uid = "b-1", Actor = "carla" }];
        Second.Audit = [shared with { Id = 7 }, older with { Uid = "b-2", Actor = "dora" }];

        var page = await OpenAsync("/people");

        var entries = page.GetByRole(AriaRole.Region, new() { Name = "Audit log" }).GetByRole(AriaRole.Listitem);
        foreach (var actor in new[] { "carla", "dora" })
            await Assertions.Expect(entries.Filter(new() { HasText = actor })).ToHaveCountAsync(1);
        await Assertions.Expect(entries).ToHaveCountAsync(3);
        foreach (var fact in new[] { "node3", "<b>bert</b>", "read, fence" })
            await Assertions.Expect(entries.First).ToContainTextAsync(fact);
        await page.AssertFitsPhoneAsync();
    }

    [Fact]
    public async Task EntriesDatedInTheFuture_DoNotHideACurrentOne()
    {
        var current = new AuditEntry
        {
            Id = 1, At = DateTimeOffset.UtcNow, Actor = "anna", From = "10.0.0.9", What = "Create a user",
            Request = "POST /api/v1/users", Status = 201,
        };
        First.Audit = [current];
        var future = current with { At = current.At.AddYears(1), Actor = "bert" };
        Second.Audit = [.. Enumerable.Range(1, 50).Select(id => future with { Id = id })];

        var page = await OpenAsync("/people");

        var entries = page.GetByRole(AriaRole.Region, new() { Name = "Audit log" }).GetByRole(AriaRole.Listitem);
        await Assertions.Expect(entries).ToHaveCountAsync(50);
        await Assertions.Expect(entries.First).ToContainTextAsync("anna");
    }
}
