using System.Collections.Immutable;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>What a rollback of the configuration may bring back.</summary>
public sealed class RollbackGuardTests
{
    private static readonly ServiceDefinition Shop = new() { Id = "shop" };

    [Fact]
    public void ChangedAndRemovedPasswords_AreNamedOnce()
    {
        var (earlier, present) = (Listed(Users("anna:1", "bert:1", "carl:1")), Listed(Users("anna:2", "carl:1")));

        Assert.Equal([new("anna", "access list staff"), new("bert", "access list staff")],
            RevivedPassword.In(earlier, present));
        Assert.Equal("anna, bert", Risks(earlier, present).Single(static risk => risk.Subject == "services").Who);
    }

    [Fact]
    public void UserRemovedFromOnePath_OrWithTheSite_IsRevived()
    {
        var anna = Users("anna:1");
        var guarded = Shop with { BasicAuth = anna };
        var earlier = With(guarded with { PathRules = [new() { Path = "/a", Access = new() { BasicAuth = anna } }] });

        Assert.Equal([new("anna", "service shop at /a")], RevivedPassword.In(earlier, With(guarded)));
        Assert.Equal([new("anna", "service shop")], RevivedPassword.In(With(guarded), new()));
    }

    [Fact]
    public void ListThatASiteNoLongerUses_RevivesItsUsersThere()
    {
        var earlier = Listed(Users("anna:1"));
        var present = earlier with { Services = [Shop with { BasicAuth = Users("bert:1") }] };

        Assert.Equal([new("anna", "service shop")], RevivedPassword.In(earlier, present));
    }

    [Fact]
    public void RollbackThatOnlyRemovesAUser_IsAccepted() =>
        Assert.Empty(Risks(Listed(Users("anna:1")), Listed(Users("anna:1", "bert:1"))));

    [Fact]
    public void DeletedCertificate_IsNamed_EvenIfForced()
    {
        var rejection = Reject(With(Shop with { Certificates = ["kept", "gone"] }), new(), force: true)!;

        Assert.Contains("gone", rejection.Detail, StringComparison.Ordinal);
        Assert.DoesNotContain("kept", rejection.Detail, StringComparison.Ordinal);
        Assert.Null(Reject(With(Shop with { Certificates = ["kept"] }), new(), force: false));
    }

    [Fact]
    public void VersionThatOnlyTheCoordinatorHas_NeedsConfirmation() =>
        Assert.Equal(RiskKind.Unlisted, Assert.Single(Risks(new(), With(Shop), isStored: false)).Kind);

    private static BasicAuthentication Users(params string[] users) => new()
    {
        Users = [.. users.Select(static user => new ServiceUser { Name = user.Split(':')[0], PasswordHash = user })],
    };

    private static ConfigurationDocument With(ServiceDefinition service) => new() { Services = [service] };

    private static ConfigurationDocument Listed(BasicAuthentication users) =>
        With(Shop with { AccessList = "staff" }) with
        {
            AccessLists = [new() { Id = "staff", Access = new() { BasicAuth = users } }],
        };

    private static ImmutableArray<ChangeRisk> Risks(
        ConfigurationDocument earlier, ConfigurationDocument present, bool isStored = true)
    {
        using var cluster = new ServiceCluster();
        cluster.Adopt(earlier);
        var version = isStored ? $"{cluster.Document.Version}" : "1.7";
        cluster.Adopt(present);
        var guard = new RiskGuard(cluster.Host with { Node = "s2" }, cluster.Generator);
        OperatorCommand command = new() { Id = "1", Kind = CommandKind.RollBack, Actor = "anna", ToVersion = version };
        return guard.Review(command, submitted: null)!.Risks;
    }

    private static CommandRejection? Reject(ConfigurationDocument earlier, ConfigurationDocument present, bool force)
    {
        var history = ConfigurationHistory.Empty.Adopt(earlier with { Version = new(2, 0) }, "anna", default, "")
            .Adopt(present with { Version = new(3, 0) }, "anna", default, "");
        FileSetContent set = new("lb", new(),
            [new() { Path = "/certs/kept.pem", Hash = "", Size = 1, Origin = FileOrigin.Certificates }]);
        return RollbackGuard.Reject(
            new() { Id = "1", Kind = CommandKind.RollBack, Actor = "anna", ToVersion = "2.0", Force = force },
            history, () => [set]);
    }
}
