using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Which changes need confirmation, and what a confirmation covers.</summary>
public sealed class RiskGuardTests : IDisposable
{
    private static readonly ServiceDefinition Shop = Site("shop", 443) with { Certificates = ["a.test"] };
    private static readonly ServiceDefinition Office = Shop with { Allow = ["10.0.0.0/8"] };
    private static readonly TrustedProxies Proxy = new() { Networks = ["192.0.2.7"] };

    private readonly ServiceCluster cluster = new();

    public RiskGuardTests() => cluster.AddCertificate("a.test");

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void SecondDenyEntry_NamesTheFirstClient_AndChangesNothingUntilItIsConfirmed()
    {
        Assert.Null(Put(Shop with { Deny = ["192.168.1.66"] }, confirmation: null));
        var (stored, second) = (cluster.Document.Version, Shop with { Deny = ["203.0.113.9"] });

        var rejection = Put(second, confirmation: null)!;

        var risk = Assert.Single(rejection.Review!.Risks);
        Assert.Equal((ChangeRejectionKind.Unconfirmed, RiskKind.Addresses, "services/shop", $"{Vip}:443"),
            (rejection.Kind, risk.Kind, risk.Subject, risk.What));
        Assert.EndsWith(" 192.168.1.66", risk.Who, StringComparison.Ordinal);
        var preview = cluster.Send(new() { Action = ServiceAction.Put, Service = second, Preview = true }).Preview!;
        Assert.Equal((risk, $"{stored}"), (Assert.Single(preview.Risks), preview.BaseVersion));
        Assert.Equal(stored, cluster.Document.Version);
        Assert.Null(Put(second, new($"{stored}")));
        Assert.Equal("203.0.113.9", Assert.Single(cluster.Document.Services[0].Deny));
    }

    [Fact]
    public void ConfirmationOfAReview_DoesNotCountAfterAnotherChange()
    {
        cluster.Put(Office);
        var reviewed = Put(Shop, confirmation: null)!.Review!.BaseVersion;
        cluster.Rivals.Enqueue(Site("other", 81, 9002));

        var rejection = Put(Shop, new(reviewed))!;

        Assert.Equal($"{cluster.Document.Version}", rejection.Review?.BaseVersion);
        Assert.NotEmpty(cluster.Document.Services[0].Allow);
    }

    [Fact]
    public void NewUserOrEarlierPassword_NeedsConfirmation_UnlikeANewPassword()
    {
        cluster.Put(Shop with { BasicAuth = Users("anna:first") });
        var first = cluster.Document.Services[0];

        Assert.Null(Put(Shop with { BasicAuth = Users("anna:second") }, confirmation: null));
        Assert.Equal([RiskKind.EarlierPassword], Needed(first));
        Assert.Equal([RiskKind.Users], Needed(Shop with { BasicAuth = Users("anna:second", "bert:third") }));
        Assert.Equal([RiskKind.Preflight],
            Needed(Shop with { BasicAuth = Users("anna:second"), AllowPreflight = true }));
        Assert.Equal([RiskKind.UnencryptedPasswords],
            Needed(Shop with { BasicAuth = Users("anna:second"), Certificates = [] }));
    }

    [Fact]
    public void WiderSharedList_NamesEachServiceThatUsesIt()
    {
        ServiceRequest List(string network) => new()
        {
            Action = ServiceAction.PutAccess, AccessList = new() { Id = "staff", Access = new() { Allow = [network] } },
        };
        Assert.Null(cluster.Send(List("10.0.0.0/9"), confirmation: null).Rejection);
        cluster.Put(Shop with { AccessList = "staff" }, Site("wiki", 81, 9002) with { AccessList = "staff" });

        var risks = cluster.Send(List("10.0.0.0/8"), confirmation: null).Rejection!.Review!.Risks;

        Assert.Equal(["services/shop", "services/wiki"], risks.Select(static risk => risk.Subject));
        Assert.All(risks, static risk => Assert.EndsWith(" 10.128.0.0/9", risk.Who, StringComparison.Ordinal));
    }

    [Fact]
    public void NewRoute_NeedsConfirmation_OnlyIfItLeadsToProtectedContent()
    {
        cluster.Put(Office);

        Assert.Equal([RiskKind.ExposedServers], Needed(Site("open", 81)));
        Assert.Equal([RiskKind.Public], Needed(Shop with { Listen = [$"{Vip}:444"] }));
        Assert.Equal([RiskKind.UnencryptedPasswords], Needed(Site("new", 81, 9002) with { BasicAuth = Users("a:b") }));
        Assert.Empty(Needed(Office with { Listen = [$"{Vip}:444"] }));
        Assert.Empty(Needed(Site("open", 81, 9002)));
        Assert.Empty(Needed(Site("closed", 83) with { Deny = ["0.0.0.0/0", "::/0"] }));
        Assert.Empty(Needed(Site("guarded", 82, 9002) with { Allow = Office.Allow }));
    }

