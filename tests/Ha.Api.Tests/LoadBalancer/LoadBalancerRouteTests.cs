using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Api.Cluster.Operations;
using Ha.Api.LoadBalancing.Services;
using static Ha.Api.Tests.LoadBalancer.SampleLoadBalancer;

namespace Ha.Api.Tests.LoadBalancer;

/// <summary>The routes of files, services and certificates.</summary>
public sealed class LoadBalancerRouteTests : IClassFixture<SharedApi>
{
    private const string Service = """{"id":"shop"}""";
    private const string SelfSigned = """{"source":"selfSigned"}""";

    private readonly ApiApplication api;
    private readonly ConcurrentQueue<ControlRequest> received = new();
    private Func<ControlRequest, Task<ControlReply>> respond = RespondAsync;

    public LoadBalancerRouteTests(SharedApi shared)
    {
        api = shared.Api;
        api.Agent.OnLoadBalancer = request =>
        {
            received.Enqueue(request);
            return respond(request);
        };
    }

    [Theory]
    [InlineData("POST files", """{"path":"/a","node":"s2","reason":"r"}""", null, "add path=/a node=s2 reason=r")]
    [InlineData("PUT files/content?path=/a", "x", "If-Match: \"h\"", "put path=/a content=eA== expectedHash=h")]
    [InlineData("PUT files/content?path=/a&set=s", "", null, "put set=s path=/a content=")]
    [InlineData("DELETE files?set=s&reason=r", null, null, "remove set=s reason=r")]
    [InlineData("POST files/rollback?reason=r", """{"version":2}""", null, "rollback version=2 reason=r")]
    [InlineData("POST files/adopt", """{"node":"s2"}""", null, "adopt node=s2")]
    [InlineData("POST files/overwrite", "{}", null, "overwrite")]
    [InlineData("POST services", Service, null, "add id=shop service")]
    [InlineData("PUT services/shop?reason=r", Service, "If-Match: \"t\"", "put id=shop service expectedTag=t reason=r")]
    [InlineData("POST services?acme=true", Service, null, "add id=shop service acme")]
    [InlineData("DELETE services/shop", null, "If-Match: t", "remove id=shop expectedTag=t")]
    [InlineData("PUT certificates/a", SelfSigned, null, "put name=a settings")]
    [InlineData("PUT certificates/a", SelfSigned, "If-None-Match: *", "add name=a settings")]
    [InlineData("POST certificates/a/renew?reason=r", null, null, "renew name=a reason=r")]
    [InlineData("DELETE certificates/a", null, null, "remove name=a")]
    [InlineData("PUT dashboard-certificate", """{"name":"a"}""", null, "useForDashboard name=a")]
    public async Task Change_ReachesTheAgent_AndReturnsItsRollout(
        string route, string? body, string? header, string expected)
    {
        using var response = await SendAsync(route, body, header);

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.Equal("/api/v1/rollouts/r1", response.Headers.Location?.ToString());
        Assert.Equal("r1", (await response.Content.ReadFromJsonAsync(HaJson.Default.Rollout))!.Id);
        Assert.Equal((expected, "operator"), (LastRequest(), received.Last().Actor));
    }

