using System.Collections.Concurrent;
using System.Net;
using System.Threading.RateLimiting;
using Ha.Api.Access.Users;
using Ha.Core.Contracts;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;
using static Ha.Api.Access.SignIn.ProviderClaims;

namespace Ha.Api.Access.SignIn;

/// <summary>A user whom the provider has authenticated.</summary>
/// <param name="Omission">Why the user's groups are missing or do not count, if the cause is known.</param>
internal sealed record ProviderUser(string Name, ImmutableArray<string> Groups, string? Omission, ProviderGrant Grant);

/// <summary>The provider is unavailable, or the sign-in is not valid.</summary>
internal sealed class ProviderException(string message, bool isUnavailable = false) : Exception(message)
{
    public bool IsUnavailable => isUnavailable;
}

/// <summary>
/// The requests to the OpenID Connect provider. Nothing is cached: metadata and keys are read for each use, which
/// covers key rotation and costs no memory while single sign-on is not in use.
/// </summary>
internal sealed class ProviderClient(TimeProvider clock) : IDisposable
{
    private const int MaxResponseBytes = 1 << 20;

    // Shorter than the dashboard's request timeout, so that the user sees the cause.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan MaxTokenAge = TimeSpan.FromMinutes(10);

    private static readonly string[] Algorithms =
        ["RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512"];

    private readonly ConcurrencyLimiter turns = new(new() { PermitLimit = 4, QueueLimit = 16 });
    private readonly ConcurrentDictionary<string, DateTimeOffset> usedNonces = new();

    /// <summary>Whether secrets may be sent to a URL of a provider with this issuer.</summary>
    public static bool IsSecure(string? url, string issuer) => Uri.TryCreate(url, UriKind.Absolute, out var address)
        && (address.Scheme == Uri.UriSchemeHttps
            || (address.Scheme == Uri.UriSchemeHttp && address.IsLoopback && new Uri(issuer).IsLoopback));

    /// <exception cref="ProviderException">The provider is unavailable or misconfigured.</exception>
    public Task<AuthorizationServer> DescribeAsync(ProviderRecord provider, CancellationToken cancel) =>
        RunAsync(provider, async (http, limit) =>
        {
            var endpoint = (await DiscoverAsync(http, provider, limit)).AuthorizationEndpoint;
            // Google has these parameters instead of the scope offline_access.
            return new AuthorizationServer(
                IsGoogle(provider) ? $"{endpoint}?access_type=offline&prompt=consent" : endpoint, provider.ClientId,
                provider.Options.Scopes);
        }, cancel);

    /// <summary>Redeems an authorization code. An ID token is accepted only from the provider itself.</summary>
    /// <exception cref="ProviderException">The provider is unavailable, or the code or ID token is invalid.</exception>
    public async Task<ProviderUser> RedeemAsync(ProviderRecord provider, ProviderSignIn grant, CancellationToken cancel)
    {
        var isUsed = false;
        try
        {
            return await RunAsync(provider, async (http, limit) =>
            {
                var metadata = await DiscoverAsync(http, provider, limit);
                using var response = await RequestTokensAsync(http, provider, metadata,
                [
                    new("grant_type", "authorization_code"), new("code", grant.Code),
                    new("redirect_uri", grant.RedirectUri), new("code_verifier", grant.CodeVerifier),
                ], limit);
                isUsed = true;
                var tokens = await ReadAsync(response, "the authorization code", limit);
                var claims = await ValidateAsync(Text(tokens, "id_token"), provider, metadata, grant.Nonce);
                var subject = Text(claims, "sub") ?? throw new ProviderException("The ID token has no subject.");
                var access = Text(tokens, "access_token");
                var isComplete = HasGroups(claims, provider);
                var info = isComplete ? null : await ReadUserInfoAsync(http, provider, metadata, access, limit);
                var refresh = Text(tokens, "refresh_token");
                return Describe(
                    provider, new(subject, refresh ?? access, refresh is not null, isComplete), claims, info);
            }, cancel);
        }
        catch (ProviderException error) when (isUsed && error.IsUnavailable)
        {
            // Otherwise the dashboard would try another node, whose invalid_grant would hide the cause.
            throw new ProviderException(error.Message);
        }
    }

