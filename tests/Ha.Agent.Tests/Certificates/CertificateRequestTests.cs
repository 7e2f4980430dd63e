using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Core.Appliance;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Tests;
using static Ha.Agent.Tests.Certificates.CertificateCluster;

namespace Ha.Agent.Tests.Certificates;

public sealed class CertificateRequestTests : IDisposable
{
    private static readonly CertificateSettings SelfSigned =
        new() { Source = CertificateSource.SelfSigned, Names = ["*.Example.test", "bücher.test", "192.0.2.1"] };

    private static readonly AcmeSettings Dns =
        Http with { Challenge = AcmeChallenge.Dns, DnsProvider = "pdns", DnsCredentials = ["PDNS_API_KEY=s3cr/et"] };

    private readonly CertificateCluster cluster = new();

    private CertificateNode Node => cluster.S1;

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void SelfSigned_WarnsBeforeItsExpiryAndIsRenewedWithItsNames()
    {
        Node.Send(CertificateAction.Add, SelfSigned);
        cluster.Now = Node.Only.NotAfter.AddDays(-14);
        Assert.Equal(CertificateState.Expiring, Node.Only.State);
        Assert.Equal(ServiceFinding.ManagedCertificateExpiry, Assert.Single(Node.Findings));

        Node.Send(CertificateAction.Renew);

        Assert.Equal((CertificateSource.SelfSigned, CertificateState.Valid), (Node.Only.Source, Node.Only.State));
        Assert.Equal("*.example.test xn--bcher-kva.test 192.0.2.1", string.Join(' ', Node.Only.Names));
    }

    [Fact]
    public void CertificateThatAServicesClientsReject_IsCritical_UnlikeAnUnusedOne()
    {
        VerdictLevel Level() => VerdictRules.Of(ExampleCluster.Pair() with { ServiceFindings = [.. Node.Problems] },
            ExampleCluster.Pair().TakenAt).Level;
        var site = new ServiceDefinition
        {
            Id = "site", Listen = ["192.0.2.1:443"], Hosts = ["shop.example.test"], Certificates = ["shop"],
        };
        Node.Send(CertificateAction.Add, SelfSigned);
        cluster.Services.Add(site with { Hosts = ["shop.other.test"] });
        Assert.Equal(VerdictLevel.Down, Level());

        cluster.Services[0] = site;
        Assert.Empty(Node.Findings);
        cluster.Now = Node.Only.NotAfter;
        Assert.Equal(VerdictLevel.Down, Level());

        cluster.Services.Clear();
        Assert.Equal(VerdictLevel.Warning, Level());
    }

    [Theory]
    [InlineData("rfc2136", 0)]
    [InlineData("cloudflare", 0)]
    [InlineData("azure", 1)]
    public void Preview_ChangesNothing_AndWarnsOfAProviderThatDebiansLegoLacks(string provider, int warnings)
    {
        File.Delete(cluster.Folder.File("lego"));
        File.CreateSymbolicLink(cluster.Folder.File("lego"), "/usr/bin/lego");

        var reply = Node.Send(CertificateAction.Preview, Acme(Dns with { DnsProvider = provider }));

        Assert.Equal(warnings, reply.CertificatePreview!.Warnings.Length);
        Assert.NotNull(Node.Send(CertificateAction.Preview, Acme(name: "*.example.test")).Rejection);
        Assert.Equal(0, cluster.Rollouts);
    }

    [Fact]
    public void Providers_AreThoseThatDebiansLegoCanUse_WithTheirVariables()
    {
        File.Delete(cluster.Folder.File("lego"));
        File.CreateSymbolicLink(cluster.Folder.File("lego"), "/usr/bin/lego");
        ControlReply Describe(string? code) => Node.Send(CertificateAction.DnsProviders, name: code);

        var codes = Describe(null).DnsProviders!.Value.Select(static provider => provider.Code).ToList();
        var fields = Describe("rfc2136").DnsProviders!.Value.Single().Fields.ToDictionary(static field => field.Name);

        Assert.Equal(["cloudflare", "exec", "route53"],
            codes.Intersect(["azure", "cloudflare", "exec", "manual", "route53"]));
        Assert.Equal((true, false), (fields["RFC2136_TSIG_SECRET"].IsCredential, fields["RFC2136_TTL"].IsCredential));
        Assert.Equal(ChangeRejectionKind.NotFound, Describe("azure").Rejection?.Kind);
    }

