using Ha.Web.Security;

namespace Ha.Web.Tests;

/// <summary>The real ha-web with the real systemd-socket-activate.</summary>
public sealed class IdleExitTests
{
    private readonly Uri api = NewAddress();
    private readonly Uri second = NewAddress();

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task IdleDashboard_Exits_AndAConnectionToEitherPortIsServedByANewOne()
    {
        await using var dashboard = await DashboardProcess.StartOnDemandAsync(api, second);
        HashSet<string> instances = [];

        foreach (var address in (Uri[])[dashboard.Address, second])
        {
            await Waiting.ForAsync(() => dashboard.IsIdle, "ha-web is idle");
            instances.Add(await InstanceAsync(address));
        }

        Assert.Equal(2, instances.Count);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task OpenConnection_KeepsTheDashboardRunning()
    {
        await using var dashboard = await DashboardProcess.StartOnDemandAsync(api, second);
        using var client = new HttpClient();
        var before = await InstanceAsync(client, second);

        // The other one has the same timeout, and starts later.
        await using var unused = await DashboardProcess.StartOnDemandAsync(api, NewAddress());
        await Waiting.ForAsync(() => unused.IsIdle, "an unused ha-web is idle");

        Assert.Equal(before, await InstanceAsync(second));
    }

    private static Uri NewAddress() => new($"http://127.0.0.1:{DashboardProcess.FreePort()}");

    private static async Task<string> InstanceAsync(Uri address)
    {
        using var client = new HttpClient();
        return await InstanceAsync(client, address);
    }

    private static async Task<string> InstanceAsync(HttpClient client, Uri address)
    {
        using var response = await client.GetAsync(new Uri(address, "/health/live"));
        return response.Headers.GetValues(OtherDashboards.InstanceHeader).Single();
    }
}
