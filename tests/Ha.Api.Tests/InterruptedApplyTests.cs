using Ha.Api.Appliance;
using Ha.Api.Tests.LoadBalancer;
using Ha.Api.Tests.SignIn;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>The node fails while the agent applies its sections of a document.</summary>
public sealed class InterruptedApplyTests
{
    private const string Route = "/api/v1/appliance", Password = "kanarienvogel-0123456789";

    private const string Document = $$"""
        {
          "users": [{ "name": "anna", "role": "viewer", "password": "{{Password}}" }],
          "receivers": [{ "name": "hook", "url": "https://hook.test/new" }]
        }
        """;

    [Theory]
    [InlineData(null, true)]
    [InlineData(ChangeRejectionKind.Conflict, false)]
    public async Task ObjectsOfTheApi_FollowTheAgentsOutcome(ChangeRejectionKind? outcome, bool areStored)
    {
        await using var api = await SignInSteps.StartNodeAsync("s1");
        await InterruptAsync(api);

        await ConcludeAsync(api, ChangeRejectionKind.Unavailable);
        Assert.Equal(2, await DifferencesAsync(api));
        await ConcludeAsync(api, outcome);

        Assert.Equal(areStored ? 0 : 2, await DifferencesAsync(api));
        Assert.Empty(Directory.GetFiles(api.StateFile("applies")));
    }

    [Fact]
    public async Task ObjectThatHasChangedMeanwhile_IsNotOverwritten()
    {
        await using var api = await SignInSteps.StartNodeAsync("s1");
        await PutHookAsync("https://hook.test/old");
        await InterruptAsync(api);
        await PutHookAsync("https://hook.test/later");

        await ConcludeAsync(api, null);

        Assert.Equal(2, await DifferencesAsync(api));
        Assert.Contains(await api.AuditAsync(), static entry => entry.Status >= 400);
        Assert.Empty(Directory.GetFiles(api.StateFile("applies")));

        async Task PutHookAsync(string url) => Assert.InRange(await api.SendAsync(
            api.Token, "PUT", "/api/v1/webhooks/hook", new WebhookSettings { Url = url }).StatusAsync(), 200, 201);
    }

    // Restarts ha-api with the records that it had on disk when the agent got the document.
    private static async Task InterruptAsync(ApiApplication api)
    {
        Dictionary<string, string> records = [];
        api.Agent.OnLoadBalancer = request =>
        {
            records = Directory.GetFiles(api.StateFile("applies")).ToDictionary(static path => path, File.ReadAllText);
            return Reject(request, ChangeRejectionKind.Conflict);
        };
        Assert.Equal(409, await api.Client.PutAsync(Route, new StringContent(Document)).StatusAsync());
        Assert.Empty(Directory.GetFiles(api.StateFile("applies")));
        var (path, record) = Assert.Single(records);
        Assert.DoesNotContain(Password, record, StringComparison.Ordinal);
        api.Agent.OnLoadBalancer = static request => Reject(request, ChangeRejectionKind.Unavailable);
        await api.RestartProgramAsync(() => File.WriteAllText(path, record));
        await api.StateIsKnownAsync();
    }

    private static Task ConcludeAsync(ApiApplication api, ChangeRejectionKind? outcome)
    {
        api.Agent.OnLoadBalancer = request => outcome is { } kind && request.Appliance is { Document: null }
            ? Reject(request, kind) : SampleLoadBalancer.RespondAsync(request);
        return api.Parts.GetRequiredService<InterruptedApplies>().ConcludeAsync();
    }

    private static async Task<int> DifferencesAsync(ApiApplication api) => (await api.Client
        .PutAsync($"{Route}?preview=true", new StringContent(Document)).ReadAsync<ApplyResult>()).Changes.Length;

    private static Task<ControlReply> Reject(ControlRequest request, ChangeRejectionKind kind) =>
        Task.FromResult(new ControlReply { Id = request.Id, Rejection = new() { Kind = kind, Detail = "" } });
}
