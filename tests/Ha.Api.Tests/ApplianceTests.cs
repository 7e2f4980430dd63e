using System.Net;
using System.Text.Json.Nodes;
using Ha.Api.Tests.LoadBalancer;
using Ha.Api.Tests.SignIn;

namespace Ha.Api.Tests;

/// <summary>The sections of the appliance document that ha-api owns, and objects that are put by name.</summary>
public sealed class ApplianceTests
{
    private const string Route = "/api/v1/appliance", Secret = "kanarienvogel-0123456789";

    private const string Document = $$"""
        {
          "users": [{ "name": "anna", "role": "operator", "password": "{{Secret}}" }], // a comment
          "signIn": { "singleSignOn": { "issuer": "https://id.test", "clientId": "ha", "clientSecret": "{{Secret}}",
            "groups": [{ "group": "ops", "role": "viewer" }] } },
          "receivers": [
            { "name": "hook", "url": "https://hook.test/{{Secret}}", "secret": "{{Secret}}", "content": "incidents" },
            { "name": "mail", "url": "mailto:ops@example.test", "format": "mail" },
            { "name": "phone", "url": "https://ntfy.test/{{Secret}}", "format": "ntfy", "enabled": false },
          ],
          "alerts": {
            "mailServer": { "host": "Mail.test", "port": 465, "user": "{{Secret}}", "password": "{{Secret}}" },
            "dashboardUrl": "https://lb.test/",
          },
        }
        """;

    [Fact]
    public async Task DocumentAndItsExport_ChangeNothingTheSecondTime_AndNoSecretIsShown()
    {
        await using var api = await StartAsync("s1");
        var preview = await ApplyAsync(api, Document, "?preview=true");
        var applied = await ApplyAsync(api, Document);
        var session = await api.SignInAsync("anna", Secret);
        var (audit, export) = (await api.AuditAsync(), await api.Client.GetStringAsync(Route));

        Assert.False((await ApplyAsync(api, Document)).Changed);
        Assert.False((await ApplyAsync(api, export, "?prune=true")).Changed);

        Assert.Equal((7, 7), (preview.Changes.Length, applied.Changes.Length));
        Assert.Equal(7, audit.Count(static entry => entry.Request == $"PUT {Route}"));
        Assert.Equal(audit.Length, (await api.AuditAsync()).Length);
        Assert.NotEmpty(await api.RightsAsync(session.Token));
        Assert.DoesNotContain(Secret, export + await api.Client.GetStringAsync("/api/v1/audit"));
    }

    [Fact]
    public async Task OmittedObjects_AreDeletedOnlyByPruning_AndOnlyInTheGivenSections()
    {
        const string Empty = """{ "receivers": [], "signIn": {} }""";
        await using var api = await StartAsync("s1");
        await ApplyAsync(api, Document);

        var kept = await ApplyAsync(api, Empty);
        var pruned = await ApplyAsync(api, Empty, "?prune=true");
        var restored = await ApplyAsync(api, Document);

        Assert.Equal((false, 4), (kept.Changed, kept.Kept.Length));
        Assert.Equal(kept.Kept, pruned.Changes.Select(static change => change.Name));
        Assert.Equal(kept.Kept, restored.Changes.Select(static change => change.Name));
    }

    [Theory]
    [InlineData("\"operator\"", "\"boss\"", 422, 2)]
    [InlineData("\"operator\"", "\"administrator\", \"fencing\": true", 403, 2)]
    [InlineData("mailto:ops@", "mailto:", 422, 7)]
    [InlineData("\"phone\"", "\"hook\"", 422, 8)]
    [InlineData("ntfy.test/" + Secret, "ntfy.test/***", 422, 8)]
    [InlineData("\"https://lb.test/\"", """{ "$file": "/etc/hostname" }""", 422, 12)]
    public async Task OneError_NamesItsLine_AndNothingIsChanged(string good, string bad, int status, int line)
    {
        await using var api = await StartAsync("s1");
        var (before, changes) = (await api.Client.GetStringAsync(Route), 0);
        api.Agent.OnLoadBalancer = request =>
        {
            if (request.Appliance?.Options is { DryRun: false }) changes++;
            return SampleLoadBalancer.RespondAsync(request);
        };

        using var response = await api.Client.PutAsync(Route, new StringContent(Document.Replace(good, bad)));

        var problem = await ApiApplication.ProblemAsync(
            response, (HttpStatusCode)status, status == 403 ? "forbidden" : "invalid-change");
        Assert.Equal(line, Assert.Single(problem.Errors).Line);
        Assert.Equal((before, 0), (await api.Client.GetStringAsync(Route), changes));
    }

