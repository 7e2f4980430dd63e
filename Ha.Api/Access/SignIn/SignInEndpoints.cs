using Ha.Api.Access.Audit;
using Ha.Api.Access.Security;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>The unauthenticated routes that exchange credentials for a session.</summary>
internal static class SignInEndpoints
{
    private const int MaxGrantField = 8192;
    private const int MaxNonce = 256;

    // What was typed as an unknown name may be a password.
    private const string UnknownUser = "(unknown user)";

    private static readonly ProblemResult NoProvider = new(ProblemType.NotFound, "Single sign-on is not configured.");

    private static readonly ProblemResult Unavailable = new(ProblemType.ProviderUnavailable,
        "The single sign-on provider is unavailable. Retry later, or sign in with a password or an API token.");

    private static readonly ProblemResult NotAccepted = new(ProblemType.SignInFailed,
        "The provider's response was not accepted. An administrator can find the cause in the audit log.");

    private static readonly ProblemResult NoRole = new(ProblemType.SignInFailed,
        "None of your groups has a role in this cluster. Ask an administrator for access.");

    public static void AddTo(IServiceCollection parts) => parts.AddSingleton<AttemptLimits>()
        .AddSingleton<CredentialCheck>().AddSingleton<ProviderClient>().AddHostedService<AccountChangeListener>()
        .AddRunning<ProviderRechecks>();

