using System.Net;
using System.Security.Cryptography.X509Certificates;

namespace Ha.Web.Tests;

/// <summary>
/// One ha-web for all browser tests, because starting and warming it up takes longer than most tests. Each test
/// starts its own APIs at the addresses, and with the certificate, that this ha-web knows.
/// </summary>
public sealed class DashboardSite : IAsyncLifetime
{
    private readonly IPEndPoint[] endpoints =
    [
        new(IPAddress.Parse("127.0.0.1"), DashboardProcess.FreePort()),
        new(IPAddress.Parse("127.0.0.2"), DashboardProcess.FreePort()),
    ];

    private readonly X509Certificate2 certificate = FakeApi.NewCertificate();
    private DashboardProcess? dashboard;

    internal Task<FakeApi> StartApiAsync(int node, ClusterSnapshot snapshot, string token) =>
        FakeApi.StartAsync(snapshot, endpoints[node], token, certificate);

    /// <summary>The running ha-web; a new one if the previous test killed or froze it.</summary>
    internal async Task<DashboardProcess> DashboardAsync()
    {
        if (dashboard is { WasDisturbed: false }) return dashboard;
        if (dashboard is not null) await dashboard.DisposeAsync();
        dashboard = null; // a start that fails must not leave the disposed one behind
        return dashboard = await DashboardProcess.StartAsync(endpoints.Select(static api => new Uri($"https://{api}")));
    }

    /// <summary>Replaces a killed ha-web with another node's at the same address, which later tests then use.</summary>
    internal async Task TakeOverAsync()
    {
        await using var dead = dashboard!;
        dashboard = null;
        dashboard = await dead.StartTwinAsync(dead.Address.Host, withSameKeys: true);
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (dashboard is not null) await dashboard.DisposeAsync();
        certificate.Dispose();
    }
}

/// <summary>The tests that share the browser and ha-web; they run one after the other.</summary>
[CollectionDefinition(Name)]
public sealed class InTheBrowser : ICollectionFixture<Browser>, ICollectionFixture<DashboardSite>
{
    public const string Name = "in the browser";
}
