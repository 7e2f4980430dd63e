using System.Net;
using Ha.Api.Access.Security;

namespace Ha.Api.Tests;

/// <summary>Invalid rollback requests on a node that stores the versions 1.0 and 3.0.</summary>
public sealed class RollbackRequestTests : IAsyncLifetime
{
    private ApiApplication api = null!;

    public async ValueTask InitializeAsync()
    {
        api = await ApiApplication.StartAsync();
        api.Agent.Versions = [Version("3.0"), Version("1.0")];
    }

    public async ValueTask DisposeAsync() => await api.DisposeAsync();

    [Fact]
    public async Task VersionThatCannotExist_IsNotFound_AndStartsNoOperation()
    {
        foreach (var version in (string[])["99.9", "4.0", "1.7", "0.0"])
            await ApiApplication.ProblemAsync(await RollBackAsync(version), HttpStatusCode.NotFound, "unknown-version");

        Assert.Empty(api.Agent.Commands);
    }

    [Fact]
    public async Task VersionThatThisNodeMissed_IsLeftToTheCoordinator()
    {
        using var response = await RollBackAsync("2.0");

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.Equal("2.0", Assert.Single(api.Agent.Commands).ToVersion);
    }

    [Fact]
    public async Task BodyJustOverTheLimit_IsRejectedWithThatLimit()
    {
        var response = await RollBackAsync(new string('1', (int)RequestLimits.MaxBodyBytes));

        var problem = await ApiApplication.ProblemAsync(response, HttpStatusCode.RequestEntityTooLarge, "too-large");
        Assert.Contains($"{RequestLimits.MaxBodyBytes / 1024} KiB", problem.Detail, StringComparison.Ordinal);
    }

    private Task<HttpResponseMessage> RollBackAsync(string version) =>
        api.Client.PostAsync("/api/v1/configuration/rollback", CommandTests.Json($$"""{"version":"{{version}}"}"""));

    private static ConfigurationView Version(string version) =>
        new() { Version = version, Hash = "00", Actor = "anna", At = Sample.Noon, Reason = "" };
}
