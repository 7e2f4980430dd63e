using System.Net;
using System.Text;
using System.Text.Json.Nodes;

namespace Ha.Api.Tests;

public sealed class ConfigurationTests : IAsyncLifetime
{
    private const string Path = "/api/v1/configuration";
    private const string Document =
        """
        {"version":{"epoch":2,"update":0},
         "resources":[{"id":"db","type":"ocf:heartbeat:pgsql","parameters":{"password":"geheim","port":"5432"}}],
         "fencing":{"devices":[
           {"id":"ipmi","agent":"fence_ipmilan","plugs":{"s1":"1"},"parameters":{"passwd":"Hallo"}}]}}
        """;

    private ApiApplication api = null!;

    public async ValueTask InitializeAsync()
    {
        api = await ApiApplication.StartAsync();
        api.Agent.Versions = [Version("2.0", Document), Version("1.0", "{}")];
    }

    public async ValueTask DisposeAsync() => await api.DisposeAsync();

    [Fact]
    public async Task Configuration_HasItsVersionAsETagAndNoSecretInIt()
    {
        using var response = await api.Client.GetAsync(Path);

        Assert.Equal("\"2.0\"", response.Headers.ETag!.ToString());
        var text = await response.Content.ReadAsStringAsync();
        Assert.DoesNotContain("geheim", text, StringComparison.Ordinal);
        Assert.DoesNotContain("Hallo", text, StringComparison.Ordinal);
        var parameters = JsonNode.Parse(text)!["resources"]![0]!["parameters"]!;
        Assert.Equal(("***", "5432"), ((string)parameters["password"]!, (string)parameters["port"]!));
    }

    [Fact]
    public async Task DocumentSentBack_KeepsTheSecretsThatWereHidden()
    {
        var read = await api.Client.GetStringAsync(Path);

        using var response = await PutAsync(read.Replace("5432", "6432", StringComparison.Ordinal), "\"2.0\"",
            "?reason=new%20port");

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        var command = api.Agent.Commands.Single();
        Assert.Equal((CommandKind.Configure, "2.0", "new port", false),
            (command.Kind, command.ExpectedVersion, command.Reason, command.Force));
        var sent = JsonNode.Parse(command.Document!.Value.Span)!;
        Assert.True(JsonNode.DeepEquals(
            JsonNode.Parse(Document.Replace("5432", "6432", StringComparison.Ordinal)), sent), sent.ToString());
    }

    [Fact]
    public async Task HiddenSecretThatNobodyKnows_IsNamedByItsPlace()
    {
        using var response = await PutAsync(
            """{"resources":[{"id":"new","type":"ocf:x:y","parameters":{"token":"***"}}]}""", "2.0");

        var problem = await ApiApplication.ProblemAsync(
            response, HttpStatusCode.UnprocessableEntity, "invalid-configuration");
        Assert.Equal("/resources/0/parameters/token", problem.Errors.Single().Pointer);
        Assert.Empty(api.Agent.Commands);
    }

