using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Ha.Api.Tests.SignIn;

/// <summary>A provider on loopback that also issues the invalid ID tokens that a real one never would.</summary>
internal sealed class MockProvider : IAsyncDisposable
{
    public const string ClientId = "cluster";

    private readonly ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly WebApplication app;
    private string idToken = "";

    private MockProvider()
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls", "http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        app = builder.Build();
        app.MapGet("/.well-known/openid-configuration", () => Results.Json(new
        {
            issuer = Issuer, authorization_endpoint = $"{Issuer}/auth", token_endpoint = $"{Issuer}/token",
            jwks_uri = $"{Issuer}/keys", userinfo_endpoint = $"{Issuer}/user",
        }));
        var point = key.ExportParameters(includePrivateParameters: false).Q;
        var (x, y) = (Base64UrlEncoder.Encode(point.X), Base64UrlEncoder.Encode(point.Y));
        object[] keys = [new { kty = "EC", crv = "P-256", x, y }];
        app.MapGet("/keys", () => Results.Json(new { keys = PublishesKey ? keys : [] }));
        app.MapPost("/token", IssueTokens);
        app.MapGet("/user", () =>
            UserInfo is null ? Results.Unauthorized() : Results.Text(UserInfo, "application/jwt"));
    }

    public string Issuer => app.Urls.First();

    public bool PublishesKey { get; set; } = true;

    /// <summary>If set, the secret that Basic credentials must have without percent-encoding.</summary>
    public string? RawSecret { get; set; }

    public string? UserInfo { get; set; }

    /// <summary>The only valid refresh token, which each use replaces; null if the provider issues none.</summary>
    public string? RefreshToken { get; set; }

    public int Refreshes { get; private set; }

    public string LastToken => idToken;

    public static async Task<MockProvider> StartAsync()
    {
        var provider = new MockProvider();
        await provider.app.StartAsync();
        return provider;
    }

    /// <summary>Prepares the next ID token, and returns the request that redeems it.</summary>
    public ProviderSignIn Grant(string[] groups, Action<SecurityTokenDescriptor>? change = null)
    {
        var nonce = Guid.NewGuid().ToString();
        var token = new SecurityTokenDescriptor
        {
            Issuer = Issuer, Audience = ClientId, SigningCredentials = new(new ECDsaSecurityKey(key), "ES256"),
            Claims = new Dictionary<string, object>
            {
                ["sub"] = "u1", ["preferred_username"] = "olga", ["nonce"] = nonce, ["groups"] = groups,
            },
        };
        change?.Invoke(token);
        idToken = new JsonWebTokenHandler().CreateToken(token);
        return new("code", "verifier", "https://dashboard.test/sign-in/callback", nonce);
    }

    public Task StopAsync() => app.StopAsync();

    public async ValueTask DisposeAsync()
    {
        await app.DisposeAsync();
        key.Dispose();
    }

    private IResult IssueTokens(HttpRequest request)
    {
        if (RawSecret is not null && request.Headers.Authorization
            != $"Basic {Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes($"{ClientId}:{RawSecret}"))}")
            return Results.Json(new { error = "invalid_client" }, statusCode: 401);
        if (request.Form["grant_type"] == "refresh_token")
        {
            if (request.Form["refresh_token"] != RefreshToken)
                return Results.Json(new { error = "invalid_grant" }, statusCode: 400);
            RefreshToken = $"refresh-{++Refreshes}";
        }

        return Results.Json(new
        {
            id_token = idToken, access_token = UserInfo is null ? null : "access", refresh_token = RefreshToken,
        });
    }
}
