using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Ha.Api.Access.Masking;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Masking;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>A token without the permission <c>configure</c> reads no secret, and no alert shows one.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class MaskingTests : IAsyncLifetime
{
    private const string Configuration = "/api/v1/configuration";
    private const string Differences = "/api/v1/haproxy/differences";
    private const string Alias = "backup::***";

    private ApiApplication api = null!;
    private HttpClient reader = null!;
    private Person user = null!;

    public async ValueTask InitializeAsync()
    {
        api = await ApiApplication.StartAsync(
            ["--Webhooks:AllowLoopback=true", "--Webhooks:SyncWaitMs=0"], before: application =>
            CanaryCluster.Plant(application.Agent, $"{application.RuntimeDirectory}/haproxy.cfg"));
        user = await TokenUserTests.AddAsync(api.Client, """{"name":"viewer"}""");
        reader = api.NewClient(user.Token);
        var secrets = api.Parts.GetRequiredService<KnownSecrets>();
        await Until.TrueAsync(async () =>
            await secrets.MaskAsync(CancellationToken.None) != SecretMask.WithoutConfiguration, "the mask is loaded");
    }

    public async ValueTask DisposeAsync()
    {
        reader.Dispose();
        await api.DisposeAsync();
    }

    [Fact]
    public async Task EveryGetRouteAndTheHub_ShowNoCanaryToAReadOnlyToken()
    {
        await using var other = await ApiApplication.StartAsync(before: application =>
        {
            application.Agent.Haproxies = [CanaryCluster.Haproxy("s2", $"{application.RuntimeDirectory}/haproxy.cfg")];
            application.Agent.Show(CanaryCluster.Snapshot("s2"));
        });
        await File.WriteAllTextAsync($"{api.RuntimeDirectory}/haproxy.cfg", "");
        await File.WriteAllTextAsync($"{other.RuntimeDirectory}/haproxy.cfg", CanaryCluster.HaproxyFile);
        api.Agent.Peers.Add(other.Agent);
        other.Agent.Peers.Add(api.Agent);
        await using var hub = await HubClient.ConnectAsync(api, token: user.Token);
        Dictionary<string, string> seen = new() { ["hub"] = (await hub.NextAsync("Snapshot")).ToString() };
        await AppendEventsAsync();
        foreach (var happened in CanaryCluster.Events())
            seen[happened.Id] = (await hub.NextAsync("EventAppended")).ToString();
        await Until.TrueAsync(async () => (await reader.GetStringAsync(Differences))
            .Contains("server web1 10.0.0.1:80 check inter 2s ***", StringComparison.Ordinal), "s2 sends its file");

        List<string> withCanary = [];
        foreach (var path in GetRoutes())
        {
            seen[path] = await CompleteAnswerAsync(reader, path);
            if (HasCanary(await CompleteAnswerAsync(api.Client, path.Replace(Alias, CanaryCluster.Script))))
                withCanary.Add(path);
        }

        seen["simulation"] = await PostAsync("/api/v1/simulations", """{"failNodes":["s2"]}""");
        seen["removal"] = await PostAsync($"{Configuration}/check", "{}");
        seen["retyped"] = await PostAsync($"{Configuration}/check",
            seen[Configuration].Replace("ocf:heartbeat:pgsql", "builtin:vip").Replace("\"http\"", "\"file\""));

        Assert.Empty(seen.Where(response => HasCanary(response.Value))
            .Select(response => $"{response.Key}: {response.Value}"));
        // The canaries do reach these routes, and the reader gets an answer from each.
        Assert.True(withCanary.Count >= 20, string.Join('\n', withCanary));
        Assert.All(withCanary.Except(["/api/v1/files/diff", "/api/v1/appliance"]), // they need the permission configure
            path => Assert.Contains("***", seen[path], StringComparison.Ordinal));
    }

    [Fact]
    public async Task FieldsAndSafeValues_StayVisible()
    {
        await AppendEventsAsync();

        var document = JsonNode.Parse(await reader.GetStringAsync(Configuration))!;
        var cluster = (await reader.GetFromJsonAsync("/api/v1/cluster", HaJson.Default.ClusterSnapshot))!;
        var events = (await reader.GetFromJsonAsync("/api/v1/events?order=oldest&kind=checkFailed",
            HaJson.Default.PageClusterEvent))!.Items;

        Assert.Equal(["5432", "10.0.0.7", "***", "***", "***", "***", "***", "***"],
            document["resources"]![1]!["parameters"]!.AsObject().Select(parameter => (string)parameter.Value!));
        Assert.Equal("""["***","10.0.0.8"]""", document["resources"]![2]!["arguments"]!.ToJsonString());
        Assert.Equal([Sample.Group, Alias], cluster.Groups.Select(group => group.Id));
        Assert.Equal("http://127.0.0.1:8080/***", cluster.Checks[0].Target);
        Assert.Equal("check web on s1 has failed 3 times: login with ***, ***, ***, ***, ***, *** ...",
            events[0].Sentence);
        Assert.EndsWith("[/etc/haproxy/haproxy.cfg:5]: ***", events[1].Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Incident_ShowsNoCanaryInAnAlert_AndKeepsItsIdentifiers()
    {
        var mask = await api.Parts.GetRequiredService<KnownSecrets>().MaskAsync(CancellationToken.None);

        Assert.All([mask.ForAlert(CanaryCluster.Incident()), mask.Apply(CanaryCluster.Incident())], incident =>
        {
            Assert.False(HasCanary(System.Text.Json.JsonSerializer.Serialize(incident, HaJson.Default.Incident)));
            Assert.Equal(("incident1", "s1", "192.168.1.100", Alias),
                (incident.Id, incident.Nodes[0], incident.Addresses[0], incident.Outages[0].Group));
        });
    }

    [Fact]
    public async Task EventThatQuotesAnIncident_ShowsNoCanary()
    {
        var mask = await api.Parts.GetRequiredService<KnownSecrets>().MaskAsync(CancellationToken.None);
        var events = CanaryCluster.Sentences
            .Select(static title => IncidentMessages.IncidentCritical("incident1", title, CanaryCluster.Script))
            .Select(static message => Sample.Event(1, EventKind.CheckFailed, text: message.Text) with
            {
                Data = message.ToEventData(null),
            }).ToList();

        // An alert keeps the output of a program, which the last sentence quotes.
        Assert.All(events.Select(mask.Apply).Concat(events.SkipLast(1).Select(mask.ForAlert)), static happened =>
            Assert.False(HasCanary(System.Text.Json.JsonSerializer.Serialize(happened, HaJson.Default.ClusterEvent))));
    }

    [Fact]
    public async Task SearchCheckAndErrors_ConfirmNoGuess()
    {
        await AppendEventsAsync();
        var masked = await reader.GetStringAsync(Configuration);

        Assert.Equal((0, 1), (await FindAsync("kanarP"), await FindAsync("login with")));
        Assert.Equal(await GuessAsync("incorrect"), await GuessAsync("kanarPwd"));
        Assert.Contains("\"differences\":[]", await PostAsync($"{Configuration}/check", masked),
            StringComparison.Ordinal);
        Assert.Contains("'kanarPwd'", await BodyAsync(reader.GetAsync("/api/v1/groups/kanarPwd")),
            StringComparison.Ordinal);

        // Nor the start of a secret, which would reveal it letter by letter.
        Assert.Equal(await EchoAsync("kanarQ..."), await EchoAsync("kanarP..."));
        Assert.Equal(await EchoAsync($"{CanaryCluster.Script[..^2]}_..."),
            await EchoAsync($"{CanaryCluster.Script[..^1]}..."));

        async Task<string> EchoAsync(string id) =>
            (string)JsonNode.Parse(await BodyAsync(reader.GetAsync($"/api/v1/groups/{id}")))!["detail"]!;

        async Task<int> FindAsync(string text) =>
            (await reader.GetFromJsonAsync($"/api/v1/events?q={text}", HaJson.Default.PageClusterEvent))!.Items.Length;

        Task<string> GuessAsync(string guess) =>
            PostAsync($"{Configuration}/check", masked.Replace("\"pwd\":\"***\"", $"\"pwd\":\"{guess}\""));
    }

    [Theory]
    [InlineData("*")]
    [InlineData(@"\u002a")]
    public async Task MaskedConfigurationSentBack_KeepsEveryRealValue(string asterisk)
    {
        using var response = await PutAsync((await reader.GetStringAsync(Configuration)).Replace("*", asterisk));

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.True(JsonNode.DeepEquals(
            JsonNode.Parse(CanaryCluster.Document), JsonNode.Parse(api.Agent.Commands.Single().Document!.Value.Span)));
    }

    [Theory]
    [InlineData("127.0.0.1:8080/***", "127.0.0.1:9090/***")]
    [InlineData("[\"***\",\"10.0.0.8\"]", "[\"***\"]")]
    [InlineData("\"id\":\"db\"", "\"id\":\"renamed\"")]
    [InlineData(Alias, "other::***")]
    public async Task MaskWhoseValueIsUncertain_IsRejected(string from, string to)
    {
        using var response = await PutAsync((await reader.GetStringAsync(Configuration)).Replace(from, to));

        await ApiApplication.ProblemAsync(response, HttpStatusCode.UnprocessableEntity, "invalid-configuration");
        Assert.Empty(api.Agent.Commands);
    }

    [Fact]
    public async Task MaskedConfigurationSubmittedToTheAgent_IsRejected_UnlessTheClusterHasAdoptedIt()
    {
        var masked = await reader.GetByteArrayAsync(Configuration);
        var facts = new ClusterFacts(["s1", "s2"], TimeSpan.FromMilliseconds(400), TimeSpan.FromMilliseconds(100));
        var present = ConfigurationText.Read(Encoding.UTF8.GetBytes(CanaryCluster.Document));

        Assert.Equal(["/resources/1", "/resources/2", "/resources/3", "/checks/0", "/checks/1", "/fencing/devices/0"],
            ProposedConfiguration.Read(masked, facts, present).Refusal!.Errors.Select(error => error.Pointer));
        Assert.Null(ProposedConfiguration.Read(masked, facts with { HeldBefore = true }, present).Refusal);
        Assert.Null(ProposedConfiguration.Read(masked, facts, ConfigurationText.Read(masked)).Refusal);
    }

    [Fact]
    public async Task OperatorUsesAnAlias_AndTheAuditLogMasksTheRealId()
    {
        using var admin = api.NewClient(
            (await TokenUserTests.AddAsync(api.Client, """{"name":"anna","rights":["operate","administer"]}""")).Token);

        var accepted = await BodyAsync(admin.PostAsync($"/api/v1/groups/{Alias}/cleanup", null));

        Assert.Equal(CanaryCluster.Script, api.Agent.Commands.Single().Group);
        await Until.TrueAsync(async () => HasCanary(await api.Client.GetStringAsync("/api/v1/audit")), "it is logged");
        Assert.DoesNotContain(
            [accepted, await admin.GetStringAsync("/api/v1/audit"), await admin.GetStringAsync("/api/v1/audit/export")],
            HasCanary);
    }

    [Fact]
    public async Task OpenHubConnection_IsMaskedOnceThePermissionIsRevoked()
    {
        var anna = await TokenUserTests.AddAsync(api.Client, """{"name":"anna","rights":["configure"]}""");
        await using var hub = await HubClient.ConnectAsync(api, token: anna.Token);
        Assert.True(HasCanary((await hub.NextAsync("Snapshot")).ToString()));

        using var lowered = await api.Client.PutAsync(
            $"/api/v1/users/{anna.Id}", CommandTests.Json("""{"name":"anna"}"""));
        api.Agent.Show(CanaryCluster.Snapshot("s1") with { Version = 3 });

        Assert.False(HasCanary((await hub.NextAsync("Snapshot")).ToString()));
    }

    [Fact]
    public async Task WithoutTheAgent_StoredEventsAreMaskedToo()
    {
        await AppendEventsAsync();
        await api.StopAgentAsync();
        await api.RestartProgramAsync();
        using var client = api.NewClient(user.Token);
        await Until.TrueAsync(
            async () => (await client.GetAsync("/api/v1/events")).IsSuccessStatusCode, "the history is open");

        var events = await client.GetStringAsync("/api/v1/events?kind=checkFailed");

        Assert.Contains("has failed 3 times: ***", events, StringComparison.Ordinal);
        Assert.False(HasCanary(events), events);
    }

    [Fact]
    public async Task Alerts_ShowNoConfiguredValueOrFileContent()
    {
        await using var receiver = await Receiver.StartAsync();
        foreach (var format in new[] { "signed", "slack", "teams" })
        {
            using var made = await api.Client.PostAsync("/api/v1/webhooks",
                CommandTests.Json($$"""{"url":"{{receiver.Url}}","format":"{{format}}","content":"events"}"""));
        }

        var count = CanaryCluster.Sentences.Length - 1;
        api.Agent.Append([.. CanaryCluster.Events().Take(count)]);

        await Until.TrueAsync(
            () => receiver.Received.DistinctBy(alert => (alert.Id, alert.Body)).Count() == 3 * count,
            "all alerts arrive");
        Assert.DoesNotContain(receiver.Received, alert => HasCanary(alert.Body));
    }

    [Theory]
    [InlineData("Filesystem::/dev/sdb1::/data::ext4 runs on s1", null)]
    [InlineData("IPv6addr::2001:db8::1/64 and fd00::5, [fe80::1]:694, 2001:db8::7 answer", null)]
    [InlineData("https://10.0.0.5:2379 and http://192.168.1.100:80/ answer.", null)]
    [InlineData("Filesystem::srv:/a::/b::cifs::password=x runs", "Filesystem::*** runs")]
    [InlineData("see ftp://a:b/c@host/d.", "see ***.")]
    [InlineData("see redis://:pw@[::1]:6379?x", "see redis://***@[::1]:6379/***")]
    public void Text_KeepsAddresses_AndMasksCredentials(string text, string? masked) =>
        Assert.Equal(masked ?? text, new SecretMask([], [], ScriptIds.None, isComplete: true).Text(text));

    private IEnumerable<string> GetRoutes()
    {
        (string Route, string Id)[] ids =
        [
            ("events", "s1/5/1"), ("operations", "op1"), ("takeovers", "op1"), ("drills", "drill1"),
            ("incidents", "incident1"), ("", Alias),
        ];
        return api.Parts.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(static endpoint => endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("GET")
                ?? false)
            .Select(static endpoint => endpoint.RoutePattern.RawText!.TrimEnd('/'))
            .Select(route => route.Replace("{**id}", "{id}")
                .Replace("{id}", ids.First(id => route.Contains(id.Route, StringComparison.Ordinal)).Id)
                .Replace("{name}", "s1").Replace("{version}", "1.0").Replace("{backend}/{server}", "app/one"));
    }

    private async Task AppendEventsAsync()
    {
        api.Agent.Append([.. CanaryCluster.Events()]);
        await Until.TrueAsync(async () => (await api.Client.GetAsync("/api/v1/drills/drill1")).IsSuccessStatusCode,
            "the history has the last event");
    }

    private async Task<string> PostAsync(string path, string body)
    {
        using var response = await reader.PostAsync(path, CommandTests.Json(body));
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, text);
        return text;
    }

    private async Task<HttpResponseMessage> PutAsync(string document)
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, Configuration);
        request.Content = CommandTests.Json(document);
        request.Headers.Add("If-Match", "\"2.0\"");
        return await api.Client.SendAsync(request);
    }

    // Each request for the differences asks s2 again, and omits its file if it answers late.
    private static async Task<string> CompleteAnswerAsync(HttpClient client, string path)
    {
        var body = "";
        await Until.TrueAsync(async () =>
        {
            body = await BodyAsync(client.GetAsync(path));
            return path != Differences || body.Contains("server web1", StringComparison.Ordinal);
        }, "s2 sends its file");
        return body;
    }

    private static async Task<string> BodyAsync(Task<HttpResponseMessage> request)
    {
        using var response = await request;
        Assert.NotEqual(HttpStatusCode.InternalServerError, response.StatusCode);
        return await response.Content.ReadAsStringAsync();
    }

    private static bool HasCanary(string text) => text.Contains(CanaryCluster.Marker, StringComparison.Ordinal);
}
