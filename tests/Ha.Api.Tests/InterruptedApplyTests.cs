using Ha.Api.Appliance;
using Ha.Api.Tests.LoadBalancer;
using Ha.Api.Tests.SignIn;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>The node s1 is lost while its agent applies its sections of a document.</summary>
public sealed class InterruptedApplyTests
{
    private const string Route = "/api/v1/appliance", Password = "kanarienvogel-0123456789";

    private const string Document = $$"""
        {
          "users": [{ "name": "anna", "role": "viewer", "password": "{{Password}}" }],
          "receivers": [{ "name": "hook", "url": "https://hook.test/new" }]
        }
        """;

    private const string Id = "c1";

    // What the agents store until they are told the end.
    private BegunApply? open;

    [Theory]
    [InlineData(null, true)]
    [InlineData(ChangeRejectionKind.Conflict, false)]
    public async Task ObjectsOfTheApi_FollowTheAgentsOutcome(ChangeRejectionKind? outcome, bool areStored)
    {
        await using var api = await SignInSteps.StartNodeAsync("s1");
        await using var survivor = await SignInSteps.StartNodeAsync("s2");
        await InterruptAsync(api);

        await ConcludeAsync(survivor, ChangeRejectionKind.Unavailable);
        Assert.Equal(2, await DifferencesAsync(survivor));
        await ConcludeAsync(survivor, outcome);

        Assert.Equal(areStored ? 0 : 2, await DifferencesAsync(survivor));
        Assert.Null(open);
        Assert.Equal(areStored ? "applied" : "undone", await OutcomeAsync(survivor));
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
        Assert.Null(open);
        Assert.Equal("partial", await OutcomeAsync(api));

        async Task PutHookAsync(string url) => Assert.InRange(await api.SendAsync(
            api.Token, "PUT", "/api/v1/webhooks/hook", new WebhookSettings { Url = url }).StatusAsync(), 200, 201);
    }

    [Fact]
    public async Task NodeThatIsLostAtTheEnd_HasSentItsObjects()
    {
        await using var api = await SignInSteps.StartNodeAsync("s1");
        await using var survivor = await SignInSteps.StartNodeAsync("s2");
        survivor.Agent.OnLoadBalancer = SampleLoadBalancer.RespondAsync;
        await Until.TrueAsync(() => survivor.Agent.Subscribers > 0, "s2 listens");
        // One way, so that no round of the replication can complete.
        api.Agent.Peers.Add(survivor.Agent);
        api.Agent.OnLoadBalancer = async request =>
        {
            if (request.Appliance!.End == Id) api.Agent.Partition();
            return await SampleLoadBalancer.RespondAsync(request) with { Begun = new(Id, "anna") };
        };

        Assert.Equal(200, await api.Client.PutAsync(Route, new StringContent(Document)).StatusAsync());

        Assert.Empty(api.Agent.Peers);
        await Until.TrueAsync(async () => await DifferencesAsync(survivor) == 0, "s2 has the objects");
    }

    private static async Task<string?> OutcomeAsync(ApiApplication api) => Assert.Single(
        (await api.AuditAsync()).SelectMany(static entry => entry.Changes ?? []),
        static one => one.Name == "outcome").New;

    // Keeps what the agent got with the document.
    private async Task InterruptAsync(ApiApplication api)
    {
        api.Agent.OnLoadBalancer = request =>
        {
            open = new(Id, request.Actor!, Rest: request.Appliance!.Rest);
            return Reject(request, ChangeRejectionKind.Conflict);
        };
        Assert.Equal(409, await api.Client.PutAsync(Route, new StringContent(Document)).StatusAsync());
        Assert.NotNull(open?.Rest);
        Assert.DoesNotContain(Password, open.Rest, StringComparison.Ordinal);
        await api.RestartProgramAsync();
        await api.StateIsKnownAsync();
    }

    private Task ConcludeAsync(ApiApplication api, ChangeRejectionKind? outcome)
    {
        api.Agent.OnLoadBalancer = request =>
        {
            if (request.Appliance!.End == Id) open = null;
            return SampleLoadBalancer.RespondAsync(request);
        };
        api.Agent.OnResume = reply => outcome switch
        {
            null => reply with { Begun = open },
            ChangeRejectionKind.Unavailable => reply,
            { } kind => reply with
            {
                Begun = Interlocked.Exchange(ref open, null), Rejection = new() { Kind = kind, Detail = "" },
            },
        };
        return api.Parts.GetRequiredService<InterruptedApplies>().ConcludeAsync();
    }

    private static async Task<int> DifferencesAsync(ApiApplication api) => (await api.Client
        .PutAsync($"{Route}?preview=true", new StringContent(Document)).ReadAsync<ApplyResult>()).Changes.Length;

    private static Task<ControlReply> Reject(ControlRequest request, ChangeRejectionKind kind) =>
        Task.FromResult(new ControlReply { Id = request.Id, Rejection = new() { Kind = kind, Detail = "" } });
}
