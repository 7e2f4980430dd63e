using System.Net;
using System.Net.Http.Json;

namespace Ha.Api.Tests;

/// <summary>The routes that list agents, read their metadata and test a fence device.</summary>
public sealed class InstalledAgentTests : IAsyncLifetime
{
    private const string Test = "/api/v1/fence-devices/test";
    private const string Device = """{"id":"bmc","agent":"fence_x","plugs":{"s2":"7"},"parameters":{"passwd":"hid"}}""";

    private readonly List<ControlRequest> requests = [];
    private ApiApplication api = null!;

    public async ValueTask InitializeAsync()
    {
        api = await ApiApplication.StartAsync();
        Respond(new()
        {
            Id = 1, Agents = [new("one")], Agent = new("one", "", "", [new("ip", "") { IsRequired = true }], []),
            Power = [new("s1", "bmc", "s2", Answers: true, "on", Sample.Noon)],
        });
    }

    public async ValueTask DisposeAsync() => await api.DisposeAsync();

    [Theory]
    [InlineData("resource-agents", ControlMethod.ResourceAgents, "ocf:heartbeat:Filesystem")]
    [InlineData("fence-agents", ControlMethod.FenceAgents, "fence_ipmilan")]
    public async Task AgentsAreListedAndDescribed(string collection, ControlMethod method, string id)
    {
        var list = await api.GetAsync($"/api/v1/{collection}", HaJson.Default.PageInstalledAgent);
        var agent = await api.GetAsync(
            $"/api/v1/{collection}/{Uri.EscapeDataString(id)}", HaJson.Default.AgentDescription);

        Assert.Equal("one", Assert.Single(list.Items).Id);
        Assert.True(Assert.Single(agent.Parameters).IsRequired);
        Assert.Equal([(method, null), (method, id)], requests.Select(request => (request.Method, request.Agent)));
    }

    [Fact]
    public async Task DeviceTest_ReachesTheAgent_AndIsAuditedWithoutItsSecret()
    {
        using var response = await api.Client.PostAsync(Test, CommandTests.Json(Device));

        var results = await response.Content.ReadFromJsonAsync(HaJson.Default.PageFenceDeviceState);
        Assert.Equal("on", Assert.Single(results!.Items).Detail);
        Assert.Equal("hid", Assert.Single(requests).Device!.Parameters!["passwd"]);
        var audit = "";
        await Until.TrueAsync(async () =>
            (audit = await api.Client.GetStringAsync("/api/v1/audit")).Contains("fence_x"), "the test is audited");
        Assert.DoesNotContain("\"hid\"", audit, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rejections_BecomeProblems()
    {
        Respond(new() { Id = 1, Rejection = new() { Kind = ChangeRejectionKind.NotFound, Detail = "missing" } });
        using var missing = await api.Client.GetAsync("/api/v1/fence-agents/fence_none");
        await ApiApplication.ProblemAsync(missing, HttpStatusCode.NotFound, "not-found");

        Respond(new()
        {
            Id = 1,
            Rejection = new() { Kind = ChangeRejectionKind.Invalid, Detail = "", Errors = [new("/agent", "no")] },
        });
        using var invalid = await api.Client.PostAsync(Test, CommandTests.Json(Device));
        var problem = await ApiApplication.ProblemAsync(invalid, HttpStatusCode.BadRequest, "malformed-request");
        Assert.Equal("/agent", Assert.Single(problem.Errors).Pointer);
    }

    [Fact]
    public async Task WithoutThePermissionConfigure_NothingReachesTheAgent()
    {
        var user = await TokenUserTests.AddAsync(api.Client, """{"name":"anna","rights":["operate"]}""");
        using var client = api.NewClient(user.Token);

        foreach (var path in new[] { "resource-agents", "resource-agents/a", "fence-agents", "fence-agents/a" })
            Assert.Equal(HttpStatusCode.Forbidden, (await client.GetAsync($"/api/v1/{path}")).StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, (await client.PostAsync(Test, CommandTests.Json(Device))).StatusCode);
        Assert.Empty(requests);
    }

    private void Respond(ControlReply reply) => api.Agent.OnAgents = request =>
    {
        requests.Add(request);
        return reply;
    };
}
