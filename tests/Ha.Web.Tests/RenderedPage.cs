using Ha.Web.Client;
using Ha.Web.Components.Live;
using Ha.Web.Model;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.JSInterop;

namespace Ha.Web.Tests;

/// <summary>A live page rendered from a picture of the cluster, without a browser.</summary>
internal static class RenderedPage
{
    /// <summary>What a page knows that is fed by s1.</summary>
    public static ClusterView Live(ClusterSnapshot? snapshot) => new()
    {
        State = FeedState.Live,
        Apis = [new ApiTrial("s1:8443", null), new ApiTrial("s2:8443", null)],
        Api = "s1:8443",
        Snapshot = snapshot,
        StateSinceTimestamp = 0,
        Events = [.. SampleCluster.SampleEvents(SampleCluster.Then)],
    };

    /// <summary>Renders the frame with one component in it.</summary>
    public static async Task<string> OfAsync<TContent>(
        ClusterView view, TimeSpan? age = null, TimeSpan lost = default, bool interactive = true, string? name = null,
        Func<LiveState, LiveState>? change = null, string? id = null)
        where TContent : IComponent
    {
        await using var services = new ServiceCollection()
            .AddSingleton<IJSRuntime, NoBrowser>().AddSingleton<NavigationManager, NoNavigation>()
            .AddSingleton(TimeProvider.System).BuildServiceProvider();
        await using var renderer = new HtmlRenderer(services, NullLoggerFactory.Instance);
        RenderFragment<LiveState> content = live => builder =>
        {
            builder.OpenComponent(0, typeof(TContent));
            builder.AddComponentParameter(1, "Live", change?.Invoke(live) ?? live);
            if (id is not null) builder.AddComponentParameter(2, "Id", id);
            builder.CloseComponent();
        };
        var parameters = ParameterView.FromDictionary(new Dictionary<string, object?>
        {
            [nameof(LiveFrame.Name)] = name,
            [nameof(LiveFrame.View)] = view,
            [nameof(LiveFrame.Now)] = new Moment(SampleCluster.Then.AddSeconds(1), TimeZoneInfo.Utc),
            [nameof(LiveFrame.Fresh)] = Freshness.Of(age ?? TimeSpan.FromSeconds(0.3)),
            [nameof(LiveFrame.Lost)] = lost,
            [nameof(LiveFrame.Interactive)] = interactive,
            [nameof(LiveFrame.Permissions)] = Permissions.Unrestricted,
            [nameof(LiveFrame.ChildContent)] = content,
        });
        return await renderer.Dispatcher.InvokeAsync(async () =>
        {
            var rendered = await renderer.RenderComponentAsync<LiveFrame>(parameters);
            return System.Net.WebUtility.HtmlDecode(rendered.ToHtmlString()
                .Replace("&lt;", "&amp;lt;", StringComparison.Ordinal));
        });
    }

    /// <summary>How often something stands in it.</summary>
    public static int Count(string text, string part) => text.Split(part).Length - 1;

    private sealed class NoNavigation : NavigationManager
    {
        public NoNavigation() => Initialize("http://localhost/", "http://localhost/");
    }

    private sealed class NoBrowser : IJSRuntime
    {
        public ValueTask<T> InvokeAsync<T>(string identifier, object?[]? args) => throw new NotSupportedException();

        public ValueTask<T> InvokeAsync<T>(string identifier, CancellationToken cancellationToken, object?[]? args) =>
            throw new NotSupportedException();
    }
}
