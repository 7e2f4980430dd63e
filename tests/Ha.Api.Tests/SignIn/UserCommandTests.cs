using System.Text;
using Ha.Api.Access.SignIn;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Hosting;
using Ha.Tests;
using Microsoft.Extensions.DependencyInjection;
using static Ha.Api.Tests.SignIn.SignInSteps;

namespace Ha.Api.Tests.SignIn;

/// <summary><c>ha-api user</c> against running APIs.</summary>
public sealed class UserCommandTests
{
    private const string Key = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXQ";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task AddResetAndRemoveTotp_ApplyOnEveryNodeBeforeTheCommandEnds()
    {
        await using var s1 = await StartNodeAsync("s1");
        await using var s2 = await StartNodeAsync("s2");
        Connect(s1, s2, view: 2);

        Assert.Equal(0, await RunAsync(s1, Password, "add", "anna", "--role", "administrator"));
        var session = await s2.SignInAsync("anna");
        Assert.Equal(Rights.All, await s1.RightsAsync(session.Token));
        await s2.SendAsync(
            session.Token, "PUT", "/api/v1/account/totp", new TotpEnrollment(Password, Key, Totp.Code(Key)))
            .ReadAsync<UserAccount>();

        Assert.Equal(0, await RunAsync(s2, $"\uFEFF{OtherPassword}\r", "reset-password", "anna"));
        Assert.Empty(await s1.RightsAsync(session.Token));
        Assert.NotNull((await s1.SignInAsync("anna", OtherPassword)).Challenge);
        Assert.Equal(0, await RunAsync(s2, "", "remove-totp", "anna"));
        Assert.Equal(1, await RunAsync(s2, "", "set-role", "anna", "--role=viewer"));
        Assert.Equal(0, await RunAsync(s2, Password, "add", "carl", "--role", "administrator"));
        Assert.Equal(0, await RunAsync(s2, "", "set-role", "anna", "--role=viewer"));
        Assert.Equal([Right.Read], await s1.RightsAsync((await s1.SignInAsync("anna", OtherPassword)).Token));

        Assert.Equal(1, await RunAsync(s1, $"{Password}\0", "reset-password", "anna"));
        Assert.Equal(1, await RunAsync(s1, "short", "reset-password", "anna"));
        Assert.Equal(1, await RunAsync(s1, Password, "reset-password", "bert"));
        Assert.Equal(1, await RunAsync(s1, Password, "add", "Anna", "--role", "viewer"));
        Assert.Contains(await s2.AuditAsync(), entry =>
            entry is { Request: "ha-api user reset-password", Target.Name: "anna", Changes: [{ Name: "password" }] });
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task ChangeThatAPeerReplicatesFirst_IsAuditedWithItsDifferences()
    {
        await using var api = await ApiApplication.StartAsync(withAgent: false);
        var accounts = api.Parts.GetRequiredService<AccountStore>();
        var anna = await api.AddUserAsync("anna", UserRole.Viewer);
        // The command works on a copy, so that the test decides when the service sees its file.
        var copy = new ApiOptions { StateDirectory = Path.Join(api.StateDirectory, "copy") };
        Directory.CreateDirectory(copy.OwnDirectory);
        File.Copy(api.StateFile(AccountStore.FileName), copy.OwnFile(AccountStore.FileName));
        using var reader = new MemoryStream(Encoding.UTF8.GetBytes(OtherPassword + "\n"));
        await Startup.RunAsync(CommandLine.Parse(["user", "reset-password", anna.Name, "--state-dir",
            copy.StateDirectory, "--runtime-dir", api.RuntimeDirectory]), TextWriter.Null, TextWriter.Null, reader);
        var file = AccountChange.Channel.Pending(copy).Single();

        accounts.Apply(new([AccountChange.Parse(await File.ReadAllTextAsync(file)).Account], []));
        File.Move(file, api.StateFile(Path.GetFileName(file)));

        await Until.TrueAsync(() => !File.Exists(api.StateFile(Path.GetFileName(file))), "the API has taken the file");
        Assert.Contains(await api.AuditAsync(), static entry =>
            entry is { Request: "ha-api user reset-password", Changes: [{ Name: "password" }] });
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task NodeThatCannotStoreAChange_DoesNotConfirmIt_AndWritesItLater()
    {
        await using var s1 = await StartNodeAsync("s1");
        await using var s2 = await StartNodeAsync("s2");
        Connect(s1, s2, view: 2);
        var obstacle = Directory.CreateDirectory(s2.StateFile("accounts.json.new"));

        Assert.Equal(3, await RunAsync(s1, Password, seconds: 3, "add", "anna", "--role", "viewer"));
        await ConvergeAsync(s1, s2);
        obstacle.Delete();

        await Until.TrueAsync(
            () => AccountStore.ReadFile(s2.StateFile("accounts.json")).Records.Length == 1, "s2 has stored the user");
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task WithoutAnAgent_TheChangeIsUnconfirmedButTheLocalApiAppliesIt()
    {
        await using var api = await ApiApplication.StartAsync(withAgent: false);

        Assert.Equal(3, await RunAsync(api, Password, "add", "anna", "--role", "viewer"));
        Assert.Equal(3, await RunAsync(api, OtherPassword, "reset-password", "anna"));

        await Until.TrueAsync(
            () => !AccountChange.Channel.Pending(new() { StateDirectory = api.StateDirectory }).Any(),
            "the API has taken both changes");
        Assert.NotNull((await api.SignInAsync("anna", OtherPassword)).Token);
    }

    [Theory]
    [InlineData("user")]
    [InlineData("user", "add", "anna")]
    [InlineData("user", "add", "anna", "--role", "root")]
    [InlineData("user", "reset-password")]
    [InlineData("user", "reset-password", "anna", Password)]
    [InlineData("user", "remove-totp", "anna", "--role", "viewer")]
    public void InvalidArguments_AreAUsageErrorThatRepeatsNoPassword(params string[] args)
    {
        var line = CommandLine.Parse(args);

        Assert.Equal(Verb.Wrong, line.Verb);
        Assert.DoesNotContain(Password, line.Error, StringComparison.Ordinal);
    }

    private static Task<int> RunAsync(ApiApplication node, string input, params string[] args) =>
        RunAsync(node, input, seconds: 120, args);

    private static async Task<int> RunAsync(ApiApplication node, string input, int seconds, params string[] args)
    {
        using var output = new StringWriter();
        using var reader = new MemoryStream(Encoding.UTF8.GetBytes(input + "\n"));
        return await Startup.RunAsync(CommandLine.Parse(
            ["user", .. args, "--state-dir", node.StateDirectory, "--runtime-dir", node.RuntimeDirectory,
                $"--Api:RenewalSeconds={seconds}"]), output, output, reader);
    }
}