    public static void MapSignIn(this WebApplication app)
    {
        var routes = app.MapGroup(RequestLimits.SignInPath).WithTags("Sign-in").AllowAnonymous()
            .AddEndpointFilter(KnownQuery.Filter).WithProblems(ProblemType.TooManyRequests, ProblemType.InternalError);
        routes.MapGet("/methods", static (AccountStore accounts, ProviderStore providers) =>
                TypedResults.Ok(new SignInMethods(!accounts.All.Records.IsEmpty, providers.Current?.Options.Label)))
            .WithName("getSignInMethods").WithSummary("Get the ways to sign in")
            .WithDescription("Returns whether users with passwords exist, and whether single sign-on is configured.");
        routes.MapGet("/provider", DescribeProviderAsync).WithName("getAuthorizationServer")
            .WithSummary("Start a single sign-on")
            .WithDescription("Returns the parameters for an authorization code request, which needs PKCE and a nonce.")
            .WithProblems(ProblemType.NotFound, ProblemType.ProviderUnavailable);

        var attempts = routes.MapGroup("").WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType,
            ProblemType.TooLarge, ProblemType.SignInFailed);
        attempts.MapPost("/password", WithPasswordAsync).WithName("signInWithPassword")
            .WithSummary("Sign in with a password")
            .WithDescription("Returns a session token that is valid for 12 hours on every node. For a user with an " +
                "authenticator, it returns a challenge for /auth/v1/totp instead.")
            .WithProblems(ProblemType.Busy);
        attempts.MapPost("/totp", WithCode).WithName("signInWithCode")
            .WithSummary("Sign in with an authenticator code")
            .WithDescription("Completes a sign-in within five minutes of the password. Each code works once.");
        attempts.MapPost("/provider", WithProviderAsync).WithName("signInWithProvider")
            .WithSummary("Sign in with single sign-on")
            .WithDescription("Redeems the authorization code, verifies the ID token and returns a session token.")
            .WithProblems(ProblemType.NotFound, ProblemType.ProviderUnavailable);
    }

    private static async Task<Results<Ok<SignInResult>, ProblemResult>> WithPasswordAsync(PasswordSignIn request,
        AccountStore accounts, CredentialCheck check, Sessions sessions, AuditLog audit, HttpContext context)
    {
        if (request is not { Name: not null, Password: not null })
            return ProblemResult.Malformed(new ProblemError("", "'name' and 'password' are required."));
        var account = AccountStore.Named(accounts.All, request.Name);
        if (await check.PasswordAsync(
            context, request.Name, account, request.Password, "The user name or password is wrong.") is { } problem)
            return Reject(problem, account?.Name ?? UnknownUser, audit, context);
        account = await check.StrengthenAsync(account!, request.Password, context.RequestAborted);
        return account.HasTotp
            ? TypedResults.Ok(sessions.Challenge(account)) : Accept(sessions.Begin(account), audit, context);
    }

    private static Results<Ok<SignInResult>, ProblemResult> WithCode(
        TotpSignIn request, CredentialCheck check, Sessions sessions, AuditLog audit, HttpContext context)
    {
        if (sessions.Challenged(request.Challenge ?? "") is not { HasTotp: true } account)
            return ProblemResult.Malformed(new ProblemError("/challenge", "Expired or invalid. Sign in again."));
        if (check.Code(account, account.Totp.Value, request.Code) is { } problem)
            return Reject(problem, account.Name, audit, context);
        return Accept(sessions.Begin(account), audit, context);
    }

    private static async Task<Results<Ok<AuthorizationServer>, ProblemResult>> DescribeProviderAsync(
        ProviderStore providers, ProviderClient client, AttemptLimits attempts, ILogger<ProviderClient> log,
        HttpContext context)
    {
        if (providers.Current is not { } provider) return NoProvider;
        // Never refunded, because each request causes requests to the provider.
        if (attempts.Charge(AttemptLimits.OfProvider(context)) is { } limited) return limited;
        try
        {
            return TypedResults.Ok(await client.DescribeAsync(provider, context.RequestAborted));
        }
        catch (ProviderException error)
        {
            log.ProviderUnavailable(provider.Issuer, error.Message);
            return Unavailable;
        }
    }

    private static async Task<Results<Ok<SignInResult>, ProblemResult>> WithProviderAsync(ProviderSignIn grant,
        ProviderStore providers, ProviderClient client, AttemptLimits attempts, Sessions sessions, AuditLog audit,
        ProviderSessionStore open, HttpContext context)
    {
        if (grant is not ({ Error.Length: > 0 and <= MaxGrantField } or
            {
                Code.Length: > 0 and <= MaxGrantField, CodeVerifier.Length: > 0 and <= MaxGrantField,
                RedirectUri.Length: > 0 and <= MaxGrantField, Nonce.Length: > 0 and <= MaxNonce,
            }))
            return ProblemResult.Malformed(new ProblemError("", "A field is missing, empty or too long."));
        if (providers.Current is not { } provider) return NoProvider;
        var limits = AttemptLimits.OfProvider(context);
        if (attempts.Charge(limits) is { } limited) return limited;
        var note = AuditNote.Of(context);
        ProviderUser user;
        try
        {
            user = grant.Error is { Length: > 0 } reported
                ? throw new ProviderException($"The browser reported this error of the provider: {reported}")
                : await client.RedeemAsync(provider, grant, context.RequestAborted);
        }
        catch (ProviderException error)
        {
            note.Reason = error.Message;
            return Reject(error.IsUnavailable ? Unavailable : NotAccepted, UnknownUser, audit, context);
        }

        var name = UserNames.OfProviderUser(user.Name);
        note.Target = AuditTargets.User(name, user.Grant.Subject);
        var groups = provider.MappedGroups().Select(static group => group.Key).Intersect(user.Groups).ToList();
        if (groups.Count == 0)
        {
            note.Reason = user.Omission ?? (user.Groups.IsEmpty
                ? $"The provider sent no claim '{provider.Options.GroupsClaim}'."
                : $"None of these groups has a role: {string.Join(", ", user.Groups)}");
            return Reject(NoRole, name, audit, context);
        }

        if (open.Open.Count(other => other.Grant.Subject == user.Grant.Subject) >= ProviderSessionStore.MaxPerUser)
        {
            note.Reason = $"The user has {ProviderSessionStore.MaxPerUser} open sessions, which is the limit.";
            return Reject(NotAccepted, name, audit, context);
        }

        attempts.Refund(limits);
        var session = sessions.Begin(provider, name, groups);
        open.Apply(new([new(session.Session!, provider.Id, name, [.. groups], user.Grant, open.Now,
            session.ExpiresAt.ToMicroseconds())], []));
        return Accept(session, audit, context);
    }

    private static Ok<SignInResult> Accept(SignInResult session, AuditLog audit, HttpContext context)
    {
        audit.NoteSignIn(context, session.Name, StatusCodes.Status200OK);
        return TypedResults.Ok(session);
    }

    private static ProblemResult Reject(ProblemResult problem, string actor, AuditLog audit, HttpContext context)
    {
        audit.NoteSignIn(context, actor, problem.Type.Status);
        return problem;
    }
}
