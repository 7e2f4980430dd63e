using System.Net;
using System.Net.Http.Json;
using Ha.Api.Access.Users;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>Tokens with names and rights, and the record of what was done with them.</summary>
public sealed class TokenUserTests
{
    private const string Path = "/api/v1/users";

    [Fact]
    public async Task MissingPermission_IsNamedInTheRejection_AndBothRequestsAreAudited()
    {
        await using var api = await ApiApplication.StartAsync();
        using var reader = api.NewClient((await AddAsync(api.Client, """{"name":"grafana"}""")).Token);
        using var operates = api.NewClient(
            (await AddAsync(api.Client, """{"name":"anna","rights":["operate"]}""")).Token);
        operates.DefaultRequestHeaders.Add("X-Asked-For", "10.0.0.9");

        Assert.Equal(HttpStatusCode.OK, (await reader.GetAsync("/api/v1/cluster")).StatusCode);
        var refusal = await ApiApplication.ProblemAsync(
            await StandbyAsync(reader), HttpStatusCode.Forbidden, "forbidden");
        using var accepted = await StandbyAsync(operates);
        await ApiApplication.ProblemAsync(await operates.DeleteAsync("/api/v1/webhooks/x"), HttpStatusCode.Forbidden,
            "forbidden");
        await ApiApplication.ProblemAsync(await operates.GetAsync(Path), HttpStatusCode.Forbidden, "forbidden");

        Assert.Contains("'operate'", refusal.Detail, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Accepted, accepted.StatusCode);
        Assert.Equal("anna", Assert.Single(api.Agent.Commands).Actor);
        var caller = await operates.GetFromJsonAsync("/api/v1/session", HaJson.Default.Caller);
        Assert.Equal(("anna", 2), (caller!.Name, caller.Rights.Length));
        var record = (await api.GetAsync("/api/v1/audit", HaJson.Default.PageAuditEntry)).Items;
        Assert.Equal(
            [("anna", 403), ("anna", 202), ("grafana", 403), ("operator", 201), ("operator", 201)],
            record.Select(one => (one.Actor, one.Status)));
        Assert.Equal((CommandText.Title(api.Agent.Commands[0]), "kernel update", "10.0.0.9", "127.0.0.1"),
            (record[1].What, record[1].Reason, record[1].For, record[1].From));
        var table = await api.Client.GetStringAsync("/api/v1/audit/export");
        Assert.Equal(6, table.Split("\r\n", StringSplitOptions.RemoveEmptyEntries).Length);
    }

