using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace Ha.Api.Tests;

/// <summary>A deprecated route and its successor behave the same.</summary>
[Collection(ReadOnlyApi.Name)]
public sealed class RouteAliasTests(SharedApi shared)
{
    private const string Users = "/api/v1/users";
    private const string People = "/api/v1/people";
    private const string Health = "/api/v1/health";
    private const string Verdict = "/api/v1/verdict";

    [Fact]
    public async Task OpenApi_MarksOnlyTheOldRoutesAsDeprecated_AndGivesBothTheSameContract()
    {
        var paths = JsonNode.Parse(await shared.Api.OpenApiAsync())!["paths"]!.AsObject();
        var deprecated = paths.SelectMany(static path => path.Value!.AsObject()
                .Select(method => (Path: path.Key, Method: method.Key, Operation: method.Value!)))
            .Where(static route => (bool?)route.Operation["deprecated"] == true).ToList();

        Assert.Equal(["addPerson", "changePerson", "getVerdict", "listPeople", "removePerson", "renewToken"],
            deprecated.Select(static route => (string?)route.Operation["operationId"]).Order());
        Assert.All(deprecated, route => Assert.Equal(
            Contract(paths[WithNewNames(route.Path)]![route.Method]!), Contract(route.Operation)));
    }

    [Fact]
    public async Task ClusterHealth_IsTheSameUnderBothNames_AndNeedsAToken()
    {
        var api = shared.Api;

        foreach (var path in new[] { Health, Verdict })
        {
            await Until.TrueAsync(async () =>
                (await api.GetAsync(path, HaJson.Default.ClusterVerdict)).Level == VerdictLevel.Well, path);
            await ApiApplication.ProblemAsync(
                await api.Anonymous.GetAsync(path), HttpStatusCode.Unauthorized, "unauthorized");
            await ApiApplication.ProblemAsync(
                await api.Client.GetAsync(path + "?node=s1"), HttpStatusCode.BadRequest, "malformed-request");
        }
    }

    [Fact]
    public async Task Users_HaveTheSamePermissionsAndAuditEntriesUnderBothNames()
    {
        await using var api = await ApiApplication.StartAsync();
        // Without the permission 'configure', the responses pass through the mask.
        using var admin = api.NewClient(
            (await TokenUserTests.AddAsync(api.Client, """{"name":"admin","rights":["administer"]}""")).Token);

        await ManageAUserAsync(api, admin, Users, People);
        await ManageAUserAsync(api, admin, People, Users);

        // A request is logged after its response has been sent.
        List<AuditEntry> log = [];
        await Until.TrueAsync(
            async () => (log = [.. (await api.GetAsync("/api/v1/audit", HaJson.Default.PageAuditEntry)).Items
                .Where(static entry => entry.Actor != "operator")]).Count == 10, "all changes are in the audit log");
        Assert.Equal([200, 200, 201, 204, 403], Logged(Users).Select(static entry => entry.Status).Order());
        Assert.Equal(Logged(Users).Order(), Logged(People).Order());

        IEnumerable<(string Actor, string What, int Status)> Logged(string path) => log
            .Where(entry => entry.Request.Contains(path, StringComparison.Ordinal))
            .Select(static entry => (entry.Actor, entry.What, entry.Status));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task RateLimit_IsSharedByBothNames()
    {
        await using var api = await ApiApplication.StartAsync(["--Api:RequestBurst=20", "--Api:RequestsPerSecond=1"]);

        // With an allowance of its own, the other name would accept at least 20 requests before it rejects one.
        foreach (var (used, other) in new[] { (Users, People), (Health, Verdict) })
        {
            var requests = 0;
            await Until.TrueAsync(async () =>
            {
                if (!await IsLimitedAsync(used)) return false;
                requests++;
                return await IsLimitedAsync(other);
            }, $"{other} is limited");
            Assert.InRange(requests, 1, 19);
        }

        async Task<bool> IsLimitedAsync(string path)
        {
            using var response = await api.Client.GetAsync(path);
            return response.StatusCode == HttpStatusCode.TooManyRequests;
        }
    }

    private static async Task ManageAUserAsync(ApiApplication api, HttpClient admin, string path, string otherPath)
    {
        using var created = await admin.PostAsync(path, CommandTests.Json("""{"name":"anna"}"""));
        var user = (await created.Content.ReadFromJsonAsync(HaJson.Default.Person))!;
        var location = $"{path}/{user.Id}";
        Assert.Equal(location, created.Headers.Location?.OriginalString);

        using var changed = await admin.PutAsync(location, CommandTests.Json("""{"name":"berta"}"""));
        Assert.Contains((await api.GetAsync(otherPath, HaJson.Default.PagePerson)).Items,
            listed => listed.Id == user.Id && listed.Name == "berta");

        using var reader = api.NewClient(user.Token);
        await ApiApplication.ProblemAsync(await reader.GetAsync(path), HttpStatusCode.Forbidden, "forbidden");
        await ApiApplication.ProblemAsync(await reader.DeleteAsync(location), HttpStatusCode.Forbidden, "forbidden");
        await ApiApplication.ProblemAsync(
            await api.Anonymous.GetAsync(path), HttpStatusCode.Unauthorized, "unauthorized");

        using var renewed = await admin.PostAsync($"{location}/token", null);
        await ApiApplication.ProblemAsync(await reader.GetAsync(Health), HttpStatusCode.Unauthorized, "unauthorized");
        using var deleted = await admin.DeleteAsync(location);
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
    }

    private static string Contract(JsonNode operation)
    {
        var contract = operation.DeepClone().AsObject();
        foreach (var name in new[] { "operationId", "description", "deprecated" }) contract.Remove(name);
        // The generator repeats a schema's example only at the first reference to it.
        contract["requestBody"]?["content"]?["application/json"]?["schema"]?.AsObject().Remove("examples");
        return WithNewNames(contract.ToJsonString());
    }

    private static string WithNewNames(string text) =>
        text.Replace(People, Users, StringComparison.Ordinal).Replace(Verdict, Health, StringComparison.Ordinal);
}
