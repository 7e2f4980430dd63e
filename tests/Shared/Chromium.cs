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

    /// <summary>
    /// Polls. <c>WaitForURLAsync</c> and <c>WaitForLoadStateAsync</c> check the state and then subscribe, so they miss
    /// an event that arrives in between.
    /// </summary>
    public static async Task AssertUrlAsync(this IPage page, string pattern)
    {
        await Assertions.Expect(page).ToHaveURLAsync(new Regex(pattern, RegexOptions.None, Regex.InfiniteMatchTimeout));
        await page.WaitForFunctionAsync("() => document.readyState === 'complete'");
    }
}