    [Theory]
    [InlineData("Supported DNS providers:", 3)]
    [InlineData("Unknown heading:", null)]
    public void ProvidersOfALaterLego_AreListed_OrAnError(string heading, int? count)
    {
        File.WriteAllText(cluster.Folder.File("lego"), $"#!/bin/sh\necho '{heading}\n  acme-dns, ovh\n\nMore'\n");
        File.SetUnixFileMode(cluster.Folder.File("lego"), UnixFileMode.UserRead | UnixFileMode.UserExecute);

        Assert.Equal(count, Node.Send(CertificateAction.DnsProviders, name: null).DnsProviders?.Length);
    }

    [Fact]
    public void Replacement_MustCoverTheHostsThatItsPredecessorCovers()
    {
        ChangeRejectionKind? Put(CertificateSettings settings) =>
            Node.Send(CertificateAction.Put, settings).Rejection?.Kind;
        Node.Send(CertificateAction.Add, SelfSigned);
        cluster.Services.Add(new() { Id = "site", Hosts = ["a.example.test", "other.test"], Certificates = ["shop"] });

        Assert.Equal(ChangeRejectionKind.Conflict, Put(SelfSigned with { Names = ["example.test"] }));
        Assert.Equal(ChangeRejectionKind.Conflict, Put(Acme(name: "b.example.test")));
        Assert.Null(Put(SelfSigned with { Names = ["A.example.test"] }));
    }

    [Fact]
    public void ReplacementThatDropsAName_WarnsIfAServiceTakesAnyName()
    {
        Node.Send(CertificateAction.Add, SelfSigned);
        cluster.Services.Add(new() { Id = "site", Certificates = ["shop"] });

        var preview = Node.Send(CertificateAction.Preview, SelfSigned with { Names = ["other.test"] });
        var reply = Node.Send(CertificateAction.Put, SelfSigned with { Names = ["other.test"] });

        Assert.Equal(Assert.Single(reply.Rollout!.Warnings!.Value),
            Assert.Single(preview.CertificatePreview!.Warnings));
    }

    [Theory]
    [InlineData("a.example.test", 1)]
    [InlineData("b.example.test", 0)]
    public void DeclaredReplacement_MustCoverTheHostsOfTheDeclaredServices(string host, int errors)
    {
        Node.Send(CertificateAction.Add, SelfSigned);
        var review = new ApplianceReview(prunes: false);

        Node.Declared.Plan([new("shop", CertificateSource.SelfSigned) { Names = ["b.example.test"] }],
            [new() { Id = "site", Hosts = [host], Certificates = ["shop"] }], review);

        Assert.Equal(errors, review.Errors.Count);
    }

    [Theory]
    [InlineData("1.3.6.1.5.5.7.3.1", null, 1)]
    [InlineData("1.3.6.1.5.5.7.3.2", ChangeRejectionKind.Conflict, null)]
    public void ReplacementInUse_WarnsOfAMissingChain_AndMustBeForServers(
        string usage, ChangeRejectionKind? rejection, int? warnings)
    {
        Node.Send(CertificateAction.Add, SelfSigned);
        cluster.Services.Add(new() { Id = "site", Hosts = ["a.example.test"], Certificates = ["shop"] });
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=a.example.test", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(usage)], critical: false));
        using var leaf = request.Create(new X500DistinguishedName("CN=issuer"),
            X509SignatureGenerator.CreateForECDsa(key), cluster.Now, cluster.Now.AddDays(90), [1]);

        var reply = Node.Send(CertificateAction.Put, new()
        {
            Source = CertificateSource.Upload, Pem = $"{leaf.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}",
        });

        Assert.Equal((rejection, warnings), (reply.Rejection?.Kind, reply.Rollout?.Warnings?.Length));
    }

