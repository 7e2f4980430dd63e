using System.Net;
using System.Text;

namespace Ha.Api.Tests;

/// <summary>Node s2, whose version 6.0 conflicts with the version 6.0 of s1.</summary>
public sealed class ConfigurationConflictTests : IAsyncLifetime
{
    private const string Path = "/api/v1/configuration";

    private ApiApplication api = null!;

    public async ValueTask InitializeAsync()
    {
        api = await ApiApplication.StartAsync();
        Store("secret-of-s2");
        await ShowConflictAsync("s2");
    }

    public async ValueTask DisposeAsync() => await api.DisposeAsync();

    [Fact]
    public async Task ETag_DependsOnTheNode_AndNotOnMaskedValues()
    {
        Assert.Equal("\"6.0@s2\"", await TagAsync(Path));
        Assert.Equal("\"6.0@s2\"", await TagAsync($"{Path}/history/6.0"));

        Store("another-secret");
        Assert.Equal("\"6.0@s2\"", await TagAsync(Path));

        await ShowConflictAsync("s1");
        Assert.Equal("\"6.0@s1\"", await TagAsync(Path));
    }

    [Fact]
    public async Task OpenConflicts_AreListed_AndAChoiceReachesTheAgentWithoutADocument()
    {
        Assert.Contains("services/shop", await api.Client.GetStringAsync($"{Path}/conflicts"));

        using var response = await api.Client.PostAsync(
            $"{Path}/conflicts/resolve", CommandTests.Json("""{"node":"s2","name":"services/shop"}"""));

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        var command = Assert.Single(api.Agent.Commands);
        Assert.Equal(new("s2", "services/shop"), command.Resolves);
        Assert.Null(command.Document);
    }

    [Theory]
    [InlineData("6.0@s2")]
    [InlineData("6.0")]
    public async Task UnchangedVersionSentBackToItsNode_IsSubmittedWithItsSecrets(string tag)
    {
        using var response = await SendBackAsync(tag);

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        var command = Assert.Single(api.Agent.Commands);
        Assert.Equal("6.0", command.ExpectedVersion);
        var sent = Encoding.UTF8.GetString(command.Document!.Value.Span);
        Assert.Contains("secret-of-s2", sent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ETagOfAnotherNodeOrMalformed_IsRejected()
    {
        await ApiApplication.ProblemAsync(
            await SendBackAsync("6.0@s1"), HttpStatusCode.PreconditionFailed, "version-conflict");
        foreach (var tag in (string[])["6.0@", "@s2", "6.0@s2@s1"])
            await ApiApplication.ProblemAsync(await SendBackAsync(tag), HttpStatusCode.BadRequest, "malformed-request");
        Assert.Empty(api.Agent.Commands);
    }

    private void Store(string password) => api.Agent.Versions =
    [
        new ConfigurationView
        {
            Version = "6.0", Hash = password, Actor = "anna", At = Sample.Noon, Reason = "",
            Document = Encoding.UTF8.GetBytes(
                $$$"""{"resources":[{"id":"db","type":"ocf:a:b","parameters":{"password":"{{{password}}}"}}]}"""),
        },
    ];

    private async Task ShowConflictAsync(string node)
    {
        var version = (await api.GetAsync("/api/v1/cluster", HaJson.Default.ClusterSnapshot)).Version + 1;
        api.Agent.Show(Sample.Cluster(version, node: node) with { HasConfigurationConflict = true });
        await Until.TrueAsync(
            async () => (await api.GetAsync("/api/v1/cluster", HaJson.Default.ClusterSnapshot)).Version == version,
            "the API has the conflict");
    }

    private async Task<string?> TagAsync(string path)
    {
        using var response = await api.Client.GetAsync(path);
        return response.Headers.ETag?.Tag;
    }

    private async Task<HttpResponseMessage> SendBackAsync(string tag)
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, Path)
        {
            Content = CommandTests.Json(await api.Client.GetStringAsync(Path)),
        };
        request.Headers.TryAddWithoutValidation("If-Match", $"\"{tag}\"");
        return await api.Client.SendAsync(request);
    }
}
