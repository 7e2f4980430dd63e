using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Ha.Tests;

/// <summary>Debian's Chromium without its user interface, which the full browser loads for each context.</summary>
internal static class Chromium
{
    public const string Executable = "/usr/bin/chromium-headless-shell";

    public static Task<IBrowser> LaunchAsync(IPlaywright playwright, string executable = Executable) =>
        playwright.Chromium.LaunchAsync(new()
        {
            ExecutablePath = executable,
            Args =
            [
                "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
                "--disable-component-update", "--disable-sync", "--disable-dev-shm-usage",
            ],
        });

    /// <summary>Polls, because <c>WaitForURLAsync</c> can miss a navigation that happens while it subscribes.</summary>
    public static async Task AssertUrlAsync(this IPage page, string pattern)
    {
        await Assertions.Expect(page).ToHaveURLAsync(new Regex(pattern, RegexOptions.None, Regex.InfiniteMatchTimeout));
        await page.WaitForLoadStateAsync();
    }
}
