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
}
