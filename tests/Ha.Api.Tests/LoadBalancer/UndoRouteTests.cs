using System.Net;
using System.Net.Http.Json;

namespace Ha.Api.Tests.LoadBalancer;

public sealed class UndoRouteTests(SharedApi shared) : IClassFixture<SharedApi>
{
    [Fact]
    public async Task Undo_NamesTheChangeAndTheUser_WhoNeedsThePermissionOperate()
    {
        ControlRequest? sent = null;
        shared.Api.Agent.OnLoadBalancer = request => SampleLoadBalancer.RespondAsync(sent = request);
        using var viewer = await UserAsync("watcher", "read");
        using var user = await UserAsync("undoer", "operate");

        var own = await user.GetFromJsonAsync("/api/v1/changes?mine=true", HaJson.Default.PageChangeRecord);
        using var denied = await viewer.PostAsync("/api/v1/changes/latest/undo", null);
        using var undone = await user.PostAsync("/api/v1/changes/latest/undo?preview=true&reason=typo", null);

        Assert.Equal("haproxy@2", Assert.Single(own!.Items).Id);
        Assert.Equal((HttpStatusCode.Forbidden, HttpStatusCode.OK), (denied.StatusCode, undone.StatusCode));
        Assert.Equal(
            (new UndoRequest("3.0", Restricted: true), new ApplyOptions(DryRun: true, Reason: "typo"), "undoer"),
            (sent!.Appliance!.Undo, sent.Appliance.Options, sent.Actor));
    }

    private async Task<HttpClient> UserAsync(string name, string right) => shared.Api.NewClient(
        (await TokenUserTests.AddAsync(shared.Api.Client, $$"""{"name":"{{name}}","rights":["{{right}}"]}""")).Token);
}
