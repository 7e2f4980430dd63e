using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests.SignIn;

/// <summary>The requests that the sign-in tests share.</summary>
internal static class SignInSteps
{
    public const string Password = "correct horse battery";
    public const string OtherPassword = "another long passphrase";
    public const string Accounts = "/api/v1/accounts";

    private static readonly JsonSerializerOptions Json = ApiJson.With(static _ => { });

    public static Task<ApiApplication> StartNodeAsync(string name) =>
        ApiApplication.StartAsync(before: api => api.Agent.Show(Sample.Cluster(node: name)));

    public static void Connect(ApiApplication s1, ApiApplication s2, int view)
    {
        s1.Agent.Peers.Add(s2.Agent);
        s2.Agent.Peers.Add(s1.Agent);
        s2.Agent.Show(Sample.Cluster(view, node: "s2") with { View = new($"{view}.s1", "s1", ["s1", "s2"]) });
    }

    /// <summary>Waits until both nodes have the same users and provider.</summary>
    public static Task ConvergeAsync(ApiApplication s1, ApiApplication s2) => Until.TrueAsync(
        () => State(s1) == State(s2), "both nodes have the same users and provider");

    public static async Task<HttpResponseMessage> SendAsync(
        this ApiApplication api, string? token, string method, string path, object? body = null, string? browser = null)
    {
        using var request = new HttpRequestMessage(new(method), path);
        request.Content = body is null ? null : JsonContent.Create(body, body.GetType(), options: Json);
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        if (browser is not null) request.Headers.Add(AuditLog.ForHeader, browser);
        return await api.Anonymous.SendAsync(request);
    }

    public static async Task<T> ReadAsync<T>(this Task<HttpResponseMessage> request)
    {
        using var response = await request;
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync<T>(Json))!;
    }

    public static async Task<int> StatusAsync(this Task<HttpResponseMessage> request)
    {
        using var response = await request;
        return (int)response.StatusCode;
    }

    public static Task<UserAccount> AddUserAsync(this ApiApplication api, string name, UserRole role) =>
        api.SendAsync(api.Token, "POST", Accounts, new NewAccount { Name = name, Password = Password, Role = role })
            .ReadAsync<UserAccount>();

    public static Task<HttpResponseMessage> TrySignInAsync(
        this ApiApplication api, string name, string password = Password, string? browser = null) =>
        api.SendAsync(null, "POST", "/auth/v1/password", new PasswordSignIn(name, password), browser);

    public static Task<SignInResult> SignInAsync(this ApiApplication api, string name, string password = Password) =>
        api.TrySignInAsync(name, password).ReadAsync<SignInResult>();

    /// <summary>The permissions of a token; empty if the node rejects it.</summary>
    public static async Task<Right[]> RightsAsync(this ApiApplication api, string? token)
    {
        var request = api.SendAsync(token, "GET", "/api/v1/session");
        return (await request).StatusCode == HttpStatusCode.Unauthorized
            ? [] : [.. (await request.ReadAsync<Caller>()).Rights];
    }

    public static async Task<ImmutableArray<AuditEntry>> AuditAsync(this ApiApplication api) =>
        (await api.GetAsync("/api/v1/audit?limit=500", HaJson.Default.PageAuditEntry)).Items;

    private static string State(ApiApplication api) =>
        JsonSerializer.Serialize(api.Parts.GetRequiredService<AccountStore>().All, Json)
        + JsonSerializer.Serialize(api.Parts.GetRequiredService<ProviderStore>().All, Json);
}