    /// <summary>The user's present groups; null if the provider confirms only the user.</summary>
    /// <param name="keep">Gets a new refresh token at once, because it replaces the old one at the provider.</param>
    /// <exception cref="ProviderException">The provider is unavailable, or no longer confirms the user.</exception>
    public Task<ImmutableArray<string>?> RecheckAsync(
        ProviderRecord provider, ProviderGrant grant, Action<ProviderGrant> keep, CancellationToken cancel) =>
        RunAsync<ImmutableArray<string>?>(provider, async (http, limit) =>
        {
            var metadata = await DiscoverAsync(http, provider, limit);
            var access = grant.Token;
            JsonElement? claims = null;
            if (grant is { IsRefreshToken: true, Token: { } refresh })
            {
                using var response = await RequestTokensAsync(http, provider, metadata,
                    [new("grant_type", "refresh_token"), new("refresh_token", refresh)], limit);
                var tokens = await ReadAsync(response, "the refresh token", limit);
                if (Text(tokens, "refresh_token") is { } next) keep(grant with { Token = next });
                if (Text(tokens, "id_token") is { } id) claims = await ValidateAsync(id, provider, metadata, null);
                access = Text(tokens, "access_token");
            }

            var info = claims is { } known && HasGroups(known, provider) ? null
                : await ReadUserInfoAsync(http, provider, metadata, access, limit);
            if (claims is null && info is null && !grant.IsRefreshToken)
                throw new ProviderException("The provider has no UserInfo endpoint to confirm the user.");
            var groups = Describe(provider, grant, claims, info).Groups;
            // Some providers name groups only in an ID token, and this check got none.
            return claims is null && grant.HadGroupsInIdToken && !(info is { } shown && HasGroups(shown, provider))
                ? null : groups;
        }, cancel);

    public void Dispose() => turns.Dispose();

    private static async Task<JsonElement?> ReadUserInfoAsync(HttpClient http, ProviderRecord provider,
        OpenIdConnectConfiguration metadata, string? accessToken, CancellationToken cancel)
    {
        if (accessToken is null || !IsSecure(metadata.UserInfoEndpoint, provider.Issuer)) return null;
        using var query = new HttpRequestMessage(HttpMethod.Get, metadata.UserInfoEndpoint);
        query.Headers.Authorization = new("Bearer", accessToken);
        using var response = await SendAsync(http, query, cancel);
        // These responses need not have a body.
        return response.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden
            ? throw new ProviderException("The provider rejected the access token, which has expired or is revoked.")
            : await ReadAsync(response, "the UserInfo request", cancel);
    }

    private async Task<T> RunAsync<T>(
        ProviderRecord provider, Func<HttpClient, CancellationToken, Task<T>> exchange, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(TimeLimit);
        using var http = new HttpClient(new SocketsHttpHandler
        {
            AllowAutoRedirect = false, UseCookies = false, UseProxy = !new Uri(provider.Issuer).IsLoopback,
        }) { MaxResponseContentBufferSize = MaxResponseBytes };
        try
        {
            using var turn = await turns.AcquireAsync(1, limit.Token);
            return turn.IsAcquired ? await exchange(http, limit.Token)
                : throw new ProviderException("Too many requests to the provider are waiting.", isUnavailable: true);
        }
        catch (Exception error) when (error is IOException or HttpRequestException or OperationCanceledException
            or JsonException or ArgumentException or InvalidOperationException or FormatException)
        {
            cancel.ThrowIfCancellationRequested();
            throw new ProviderException(limit.IsCancellationRequested
                ? $"The provider did not respond within {TimeLimit.TotalSeconds} s."
                : error.Data[HttpDocumentRetriever.StatusCode] is HttpStatusCode status
                    ? $"The provider responded with status {(int)status} instead of its metadata. Check the issuer."
                : $"The request to the provider failed: {error.GetBaseException().Message}", isUnavailable: true);
        }
    }

    private static async Task<OpenIdConnectConfiguration> DiscoverAsync(
        HttpClient http, ProviderRecord provider, CancellationToken cancel)
    {
        var issuer = provider.Issuer.TrimEnd('/');
        var metadata = await OpenIdConnectConfigurationRetriever.GetAsync($"{issuer}/.well-known/openid-configuration",
            new HttpDocumentRetriever(http) { RequireHttps = !new Uri(issuer).IsLoopback }, cancel);
        if (metadata.Issuer?.TrimEnd('/') != issuer)
            throw new ProviderException($"The provider's issuer is '{metadata.Issuer}'.", isUnavailable: true);
        if (metadata.SigningKeys.Count == 0)
            throw new ProviderException("The provider publishes no signing key. Give it one.", isUnavailable: true);
        return IsSecure(metadata.AuthorizationEndpoint, issuer) && IsSecure(metadata.TokenEndpoint, issuer)
            && IsSecure(metadata.JwksUri, issuer) ? metadata
            : throw new ProviderException("The provider's endpoints do not use HTTPS.", isUnavailable: true);
    }

