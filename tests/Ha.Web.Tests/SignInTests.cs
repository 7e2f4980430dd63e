using System.Net.Http.Json;
using Ha.Api.Tests;
using Ha.Tests;
using Ha.Web.Client;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Ha.Web.Tests;

/// <summary>Signing in with the real ha-web, a real ha-api and a real OpenID Connect provider.</summary>
[Collection(InTheBrowser.Name)]
[Trait(Category.Name, Category.Extended)]
public sealed class SignInTests(Browser browser) : IAsyncLifetime
{
    private const string Password = "correct horse battery";
    private const string ClientSecret = "a secret: with+special/characters";

    // artifacts/bin/PROJECT/CONFIGURATION
    private static readonly DirectoryInfo Binaries = new(AppContext.BaseDirectory);
    private static readonly string Artifacts = Binaries.Parent!.Parent!.Parent!.FullName;

    private readonly string directory = Directory.CreateTempSubdirectory("ha-sign-in-").FullName;
    private FakeAgent agent = default!;
    private ServerProcess api = default!;
    private DashboardProcess dashboard = default!;
    private Uri apiAddress = default!;
    private string token = "";

    public async ValueTask InitializeAsync()
    {
        var runtime = Path.Combine(directory, "run");
        agent = new FakeAgent(runtime, snapshot: SampleCluster.AtRest("s1", DateTimeOffset.UtcNow));
        apiAddress = new($"https://127.0.0.1:{DashboardProcess.FreePort()}");
        api = new("dotnet", Path.Combine(Artifacts, "bin", "Ha.Api", Binaries.Name, "ha-api.dll"), "--urls",
            apiAddress.AbsoluteUri, "--runtime-dir", runtime, "--state-dir", Path.Combine(directory, "state"),
            "--Logging:LogLevel:Microsoft.Hosting.Lifetime=Information");
        // The first API is dead, as after a node failure.
        dashboard = await DashboardProcess.StartAsync(
            new($"https://127.0.0.1:{DashboardProcess.FreePort()}"), apiAddress);
        await api.ReadAfterAsync("Now listening on");
        token = (await File.ReadAllTextAsync(Path.Combine(directory, "state", "api", "first-token"))).Trim();
    }

