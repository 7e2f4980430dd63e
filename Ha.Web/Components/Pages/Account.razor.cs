using System.Security.Cryptography;
using Ha.Web.Model;
using Ha.Web.Security;
using Microsoft.AspNetCore.Components;

namespace Ha.Web.Components.Pages;

/// <summary>The user's password and authenticator. Rendered without a circuit, because it sets the cookie.</summary>
public sealed partial class Account
{
    private const string Base32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private const int KeyLength = 32;

    private readonly string newKey = RandomNumberGenerator.GetString(Base32, KeyLength);
    private ApiResponse<UserAccount>? reply;
    private Caller? caller;
    private string? error;

    [Inject]
    private AccountClient Accounts { get; set; } = default!;

    [Inject]
    private TimeProvider Time { get; set; } = default!;

    [Inject]
    private NavigationManager Navigation { get; set; } = default!;

    [CascadingParameter]
    private HttpContext Context { get; set; } = default!;

    [SupplyParameterFromForm]
    private string? Password { get; set; }

    [SupplyParameterFromForm]
    private string? NewPassword { get; set; }

    [SupplyParameterFromForm]
    private string? Repeated { get; set; }

    [SupplyParameterFromForm]
    private string? OfferedKey { get; set; }

    [SupplyParameterFromForm]
    private string? Code { get; set; }

    [SupplyParameterFromQuery]
    private string? Changed { get; set; }

    // After a wrong code the key stays, because the app already has it.
    private string Key => OfferedKey is { Length: KeyLength } ? OfferedKey : newKey;

    private string Access => reply?.Value is { } account ? $" · {AccountAppearance.Role(account)}"
        : caller is null ? "" : $" · {TokenPlan.TextOf(caller.Rights)}";

    private string? Outcome => (Changed, reply?.Value, error) switch
    {
        ("password", not null, null) => "Your password was changed.",
        ("totp", { } account, null) => $"Two-step verification is {(account.HasTotp ? "on" : "off")}.",
        _ => null,
    };

    protected override async Task OnInitializedAsync()
    {
        // This also finds a node that responds, which then gets the other requests first.
        caller = await Accounts.CallerAsync(Session.Token(Context.User));
        if (Session.IsOfUser(Context.User))
            reply = await Accounts.OwnAccountAsync<UserAccount>(Context, HttpMethod.Get, "", null);
    }

    private string KeyUri(UserAccount account) => "otpauth://totp/HaAppliance:"
        + $"{Uri.EscapeDataString($"{account.Name}@{Context.Request.Host.Host.Replace(':', '-')}")}"
        + $"?secret={Key}&issuer=HaAppliance";

    private async Task ChangePasswordAsync()
    {
        if (NewPassword != Repeated)
        {
            error = "The new passwords do not match.";
            return;
        }

        if (await SendAsync<SignInResult>(HttpMethod.Put, "/password",
            new PasswordChange(Password ?? "", NewPassword ?? "")) is not { } session) return;
        var user = Session.Begin(session, Time.GetUtcNow(), AccountClient.AddressOf(Context));
        Navigation.NavigateTo(await SessionKey.SignInAsync(Context, user, "/account?changed=password"));
    }

    private async Task ChangeTotpAsync()
    {
        var changed = OfferedKey is null
            ? await SendAsync<UserAccount>(HttpMethod.Post, "/totp/removal", new TotpRemoval(Password ?? ""))
            : await SendAsync<UserAccount>(HttpMethod.Put, "/totp",
                new TotpEnrollment(Password ?? "", OfferedKey, Code?.Replace(" ", "") ?? ""));
        if (changed is not null) Navigation.NavigateTo("/account?changed=totp");
    }

    private async Task<T?> SendAsync<T>(HttpMethod method, string path, object body)
        where T : class
    {
        var response = await Accounts.OwnAccountAsync<T>(Context, method, path, body);
        error = response.Fault is { Status: null } fault ? fault.Message : response.Fault?.Detail;
        return response.Value;
    }
}
