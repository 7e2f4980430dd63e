namespace Ha.Web.Security;

/// <summary>Why a single sign-on failed. The sign-in page gets only this, so a link cannot put text on it.</summary>
internal enum SingleSignOnFailure
{
    Unavailable,
    Incomplete,
    Denied,
    RateLimited,
}

/// <summary>
/// The routes to the provider and back. A link starts the flow, because the content security policy forbids a form that
/// leads to another host.
/// </summary>
internal static class SingleSignOn
{
    public const string CallbackPath = "/sign-in/callback";
    private const string StartPath = "sign-in/provider";

    public static void MapSingleSignOn(this WebApplication app)
    {
        app.MapGet($"/{StartPath}", StartAsync);
        app.MapGet(CallbackPath, CallbackAsync);
    }

    public static string LinkTo(string? returnUrl) => Url.Of(StartPath, ("returnUrl", Session.LocalUrl(returnUrl)));

    private static async Task<IResult> StartAsync(string? returnUrl, AccountClient client, HttpContext context)
    {
        var response = await client.SignInAsync<AuthorizationServer>(context, "provider");
        if (response.Value is not { } server) return Failed(FailureOf(response.Fault), returnUrl);
        await ProviderFlow.BeginAsync(context, server, Session.LocalUrl(returnUrl));
        return Results.Empty;
    }

    private static async Task<IResult> CallbackAsync(AccountClient client, TimeProvider time, HttpContext context)
    {
        if ((await client.MethodsAsync()) is { SingleSignOn: null }
            || await ProviderFlow.CompleteAsync(context) is not var (grant, returnUrl))
            return Failed(SingleSignOnFailure.Incomplete, null);
        var response = await client.SignInAsync<SignInResult>(context, "provider", grant);
        if (response.Value is not { } session)
            return Failed(grant.Error is null ? FailureOf(response.Fault) : SingleSignOnFailure.Incomplete, returnUrl);
        var user = Session.Begin(session, time.GetUtcNow(), AccountClient.AddressOf(context));
        return Results.LocalRedirect(await SessionKey.SignInAsync(context, user, returnUrl));
    }

    private static SingleSignOnFailure FailureOf(ApiFault? fault) => fault switch
    {
        { Kind: ApiFaultKind.RateLimited } => SingleSignOnFailure.RateLimited,
        { Status: HttpStatusCode.Forbidden } => SingleSignOnFailure.Denied,
        _ => SingleSignOnFailure.Unavailable,
    };

    private static IResult Failed(SingleSignOnFailure failure, string? returnUrl) => Results.LocalRedirect(
        Url.Of("/sign-in", ("failure", failure.ToString()), ("ReturnUrl", Session.LocalUrl(returnUrl))));
}
