using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Ha.Api.Access.SignIn;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.IdentityModel.Tokens;
using static Ha.Api.Tests.SignIn.SignInSteps;

namespace Ha.Api.Tests.SignIn;

/// <summary>The API alone decides whether a provider's user gets in, and with which role.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class SingleSignOnTests : IAsyncLifetime
{
    private const string Path = "/api/v1/single-sign-on";
    private const string Secret = "the-client-secret";

    private MockProvider provider = null!;
    private ApiApplication s1 = null!;
    private SingleSignOnSettings settings = null!;

    public async ValueTask InitializeAsync()
    {
        (provider, s1) = (await MockProvider.StartAsync(), await StartNodeAsync("s1"));
        settings = new()
        {
            Issuer = provider.Issuer, ClientId = MockProvider.ClientId,
            Groups = [new("staff", UserRole.Viewer), new("ops", UserRole.Operator)],
        };
        await Configure(s1, settings with { ClientSecret = Secret }).ReadAsync<SingleSignOnStatus>();
    }

    public async ValueTask DisposeAsync()
    {
        await s1.DisposeAsync();
        await provider.DisposeAsync();
    }

    [Fact]
    public async Task InvalidOrReplayedIdTokens_AndUsersWithoutAMappedGroup_AreDeniedAndAudited()
    {
        using var otherKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        Action<SecurityTokenDescriptor>[] faults =
        [
            token => token.Issuer = "https://other.test",
            token => token.Audience = "another client",
            token => token.Claims["azp"] = "another client",
            token => token.SigningCredentials = new(new ECDsaSecurityKey(otherKey), "ES256"),
            token => token.SigningCredentials = null,
            token => (token.NotBefore, token.Expires) = (DateTime.UtcNow.AddHours(-2), DateTime.UtcNow.AddHours(-1)),
            token => token.IssuedAt = DateTime.UtcNow.AddHours(-1),
            token => token.Claims["nonce"] = "another nonce",
            token => token.Claims.Remove("sub"),
            token => token.Claims["groups"] = "Ops",
            token => token.Claims.Remove("groups"),
        ];

        foreach (var fault in faults) Assert.Equal(403, await Redeem(s1, provider.Grant(["ops"], fault)).StatusAsync());
        var grant = provider.Grant(["ops"]);
        Assert.Equal("olga (sso)", (await Redeem(s1, grant).ReadAsync<SignInResult>()).Name);
        Assert.Equal(403, await Redeem(s1, grant).StatusAsync());

        var denied = (await s1.AuditAsync()).Where(entry => entry.Status == 403).ToList();
        Assert.Equal(faults.Length + 1, denied.Count);
        Assert.All(denied, entry => Assert.NotNull(entry.Reason));
    }

    [Fact]
    public async Task ProvidersErrorAndOmittedGroups_AreNamedInTheAuditLog()
    {
        var overage = provider.Grant([], static token =>
        {
            token.Claims.Remove("groups");
            token.Claims["_claim_names"] = new Dictionary<string, object> { ["groups"] = "src1" };
        });

        Assert.Equal(403, await Redeem(s1, new("", "", "", "") { Error = "invalid_scope" }).StatusAsync());
        Assert.Equal(403, await Redeem(s1, overage).StatusAsync());

        var reasons = string.Concat((await s1.AuditAsync()).Select(static entry => entry.Reason));
        Assert.All(["invalid_scope", "overage"], word => Assert.Contains(word, reasons, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Session_HasTheHighestRoleOnEveryNode_AndARemovedGroupStaysRemovedAfterAPartition()
    {
        await using var s2 = await StartNodeAsync("s2");
        Connect(s1, s2, view: 2);
        await ConvergeAsync(s1, s2);
        s1.Agent.Partition();
        s2.Agent.Partition();

        var session = await Redeem(s1, provider.Grant(["staff", "ops", "other"])).ReadAsync<SignInResult>();
        Assert.Equal([Right.Read, Right.Operate], await s2.RightsAsync(session.Token));

        await Configure(s1, settings with { Groups = [settings.Groups[0]] }).ReadAsync<SingleSignOnStatus>();
        await Configure(s2, settings with { Label = "Company" }).ReadAsync<SingleSignOnStatus>();
        Connect(s1, s2, view: 3);
        await ConvergeAsync(s1, s2);
        Assert.Equal([Right.Read], await s2.RightsAsync(session.Token));
        Assert.Equal(
            new(false, "Company"), await s1.SendAsync(null, "GET", "/auth/v1/methods").ReadAsync<SignInMethods>());

        Assert.Equal(204, await s1.SendAsync(s1.Token, "DELETE", Path).StatusAsync());
        await ConvergeAsync(s1, s2);
        Assert.Empty(await s2.RightsAsync(session.Token));
    }

    [Fact]
    public async Task GroupThatIsMappedAgain_AdmitsOnlyNewSessions()
    {
        var ended = await Redeem(s1, provider.Grant(["ops"])).ReadAsync<SignInResult>();
        var unaffected = await Redeem(s1, provider.Grant(["staff"])).ReadAsync<SignInResult>();

        await Configure(s1, settings with { Groups = [settings.Groups[0]] }).ReadAsync<SingleSignOnStatus>();
        await Configure(s1, settings).ReadAsync<SingleSignOnStatus>();
        var fresh = await Redeem(s1, provider.Grant(["ops"])).ReadAsync<SignInResult>();

        Assert.Empty(await s1.RightsAsync(ended.Token));
        Assert.Equal([Right.Read], await s1.RightsAsync(unaffected.Token));
        Assert.Equal([Right.Read, Right.Operate], await s1.RightsAsync(fresh.Token));
    }

    [Fact]
    public async Task Settings_AreValidated_RevealNoSecret_AndGrantNothingThatTheCallerLacks()
    {
        var clerk = await TokenUserTests.AddAsync(s1.Client,
            """{"name":"clerk","rights":["administer","configure"]}""");
        var viewersOnly = settings with { Groups = [settings.Groups[0]] };

        Assert.Equal(403, await s1.SendAsync(clerk.Token, "PUT", Path, viewersOnly).StatusAsync());
        Assert.Equal(403, await s1.SendAsync(clerk.Token, "DELETE", Path).StatusAsync());
        Assert.Equal(403, await Configure(
            s1, settings with { Groups = [new("ops", UserRole.Administrator)], Fencing = true }).StatusAsync());
        foreach (var (invalid, pointer) in ((SingleSignOnSettings, string)[])
        [
            (settings with { Issuer = "https://other.test" }, "/clientSecret"),
            (settings with { Issuer = "http://other.test" }, "/issuer"),
            (settings with { Scopes = "profile" }, "/scopes"),
            (settings with { Groups = [] }, "/groups"),
            (settings with { Groups = [settings.Groups[0], settings.Groups[0]] }, "/groups/1/group"),
        ])
        {
            var problem = await ApiApplication.ProblemAsync(
                await Configure(s1, invalid), HttpStatusCode.BadRequest, "malformed-request");
            Assert.Equal(pointer, Assert.Single(problem.Errors).Pointer);
        }

        Assert.True((await Configure(s1, viewersOnly).ReadAsync<SingleSignOnStatus>()).HasClientSecret);
        foreach (var path in (string[])[Path, "/api/v1/audit/export", "/auth/v1/provider"])
            Assert.DoesNotContain(Secret, await s1.Client.GetStringAsync(path), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ProviderWithoutASigningKey_FailsTheTest()
    {
        provider.PublishesKey = false;

        Assert.Equal(503, await s1.SendAsync(s1.Token, "POST", $"{Path}/test").StatusAsync());
    }

    [Fact]
    public async Task ProviderIsDown_ItsSessionsAndPasswordsKeepWorking()
    {
        await s1.AddUserAsync("anna", UserRole.Viewer);
        var session = await Redeem(s1, provider.Grant(["staff"])).ReadAsync<SignInResult>();
        Assert.Equal(200, await s1.SendAsync(s1.Token, "POST", $"{Path}/test").StatusAsync());

        await provider.StopAsync();
        await RecheckAsync(s1, minutes: 6);

        Assert.Equal(503, await s1.SendAsync(null, "GET", "/auth/v1/provider").StatusAsync());
        Assert.Equal(503, await s1.SendAsync(s1.Token, "POST", $"{Path}/test").StatusAsync());
        Assert.NotEmpty(await s1.RightsAsync(session.Token));
        Assert.NotEmpty(await s1.RightsAsync((await s1.SignInAsync("anna")).Token));
    }

    [Fact]
    public async Task ProviderWithRawCredentialsAndSignedUserInfo_SignsIn_AndAUsedCodeIsNotRetried()
    {
        provider.RawSecret = "a+b/c==";
        await Configure(s1, settings with { ClientSecret = provider.RawSecret }).ReadAsync<SingleSignOnStatus>();
        provider.Grant(["staff"]);
        provider.UserInfo = provider.LastToken;
        ProviderSignIn WithoutGroups() => provider.Grant([], static token => token.Claims.Remove("groups"));

        Assert.Equal(200, await Redeem(s1, WithoutGroups()).StatusAsync());
        provider.UserInfo = "damaged";
        Assert.InRange(await Redeem(s1, WithoutGroups()).StatusAsync(), 400, 499);
    }

    [Fact]
    public async Task FailedDiscovery_NamesTheStatus()
    {
        await Configure(s1, settings with { Issuer = $"{provider.Issuer}/x", ClientSecret = Secret }).StatusAsync();

        using var response = await s1.SendAsync(s1.Token, "POST", $"{Path}/test");

        Assert.Contains(" 404 ", await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task EmailAddress_GrantsARoleOnlyIfItIsVerified()
    {
        const string Address = "olga@example.test";
        await Configure(s1, settings with { GroupsClaim = "email", Groups = [new(Address, UserRole.Administrator)] })
            .ReadAsync<SingleSignOnStatus>();

        foreach (var (verified, status) in ((object?, int)[])
            [(null, 403), (false, 403), ("false", 403), (true, 200), ("true", 200)])
            Assert.Equal(status, await Redeem(s1, Grant(Address, verified)).StatusAsync());

        // UserInfo vouches only for the address that it names itself.
        foreach (var (address, status) in ((string, int)[])[("other@example.test", 403), (Address, 200)])
        {
            Grant(address, true);
            provider.UserInfo = provider.LastToken;
            Assert.Equal(status, await Redeem(s1, Grant(Address, null)).StatusAsync());
        }

        ProviderSignIn Grant(string address, object? verified) => provider.Grant([], token =>
        {
            token.Claims["email"] = address;
            if (verified is not null) token.Claims["email_verified"] = verified;
        });
    }

    [Theory]
    [InlineData("olga@example.test", null, 0)]
    [InlineData("olga@example.test", "example.test", 1)]
    [InlineData("olga@gmail.com", null, 1)]
    public void EmailAddressAtGoogle_CountsOnlyIfGoogleHostsIt(string email, string? hd, int groups)
    {
        var google = ProviderRecord.Create("https://accounts.google.com", "ha", "", 1)
            .With(settings with { GroupsClaim = "email" }, fencing: false, "s1", 1);
        var claims = JsonSerializer.SerializeToElement(new { sub = "u1", email, email_verified = true, hd });

        Assert.Equal(groups, ProviderClaims.Describe(google, new("u1", null, false, true), claims, null).Groups.Length);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task UserWhoIsDisabledOrLeavesAGroup_IsSignedOutOnEveryNode_ByWhicheverNodeRuns(bool isDisabled)
    {
        await using var s2 = await StartNodeAsync("s2");
        Connect(s1, s2, view: 2);
        await ConvergeAsync(s1, s2);
        provider.RefreshToken = "first";
        var session = await Redeem(s1, provider.Grant(["staff", "ops"])).ReadAsync<SignInResult>();

        await RecheckAsync(s1, minutes: 4);
        Assert.Equal(0, provider.Refreshes);
        await RecheckAsync(s1, minutes: 5);
        await Until.TrueAsync(() => s2.Parts.GetRequiredService<ProviderSessionStore>().Open
            .Any(open => open.Grant.Token == provider.RefreshToken), "s2 has the new refresh token");
        await RecheckAsync(s2, minutes: 10);
        Assert.Equal(1, provider.Refreshes);
        await RecheckAsync(s2, minutes: 11);
        Assert.Equal(2, provider.Refreshes);
        Assert.Contains(Right.Operate, await s2.RightsAsync(session.Token));

        if (isDisabled) provider.RefreshToken = null;
        else provider.Grant(["staff"]);
        await RecheckAsync(s2, minutes: 17);

        Assert.Empty(await s2.RightsAsync(session.Token));
        await Until.TrueAsync(async () => await s1.RightsAsync(session.Token) is [], "s1 rejects the session");
        Assert.Empty(s2.Parts.GetRequiredService<ProviderSessionStore>().All.Records);
        Assert.Contains(await s2.AuditAsync(),
            static entry => entry is { Actor: "(single sign-on)", Target.Name: "olga (sso)", Reason: not null });
    }

    [Fact]
    public async Task WithoutARefreshToken_TheSessionLastsWhileUserInfoAcceptsTheAccessToken()
    {
        provider.Grant([], static token => token.Claims.Remove("groups"));
        provider.UserInfo = provider.LastToken;
        var session = await Redeem(s1, provider.Grant(["ops"])).ReadAsync<SignInResult>();
        await s1.RestartProgramAsync();

        await RecheckAsync(s1, minutes: 5);
        Assert.NotEmpty(await s1.RightsAsync(session.Token));
        provider.UserInfo = null;
        await RecheckAsync(s1, minutes: 10);
        Assert.Empty(await s1.RightsAsync(session.Token));
    }

    private static Task RecheckAsync(ApiApplication node, int minutes) =>
        node.Parts.GetRequiredService<ProviderRechecks>()
            .RecheckDueAsync(DateTimeOffset.UtcNow.AddMinutes(minutes).ToMicroseconds(), CancellationToken.None);

    private static Task<HttpResponseMessage> Configure(ApiApplication node, SingleSignOnSettings settings) =>
        node.SendAsync(node.Token, "PUT", Path, settings);

    private static Task<HttpResponseMessage> Redeem(ApiApplication node, ProviderSignIn grant) =>
        node.SendAsync(null, "POST", "/auth/v1/provider", grant);
}
