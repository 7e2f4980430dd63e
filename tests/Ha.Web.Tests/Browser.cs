using Ha.Tests;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>Debian's Chromium, driven by Playwright. One for all tests; each test has a context of its own.</summary>
public sealed class Browser : IAsyncLifetime
{
    private const int LimitMs = 120_000;
    private IPlaywright? playwright;
    private IBrowser? browser;
    private readonly List<IBrowserContext> open = [];

    public async ValueTask InitializeAsync()
    {
        Assertions.SetDefaultExpectTimeout(LimitMs);
        playwright = await Playwright.CreateAsync();
        browser = await Chromium.LaunchAsync(playwright);
    }

    public async Task<IPage> OpenAsync(Uri address, Action<BrowserNewContextOptions>? change = null)
    {
        var options = new BrowserNewContextOptions
        {
            BaseURL = address.AbsoluteUri,
            ViewportSize = new ViewportSize { Width = 1280, Height = 900 },
            TimezoneId = "Europe/Berlin",
        };
        change?.Invoke(options);
        var context = await browser!.NewContextAsync(options);
        open.Add(context);
        context.SetDefaultTimeout(LimitMs);
        var page = await context.NewPageAsync();
        await page.GotoAsync("/");
        return page;
    }

    /// <summary>Signs in and waits until the page answers to clicks.</summary>
    public static async Task SignInAsync(IPage page, string token)
    {
        await page.GetByLabel("API token").FillAsync(token);
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        var ready = page.Locator("button:enabled", new() { HasText = "standby …" });
        var refusal = page.GetByText("Cannot connect to any node's API.");
        await ready.Or(refusal).First.WaitForAsync();
        if (await refusal.IsVisibleAsync()) Assert.Fail($"The sign-in failed: {await page.InnerTextAsync("body")}");
    }

    public static Task<string> SessionKeyOfAsync(IPage page) =>
        page.EvaluateAsync<string>("name => localStorage.getItem(name)", Security.SessionKey.Name);

    /// <summary>Ends what a test has opened: pages whose dashboard is gone go on looking for it.</summary>
    public async Task CloseAllAsync()
    {
        foreach (var context in open) await context.CloseAsync();
        open.Clear();
    }

    public async ValueTask DisposeAsync()
    {
        if (browser is not null)
        {
            await browser.DisposeAsync();
        }

        playwright?.Dispose();
    }
}
