using System.Net;
using System.Net.Http.Json;

namespace Ha.Api.Tests.LoadBalancer;

public sealed class BlockRouteTests(SharedApi shared) : IClassFixture<SharedApi>
{
    private ControlRequest? sent;

    [Fact]
    public async Task Operator_BlocksListsAndUnblocks_AndAViewerCannot()
    {
        Listen();
        using var viewer = await UserAsync("watcher", "read");
        using var user = await UserAsync("blocker", "operate");
        var request = JsonContent.Create(new { addresses = (string[])["203.0.113.7"], reason = "scans" });

        Assert.Equal(HttpStatusCode.Forbidden, (await viewer.GetAsync("/api/v1/blocks")).StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, (await viewer.PostAsync("/api/v1/blocks", request)).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await user.PostAsync("/api/v1/blocks", request)).StatusCode);
        Assert.True(sent is { Blocks: AddBlocks({ Addresses: ["203.0.113.7"], Reason: "scans" }), Actor: "blocker" });
        var page = await user.GetFromJsonAsync("/api/v1/blocks?search=x&limit=2&cursor=4", HaJson.Default.BlockPage);
        Assert.Equal(new ListBlocks(new("x", 4, 2)), sent.Blocks?.Value);
        Assert.EndsWith("cursor=6", page!.NextLink, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, (await user.DeleteAsync("/api/v1/blocks?address=10.0.0.0/8")).StatusCode);
        Assert.True(sent.Blocks is LiftBlocks({ Addresses: ["10.0.0.0/8"] }));
    }

    [Theory]
    [InlineData("")]
    [InlineData("?address=")]
    [InlineData("?all=true&withReason=x")]
    public async Task UnclearRemoval_LiftsNothing(string query)
    {
        Listen();

        using var response = await shared.Api.Client.DeleteAsync($"/api/v1/blocks{query}");

        Assert.Equal((HttpStatusCode.BadRequest, null), (response.StatusCode, sent?.Blocks));
    }

    private void Listen() => shared.Api.Agent.OnLoadBalancer = request => Task.FromResult(
        new ControlReply { Id = (sent = request).Id, Blocks = new([], 7), BlockOutcome = new(1, 0) });

    private async Task<HttpClient> UserAsync(string name, string right) => shared.Api.NewClient(
        (await TokenUserTests.AddAsync(shared.Api.Client, $$"""{"name":"{{name}}","rights":["{{right}}"]}""")).Token);
}
