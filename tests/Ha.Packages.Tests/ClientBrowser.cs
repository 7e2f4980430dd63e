using Ha.Lab.Hosts;
using Ha.Tests;
using Microsoft.Playwright;

namespace Ha.Packages.Tests;

/// <summary>A browser on the lab's client. Names below example.test lead to the virtual IP.</summary>
internal sealed class ClientBrowser(IPlaywright playwright, IBrowser browser) : IAsyncDisposable
{
    private const int TimeoutMs = 90_000;

    public static async Task<ClientBrowser> StartAsync(Laboratory lab)
    {
        // Playwright controls the browser through pipes, which work across network namespaces.
        var launcher = Path.Combine(lab.Folder, "chromium");
        await File.WriteAllTextAsync(launcher, $"""
            #!/bin/sh
            exec nsenter --net=/run/netns/{lab.Client.Namespace} {Chromium.Executable} --no-proxy-server \
                '--host-resolver-rules=MAP *.example.test {Laboratory.VirtualAddress}' "$@"

            """);
        File.SetUnixFileMode(launcher, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        Assertions.SetDefaultExpectTimeout(TimeoutMs);
        var playwright = await Playwright.CreateAsync();
        return new ClientBrowser(playwright, await Chromium.LaunchAsync(playwright, launcher));
    }

    /// <summary>Saves the page at two widths, if <c>HA_SCREENSHOTS</c> names a directory.</summary>
    public static async Task PictureAsync(IPage page, string name)
    {
        if (Environment.GetEnvironmentVariable("HA_SCREENSHOTS") is not { Length: > 0 } folder) return;
        foreach (var width in (int[])[390, 1440])
        {
            await page.SetViewportSizeAsync(width, 900);
            await page.ScreenshotAsync(new() { Path = Path.Combine(folder, $"{name}-{width}.png"), FullPage = true });
        }
    }

    /// <summary>Opens a window with its own cookies, which accepts any certificate.</summary>
    public async Task<IPage> NewWindowAsync()
    {
        var page = await browser.NewPageAsync(new()
        {
            IgnoreHTTPSErrors = true, TimezoneId = "UTC", ViewportSize = new() { Width = 1280, Height = 900 },
        });
        page.SetDefaultTimeout(TimeoutMs);
        return page;
    }

    /// <summary>Opens a node's dashboard with its API token.</summary>
    public async Task<IPage> SignInAsync(Server node, string address)
    {
        var page = await NewWindowAsync();
        await page.GotoAsync($"https://{address}:8080/");
        await page.GetByLabel("API token").FillAsync(node.Run("cat", "/etc/ha-appliance/api-token").Trim());
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        await page.WaitForSelectorAsync("nav.pages");
        return page;
    }

    public async ValueTask DisposeAsync()
    {
        await browser.DisposeAsync();
        playwright.Dispose();
    }
}