    [Fact]
    public async Task TokenOfSomebody_IsGoodOnEveryNodeUntilItIsReplaced()
    {
        await using var one = await ApiApplication.StartAsync();
        await using var two = await ApiApplication.StartAsync(
            before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        one.Agent.Peers.Add(two.Agent);
        two.Agent.Peers.Add(one.Agent);

        var anna = await AddAsync(one.Client, """{"name":"anna"}""");
        using var there = two.NewClient(anna.Token);
        await Until.TrueAsync(async () => (await there.GetAsync("/api/v1/cluster")).IsSuccessStatusCode,
            "s2 knows her");
        using var renewed = await two.Client.PostAsync($"{Path}/{anna.Id}/token", null);
        var next = await renewed.Content.ReadFromJsonAsync(HaJson.Default.Person);

        Assert.Equal(HttpStatusCode.Unauthorized, (await there.GetAsync("/api/v1/cluster")).StatusCode);
        using var here = one.NewClient(next!.Token);
        await Until.TrueAsync(async () => (await here.GetAsync("/api/v1/cluster")).IsSuccessStatusCode,
            "s1 knows the new one");
        Assert.Equal(HttpStatusCode.NoContent, (await one.Client.DeleteAsync($"{Path}/{anna.Id}")).StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, (await here.GetAsync("/api/v1/cluster")).StatusCode);
    }

    [Fact]
    public async Task TokenRevokedDuringAPartition_StaysRevokedAfterALaterEditOnTheOtherSide()
    {
        await using var one = await ApiApplication.StartAsync();
        await using var two = await ApiApplication.StartAsync(
            before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        Heal(one, two, view: 2);
        var user = await AddAsync(one.Client, """{"name":"user1","rights":["operate","configure"]}""");
        using var here = one.NewClient(user.Token);
        using var there = two.NewClient(user.Token);
        await Until.TrueAsync(() => two.Parts.GetRequiredService<UserStore>().Users.Any(), "s2 has the user");

        one.Agent.Partition();
        two.Agent.Partition();
        using var deleted = await two.Client.DeleteAsync($"{Path}/{user.Id}");
        using var lowered = await one.Client.PutAsync(
            $"{Path}/{user.Id}", CommandTests.Json("""{"name":"user1","rights":["configure"]}"""));
        Assert.Equal((HttpStatusCode.NoContent, HttpStatusCode.OK), (deleted.StatusCode, lowered.StatusCode));
        Heal(one, two, view: 3);

        await Until.TrueAsync(() => !one.Parts.GetRequiredService<UserStore>().Users.Any(), "s1 removes the user");
        Assert.Equal(HttpStatusCode.Unauthorized, (await here.GetAsync("/api/v1/session")).StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, (await there.GetAsync("/api/v1/session")).StatusCode);
    }

    [Fact]
    public async Task SignOut_SurvivesARestart_AndReachesANodeThatWasPartitioned()
    {
        const string Query = "/api/v1/sign-outs?session=ended1&session=open1";
        await using var one = await ApiApplication.StartAsync();
        await using var two = await ApiApplication.StartAsync(
            before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        using var reader = one.NewClient((await AddAsync(one.Client, """{"name":"viewer"}""")).Token);

        Assert.Equal(HttpStatusCode.NoContent, (await reader.PutAsync("/api/v1/sign-outs/ended1", null)).StatusCode);
        await ApiApplication.ProblemAsync(
            await reader.PutAsync("/api/v1/sign-outs/a.b", null), HttpStatusCode.BadRequest, "malformed-request");
        await one.RestartProgramAsync();
        await one.StateIsKnownAsync();
        Heal(one, two, view: 2);

        await Until.TrueAsync(
            async () => (await two.GetAsync(Query, ApiJson.Shared.PageSignOut)).Items is [{ Session: "ended1" }],
            "s2 has the sign-out");
    }

    [Fact]
    public async Task NobodyGivesWhatTheyDoNotHave()
    {
        await using var api = await ApiApplication.StartAsync();

        using var refused = await api.Client.PostAsync(
            Path, CommandTests.Json("""{"name":"anna","rights":["operate","fence"]}"""));
        var problem = await ApiApplication.ProblemAsync(refused, HttpStatusCode.Forbidden, "forbidden");
        Assert.Contains("fence", problem.Detail, StringComparison.Ordinal);

        await AddAsync(api.Client, """{"name":"anna"}""");
        using var again = await api.Client.PostAsync(Path, CommandTests.Json("""{"name":"Anna"}"""));
        await ApiApplication.ProblemAsync(again, HttpStatusCode.Conflict, "conflict");
    }

    [Fact]
    public async Task TokensAreKeptOverARestart_AsHashesOnly()
    {
        await using var api = await ApiApplication.StartAsync();
        var anna = await AddAsync(api.Client, """{"name":"anna"}""");

        await api.RestartProgramAsync();

        using var client = api.NewClient(anna.Token);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/api/v1/session")).StatusCode);
        Assert.DoesNotContain(
            anna.Token!, await File.ReadAllTextAsync(api.StateFile("users.json")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task WhateverChangesSomething_NeedsARight()
    {
        await using var api = await ApiApplication.StartAsync();

        var open = api.Parts.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(one => one.RoutePattern.RawText!.StartsWith("/api/", StringComparison.Ordinal)
                && one.Metadata.OfType<IHttpMethodMetadata>().Any(method => !method.HttpMethods.Contains("GET"))
                && !one.Metadata.OfType<AuthorizeAttribute>().Any(rule => rule.Policy is not null))
            .Select(one => one.RoutePattern.RawText);

        Assert.Equal(["/api/v1/configuration/check", "/api/v1/simulations"], open.Order());
    }

    private static void Heal(ApiApplication one, ApiApplication two, int view)
    {
        one.Agent.Peers.Add(two.Agent);
        two.Agent.Peers.Add(one.Agent);
        two.Agent.Show(Sample.Cluster(view, node: "s2") with { View = new($"{view}.s1", "s1", ["s1", "s2"]) });
    }

    internal static async Task<Person> AddAsync(HttpClient client, string settings)
    {
        using var response = await client.PostAsync(Path, CommandTests.Json(settings));
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        return (await response.Content.ReadFromJsonAsync(HaJson.Default.Person))!;
    }

    private static Task<HttpResponseMessage> StandbyAsync(HttpClient client) => client.PutAsync(
        "/api/v1/nodes/s1/mode", CommandTests.Json("""{"mode":"standby","reason":"kernel update"}"""));
}
