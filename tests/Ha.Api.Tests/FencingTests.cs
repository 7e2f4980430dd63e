using System.Net;
using System.Text;

namespace Ha.Api.Tests;

/// <summary>Switching nodes off over REST needs a token of its own.</summary>
public sealed class FencingTests
{
    [Fact]
    public async Task NodeIsFenced_OnlyWithTheTokenOfThatScope()
    {
        await using var api = await ApiApplication.StartAsync();
        using var refused = await PostAsync(api.Client, "fence", """{"action":"off","reason":"smoke"}""");
        var problem = await ApiApplication.ProblemAsync(refused, HttpStatusCode.Forbidden, "forbidden");
        Assert.Contains("--fencing", problem.Detail, StringComparison.Ordinal);
        Assert.Empty(api.Agent.Commands);

        using var client = api.NewClient(await NewTokenAsync(api));
        using var accepted = await PostAsync(client, "fence", """{"action":"off","reason":"smoke"}""");
        Assert.Equal(HttpStatusCode.Accepted, accepted.StatusCode);
        var command = Assert.Single(api.Agent.Commands);
        Assert.Equal((CommandKind.Fence, "s1", FenceAction.Off, "smoke", "operator (fencing)"),
            (command.Kind, command.Node, command.Fence, command.Reason, command.Actor));

        using var confirmed = await PostAsync(client, "confirm-off", """{"generation":7,"reason":"the plug is out"}""");
        Assert.Equal(HttpStatusCode.Accepted, confirmed.StatusCode);
        Assert.Equal((CommandKind.ConfirmOff, 7u), (api.Agent.Commands[^1].Kind, api.Agent.Commands[^1].Generation));

        using var alone = await PostAsync(client, "start-alone", """{"reason":"s2 has burnt"}""");
        Assert.Equal(HttpStatusCode.Accepted, alone.StatusCode);
        Assert.Equal((CommandKind.StartAlone, "s1"), (api.Agent.Commands[^1].Kind, api.Agent.Commands[^1].Node));
    }

    [Fact]
    public async Task NoReason_IsRefused()
    {
        await using var api = await ApiApplication.BorrowAsync();
        using var client = api.NewClient(await NewTokenAsync(api));

        using var response = await PostAsync(client, "fence", """{"action":"reboot","reason":" "}""");

        var problem = await ApiApplication.ProblemAsync(response, HttpStatusCode.BadRequest, "malformed-request");
        Assert.Equal("/reason", problem.Errors.Single().Pointer);
    }

    private static async Task<string> NewTokenAsync(ApiApplication api)
    {
        using var output = new StringWriter();
        Assert.Equal(0, await Startup.RunAsync(CommandLine.Parse(
            ["token", "--new", "--scope", "fencing", "--state-dir", api.StateDirectory,
                "--runtime-dir", api.StateFile("no-agent")]), output, output));
        return output.ToString().Trim();
    }

    private static Task<HttpResponseMessage> PostAsync(HttpClient client, string what, string body) =>
        client.PostAsync($"/api/v1/nodes/s1/{what}", new StringContent(body, Encoding.UTF8, "application/json"));
}
