using System.Security.Claims;
using Ha.Web.Security;
using Microsoft.AspNetCore.Components;

namespace Ha.Web.Components.Pages;

/// <summary>The sign-in form. Rendered without a circuit, because it sets the cookie.</summary>
public sealed partial class SignIn
{
    private const string Form = "sign-in";

    private SignInRefusal? refusal;
    private SignInMethods? methods;

    [Inject]
    private FeedPool Pool { get; set; } = default!;

    [Inject]
    private SignInGate Gate { get; set; } = default!;

    [Inject]
    private AccountClient Accounts { get; set; } = default!;

    [Inject]
    private TimeProvider Time { get; set; } = default!;

    [Inject]
    private NavigationManager Navigation { get; set; } = default!;

    [CascadingParameter]
    private HttpContext Context { get; set; } = default!;

    [SupplyParameterFromForm(FormName = Form)]
    private string? UserName { get; set; }

    [SupplyParameterFromForm(FormName = Form)]
    private string? Password { get; set; }

    /// <summary>The API's proof that the password was right; null in the first step.</summary>
    [SupplyParameterFromForm(FormName = Form)]
    private string? Challenge { get; set; }

    [SupplyParameterFromForm(FormName = Form)]
    private string? Code { get; set; }

    [SupplyParameterFromForm(FormName = Form)]
    private string? Token { get; set; }

    /// <summary>The page that the pressed button leads to instead of <see cref="ReturnUrl"/>.</summary>
    [SupplyParameterFromForm(FormName = Form)]
    private string? Next { get; set; }

    [SupplyParameterFromQuery]
    private bool Expired { get; set; }

    /// <summary>A <see cref="SingleSignOnFailure"/>.</summary>
    [SupplyParameterFromQuery]
    private string? Failure { get; set; }

    [SupplyParameterFromQuery]
    private string? ReturnUrl { get; set; }

    private SignInRefusal? Refusal => HttpMethods.IsPost(Context.Request.Method) ? refusal
        : Expired ? new("The form has expired. Sign in again.", [])
        : Enum.TryParse<SingleSignOnFailure>(Failure, out var failure) && Enum.IsDefined(failure) ? Explain(failure)
        : null;

    private string Address => AccountClient.AddressOf(Context);

    protected override async Task OnInitializedAsync() => methods = await Accounts.MethodsAsync();

    private static SignInRefusal Explain(SingleSignOnFailure failure) => failure switch
    {
        SingleSignOnFailure.Unavailable => new("Single sign-on is unavailable.",
            ["The cluster cannot reach the provider. Retry later, or use a password or an API token."]),
        SingleSignOnFailure.Incomplete => new("Single sign-on was not completed.",
            ["It was canceled, took too long, or was rejected by the provider. Try again.",
                "An administrator can find the provider's reason in the audit log."]),
        SingleSignOnFailure.Denied => new("Access denied.",
        [
            "None of your groups has a role in this cluster, or the provider's response was invalid.",
            "An administrator can find the cause in the audit log.",
        ]),
        SingleSignOnFailure.RateLimited => new("Too many sign-in attempts. Wait a minute and retry.", []),
    };

    private static SignInRefusal Explain(ApiFault fault) => fault.Status switch
    {
        null when fault.Kind != ApiFaultKind.RateLimited => new("Cannot connect to any node's API.", [fault.Message]),
        HttpStatusCode.Forbidden => new(fault.Detail, []),
        HttpStatusCode.BadRequest => new("The sign-in has expired. Sign in again.", []),
        _ => new(fault.Title, [fault.Detail]),
    };

    private async Task SignInAsync()
    {
        if (Challenge is not null) await SendAsync("totp", new TotpSignIn(Challenge, Code?.Replace(" ", "") ?? ""));
        else if (!string.IsNullOrWhiteSpace(Token)) await UseTokenAsync(Token.Trim());
        else if (string.IsNullOrWhiteSpace(UserName) || string.IsNullOrEmpty(Password))
            refusal = new("Enter your user name and password, or a token.", []);
        else await SendAsync("password", new PasswordSignIn(UserName, Password));
    }

    private async Task UseTokenAsync(string token)
    {
        refusal = await Gate.CheckAsync(token, Address, Context.RequestAborted);
        if (refusal is not null) return;
        var caller = await Accounts.CallerAsync(token);
        await EnterAsync(Session.Begin(token, Time.GetUtcNow(), Address, caller?.Name));
    }

    private async Task SendAsync(string step, object credentials)
    {
        switch (await Accounts.SignInAsync<SignInResult>(Context, step, credentials))
        {
            case { Value.Challenge: { } challenge }:
                Challenge = challenge;
                break;
            case { Value: { } session }:
                await EnterAsync(Session.Begin(session, Time.GetUtcNow(), Address));
                break;
            case { Fault: { } fault }:
                refusal = Explain(fault);
                if (fault.Status == HttpStatusCode.BadRequest) Challenge = null;
                break;
        }
    }

    private async Task EnterAsync(ClaimsPrincipal user) =>
        Navigation.NavigateTo(await SessionKey.SignInAsync(Context, user, Next ?? ReturnUrl));
}
