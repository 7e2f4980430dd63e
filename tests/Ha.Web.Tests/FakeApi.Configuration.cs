using System.Collections.Concurrent;
using System.Text.Json;
using Ha.Web.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using HttpResults = Microsoft.AspNetCore.Http.Results;

namespace Ha.Web.Tests;

/// <summary>The routes of the cluster configuration.</summary>
internal sealed partial class FakeApi
{
    public static readonly AgentDescription Filesystem = new("ocf:heartbeat:Filesystem", "Manages file system mounts",
        "Mounts a shared disk on one node.",
        [
            new("device", "block device") { IsRequired = true }, new("directory", "mount point") { IsRequired = true },
            new("options", "options"), new("fast_stop", "fast stop") { Default = "no", Choices = ["true", "false"] },
        ],
        [new("start", 60_000, null), new("stop", 60_000, null), new("monitor", 40_000, 20_000)]);

    private static readonly AgentDescription Ipmi = new("fence_ipmilan", "Fence agent for IPMI", "Uses ipmitool.",
        [
            new("cipher", "Cipher suite"), new("ip", "IP address or host name of the device"),
            new("ipaddr", "IP address") { IsDeprecated = true }, new("password", "Login password"),
            new("lanplus", "Use IPMI 2.0") { Choices = ["true", "false"] }, new("username", "Login name"),
        ],
        []);

    /// <summary>The steps of an operation that has succeeded.</summary>
    public ImmutableArray<CommandStep> FinalSteps { get; set; } = [];

    public ImmutableArray<ChangeRisk> RollbackRisks { get; set; } = [];

    /// <summary>The fence devices that were tested.</summary>
    public ConcurrentQueue<FenceDeviceTest> DeviceTests { get; } = new();

    private void MapConfiguration()
    {
        MapAgent("/api/v1/resource-agents", Filesystem);
        MapAgent("/api/v1/fence-agents", Ipmi);
        app.MapPost("/api/v1/fence-devices/test", async (HttpRequest request) =>
        {
            var test = (await JsonSerializer.DeserializeAsync<FenceDeviceTest>(request.Body, ApiSession.Json))!;
            DeviceTests.Enqueue(test);
            return HttpResults.Json(new Page<FenceDeviceState>([.. test.Plugs.Keys.Select(node =>
                new FenceDeviceState(snapshot.Node, test.Id!, node, true, "on", snapshot.TakenAt))], null),
                ApiSession.Json);
        });
        app.MapGet("/api/v1/operations/{id}", (string id) => HttpResults.Json(
            SampleCluster.Operation(id, CommandState.Succeeded, DateTimeOffset.UtcNow) with { Steps = FinalSteps },
            ApiSession.Json));

        const string Path = "/api/v1/configuration";
        app.MapGet(Path, (HttpResponse response) =>
        {
            response.Headers["X-Served-By"] = snapshot.Node;
            response.Headers.ETag = $"\"{Configuration.Version}\"";
            return HttpResults.Text(Configuration.Document, "application/json");
        });
        app.MapPost($"{Path}/check", async (HttpRequest request) =>
        {
            using var reader = new StreamReader(request.Body);
            return HttpResults.Json(OnCheck(await reader.ReadToEndAsync()), ApiSession.Json);
        });
        app.MapPut(Path, (HttpRequest request) =>
            CommandAsync($"configure {request.Headers.IfMatch} {request.Query["reason"]}{request.Query["force"]}",
                request));
        app.MapPost($"{Path}/rollback",
            (HttpRequest request) => CommandAsync($"rollback{request.QueryString}", request));
        app.MapGet($"{Path}/history/1.0/risks",
            () => HttpResults.Json(new RiskReview("2.0", RollbackRisks), ApiSession.Json));
        app.MapGet($"{Path}/conflicts",
            () => HttpResults.Json(new Page<ObjectConflict>([.. Conflicts], null), ApiSession.Json));
        app.MapPost($"{Path}/conflicts/resolve", (HttpRequest request) => CommandAsync("resolve", request));
        app.MapGet($"{Path}/history", () => HttpResults.Json(new Page<ConfigurationView>(
            [
                Version(NodeConfiguration.VersionOf(Configuration.Version), "more servers")
                    with { Summary = "anna changed service shop", Services = ["shop"] },
                Version("1.0", ""),
            ], null),
            ApiSession.Json));
        app.MapGet($"{Path}/history/1.0", () => HttpResults.Text("{}", "application/json"));
        app.MapGet($"{Path}/differences", () => HttpResults.Json(
            new Page<ConfigurationDifference>([new("/options/batchLimit", "1", "2")], null), ApiSession.Json));
    }

    private void MapAgent(string path, AgentDescription agent)
    {
        app.MapGet(path, () => HttpResults.Json(new Page<InstalledAgent>([new(agent.Id)], null), ApiSession.Json));
        app.MapGet($"{path}/{{id}}", (string id) =>
            id == agent.Id ? HttpResults.Json(agent, ApiSession.Json) : HttpResults.NotFound());
    }

    private static ConfigurationView Version(string version, string reason) => new()
    {
        Version = version, Hash = "", Actor = "anna", At = DateTimeOffset.UtcNow.AddHours(-1), Reason = reason,
    };
}