    [Fact]
    public void MacKey_IsWriteOnly_AndKeptForItsIdentifier()
    {
        Node.Send(CertificateAction.Add, Acme(Http with { EabKeyId = "id", EabMacKey = "a+b/cw==" }));
        Assert.Equal(("id", null), (Node.Only.Acme!.EabKeyId, Node.Only.Acme.EabMacKey));

        Assert.Null(Node.Send(CertificateAction.Put, Acme(Node.Only.Acme, "b.example.test")).Rejection);

        Assert.Equal("a-b_cw", Node.Store.Read()!.Find("shop")!.Acme!.Settings.EabMacKey);
        Assert.Equal("/acme/eabMacKey",
            Node.Send(CertificateAction.Put, Acme(Http with { EabKeyId = "other" })).Rejection?.Errors[0].Pointer);
    }

    [Fact]
    public void InvalidValue_IsRejectedWithItsFieldAndChangesNothing()
    {
        string[] hosts = ["", "a b.test", "a.test,b.test", "-a.test", "a.*.test", "10.1", "a.test/x", "192.0.2.1"];
        (string Pointer, CertificateSettings? Settings)[] cases =
        [
            .. hosts.Select(static host => ("/names", (CertificateSettings?)Acme(name: host))),
            ("/pem", null), ("/names", SelfSigned with { Names = [] }), ("/acme", Acme() with { Acme = null }),
            ("/acme/email", Acme(Http with { Email = "../a@b.test" })),
            ("/acme/acceptTerms", Acme(Http with { AcceptTerms = false })),
            ("/acme/directory", Acme(Http with { Directory = "http://ca.test/" })),
            ("/acme/directoryCa", Acme(Http with { DirectoryCa = "text" })),
            ("/acme/challenge", Acme(name: "*.example.test")),
            ("/acme/dnsProvider", Acme(Dns with { DnsProvider = null })),
            ("/acme/dnsResolvers", Acme(Dns with { DnsResolvers = ["a,b"] })),
            ("/acme/dnsCredentials", Acme(Dns with { DnsCredentials = ["token"] })),
            ("/acme/dnsCredentials", Acme(Dns with { DnsCredentials = ["LD_PRELOAD=x"] })),
        ];

        Assert.All(cases, invalid => Assert.Equal(
            invalid.Pointer, Node.Send(CertificateAction.Add, invalid.Settings).Rejection?.Errors[0].Pointer));
        Assert.All(new[] { null, "", "..", "a/b", "a\n" }, name =>
            Assert.Equal("/name", Node.Send(CertificateAction.Add, SelfSigned, name).Rejection?.Errors[0].Pointer));
        Assert.Equal(0, cluster.Rollouts);
    }

    [Fact]
    public void Credentials_AreWriteOnlyAndKeptForTheSameProvider()
    {
        Node.Send(CertificateAction.Add, Acme(Dns with { DirectoryCa = cluster.Issue(1) }));
        var shown = Node.Only.Acme!;
        Assert.Empty(shown.DnsCredentials);
        Assert.DoesNotContain("PRIVATE", shown.DirectoryCa);
        Assert.All(cluster.Content.Files, static file => Assert.True(file.IsSecret));

        Node.Send(CertificateAction.Put, Acme(shown, "new.example.test"));
        cluster.Advance();
        var call = new LegoCall(Node.Orders[^1], "/order", usesOwnCloudflare: false);
        Assert.Contains(Dns.DnsCredentials[0], call.Variables());
        Assert.DoesNotContain("s3cr", string.Concat(call.Arguments()));
        Assert.Contains("--cert.timeout=600", call.Arguments());

        Node.Send(CertificateAction.Put, Acme(shown with { DnsProvider = "ovh" }));
        cluster.Advance();
        Assert.Empty(Node.Orders[^1].Record.Settings.DnsCredentials);
    }