    [Fact]
    public void ChangedProxies_NeedConfirmation_WhereAnAddressDecides()
    {
        cluster.Put(Shop);
        Assert.Empty(Needed(Shop with { TrustedProxies = Proxy }));
        cluster.Put(Office);
        Assert.Equal([RiskKind.Proxies], Needed(Office with { TrustedProxies = Proxy }));
        cluster.Put(Office with { TrustedProxies = Proxy });
        Assert.Equal([RiskKind.Proxies], Needed(Office with { TrustedProxies = Proxy with { Header = "X-Client" } }));
        cluster.Put(Shop with { Deny = ["203.0.113.9"], TrustedProxies = Proxy });
        Assert.Equal([RiskKind.Proxies], Needed(Shop with { Deny = ["203.0.113.9"] }));
        cluster.Put(Shop with { AcceptProxy = true, TrustedProxies = Proxy });
        Assert.Equal([RiskKind.Proxies], Needed(Shop));
    }

    [Fact]
    public void FurtherClientCertificates_NeedConfirmation()
    {
        using X509Certificate2 own = Authority(), namesake = Authority();
        var lists = new CertificateRevocationListBuilder();
        lists.AddEntry([0x12, 0x34]);
        var (pem, list) = ($"{own.ExportCertificatePem()}\n", PemEncoding.WriteString(
            "X509 CRL", lists.Build(own, 1, DateTimeOffset.UtcNow.AddDays(1), HashAlgorithmName.SHA256)));
        Assert.Empty(Needed(Shop with { ClientAuthorities = pem }));
        Assert.Empty(Needed(Shop with { ClientAuthorities = pem + list }));

        var revived = Put(Shop with { ClientAuthorities = pem }, confirmation: null)!.Review!.Risks;

        Assert.Matches("1234.*'clients'", Assert.Single(revived).Who);
        Assert.Equal([RiskKind.ClientCertificates],
            Needed(Shop with { ClientAuthorities = $"{pem}{list}\n{namesake.ExportCertificatePem()}" }));
        Assert.Equal([RiskKind.ClientCertificates], Needed(Office));
    }

    [Fact]
    public void AuthenticationServerThatAdmitsEveryone_AndARemovedRawRule_NeedConfirmation()
    {
        var (usual, raw) = (cluster.CheckedServer(""), Shop with { BackendLines = ["http-request deny if METH_POST"] });
        cluster.CheckedServer = _ => usual with { Check = new("L7OK", "", "", 200, 1, 0, 0) };
        Assert.Equal([RiskKind.ForwardAuth], Needed(Shop with { ForwardAuth = new() { Url = "http://192.0.2.9/a" } }));

        cluster.Put(raw);
        Assert.Empty(Needed(raw with { BackendLines = raw.BackendLines.Add("retries 5") }));
        Assert.Equal([RiskKind.RawLines], Needed(Shop));
    }

    [Fact]
    public void Rollback_ListsAReturningPassword_AlsoOfARemovedSite_AndEvenIfForced()
    {
        cluster.Put(Shop with { BasicAuth = Users("anna:first") });
        var rollback = new OperatorCommand
        {
            Id = "1", Kind = CommandKind.RollBack, Actor = "anna", ToVersion = $"{cluster.Document.Version}",
            Force = true,
        };
        cluster.Send(new() { Action = ServiceAction.Remove, Id = "shop" });

        var review = cluster.Generator.Risks.Review(rollback, submitted: null)!;

        Assert.Equal((RiskKind.EarlierPassword, "anna"), (Assert.Single(review.Risks).Kind, review.Risks[0].Who));
        Assert.False(review.Permits(confirmation: null));
    }

    [Fact]
    public void LongList_IsCut_AndSaysSo()
    {
        ConfigurationDocument With(string denied) => cluster.Document with
        {
            Services = [.. Enumerable.Range(1, 1000).Select(number =>
                Site($"s{number}") with { Hosts = [$"s{number}.test"], Deny = [denied] })],
        };

        var risks = cluster.Generator.Risks.Review(With("192.0.2.1"), With("192.0.2.2")).Risks;

        Assert.Equal((101, RiskKind.Unlisted), (risks.Length, risks[^1].Kind));
    }

    private static X509Certificate2 Authority()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new CertificateRequest("CN=clients", key, HashAlgorithmName.SHA256)
        {
            CertificateExtensions = { X509BasicConstraintsExtension.CreateForCertificateAuthority() },
        }.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
    }

    private static BasicAuthentication Users(params string[] users) => new()
    {
        Users = [.. users.Select(static user =>
            new ServiceUser { Name = user.Split(':')[0], Password = user.Split(':')[1] })],
    };

    private ChangeRejection? Put(ServiceDefinition service, Confirmation? confirmation) =>
        cluster.Send(new() { Action = ServiceAction.Put, Service = service }, confirmation).Rejection;

    // A change that needs no confirmation is applied.
    private IEnumerable<RiskKind> Needed(ServiceDefinition service)
    {
        var rejection = Put(service, confirmation: null);
        Assert.True(rejection is null or { Review: not null }, rejection?.Detail);
        return (rejection?.Review?.Risks ?? []).Where(static risk => risk.NeedsConfirmation)
            .Select(static risk => risk.Kind);
    }
}
