using System.Net;
using Ha.Api.Access.Audit;
using Ha.Api.Access.Security;
using Ha.Api.Access.SignIn;
using Ha.Api.Access.Users;
using Ha.Tests;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using static Ha.Api.Tests.SignIn.SignInSteps;

namespace Ha.Api.Tests.SignIn;

/// <summary>Passwords, authenticator codes and the sessions that they begin.</summary>
public sealed class PasswordTests
{
    private const string Key = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXQ";

    [Fact]
    public async Task Session_IsValidOnANodeThatUnknownIt_AndFollowsTheRole()
    {
        await using var s1 = await StartNodeAsync("s1");
        await using var s2 = await StartNodeAsync("s2");
        Connect(s1, s2, view: 2);
        var anna = await s1.AddUserAsync("anna", UserRole.Operator);
        await ConvergeAsync(s1, s2);
        s1.Agent.Partition();
        s2.Agent.Partition();

        var session = await s1.SignInAsync("Anna");
        await s2.RestartProgramAsync();

        Assert.Equal([Right.Read, Right.Operate], await s2.RightsAsync(session.Token));
        Assert.Empty(await s2.RightsAsync(session.Token![..^2]));
        await s2.SendAsync(s2.Token, "PUT", $"{Accounts}/{anna.Id}", new AccountSettings { Role = UserRole.Viewer })
            .ReadAsync<UserAccount>();
        Assert.Equal([Right.Read], await s2.RightsAsync(session.Token));
        Assert.DoesNotContain(
            Password, await File.ReadAllTextAsync(s2.StateFile("accounts.json")), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task WeakHash_IsReplacedAtSignIn_ButNeverOverridesAPasswordChange()
    {
        await using var s1 = await StartNodeAsync("s1");
        var accounts = s1.Parts.GetRequiredService<AccountStore>();
        var hash = new Microsoft.AspNetCore.Identity.PasswordHasher<string>().HashPassword("", Password);
        var weak = AccountRecord.Create("anna", hash, UserRole.Viewer, fencing: false, accounts.Now - 1_000_000);
        accounts.Apply(new([weak], []));
        var changedElsewhere = weak.WithPassword("other", isReset: false, accounts.Now);

        var session = await s1.SignInAsync("anna");

        var stored = accounts.Find(weak.Id)!;
        Assert.Equal((true, false), (Passwords.IsWeak(weak.Password.Value), Passwords.IsWeak(stored.Password.Value)));
        Assert.Equal([Right.Read], await s1.RightsAsync(session.Token));
        Assert.Equal("anna", (await s1.SignInAsync("anna")).Name);
        Assert.Equal("other", stored.Merge(changedElsewhere).Password.Value);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task SignOutPasswordChangeDisablingAndDeletion_EndSessionsOnTheOtherNode()
    {
        await using var s1 = await StartNodeAsync("s1");
        await using var s2 = await StartNodeAsync("s2");
        Connect(s1, s2, view: 2);
        var path = $"{Accounts}/{(await s1.AddUserAsync("anna", UserRole.Viewer)).Id}";
        var (first, second) = (await s1.SignInAsync("anna"), await s1.SignInAsync("anna"));
        await ConvergeAsync(s1, s2);
        await using var hub = await HubClient.ConnectAsync(s2, token: second.Token);
        await hub.NextAsync("Snapshot");

        Assert.Equal(204, await s1.SendAsync(first.Token, "PUT", $"/api/v1/sign-outs/{first.Session}").StatusAsync());
        await EndsAsync(first);
        Assert.NotEmpty(await s2.RightsAsync(second.Token));

        Assert.Equal(403, await ChangePassword("not the password").StatusAsync());
        var third = await ChangePassword(Password).ReadAsync<SignInResult>();
        await EndsAsync(second);
        Assert.NotEmpty(await s2.RightsAsync(third.Token));

        foreach (var disabled in (bool[])[true, false])
        {
            await s1.SendAsync(
                s1.Token, "PUT", path, new AccountSettings { Role = UserRole.Viewer, Disabled = disabled })
                .ReadAsync<UserAccount>();
            await ConvergeAsync(s1, s2);
            await EndsAsync(third);
            Assert.Equal(disabled ? 403 : 200, await s2.TrySignInAsync("anna", OtherPassword).StatusAsync());
        }

        var fourth = await s2.SignInAsync("anna", OtherPassword);
        Assert.Equal(204, await s1.SendAsync(s1.Token, "DELETE", path).StatusAsync());
        await EndsAsync(fourth);

        Task<HttpResponseMessage> ChangePassword(string current) =>
            s1.SendAsync(second.Token, "PUT", "/api/v1/account/password", new PasswordChange(current, OtherPassword));

        async Task EndsAsync(SignInResult session)
        {
            await Until.TrueAsync(async () => (await s2.RightsAsync(session.Token)).Length == 0, "s2 rejects it");
            await ApiApplication.ProblemAsync(await s2.SendAsync(session.Token, "GET", "/api/v1/cluster"),
                HttpStatusCode.Unauthorized, "session-ended");
        }
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task ResetAndDemotion_WinOverLaterChangesOnTheOtherSideOfAPartition()
    {
        await using var s1 = await StartNodeAsync("s1");
        await using var s2 = await StartNodeAsync("s2");
        Connect(s1, s2, view: 2);
        var path = $"{Accounts}/{(await s1.AddUserAsync("anna", UserRole.Operator)).Id}";
        var session = await s1.SignInAsync("anna");
        await ConvergeAsync(s1, s2);
        s1.Agent.Partition();
        s2.Agent.Partition();

        await s1.SendAsync(s1.Token, "PUT", $"{path}/password", new PasswordReset(OtherPassword))
            .ReadAsync<UserAccount>();
        await SetRoleAsync(s1, UserRole.Viewer);
        await s1.AddUserAsync("bert", UserRole.Viewer);
        var later = await s2.SendAsync(session.Token, "PUT", "/api/v1/account/password",
            new PasswordChange(Password, "chosen while isolated")).ReadAsync<SignInResult>();
        await SetRoleAsync(s2, UserRole.Administrator);
        var twin = await s2.AddUserAsync("bert", UserRole.Operator);
        Connect(s1, s2, view: 3);
        await ConvergeAsync(s1, s2);

        Assert.Empty(await s2.RightsAsync(later.Token));
        Assert.Equal([Right.Read], await s2.RightsAsync((await s2.SignInAsync("anna", OtherPassword)).Token));
        var users = await s1.SendAsync(s1.Token, "GET", Accounts).ReadAsync<Page<UserAccount>>();
        Assert.Equal(["anna", "bert", $"bert-{twin.Id[^8..]}"], users.Items.Select(user => user.Name));

        Task SetRoleAsync(ApiApplication node, UserRole role) =>
            node.SendAsync(node.Token, "PUT", path, new AccountSettings { Role = role }).ReadAsync<UserAccount>();
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task AuthenticatorCode_IsRequiredAndWorksOnceInTheCluster_AndGuessesAreLimited()
    {
        await using var s1 = await StartNodeAsync("s1");
        await using var s2 = await StartNodeAsync("s2");
        Connect(s1, s2, view: 2);
        var anna = await s1.AddUserAsync("anna", UserRole.Viewer);
        var session = await s1.SignInAsync("anna");
        var (enrolled, next) = (Totp.Code(Key), Totp.Code(Key, 1));
        Assert.Equal(403, await Enroll(Totp.Code(Key, 20)).StatusAsync());
        Assert.True((await Enroll(enrolled).ReadAsync<UserAccount>()).HasTotp);

        var step = await s1.SignInAsync("anna");

        Assert.Null(step.Token);
        Assert.Empty(await s1.RightsAsync(step.Challenge));
        Assert.Equal(400, await Verify(s1, session.Token!, next).StatusAsync());
        Assert.NotEmpty(
            await s1.RightsAsync((await Verify(s1, step.Challenge!, next).ReadAsync<SignInResult>()).Token));
        await ConvergeAsync(s1, s2);
        foreach (var code in (string[])[next, enrolled, $"+{next}", $"0{next}", ""])
            Assert.Equal(403, await Verify(s2, step.Challenge!, code).StatusAsync());
        Assert.Equal(429, await Verify(s2, step.Challenge!, Totp.Code(Key, 2)).StatusAsync());

        await s2.SendAsync(s2.Token, "DELETE", $"{Accounts}/{anna.Id}/totp").ReadAsync<UserAccount>();
        Assert.NotNull((await s2.SignInAsync("anna")).Token);

        Task<HttpResponseMessage> Enroll(string code) =>
            s1.SendAsync(session.Token, "PUT", "/api/v1/account/totp", new TotpEnrollment(Password, Key, code));

        static Task<HttpResponseMessage> Verify(ApiApplication node, string challenge, string code) =>
            node.SendAsync(null, "POST", "/auth/v1/totp", new TotpSignIn(challenge, code));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task FailedAttempts_LookAlikeAndAreAuditedAndLimited_WithoutLockingOutOtherBrowsers()
    {
        await using var api = await ApiApplication.StartAsync();
        await api.AddUserAsync("anna", UserRole.Administrator);

        var unknown = await ApiApplication.ProblemAsync(
            await api.TrySignInAsync(OtherPassword), HttpStatusCode.Forbidden, "sign-in-failed");
        for (var attempt = 0; attempt < 10; attempt++)
        {
            var wrong = await ApiApplication.ProblemAsync(
                await api.TrySignInAsync("anna", "wrong", "10.0.0.9"), HttpStatusCode.Forbidden, "sign-in-failed");
            Assert.Equal(unknown.Detail, wrong.Detail);
        }

        using var limited = await api.TrySignInAsync("ANNA", Password, "10.0.0.9");
        Assert.Equal(HttpStatusCode.TooManyRequests, limited.StatusCode);
        Assert.NotNull(limited.Headers.RetryAfter);
        Assert.Equal(200, await api.TrySignInAsync("anna", Password, "10.0.0.10").StatusAsync());
        Assert.Equal(
            [("anna", "10.0.0.10", 200, 1), ("anna", "10.0.0.9", 403, 10), ("(unknown user)", null, 403, 1)],
            (await api.AuditAsync()).Where(entry => entry.Request == "POST /auth/v1/password")
                .CountBy(entry => (entry.Actor, entry.For, entry.Status))
                .Select(count => (count.Key.Actor, count.Key.For, count.Key.Status, count.Value)));
        var table = await api.Client.GetStringAsync("/api/v1/audit/export");
        Assert.All([Password, OtherPassword], secret => Assert.DoesNotContain(secret, table, StringComparison.Ordinal));
    }

    [Fact]
    public void ForgedBrowserAddresses_ExhaustOnlyTheirOwnAddress_AndTheLimitRecovers()
    {
        var clock = new MovableClock();
        var limits = new AttemptLimits(clock);

        var admitted = Enumerable.Range(1, 100).Count(browser => Charge("10.0.0.1", $"10.1.0.{browser}"));

        Assert.Equal(30, admitted);
        Assert.True(Charge("10.0.0.2", "10.1.0.1"));
        clock.Offset = TimeSpan.FromSeconds(20);
        Assert.True(Charge("10.0.0.1", "10.2.0.1"));

        bool Charge(string address, string browser)
        {
            var context = new DefaultHttpContext { Connection = { RemoteIpAddress = IPAddress.Parse(address) } };
            context.Request.Headers[AuditLog.ForHeader] = browser;
            return limits.Charge(AttemptLimits.OfPassword(context, "anna", null)) is null;
        }
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task SessionsChallengesAndTokens_Expire()
    {
        await using var api = await ApiApplication.StartAsync();
        await api.AddUserAsync("anna", UserRole.Viewer);
        var end = DateTimeOffset.UtcNow.AddHours(12);
        var token = await api.SendAsync(
            api.Token, "POST", "/api/v1/users", new PersonSettings { Name = "ci", ExpiresAt = end })
            .ReadAsync<Person>();
        var clock = new MovableClock();
        var sessions = ActivatorUtilities.CreateInstance<Sessions>(api.Parts, clock);
        var holders = ActivatorUtilities.CreateInstance<TokenHolders>(api.Parts, sessions, clock);
        var account = api.Parts.GetRequiredService<AccountStore>().All.Records.Single();
        var (session, challenge) = (sessions.Begin(account).Token!, sessions.Challenge(account).Challenge!);

        Assert.NotNull(sessions.Challenged(challenge));
        clock.Offset = TimeSpan.FromHours(11);
        Assert.Null(sessions.Challenged(challenge));
        Assert.Equal(("anna", "ci"), (holders.Of(session)?.Name, holders.Of(token.Token!)?.Name));
        clock.Offset = TimeSpan.FromHours(13);
        Assert.Equal((null, null), (holders.Of(session), holders.Of(token.Token!)));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task AdministratorWithFewerPermissions_CannotGrantOrTakeOverTheOthers()
    {
        await using var api = await ApiApplication.StartAsync();
        var anna = await api.AddUserAsync("anna", UserRole.Administrator);
        var clerk = (await TokenUserTests.AddAsync(api.Client, """{"name":"clerk","rights":["administer"]}""")).Token;
        var user = new NewAccount { Name = "bert", Password = Password, Role = UserRole.Administrator };
        var path = $"{Accounts}/{anna.Id}";

        Assert.Equal(Rights.OfFirstToken.AsEnumerable(), anna.Rights);
        Assert.Equal(403, await api.SendAsync(api.Token, "POST", Accounts, user with { Fencing = true }).StatusAsync());
        Assert.Equal(
            403, await api.SendAsync(clerk, "POST", Accounts, user with { Role = UserRole.Operator }).StatusAsync());
        Assert.Equal(
            403, await api.SendAsync(clerk, "PUT", $"{path}/password", new PasswordReset(OtherPassword)).StatusAsync());
        Assert.Equal(403, await api.SendAsync(clerk, "DELETE", $"{path}/totp").StatusAsync());
        Assert.Equal(403, await api.SendAsync(clerk, "DELETE", path).StatusAsync());
        Assert.Equal(
            201, await api.SendAsync(clerk, "POST", Accounts, user with { Role = UserRole.Viewer }).StatusAsync());
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task InvalidOrDuplicateUsers_AreRejected()
    {
        await using var api = await ApiApplication.StartAsync();
        await api.AddUserAsync("anna", UserRole.Viewer);
        await TokenUserTests.AddAsync(api.Client, """{"name":"grafana"}""");

        foreach (var (path, body, status) in ((string, string, int)[])
        [
            (Accounts, """{"name":"bert","password":"short","role":"viewer"}""", 400),
            (Accounts, """{"name":null,"password":null,"role":"viewer"}""", 400),
            (Accounts, $$"""{"name":"bert (sso)","password":"{{Password}}","role":"viewer"}""", 400),
            (Accounts, $$"""{"name":"bert","password":"{{Password}}","role":"root"}""", 400),
            (Accounts, $$"""{"name":"Anna","password":"{{Password}}","role":"viewer"}""", 409),
            (Accounts, $$"""{"name":"grafana","password":"{{Password}}","role":"viewer"}""", 409),
            ("/api/v1/users", """{"name":"anna"}""", 409),
            ("/api/v1/users", """{"name":"ci","expiresAt":"2020-01-01T00:00:00Z"}""", 400),
            ("/auth/v1/password", "{}", 400), ("/auth/v1/totp", "{}", 400), ("/auth/v1/provider", "{}", 400),
        ])
        {
            Assert.Equal(
                (body, status), (body, await api.Client.PostAsync(path, CommandTests.Json(body)).StatusAsync()));
        }
    }

    private sealed class MovableClock : TimeProvider
    {
        public TimeSpan Offset { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Offset.Ticks;

        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UtcNow + Offset;
    }
}
