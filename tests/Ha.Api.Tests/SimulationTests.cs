using System.Net;
using System.Text.Json;
using Ha.Core.Configuration.Reading;

namespace Ha.Api.Tests;

/// <summary>Whoever asks over REST what the cluster would do.</summary>
public sealed class SimulationTests : IAsyncLifetime
{
    private const string Path = "/api/v1/simulations";
    private ApiApplication api = null!;

    public async ValueTask InitializeAsync()
    {
        api = await ApiApplication.StartAsync();
        api.Agent.Situation = Situation("s1");
    }

    public async ValueTask DisposeAsync() => await api.DisposeAsync();

    [Fact]
    public async Task ActiveNodeFails_ThePeerStartsTheServiceAfterAnInterruption()
    {
        var simulation = await SimulateAsync("""{"failNodes":["s1"]}""");

        Assert.Equal("s1 fails", Assert.Single(simulation.Suppositions));
        var web = Assert.Single(simulation.Groups);
        Assert.Equal(("web", ServiceEffect.Interrupted, "s1", "s2"),
            (web.Group, web.Service, Assert.Single(web.Before), Assert.Single(web.After)));
        Assert.Contains(simulation.Steps, step =>
            step is { Node: "s2", Resource: "web", Operation: OperationKind.Start });
        Assert.Contains(web.Nodes, node => node is { Node: "s2", IsChosen: true });
        Assert.True(simulation.Settles);
        Assert.Empty(api.Agent.Commands);
    }

    [Fact]
    public async Task NothingIsAssumed_NothingIsToBeDone()
    {
        var simulation = await SimulateAsync("{}");

        Assert.Equal(ServiceEffect.Unaffected, Assert.Single(simulation.Groups).Service);
        Assert.DoesNotContain(simulation.Steps, step => step.Operation is OperationKind.Start or OperationKind.Stop);
    }

    [Fact]
    public async Task InvalidNode_IsRejectedWithTheConfiguredNodesOrItsPosition()
    {
        var unknown = await ApiApplication.ProblemAsync(
            await PostAsync("""{"failNodes":["s9"]}"""), HttpStatusCode.BadRequest, "malformed-request");
        Assert.Contains("s1, s2", unknown.Errors.Single().Detail, StringComparison.Ordinal);

        var spaced = await ApiApplication.ProblemAsync(
            await PostAsync("""{"standby":["s1","s 2"]}"""), HttpStatusCode.BadRequest, "malformed-request");
        Assert.Equal("/standby/1", spaced.Errors.Single().Pointer);
    }

    [Fact]
    public async Task NoNodeDecidesNow_SaysToAskAgain()
    {
        api.Agent.Situation = Situation(null);

        var problem = await ApiApplication.ProblemAsync(await PostAsync("{}"), HttpStatusCode.Conflict, "not-ready");

        Assert.True(problem.Retryable);
    }

    [Fact]
    public async Task DocumentWithAnError_IsReportedWithItsPlaceAndHarmsNothing()
    {
        var check = await CheckAsync("""{"resources":[{"id":"web","type":"heartbeat:haproxy","colour":"red"}]}""");

        Assert.Contains(check.Remarks, remark => remark is { IsMistake: true, Pointer: "/resources/0/colour" });
        Assert.Null(check.Simulation);
        Assert.Empty(api.Agent.Commands);
    }

    [Fact]
    public async Task DocumentWithoutTheServiceThatRuns_ReportsTheDifferenceAndThatItWouldStop()
    {
        var check = await CheckAsync("""{"resources":[{"id":"db","type":"heartbeat:postgres"}]}""");

        Assert.Contains(check.Differences, one => one.Pointer == "/resources/0" && one.New is null);
        Assert.Contains(check.Simulation!.Steps, step => step is { Resource: "web", Operation: OperationKind.Stop });
    }

    [Fact]
    public async Task DocumentThatTheNodesReject_HasTheirErrors()
    {
        api.Agent.OnCheck = static _ =>
            new(RejectionCode.InvalidConfiguration, "rejected") { Errors = [new("/services", "unknown keyword")] };

        var check = await CheckAsync("""{"resources":[{"id":"db","type":"heartbeat:postgres"}]}""");

        Assert.Equal("/services", Assert.Single(check.Remarks, static remark => remark.IsMistake).Pointer);
        Assert.Empty(api.Agent.Commands);
    }

    private async Task<ConfigurationCheck> CheckAsync(string document)
    {
        using var response = await api.Client.PostAsync("/api/v1/configuration/check", CommandTests.Json(document));
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.StatusCode == HttpStatusCode.OK, text);
        return JsonSerializer.Deserialize(text, HaJson.Default.ConfigurationCheck)!;
    }

    private async Task<Simulation> SimulateAsync(string request)
    {
        using var response = await PostAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.StatusCode == HttpStatusCode.OK, text);
        return JsonSerializer.Deserialize(text, HaJson.Default.Simulation)!;
    }

    private Task<HttpResponseMessage> PostAsync(string request) =>
        api.Client.PostAsync(Path, CommandTests.Json(request));

    private static ClusterSituation Situation(string? coordinator)
    {
        var text = """{"resources":[{"id":"web","type":"heartbeat:haproxy"}]}"""u8.ToArray();
        using var document = JsonDocument.Parse(text);
        var facts = new ClusterFacts(["s1", "s2"], TimeSpan.FromMilliseconds(400), TimeSpan.FromMilliseconds(100));
        var digest = ConfigurationReader.Read(text, facts).Active!.Find("web")!.Digest;
        return new ClusterSituation
        {
            Node = "s1", Coordinator = coordinator, KeepaliveMs = 100, DeadtimeMs = 400,
            Configuration = document.RootElement.Clone(),
            State = new ClusterState
            {
                Nodes = [Member("s1", ResourceState.Started, digest), Member("s2", ResourceState.Stopped, digest)],
                HaveQuorum = true, Intents = ClusterIntents.None, At = Sample.Noon,
            },
        };
    }

    private static NodeSituation Member(string name, ResourceState state, string digest) => new()
    {
        Name = name, Presence = NodePresence.Member, IsCoordinator = name == "s1",
        Resources =
        [
            new ResourceReport
            {
                Id = "web", State = state,
                History =
                [
                    new OperationReport(
                        OperationKind.Probe, 0,
                        state == ResourceState.Started ? OperationOutcome.Succeeded : OperationOutcome.NotRunning,
                        60_000, digest, IsLastFailure: false),
                ],
            },
        ],
    };
}