    [Theory]
    [InlineData("GET files/history?set=s", null, "history set=s", "anna")]
    [InlineData("GET files/diff?path=/a&from=1&to=3", null, "diff path=/a version=1 toVersion=3", "kanarLine")]
    [InlineData("GET files/diff?node=s2", null, "diff node=s2", "kanarLine")]
    [InlineData("GET files/content?path=/a&version=2", null, "get path=/a version=2", "kanarContent")]
    [InlineData("POST files/check?path=/a", "x", "validate path=/a content=eA==", "kanarError")]
    [InlineData("GET rollouts/r1", null, "rollout rolloutId=r1", "kanarError")]
    [InlineData("DELETE services/shop?preview=true", null, "remove id=shop preview=true", "backend ha.shop")]
    [InlineData("GET certificates/shop", null, "list", "Test CA")]
    public async Task Query_ReturnsTheAgentsData(string route, string? body, string expected, string data)
    {
        using var response = await SendAsync(route, body);

        Assert.Equal((HttpStatusCode.OK, expected), (response.StatusCode, LastRequest()));
        Assert.Contains(data, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("GET files/content", null, null, "?path")]
    [InlineData("GET files/content?path=/a&version=-1", null, null, "?version")]
    [InlineData("GET files/diff?node=s2&from=1", null, null, "?node")]
    [InlineData("DELETE files", null, null, "?path")]
    [InlineData("DELETE files?set=s&path=", null, null, "?path")]
    [InlineData("DELETE files?path=/a&path=/b", null, null, "?path")]
    [InlineData("DELETE files?path=/a&reason=%0A", null, null, "?reason")]
    [InlineData("DELETE files?path=/a", null, "If-Match: \"h\"", "If-Match")]
    [InlineData("POST files/rollback", """{"path":"/a"}""", null, "/path")]
    [InlineData("POST files/overwrite", """{"node":"s2"}""", null, "/node")]
    [InlineData("POST files", """{"definition":{"reload":[null]}}""", null, "/definition/reload/0")]
    [InlineData("POST services?preview=yes", Service, null, "?preview")]
    [InlineData("POST services?dryRun=true", Service, null, "?dryRun")]
    [InlineData("POST services", """{"id":"a","weight":1}""", null, "/weight")]
    [InlineData("POST services", """{"id":"a","mode":"udp"}""", null, "/mode")]
    [InlineData("POST services", """{"id":"a","listen":null}""", null, "/listen")]
    [InlineData("POST services", """{"id":"a","servers":[{"address":null}]}""", null, "/servers/0/address")]
    [InlineData("PUT services/other", Service, null, "/id")]
    [InlineData("PUT services/shop", Service, "If-Match: \"\"", "If-Match")]
    [InlineData("PUT certificates/a", SelfSigned, "If-None-Match: \"h\"", "If-None-Match")]
    [InlineData("PUT certificates/a", """{"source":"upload","pkcs12":"?"}""", null, "/pkcs12")]
    public async Task MalformedRequest_NamesThePart_AndNeverReachesTheAgent(
        string route, string? body, string? header, string pointer)
    {
        var problem = await ApiApplication.ProblemAsync(
            await SendAsync(route, body, header), HttpStatusCode.BadRequest, "malformed-request");

        Assert.Equal(pointer, Assert.Single(problem.Errors).Pointer);
        Assert.Empty(received);
    }

    [Theory]
    [InlineData(ChangeRejectionKind.Invalid, 422, "invalid-change")]
    [InlineData(ChangeRejectionKind.NotFound, 404, "not-found")]
    [InlineData(ChangeRejectionKind.Forbidden, 403, "forbidden")]
    [InlineData(ChangeRejectionKind.TooLarge, 413, "too-large")]
    [InlineData(ChangeRejectionKind.Outdated, 412, "precondition-failed")]
    [InlineData(ChangeRejectionKind.Conflict, 409, "conflict")]
    [InlineData(ChangeRejectionKind.Unavailable, 503, "change-unavailable")]
    public async Task Rejection_BecomesAProblem(ChangeRejectionKind kind, int status, string code)
    {
        Always(new() { Id = 1, Rejection = new() { Kind = kind, Detail = "cause", Errors = [new("/listen/0", "x")] } });

        var problem = await ApiApplication.ProblemAsync(
            await SendAsync("POST services", Service), (HttpStatusCode)status, code);

        Assert.Equal(("cause", "/listen/0"), (problem.Detail, problem.Errors[0].Pointer));
    }

    [Fact]
    public async Task File_IsReturnedByteForByte_UnlessItIsSecret()
    {
        using var response = await SendAsync($"GET files/content?path={MainFile}");

        Assert.Equal(Content, await response.Content.ReadAsByteArrayAsync());
        Assert.Equal("\"kanarHash\"", response.Headers.ETag?.Tag);
        await ApiApplication.ProblemAsync(
            await SendAsync($"GET files/content?path={KeyFile}"), HttpStatusCode.Forbidden, "forbidden");
    }

    [Fact]
    public async Task LargestFile_FitsInAControlRequest_AndLargerBodiesAreRejected()
    {
        // These bytes are "++++" in base64, which JSON writers may escape.
        byte[] pattern = [0xfb, 0xef, 0xbe];
        byte[] largest = [.. Enumerable.Range(0, FileSet.MaxFileBytes).Select(index => pattern[index % 3])];

        using var accepted = await api.Client.PutAsync("/api/v1/files/content?path=/a", new ByteArrayContent(largest));
        using var file = await SendAsync("PUT files/content?path=/a", new string('x', FileSet.MaxFileBytes + 1));
        using var service = await SendAsync("POST services", Service.PadRight(LoadBalancerRoutes.MaxBodyBytes + 1));

        Assert.Equal([202, 413, 413], new[] { accepted, file, service }.Select(static one => (int)one.StatusCode));
        Assert.True(largest.AsSpan().SequenceEqual(Assert.Single(received).Files!.Content));
        Assert.InRange(JsonSerializer.SerializeToUtf8Bytes(received.Single(), HaJson.Default.ControlRequest).Length,
            1, ControlProtocol.MaxLineBytes);
    }

    [Fact]
    public async Task Wait_OutlastsAnUnavailableAgent()
    {
        respond = _ => Task.FromResult<ControlReply>(received.Count switch
        {
            1 or 3 => new() { Id = 1, Rollout = Running },
            2 => new() { Id = 1, Error = "the agent is still starting" },
            _ => new() { Id = 1, Rollout = Running with { State = RolloutState.Succeeded, Version = 4 } },
        });

        using var response = await SendAsync("POST services?wait=true", Service);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Equal(4, (await response.Content.ReadFromJsonAsync(HaJson.Default.Rollout))!.Version);
    }

    [Theory]
    [InlineData(RolloutState.Rejected, 422, "rollout-rejected")]
    [InlineData(RolloutState.RolledBack, 409, "rolled-back")]
    public async Task Wait_ReportsTheNodeFileAndLineOfAFailure(RolloutState state, int status, string code)
    {
        Always(new() { Id = 1, Rollout = Rejected with { State = state } });

        var problem = await ApiApplication.ProblemAsync(
            await SendAsync("POST services?wait=true", Service), (HttpStatusCode)status, code);

        Assert.Equal(Rejected.Errors[0], Assert.Single(problem.Rollout!.Errors));
        Assert.Contains($"s2: {MainFile}:12:", problem.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("DELETE services/shop", null)]
    [InlineData("DELETE services/shop?force=true", true)]
    [InlineData("DELETE certificates/a?force=true", true)]
    public async Task Force_ReachesTheAgent(string route, bool? force)
    {
        using var response = await SendAsync(route, null, null);

        Assert.Equal((HttpStatusCode.Accepted, force), (response.StatusCode, received.Last().Force));
    }

    [Fact]
    public async Task RepeatedKey_ReturnsTheFirstRollout_AndNeverRepeatsTheChange()
    {
        const string Key = "Idempotency-Key: once";
        using var first = await SendAsync("POST files/rollback", "{}", Key);
        using var second = await SendAsync("POST files/rollback", "{}", Key);
        using var other = await SendAsync("POST files/rollback", """{"version":1}""", Key);
        Always(new() { Id = 1, Rejection = new() { Kind = ChangeRejectionKind.NotFound, Detail = "expired" } });
        using var late = await SendAsync("POST files/rollback", "{}", Key);

        Assert.Equal((HttpStatusCode.Accepted, first.Headers.Location), (second.StatusCode, second.Headers.Location));
        await ApiApplication.ProblemAsync(other, HttpStatusCode.UnprocessableEntity, "idempotency-key-reused");
        await ApiApplication.ProblemAsync(late, HttpStatusCode.Conflict, "conflict");
        Assert.Single(received, static request => request.Files!.Action == FileAction.Rollback);
    }

    [Fact]
    public async Task SlowPreviews_AreBounded_AndDelayNeitherReadsNorChanges()
    {
        var validated = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        respond = async request =>
        {
            if (request.Services is { Preview: true }) await validated.Task;
            return await RespondAsync(request);
        };
        var previews = Enumerable.Range(0, AgentQueues.MaxDryRuns + AgentQueues.MaxQueuedDryRuns + 1)
            .Select(_ => SendAsync("POST services?preview=true", Service)).ToList();

        var excess = await await Task.WhenAny(previews);
        using var read = await SendAsync("GET services");
        using var change = await SendAsync("POST services", Service);
        validated.SetResult();

        Assert.Equal([503, 200, 202], new[] { excess, read, change }.Select(static one => (int)one.StatusCode));
        Assert.Single(await Task.WhenAll(previews), static response => !response.IsSuccessStatusCode);
    }

    [Fact]
    public async Task OlderAgent_IsReportedAsIncompatible_AndMetricsAreStillServed()
    {
        Always(new() { Id = 0, Error = "not a control request" });

        await ApiApplication.ProblemAsync(await SendAsync("GET files"), HttpStatusCode.BadGateway, "agent-refused");
        Assert.DoesNotContain("ha_file_set", await api.Client.GetStringAsync("/metrics"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Metrics_HaveCertificateExpiryAndFileSetState()
    {
        var lines = (await ReleasedInterfaceTests.ScrapeEveryKindOfSeriesAsync()).Split('\n');

        Assert.Contains("""ha_certificate_expiry_timestamp_seconds{certificate="shop"} 1900000000""", lines);
        Assert.Contains("""ha_file_set_state{set="haproxy",node="s2",state="failed"} 1""", lines);
    }

    [Fact]
    public async Task FilesAndCertificatesNeedConfigure_AndServicesNeedOperate()
    {
        using var reader = await UserAsync("reader", "read");
        using var user = await UserAsync("denied", "operate");
        string[] routes =
        [
            "GET files/content?path=/a", "GET files/diff", "POST files/check?path=/a", "PUT files/content?path=/a",
            "POST files", "DELETE files?path=/a", "POST files/rollback", "POST files/adopt", "POST files/overwrite",
            "PUT certificates/a", "DELETE certificates/a", "POST certificates/a/renew", "PUT dashboard-certificate",
        ];

        foreach (var route in routes)
            Assert.Equal((route, 403), (route, (int)(await SendAsync(route, "{}", client: user)).StatusCode));
        Assert.Equal(403, (int)(await SendAsync("POST services?preview=true", Service, client: reader)).StatusCode);
        Assert.Empty(received);
        using var allowed = await SendAsync("POST services", Service, client: user);
        Assert.Equal((202, "/api/v1/rollouts/r1"), ((int)allowed.StatusCode, allowed.Headers.Location?.ToString()));
        Assert.True(received.Single().Services!.Restricted);
    }

    [Fact]
    public async Task WithoutConfigure_NoResponseHasACanary()
    {
        using var user = await UserAsync("masked", "operate");
        string[] routes =
        [
            "GET files", "GET rollouts/r1", "GET services", "GET services/shop", "GET certificates",
            "GET certificates/shop", "DELETE services/shop?preview=true", "DELETE services/shop?wait=true",
        ];

        foreach (var route in routes)
        {
            var masked = await (await SendAsync(route, client: user)).Content.ReadAsStringAsync();
            Assert.Matches(CanaryCluster.Marker, await (await SendAsync(route)).Content.ReadAsStringAsync());
            Assert.DoesNotMatch(CanaryCluster.Marker, masked);
            Assert.Contains("***", masked, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task MaskedService_KeepsEveryOtherFieldIntact()
    {
        using var user = await UserAsync("editor", "operate");

        using var response = await SendAsync("GET services/shop", client: user);
        var service = (await response.Content.ReadFromJsonAsync(HaJson.Default.ServiceStatus))!.Service;

        Assert.Equal(("\"t1\"", Shop.MaintenancePage), (response.Headers.ETag?.Tag, service.MaintenancePage));
        Assert.Equal(
            [Shop.RequestHeaders[0] with { Value = "***" }, Shop.RequestHeaders[1]], service.RequestHeaders.ToArray());
        await ApiApplication.ProblemAsync(await SendAsync("GET services/none"), HttpStatusCode.NotFound, "not-found");
    }

    [Fact]
    public async Task AuditLog_HasTargetsAndChanges_ButNoContentKeyOrPreview()
    {
        using var user = await UserAsync("audited", "operate", "configure");
        var edited = JsonSerializer.Serialize(
            Shop with { Maintenance = true, BackendLines = ["kanarNew"] }, HaJson.Default.ServiceDefinition);

        await SendAsync("PUT services/shop?preview=true", edited, client: user);
        await SendAsync("PUT services/shop?reason=upgrade", edited, client: user);
        await SendAsync("PUT files/content?path=/a", "kanar", client: user);
        await SendAsync("PUT certificates/a", """{"source":"upload","pem":"kanar","password":"kanar"}""", client: user);

        List<AuditEntry> entries = [];
        await Until.TrueAsync(async () => (entries =
            [.. (await api.GetAsync("/api/v1/audit", HaJson.Default.PageAuditEntry)).Items
                .Where(static entry => entry.Actor == "audited").OrderBy(static entry => entry.Id)]).Count >= 3,
            "the changes are logged");
        Assert.Equal([new("service", "shop"), new("file", "/a"), new AuditTarget("certificate", "a")],
            entries.Select(static entry => entry.Target));
        Assert.Equal("upgrade", entries[0].Reason);
        Assert.Equal([("maintenance", "true"), ("backendLines", "changed"), ("rollout", "r1")],
            entries[0].Changes!.Value.Select(static change => (change.Name, change.New!)));
        Assert.DoesNotMatch(CanaryCluster.Marker,
            await api.Client.GetStringAsync("/api/v1/audit/export") + string.Concat(api.Logged));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task OpenApi_DescribesPreviewsRawBodiesAndOptionalFields()
    {
        var document = JsonNode.Parse(await api.OpenApiAsync())!;
        var paths = document["paths"]!;

        Assert.Equal("""["id"]""",
            document["components"]!["schemas"]!["ServiceDefinition"]!["required"]!.ToJsonString());
        Assert.Matches(
            "Rollout.*ServicePreview", paths["/api/v1/services"]!["post"]!["responses"]!["200"]!.ToJsonString());
        Assert.Matches("octet-stream.*binary", paths["/api/v1/files/content"]!["put"]!["requestBody"]!.ToJsonString());
    }

    private void Always(ControlReply reply) => respond = _ => Task.FromResult(reply);

    // The action, followed by the fields that are set.
    private string LastRequest()
    {
        var request = JsonSerializer.SerializeToNode(received.Last(), HaJson.Default.ControlRequest)!;
        return string.Join(' ', request[(string)request["method"]!]!.AsObject()
            .Where(static field => field.Value!.ToJsonString() is not ("false" or "[]"))
            .Select(static field => field.Key == "action" ? $"{field.Value}"
                : field.Value is JsonObject ? field.Key : $"{field.Key}={field.Value}"));
    }

    private async Task<HttpClient> UserAsync(string name, params string[] rights) => api.NewClient(
        (await TokenUserTests.AddAsync(api.Client, JsonSerializer.Serialize(new { name, rights }))).Token);

    private async Task<HttpResponseMessage> SendAsync(
        string route, string? body = null, string? header = null, HttpClient? client = null)
    {
        var words = route.Split(' ');
        using var request = new HttpRequestMessage(new(words[0]), $"/api/v1/{words[1]}");
        if (body is not null) request.Content = CommandTests.Json(body);
        if (header?.Split(": ") is [var name, var value]) request.Headers.TryAddWithoutValidation(name, value);
        return await (client ?? api.Client).SendAsync(request);
    }
}