    [Fact]
    public void LogOfLego_IsReducedToItsLastEntryWithoutSecrets()
    {
        const string log = "2030/01/01 00:00:00 [INFO] s3cr\n2030/01/01 00:00:01 s3cr/et s3cr%2Fet\n"
            + "\thttps://u:s3cr@dns.test/x?token=s3cr :: urn:ietf:params:acme:error:rateLimited";

        var result = LegoFailure.Explain(log, new("shop", new(Guid.Empty, [], Dns), AcmeAccount.Create()), "s1");

        Assert.True(result.IsRateLimited);
        Assert.DoesNotContain("s3cr", result.Problem!.Text);
        Assert.Contains("dns.test/x", result.Problem.Text);
    }

    [Fact]
    public void CertificateInUse_CanNeitherBeRemovedNorAddedAgain()
    {
        Node.Send(CertificateAction.Add, SelfSigned);
        Assert.Equal(ChangeRejectionKind.Conflict, Node.Send(CertificateAction.Add, SelfSigned).Rejection?.Kind);
        cluster.Services.Add(new() { Id = "site", Certificates = ["shop"] });
        Assert.Equal("site", Assert.Single(Node.Only.Services));
        Assert.Equal(ChangeRejectionKind.Conflict, Node.Send(CertificateAction.Remove).Rejection?.Kind);
        cluster.Services.Clear();
        Node.Send(CertificateAction.UseForDashboard);
        Assert.Equal(ChangeRejectionKind.Conflict, Node.Send(CertificateAction.Remove).Rejection?.Kind);

        Node.Send(CertificateAction.UseForDashboard, name: null);
        Node.Send(CertificateAction.Remove);

        Assert.Empty(cluster.Content.Files);
        Assert.Equal(ChangeRejectionKind.NotFound, Node.Send(CertificateAction.Remove).Rejection?.Kind);
    }

    [Fact]
    public void Batch_IsOneRolloutOfAllOrNone_AndListsReadOnlyChangedFiles()
    {
        const int count = CertificateRequestMessage.MaxBatch;
        var request = new CertificateRequestMessage
        {
            Action = CertificateAction.Add,
            Batch = [.. Enumerable.Range(0, count).Select(static i => new NamedCertificate($"c{i}", SelfSigned))],
        };
        Assert.NotNull(Node.Send(request with { Batch = [request.Batch[0], request.Batch[0]] }).Rejection);
        Node.Send(request);
        Assert.Equal((1, count), (cluster.Rollouts, Node.All.Length));

        Directory.Delete(cluster.Folder.File("blobs"), recursive: true);
        Node.Send(CertificateAction.Add, SelfSigned);

        Assert.Equal(count + 1, Node.All.Length);
        Assert.Equal(ChangeRejectionKind.Unavailable, cluster.S2.Send(CertificateAction.List).Rejection?.Kind);
    }

    [Fact]
    public void DashboardCopy_IsPrivateAndFollowsTheSelectionExceptForAPlaceholder()
    {
        var export = new DashboardExport(cluster.Folder.File("run"), cluster.Blobs);
        var copy = cluster.Folder.File("run-tls/ha-web.pem");
        Node.Send(CertificateAction.Add, Acme());
        Node.Send(CertificateAction.UseForDashboard);
        export.Update(Node.Store.Read()!.Dashboard);
        Assert.False(File.Exists(copy));

        for (var version = 0; version < 2; version++)
        {
            Node.Send(CertificateAction.Put, SelfSigned);
            export.Update(Node.Store.Read()!.Dashboard);
            Assert.Equal(cluster.Text(Node.Only.Path), File.ReadAllText(copy));
            Assert.Equal(UnixFileMode.UserRead, File.GetUnixFileMode(copy));
        }

        export.Update(null);
        Assert.Empty(Directory.GetFiles(cluster.Folder.File("run-tls")));
    }
}