    // RFC 6749 encodes Basic credentials, but some providers do not decode them. Such a rejection spares the code.
    private static async Task<HttpResponseMessage> RequestTokensAsync(HttpClient http, ProviderRecord provider,
        OpenIdConnectConfiguration metadata, KeyValuePair<string, string>[] grant, CancellationToken cancel)
    {
        var (secret, methods) = (provider.ClientSecret.Value, metadata.TokenEndpointAuthMethodsSupported);
        var canPost = methods.Contains("client_secret_post");
        if (secret.Length == 0 || (canPost && !methods.Contains("client_secret_basic"))) return await PostAsync(null);
        var response = await PostAsync($"{Uri.EscapeDataString(provider.ClientId)}:{Uri.EscapeDataString(secret)}");
        if (response.IsSuccessStatusCode || Text(await JsonOfAsync(response, cancel), "error") != "invalid_client")
            return response;
        response.Dispose();
        return await PostAsync(canPost ? null : $"{provider.ClientId}:{secret}");

        async Task<HttpResponseMessage> PostAsync(string? basic)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, metadata.TokenEndpoint);
            var form = new Dictionary<string, string>(grant, StringComparer.Ordinal);
            if (basic is null) form["client_id"] = provider.ClientId;
            else request.Headers.Authorization = new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(basic)));
            if (basic is null && secret.Length > 0) form["client_secret"] = secret;
            request.Content = new FormUrlEncodedContent(form);
            return await SendAsync(http, request, cancel);
        }
    }

    private static async Task<HttpResponseMessage> SendAsync(
        HttpClient http, HttpRequestMessage request, CancellationToken cancel)
    {
        request.Headers.Accept.ParseAdd("application/json");
        var response = await http.SendAsync(request, cancel);
        return response.StatusCode is >= HttpStatusCode.InternalServerError or HttpStatusCode.TooManyRequests
            ? response.EnsureSuccessStatusCode() : response;
    }

    private static async Task<JsonElement> ReadAsync(
        HttpResponseMessage response, string what, CancellationToken cancel)
    {
        var body = await JsonOfAsync(response, cancel);
        return response.IsSuccessStatusCode ? body
            : throw new ProviderException(
                $"The provider rejected {what}: {Text(body, "error")}. {Text(body, "error_description")}".TrimEnd());
    }

    // A signed UserInfo response is authenticated by its connection, as an unsigned one is.
    private static async Task<JsonElement> JsonOfAsync(HttpResponseMessage response, CancellationToken cancel)
    {
        var text = await response.Content.ReadAsStringAsync(cancel);
        return JsonElement.Parse(response.Content.Headers.ContentType?.MediaType == "application/jwt"
            ? Base64UrlEncoder.Decode(new JsonWebToken(text.Trim()).EncodedPayload) : text);
    }

    // The ID token of a refresh has no nonce of its own.
    private async Task<JsonElement> ValidateAsync(
        string? idToken, ProviderRecord provider, OpenIdConnectConfiguration metadata, string? nonce)
    {
        var result = await new JsonWebTokenHandler().ValidateTokenAsync(idToken, new TokenValidationParameters
        {
            ValidIssuer = metadata.Issuer, ValidAudience = provider.ClientId, IssuerSigningKeys = metadata.SigningKeys,
            ValidAlgorithms = Algorithms, ClockSkew = ClockTolerance, IgnoreTrailingSlashWhenValidatingAudience = false,
        });
        if (result is not { IsValid: true, SecurityToken: JsonWebToken token })
            throw new ProviderException($"The ID token is invalid: {result.Exception?.Message}");
        var claims = JsonElement.Parse(Base64UrlEncoder.DecodeBytes(token.EncodedPayload));
        if ((Text(claims, "azp") ?? provider.ClientId) != provider.ClientId)
            throw new ProviderException("The ID token was issued to another client.");
        if (nonce is null) return claims;
        if (Text(claims, "nonce") != nonce) throw new ProviderException("The ID token has the wrong nonce.");
        var now = clock.GetUtcNow();
        if ((now.UtcDateTime - token.IssuedAt).Duration() > MaxTokenAge)
            throw new ProviderException("The ID token was not issued recently. Check the clocks.");
        foreach (var old in usedNonces.Where(used => now - used.Value > 2 * MaxTokenAge)) usedNonces.TryRemove(old);
        return usedNonces.TryAdd(nonce, now) ? claims : throw new ProviderException("The ID token was already used.");
    }
}