    public async ValueTask DisposeAsync()
    {
        await browser.CloseAllAsync();
        await dashboard.DisposeAsync();
        await api.DisposeAsync();
        await agent.DisposeAsync();
        Directory.Delete(directory, recursive: true);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task FirstAdministratorSetsUpSingleSignOn_GroupsDecideAccess_AndThePasswordOutlivesTheProvider()
    {
        var script = Path.Combine(Artifacts, "oidc-provider", "provider.mjs");
        Assert.True(File.Exists(script), "The provider is not installed. Run tests/oidc-provider/install.sh.");
        var port = DashboardProcess.FreePort();
        await using var provider = new ServerProcess(
            "node", script, $"{port}", ClientSecret, new Uri(dashboard.Address, "/sign-in/callback").AbsoluteUri);
        var admin = await OpenWithAsync("Create the first administrator");
        await admin.TakePicturesAsync("sign-in first");
        await admin.GetByLabel("API token").FillAsync(token);
        await PressAsync(admin, "Create the first administrator");
        await admin.GetByLabel("User name").FillAsync("anna");
        await admin.GetByLabel("Password", new() { Exact = true }).FillAsync(Password);
        await admin.TakePicturesAsync("users empty");
        await ConfirmAsync(admin, "Add user");
        await admin.GetByLabel("Edit anna").ClickAsync();
        await PressAsync(admin, "Configure");
        await admin.GetByLabel("Issuer URL").FillAsync($"http://localhost:{port}");
        await admin.GetByLabel("Client ID").FillAsync("ha-appliance");
        await admin.GetByLabel("Client secret").FillAsync(ClientSecret);
        await admin.GetByLabel("Provider group").FillAsync("ha-operators");
        await admin.GetByLabel("Provider settings").GetByLabel("Role").SelectOptionAsync("Operator");
        await admin.AssertAccessibleAsync("users with open forms");
        await admin.TakePicturesAsync("users forms");
        await ConfirmAsync(admin, "Save");
        await provider.ReadAfterAsync("listening");
        Assert.False(HasLoadedOpenIdConnect(dashboard.Id));

        var guest = await SingleSignOnAsync("guest");
        await Expect(guest).ToHaveURLAsync(
            new Uri(dashboard.Address, "/sign-in?failure=Denied&ReturnUrl=%2Faccount").AbsoluteUri);
        await guest.AssertAccessibleAsync("single sign-on denied");
        await guest.TakePicturesAsync("sign-in denied");
        await (await SingleSignOnAsync("stranger")).AssertUrlAsync("failure=Incomplete");
        var audit = await admin.Context.NewPageAsync();
        await audit.GotoAsync("/people");
        await Expect(audit.Locator("main")).ToContainTextAsync("access_denied no account");
        await audit.TakePicturesAsync("audit sign-in");
        var olga = await SingleSignOnAsync("olga");
        await Expect(olga.Locator(".account")).ToContainTextAsync("olga (sso) · operate");
        Assert.True(HasLoadedOpenIdConnect(dashboard.Id));
        await olga.GotoAsync("/sign-in/callback?code=forged&state=forged");
        Assert.Contains("failure=Incomplete", olga.Url, StringComparison.Ordinal);

        await provider.KillAsync();
        await guest.GetByRole(AriaRole.Link, new() { Name = "Continue with" }).ClickAsync();
        await guest.AssertUrlAsync("failure=Unavailable");
        await SignInAsync(guest, Password);
        await Expect(guest.Locator(".account")).ToContainTextAsync("anna · Administrator");
        await olga.GotoAsync("/");
        await olga.Locator("button:enabled", new() { HasText = "standby …" }).First.WaitForAsync();
        await admin.TakePicturesAsync("users");

        await PressAsync(admin, "Configure");
        await ConfirmAsync(admin, "Turn off");
        await olga.AssertUrlAsync("/sign-in");
    }

    [Fact]
    public async Task UserAddsAnAuthenticatorAndChangesThePassword_WhichEndsTheOtherSession()
    {
        using var http = new HttpClient(new SocketsHttpHandler
        {
            SslOptions = { RemoteCertificateValidationCallback = static (_, shown, _, _) => shown is not null },
        }) { DefaultRequestHeaders = { Authorization = new("Bearer", token) } };
        using var created = await http.PostAsJsonAsync(new Uri(apiAddress, "/api/v1/accounts"),
            new NewAccount { Name = "anna", Password = Password, Role = UserRole.Viewer }, ApiSession.Json);
        created.EnsureSuccessStatusCode();
        var page = await OpenWithAsync("User name");
        await SignInAsync(page, "not the password");
        await Expect(page.ErrorNotice()).ToBeVisibleAsync();
        await SignInAsync(page, Password);
        var key = (await page.InnerTextAsync(".totp-key")).Replace(" ", "");
        await page.AssertAccessibleAsync("account");
        await page.TakePicturesAsync("account");
        await page.AssertFitsPhoneAsync();
        await EnrollAsync(Totp.Code(key, 20));
        await Expect(page.ErrorNotice()).ToBeVisibleAsync();
        await EnrollAsync(Totp.Code(key));
        await Expect(page.Locator(".qr-code")).ToHaveCountAsync(0);

        var other = await browser.OpenAsync(dashboard.Address);
        await SignInAsync(other, Password);
        await other.GetByLabel("Authenticator code").FillAsync(Totp.Code(key, 20));
        await PressAsync(other, "Verify");
        await Expect(other.ErrorNotice()).ToBeVisibleAsync();
        await other.AssertAccessibleAsync("wrong code");
        await other.TakePicturesAsync("sign-in code");
        await other.GetByLabel("Authenticator code").FillAsync(Totp.Code(key, 1));
        await PressAsync(other, "Verify");
        await other.GetByRole(AriaRole.Heading, new() { Name = "192.168.1.100" }).WaitForAsync();

        await page.GetByLabel("Current password").FillAsync(Password);
        await page.GetByLabel("New password", new() { Exact = true }).FillAsync(Password + "!");
        await page.GetByLabel("Repeat the new password").FillAsync(Password + "!");
        await PressAsync(page, "Change password");
        await other.AssertUrlAsync("/sign-in");
        await page.GetByLabel("Your password").FillAsync(Password + "!");
        await PressAsync(page, "Turn off");
        await Expect(page.Locator(".qr-code")).ToBeVisibleAsync();

        async Task EnrollAsync(string code)
        {
            await page.GetByLabel("Code from the app").FillAsync(code);
            await page.GetByLabel("Your password").FillAsync(Password);
            await PressAsync(page, "Turn on");
        }
    }

    private static bool HasLoadedOpenIdConnect(int process) =>
        File.ReadAllText($"/proc/{process}/maps").Contains("OpenIdConnect.dll", StringComparison.Ordinal);

    private static Task PressAsync(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private static async Task ConfirmAsync(IPage page, string action)
    {
        await page.GetByRole(AriaRole.Button, new() { Name = $"{action} …" }).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog);
        await dialog.GetByRole(AriaRole.Button, new() { Name = action }).ClickAsync();
        await Expect(dialog).ToBeHiddenAsync();
    }

    private static async Task SignInAsync(IPage page, string password)
    {
        await page.GetByLabel("User name").FillAsync("anna");
        await page.GetByLabel("Password").FillAsync(password);
        await PressAsync(page, "Sign in");
    }

    // The page waits only briefly for the ways to sign in, and a new ha-api is slow.
    private async Task<IPage> OpenWithAsync(string text)
    {
        var page = await browser.OpenAsync(dashboard.Address);
        for (var attempt = 0; attempt < 200; attempt++)
        {
            await page.GotoAsync("/account");
            if (await page.GetByText(text).IsVisibleAsync()) break;
        }

        return page;
    }

    private async Task<IPage> SingleSignOnAsync(string login)
    {
        var page = await OpenWithAsync("Continue with");
        await page.GetByRole(AriaRole.Link, new() { Name = "Continue with" }).ClickAsync();
        await page.GetByLabel("Login").FillAsync(login);
        await page.Keyboard.PressAsync("Enter");
        return page;
    }
}
