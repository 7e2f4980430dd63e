using System.Security.Cryptography;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OAuth;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Ha.Web.Security;

/// <summary>
/// The browser's part of the authorization code flow, by ASP.NET Core's handler: state, correlation cookie and PKCE.
/// The API redeems the code, so the dashboard never has the client secret. The handler is created for each request and
/// not registered as a scheme, so its assemblies load only when single sign-on is used.
/// </summary>
internal static class ProviderFlow
{
    private const string Scheme = "single-sign-on";
    private const int MaxError = 500;
    private const string NonceItem = "ha:nonce";

    /// <summary>Redirects the browser to the provider.</summary>
    public static async Task BeginAsync(HttpContext context, AuthorizationServer server, string returnUrl)
    {
        var handler = await HandlerAsync(context, options =>
        {
            options.ClientId = server.ClientId;
            options.Configuration!.AuthorizationEndpoint = server.AuthorizationEndpoint;
            options.Events.OnRedirectToIdentityProvider = redirect =>
            {
                redirect.ProtocolMessage.Scope = server.Scopes;
                redirect.ProtocolMessage.Nonce = redirect.Properties.Items[NonceItem] =
                    RandomNumberGenerator.GetHexString(64);
                return Task.CompletedTask;
            };
        });
        await handler.ChallengeAsync(new() { RedirectUri = returnUrl });
    }

    /// <summary>The provider's code or error, and the requested page; null if the response is not ours.</summary>
    public static async Task<(ProviderSignIn Grant, string? ReturnUrl)?> CompleteAsync(HttpContext context)
    {
        (ProviderSignIn, string?)? result = null;
        var handler = await HandlerAsync(context, options =>
        {
            options.Events.OnAuthorizationCodeReceived = received =>
            {
                var (request, properties) = (received.TokenEndpointRequest!, received.Properties!);
                result = (new(request.Code, request.GetParameter(OAuthConstants.CodeVerifierKey), request.RedirectUri,
                    properties.Items[NonceItem]!), properties.RedirectUri);
                received.HandleResponse();
                return Task.CompletedTask;
            };
            options.Events.OnRemoteFailure = failure =>
            {
                // The handler reads the provider's error only after it has verified the state and the cookie.
                if (failure is { Properties: { } properties, Failure.Data: var data } && data["error"] is string error)
                {
                    var cause = $"{error} {context.Request.Query["error_description"]}".TrimEnd();
                    cause = cause[..Math.Min(cause.Length, MaxError)];
                    result = (new("", "", "", "") { Error = cause }, properties.RedirectUri);
                }

                failure.HandleResponse();
                return Task.CompletedTask;
            };
            // Only the code flow is in use, so a response needs a code or an error.
            options.Events.OnMessageReceived = static message =>
            {
                if (message.ProtocolMessage is { Code: null or "", Error: null or "" }) message.HandleResponse();
                return Task.CompletedTask;
            };
        });
        await handler.HandleRequestAsync();
        return result;
    }

    private static async Task<OpenIdConnectHandler> HandlerAsync(
        HttpContext context, Action<OpenIdConnectOptions> configure)
    {
        var services = context.RequestServices;
        var factory = new OptionsFactory<OpenIdConnectOptions>(
            [new ConfigureNamedOptions<OpenIdConnectOptions>(Scheme, options =>
            {
                options.Configuration = new OpenIdConnectConfiguration();
                options.CallbackPath = SingleSignOn.CallbackPath;
                options.ResponseType = OpenIdConnectResponseType.Code;
                options.UsePkce = true;
                options.DisableTelemetry = true;
                // The API verifies the nonce, which travels in the encrypted state instead of a cookie.
                options.ProtocolValidator.RequireNonce = false;
                // A redirect carries a Lax cookie, also without TLS. The default, a cross-site POST, does not.
                options.ResponseMode = OpenIdConnectResponseMode.Query;
                options.CorrelationCookie.SameSite = SameSiteMode.Lax;
                options.CorrelationCookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
                configure(options);
            })],
            [new OpenIdConnectPostConfigureOptions(services.GetRequiredService<IDataProtectionProvider>())]);
        using var monitor =
            new OptionsMonitor<OpenIdConnectOptions>(factory, [], new OptionsCache<OpenIdConnectOptions>());
        var handler = new OpenIdConnectHandler(
            monitor, services.GetRequiredService<ILoggerFactory>(), HtmlEncoder.Default, UrlEncoder.Default);
        await handler.InitializeAsync(new AuthenticationScheme(Scheme, null, typeof(OpenIdConnectHandler)), context);
        context.Response.RegisterForDispose(handler.Options.Backchannel);
        return handler;
    }
}
