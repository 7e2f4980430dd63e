using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>The real ha-web in a real browser, against two APIs of this process that are new for each test.</summary>
[Collection(InTheBrowser.Name)]
[Trait(Category.Name, Category.Extended)]
public abstract class DashboardScenario(Browser browser, DashboardSite site) : IAsyncLifetime
{
    private protected Browser Browser { get; } = browser;

    /// <summary>ha-web keeps its state by token, so a new token hides all that earlier tests left there.</summary>
    private protected string Token { get; } = $"token-{Guid.NewGuid():N}";

    private protected FakeApi First { get; private set; } = default!;

    private protected FakeApi Second { get; private set; } = default!;

    private protected DashboardProcess Dashboard { get; private set; } = default!;

    /// <summary>Commands that any of the two has received.</summary>
    private protected ImmutableArray<FakeApi.ReceivedCommand> Commands => [.. First.Commands, .. Second.Commands];

    /// <summary>Both show it: when the machine stalls, the dashboard follows the other one.</summary>
    private protected async Task ShowAsync(ClusterSnapshot cluster)
    {
        await First.SetAsync(cluster);
        await Second.SetAsync(cluster);
    }

    /// <summary>Both tell it, for the same reason.</summary>
    private protected async Task PublishAsync(ClusterEvent happened)
    {
        await First.PushAsync(happened);
        await Second.PushAsync(happened);
    }

    /// <summary>Both answer commands so.</summary>
    private protected void Answer(Func<FakeApi.ReceivedCommand, Microsoft.AspNetCore.Http.IResult> response) =>
        First.OnCommand = Second.OnCommand = response;

    /// <summary>Another node's dashboard takes the address of the killed one.</summary>
    private protected async Task TakeOverAsync()
    {
        await site.TakeOverAsync();
        Dashboard = await site.DashboardAsync();
    }

    /// <summary>Somebody who is signed in opens a page.</summary>
    private protected async Task<IPage> OpenAsync(string path, ColorScheme scheme = ColorScheme.Light)
    {
        var page = await Browser.OpenAsync(Dashboard.Address, options => options.ColorScheme = scheme);
        await Browser.SignInAsync(page, Token);
        if (path != "/")
        {
            await page.GotoAsync(path);
        }

        return page;
    }

    public async ValueTask InitializeAsync()
    {
        var now = DateTimeOffset.UtcNow;
        First = await site.StartApiAsync(0, SampleCluster.AtRest("s1", now), Token);
        Second = await site.StartApiAsync(1, SampleCluster.AtRest("s2", now), Token);
        First.History = Second.History = SampleCluster.SampleEvents(now);
        Dashboard = await site.DashboardAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await Browser.CloseAllAsync();
        await First.DisposeAsync();
        await Second.DisposeAsync();
        GC.SuppressFinalize(this);
    }
}
