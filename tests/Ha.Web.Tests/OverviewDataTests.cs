using Ha.Web.Client;
using Ha.Web.Components.Overview;
using Ha.Web.Model;
using static Ha.Web.Tests.RenderedPage;
using static Ha.Web.Tests.SampleCluster;

namespace Ha.Web.Tests;

/// <summary>What the overview reads from an API, rendered without a browser.</summary>
public sealed class OverviewDataTests : IAsyncLifetime
{
    private static readonly ClusterSnapshot Cluster = SampleTopology.Cluster(Then);

    private readonly string folder = Directory.CreateTempSubdirectory("ha-web-overview-").FullName;
    private FakeApi api = default!;
    private ApiEndpoint endpoint = default!;
    private ApiReader reader = default!;

    public async ValueTask InitializeAsync()
    {
        api = await FakeApi.StartAsync(Cluster);
        api.Balancer.Services = SampleTopology.Services(2);
        api.Haproxy = [SampleTopology.Haproxy("s1", api.Balancer.Services)];
        api.Availability = SampleIncidents.Availability(Then);
        endpoint = new ApiEndpoint(api.Address, CertificatePins.Load(folder, []));
        reader = new(new(FakeApi.DefaultToken), [endpoint], () => endpoint, TimeProvider.System);
    }

    public async ValueTask DisposeAsync()
    {
        await api.DisposeAsync();
        endpoint.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task PopulatedCluster_ShowsServicesSparklinesAndOwners()
    {
        var html = await RenderAsync();

        Assert.Equal((2, 4), (Count(html, "route tone-good"), Count(html, "class=\"sparkline\"")));
        Assert.Equal(4, Count(html, "<rect width=\"100%\""));
        Assert.Contains("99.997 %", html, StringComparison.Ordinal);
        Assert.DoesNotContain("aria-busy", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ApiWithoutStatistics_ShowsTheLiveFiguresAndNoFailure()
    {
        api.HasStatisticsRoutes = false;

        var html = await RenderAsync();

        Assert.Equal((0, 0, 0), (Count(html, "sparkline"), Count(html, "class=\"notice"), Count(html, "aria-busy")));
        Assert.All(["<strong>6</strong> /s", "<strong>7</strong> of 7"],
            text => Assert.Contains(text, html, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task HaproxyWithoutFrontend_LeadsOnlyAnOperatorToTheFirstService(bool mayOperate, int links)
    {
        api.Balancer.Services = [];
        api.Haproxy = [SampleHaproxy.On("s1") with { Frontends = [], Backends = [] }];

        var html = await RenderAsync(mayOperate ? Permissions.Unrestricted : Permissions.Unknown);

        Assert.Equal(links, Count(html, "href=\"services/new\""));
    }

    [Fact]
    public async Task PagesOfOneToken_ShareOneRequestPerInterval()
    {
        var requests = 0;
        api.Statistics = (subject, range) =>
        {
            Interlocked.Increment(ref requests);
            return SampleStatistics.Report(subject, range);
        };

        for (var second = 0; second < 10; second++)
        {
            var page = new OverviewData();
            page.Update(reader, Cluster, Then.AddSeconds(second));
            await Task.WhenAll(page.Pending);
        }

        Assert.Equal(1, requests);
    }

    [Fact]
    public async Task LongUnusedAnswer_IsNotShownAgain()
    {
        Task<ApiResponse<Page<ServiceStatus>>> ReadAsync(DateTimeOffset now) => SharedReads.Of(reader)
            .LatestAsync<Page<ServiceStatus>>("api/v1/services", now, TimeSpan.FromSeconds(3));
        Assert.Equal(2, (await ReadAsync(Then)).Value?.Items.Length);
        api.Balancer.Services = [];

        Assert.Equal(0, (await ReadAsync(Then.AddMinutes(5))).Value?.Items.Length);
    }

    private Task<string> RenderAsync(Permissions? permissions = null) => OfAsync<ClusterOverview>(
        Live(Cluster), change: live => live with { Reader = reader, Permissions = permissions ?? live.Permissions });
}