    [Theory]
    [InlineData("utf-8", "\uFEFF")]
    [InlineData("utf-8", "\uFEFF\uFEFF")]
    [InlineData("utf-16", "\uFEFF")]
    [InlineData("utf-16BE", "\uFEFF")]
    public async Task DocumentWithAByteOrderMark_KeepsItsSecrets_AndReachesTheAgentAsUtf8(string encoding, string mark)
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, Path)
        {
            Content = new ByteArrayContent(
                Encoding.GetEncoding(encoding).GetBytes(mark + await api.Client.GetStringAsync(Path))),
        };
        request.Content.Headers.ContentType = new("application/json");
        request.Headers.TryAddWithoutValidation("If-Match", "2.0");

        using var response = await api.Client.SendAsync(request);

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.True(JsonNode.DeepEquals(
            JsonNode.Parse(Document), JsonNode.Parse(api.Agent.Commands.Single().Document!.Value.Span)));
    }

    [Fact]
    public async Task MemberThatStandsThereTwice_IsLeftToTheAgentToName()
    {
        const string twice = """{"checks":[],"checks":["***"]}""";

        using var response = await PutAsync(twice, "2.0");

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.Equal(twice, Encoding.UTF8.GetString(api.Agent.Commands.Single().Document!.Value.Span));
    }

    [Fact]
    public async Task ChangeWithoutItsVersion_IsRefused()
    {
        await ApiApplication.ProblemAsync(
            await PutAsync("{}", null), HttpStatusCode.PreconditionRequired, "version-needed");
        await ApiApplication.ProblemAsync(
            await PutAsync("{}", "\"newest\""), HttpStatusCode.BadRequest, "malformed-request");
        await ApiApplication.ProblemAsync(
            await PutAsync("""{"a":"***"}""", "\"9.0\""), HttpStatusCode.PreconditionFailed, "version-conflict");
        Assert.Empty(api.Agent.Commands);
    }

    [Fact]
    public async Task ErrorsThatTheAgentFinds_AreReportedWithTheirPlaces()
    {
        api.Agent.Answer = _ => new CommandAnswer(null, new CommandRejection(
            RejectionCode.InvalidConfiguration, "2 mistakes") { Errors = [new("/nodes/0", "x"), new("/checks", "y")] });

        using var response = await PutAsync("{ no json", "2.0");

        var problem = await ApiApplication.ProblemAsync(
            response, HttpStatusCode.UnprocessableEntity, "invalid-configuration");
        Assert.Equal(["/nodes/0", "/checks"], problem.Errors.Select(error => error.Pointer));
    }

    [Fact]
    public async Task DocumentOfTwoMegabytes_IsTaken_OneOfFiveIsNot()
    {
        var padded = "{" + new string(' ', 2 * 1024 * 1024) + "}";
        Assert.Equal(HttpStatusCode.Accepted, (await PutAsync(padded, "2.0")).StatusCode);

        await ApiApplication.ProblemAsync(await PutAsync("{" + new string(' ', 5 * 1024 * 1024) + "}", "2.0"),
            HttpStatusCode.RequestEntityTooLarge, "too-large");
    }

    [Fact]
    public async Task History_ListsVersionsAndShowsEachOfThem()
    {
        var page = await api.GetAsync($"{Path}/history", HaJson.Default.PageConfigurationView);
        Assert.Equal(["2.0", "1.0"], page.Items.Select(one => one.Version));

        using var first = await api.Client.GetAsync($"{Path}/history/1.0");
        Assert.Equal("\"1.0\"", first.Headers.ETag!.ToString());
        await ApiApplication.ProblemAsync(
            await api.Client.GetAsync($"{Path}/history/7.0"), HttpStatusCode.NotFound, "unknown-version");
    }

    [Fact]
    public async Task Differences_AreThoseBetweenTheNamedVersions()
    {
        var page = await api.GetAsync(
            $"{Path}/differences?from=1.0&to=2.0", HaJson.Default.PageConfigurationDifference);

        Assert.Equal(new ConfigurationDifference("/options/batchLimit", "1.0", "2.0"), page.Items.Single());
        await ApiApplication.ProblemAsync(
            await api.Client.GetAsync($"{Path}/differences?from=0.1"), HttpStatusCode.NotFound, "unknown-version");
    }

    [Fact]
    public async Task RollBack_ReachesTheAgent()
    {
        using var response = await api.Client.PostAsync(
            $"{Path}/rollback", CommandTests.Json("""{"version":"1.0","reason":"the new one was wrong"}"""));

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        var command = api.Agent.Commands.Single();
        Assert.Equal((CommandKind.RollBack, "1.0", "the new one was wrong"),
            (command.Kind, command.ToVersion, command.Reason));
        await ApiApplication.ProblemAsync(
            await api.Client.PostAsync($"{Path}/rollback", CommandTests.Json("""{"version":"last"}""")),
            HttpStatusCode.BadRequest, "malformed-request");
    }

    private async Task<HttpResponseMessage> PutAsync(string document, string? version, string query = "")
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, Path + query)
        {
            Content = CommandTests.Json(document),
        };
        // The answer to what is too large comes before all of it is sent, and ends the connection.
        request.Headers.ExpectContinue = true;
        if (version is not null) request.Headers.TryAddWithoutValidation("If-Match", version);
        return await api.Client.SendAsync(request);
    }

    private static ConfigurationView Version(string version, string document) => new()
    {
        Version = version, Hash = "00", Actor = "anna", At = Sample.Noon, Reason = "",
        Document = Encoding.UTF8.GetBytes(document),
    };
}