    [Theory]
    [InlineData("""{ "users": [] }""")]
    [InlineData("""{ "users": [{ "name": "anna", "role": "operator" }] }""")]
    [InlineData("""{ "users": [{ "name": "anna", "role": "administrator", "disabled": true }] }""")]
    public async Task LastAdministrator_GoesOnlyWithADocumentThatHasAnother(string document)
    {
        await using var api = await StartAsync("s1");
        await api.AddUserAsync("anna", UserRole.Administrator);
        var before = await api.Client.GetStringAsync(Route);
        var withGroup = JsonNode.Parse(document)!;
        withGroup["signIn"] = JsonNode.Parse("""
            { "singleSignOn": { "issuer": "https://id.test", "clientId": "ha",
              "groups": [{ "group": "ops", "role": "administrator" }] } }
            """);

        Assert.Equal(422, await PruneAsync(document));
        Assert.Equal(before, await api.Client.GetStringAsync(Route));
        Assert.Equal(200, await PruneAsync(withGroup.ToJsonString()));
        Assert.Equal(422, await PruneAsync("""{ "signIn": {} }"""));

        Task<int> PruneAsync(string text) =>
            api.Client.PutAsync($"{Route}?prune=true", new StringContent(text)).StatusAsync();
    }

    [Fact]
    public async Task UserWhoGainsRights_NeedsConfirmation()
    {
        const string Operator = """{ "users": [{ "name": "anna", "role": "operator" }] }""";
        await using var api = await StartAsync("s1");
        await api.AddUserAsync("anna", UserRole.Viewer);
        var before = await api.Client.GetStringAsync(Route);

        Assert.Equal(409, await api.Client.PutAsync(Route, new StringContent(Operator)).StatusAsync());
        Assert.Equal(before, await api.Client.GetStringAsync(Route));
        Assert.True((await ApplyAsync(api, Operator, "?confirm=true")).Changed);
        Assert.True((await ApplyAsync(api, Operator.Replace("operator", "viewer"))).Changed);
    }

    [Fact]
    public async Task TokenThatCannotAdminister_NeitherSeesNorChangesUsers()
    {
        await using var api = await StartAsync("s1");
        var token = (await api.SendAsync(api.Token, "POST", "/api/v1/users",
            new PersonSettings { Name = "ci", Rights = [Right.Configure] }).ReadAsync<Person>()).Token;

        var export = await api.SendAsync(token, "GET", Route).ReadAsync<JsonObject>();

        Assert.False(export.ContainsKey("users") || export.ContainsKey("signIn"));
        Assert.Equal(200, await api.SendAsync(token, "PUT", Route, export).StatusAsync());
        export["users"] = new JsonArray();
        Assert.Equal(403, await api.SendAsync(token, "PUT", Route, export).StatusAsync());
    }

    [Fact]
    public async Task SameFormOnTwoNodesAtOnce_CreatesEachObjectOnce()
    {
        await using var s1 = await StartAsync("s1");
        await using var s2 = await StartAsync("s2");
        foreach (var api in new[] { s1, s2 })
        {
            using var form = new MultipartFormDataContent
            {
                { new StringContent(Document.Replace($"\"{Secret}\"", """{"$file":"a/b"}""")), "document" },
                { new StringContent($"{Secret}\r\n"), "a/b" },
            };
            Assert.True((await api.Client.PutAsync(Route, form).ReadAsync<ApplyResult>()).Changed);
        }

        SignInSteps.Connect(s1, s2, view: 2);
        await SignInSteps.ConvergeAsync(s1, s2);
        await Until.TrueAsync(async () => await s1.Client.GetStringAsync("/api/v1/webhooks")
            == await s2.Client.GetStringAsync("/api/v1/webhooks"), "both nodes have the same receivers");

        Assert.False((await ApplyAsync(s2, Document, "?prune=true")).Changed);
    }

    [Fact]
    public async Task EveryObject_IsPutByName_WithTheBodyOfItsGet()
    {
        await using var api = await StartAsync("s1");
        await ApplyAsync(api, Document);
        var user = new AccountSettings { Role = UserRole.Viewer, Password = Secret };
        var hook = new WebhookSettings { Url = "https://chat.test/a" };
        Assert.Equal((200, 200), (await PutAsync("accounts/bert", user), await PutAsync("accounts/bert", user)));
        Assert.Equal((201, 200), (await PutAsync("webhooks/chat", hook), await PutAsync("webhooks/chat", hook)));
        var before = await api.Client.GetStringAsync(Route);

        await Assert.AllAsync(
            ["accounts/bert", "webhooks/phone", "single-sign-on", "services/shop", "certificates/shop"],
            async path => Assert.InRange(
                await PutAsync(path, await api.Client.GetAsync($"/api/v1/{path}").ReadAsync<JsonObject>()), 200, 202));

        Assert.Equal(before, await api.Client.GetStringAsync(Route));

        Task<int> PutAsync(string path, object body) =>
            api.SendAsync(api.Token, "PUT", $"/api/v1/{path}", body).StatusAsync();
    }

    private static async Task<ApiApplication> StartAsync(string node)
    {
        var api = await SignInSteps.StartNodeAsync(node);
        api.Agent.OnLoadBalancer = SampleLoadBalancer.RespondAsync;
        return api;
    }

    private static Task<ApplyResult> ApplyAsync(ApiApplication api, string document, string query = "") =>
        api.Client.PutAsync(Route + query, new StringContent(document)).ReadAsync<ApplyResult>();
}
