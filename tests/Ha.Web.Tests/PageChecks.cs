using Deque.AxeCore.Commons;
using Deque.AxeCore.Playwright;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>What must hold of every page in every state.</summary>
internal static class PageChecks
{
    // Editors, files and differences show the configuration as it is stored.
    private const string FindJargon = """
        [...document.querySelectorAll('body *:not(pre, pre *, code, .mono, .mono *, .code-editor *)')]
          .filter(element => element.checkVisibility()).flatMap(element => [...element.childNodes])
          .filter(node => node.nodeType === Node.TEXT_NODE).map(node => node.data)
          .filter(text => /\bclone|colocat|coordinator|initdead|\/api\/v1|(^|\s)\/\w+\/\d+(\/\w+)*:/i.test(text))
        """;

    private static readonly string? Pictures = Environment.GetEnvironmentVariable("HA_WEB_PICTURES");
    private static readonly int[] Widths = [1280, 390];
    private static readonly ColorScheme[] Schemes = [ColorScheme.Light, ColorScheme.Dark];

    private static readonly AxeRunOptions Colours =
        new() { RunOnly = new RunOnlyOptions { Type = "rule", Values = ["color-contrast"] } };

    public static bool TakesPictures => Pictures is not null;

    /// <summary>It has plain words, and everybody can use it, light and dark, as far as axe can tell.</summary>
    public static async Task AssertAccessibleAsync(this IPage page, string state)
    {
        var jargon = await page.EvaluateAsync<string[]>(FindJargon);
        Assert.True(jargon.Length == 0, $"{state}: {string.Join('\n', jargon)}");
        await AssertAccessibleAsync(page, state, ColorScheme.Light, null);
        // The other theme has other colours and nothing else.
        await AssertAccessibleAsync(page, state, ColorScheme.Dark, Colours);
    }

    private static async Task AssertAccessibleAsync(IPage page, string state, ColorScheme scheme, AxeRunOptions? rules)
    {
        await page.EmulateMediaAsync(new() { ColorScheme = scheme });
        var result = await page.RunAxe(rules);
        var violations = result.Violations.Select(violation =>
            $"{violation.Id}: {string.Join(", ", violation.Nodes.Select(node => node.Html))}");
        Assert.True(result.Violations.Length == 0, $"{state}, {scheme}: {string.Join('\n', violations)}");
    }

    /// <summary>Saves screenshots if <c>HA_WEB_PICTURES</c> names a directory.</summary>
    public static async Task TakePicturesAsync(this IPage page, string title)
    {
        if (Pictures is null) return;

        foreach (var (width, scheme) in Widths.SelectMany(width => Schemes.Select(scheme => (width, scheme))))
        {
            await page.EmulateMediaAsync(new() { ColorScheme = scheme });
            await page.SetViewportSizeAsync(width, width == 390 ? 844 : 900);
            await page.ScreenshotAsync(new()
            {
                Path = Path.Combine(Pictures, $"{title.Replace(' ', '-')}-{width}-{scheme}.png"), FullPage = true,
            });
        }

        await page.SetViewportSizeAsync(1280, 900);
    }

    /// <summary>Nothing stands beside the screen, and buttons can be hit with a finger.</summary>
    public static async Task AssertFitsPhoneAsync(this IPage page)
    {
        await page.SetViewportSizeAsync(360, 740);
        Assert.Empty(await page.EvaluateAsync<string[]>(
            """
            [...document.querySelectorAll('body *')]
              .filter(e => e.getBoundingClientRect().right > 360 && getComputedStyle(e).clipPath === 'none')
              .map(e => e.outerHTML.slice(0, 90))
            """));
        Assert.Equal(360, await page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
        Assert.Empty(await page.EvaluateAsync<string[]>(
            """
            [...document.querySelectorAll('button')]
              .filter(b => b.checkVisibility() && b.getBoundingClientRect().height < 24)
              .map(b => b.textContent)
            """));
    }

    // Blazor's error banner has the role of an alert too, until a new page's style sheets hide it.
    public static ILocator ErrorNotice(this IPage page) => page.Locator(".notice[role=alert]");
}
