using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.EndToEnd.Tests;

/// <summary>Runs the commands that the product prints as remedies, and checks that each does what it says.</summary>
public sealed class RemedyTests(ITestOutputHelper output) : IDisposable
{
    private const string Vip = Laboratory.VirtualAddress;
    private const string Page = "/etc/haproxy/page.txt", Other = "/etc/haproxy/other.txt";
    private const string Generated = "/etc/haproxy/ha-appliance/services.cfg";

    private readonly LoadBalancerCluster cluster = new(ClusterScenario.Calm);

    private Laboratory Lab => cluster.Lab;

    private ClusterSnapshot Snapshot => cluster.Cluster.Nodes[0].Snapshot!;

    [Fact]
    public void RemediesOfAFileConflict_UseOrDiscardTheOtherSide_AndThatOfDriftDoesNeither()
    {
        // An HAProxy without a frontend is a finding too.
        cluster.S1.Put(WebServers.Service("web", 80));
        Put(Lab.S1, Other, "other");
        foreach (var (round, verb, kept) in new[] { (1, "rollback", "s2"), (2, "overwrite", "s1") })
        {
            MergeTests.Partitioned(cluster, () =>
            {
                foreach (var node in Lab.Nodes) Put(node, Page, $"{node.Name} {round}");
            });
            Printed("files rollback");
            Lab.S2.Write(Other, "edited");
            Follow(Printed($"files overwrite {Other}"));
            WaitForFile(Other, "other");

            Follow(Printed($"files {verb}"));

            WaitForFile(Page, $"{kept} {round}");
            WaitUntilNoFinding();
        }
    }

    [Fact]
    public void RemediesOfDrift_KeepOrDiscardTheEdit()
    {
        Put(Lab.S1, Page, "committed");
        cluster.S1.Put(WebServers.Service("web", 80));
        foreach (var (isRejection, verb) in
            new[] { (false, "adopt"), (false, "overwrite"), (true, "adopt"), (true, "overwrite") })
        {
            var (before, edit) = (Lab.S1.Read(Page), $"{verb} {isRejection}");
            Lab.S2.Write(Page, edit);
            Follow(isRejection ? Find(TryPut(Lab.S1, Page, "new"), $"files {verb}")! : Printed($"files {verb}"));
            WaitForFile(Page, verb == "adopt" ? edit : before);
            WaitUntilNoFinding();
        }

        var generated = Lab.S1.Read(Generated);
        Lab.S2.Write(Generated, generated + "# edited\n");
        var discard = Printed("files overwrite");
        Assert.Null(Find(Status(), "files adopt"));
        Follow(discard);
        WaitForFile(Generated, generated);

        Lab.S2.Write(Other, "only on s2");
        Follow(Find(TryPut(Lab.S1, Other, "new"), "files adopt")!.Replace("NODE", "s2", StringComparison.Ordinal));
        WaitForFile(Other, "only on s2");
    }

    [Fact]
    public void RemedyOfARejectedRollbackOfFiles_RestoresTheServices()
    {
        cluster.S1.Put(WebServers.Service("web", 80, servers: 1));
        var (files, configuration) = (cluster.S1.Set()!.Version, Snapshot.ConfigurationVersion);
        cluster.S1.Put(WebServers.Service("web", 80) with { Servers = [new() { Address = WebServers.Address(3) }] });

        var rejection = Lab.S1.Try("ha-agent", "files", "rollback", $"{files}").Error;
        Follow($"{Find(rejection, "config rollback")} {configuration}");

        SiteResponse.WaitFor(Lab, $"http://{Vip}/", static response => response.Body == "web1");
    }

    [Fact]
    public void RemediesOfAnExpiredAndOfAMismatchedCertificate_EndTheProblem()
    {
        var end = DateTimeOffset.UtcNow.AddSeconds(15);
        Lab.S1.Write("/root/short.pem", Issue(end));
        Lab.S1.Write("/root/long.pem", Issue(end.AddDays(300)));
        Lab.S1.Run("ha-agent", "certificate", "add", "shop", "--file", "/root/short.pem", "--wait");
        cluster.S1.Put(WebServers.Service("shop", 443) with { Certificates = ["shop"] });
        WaitForFinding(ServiceFinding.CertificateRejected);

        Follow(Printed("certificate add").Replace("FILE", "/root/long.pem", StringComparison.Ordinal));
        WaitUntilNoFinding();

        cluster.S1.AddCertificate("mail", new() { Source = CertificateSource.SelfSigned, Names = ["mail.test"] });
        cluster.S1.Put(WebServers.Service("shop", 443) with { Certificates = ["shop"], Hosts = ["mail.test"] });
        Follow(Printed("service set").Replace("NAME", "mail", StringComparison.Ordinal));
        WaitUntilNoFinding();
    }

    [Fact]
    public void RemedyOfAFailingOrder_GetsTheCertificate()
    {
        var authority = cluster.Authority;
        cluster.S1.Put(WebServers.Service("web", 80));
        Lab.Gateway.LoadFirewall("table inet closed { chain in { type filter hook input priority 0; "
            + $"tcp dport {AcmeAuthority.Port} reject with tcp reset; }}; }}");
        cluster.S1.AddCertificate("shop", authority.Order("shop.example.test"));
        var remedy = Printed("certificate renew");
        Lab.Gateway.LoadFirewall("");

        Follow(remedy);

        cluster.S1.WaitUntilIssued("shop");
        WaitUntilNoFinding();
    }

    [Fact]
    public void RemedyOfAnEmptyCluster_RestoresItsResources()
    {
        cluster.S1.Put(WebServers.Service("web", 80));
        var version = Snapshot.ConfigurationVersion!;
        Lab.S1.Write("/root/empty.json", "{}");
        Lab.S1.Run("ha-agent", "config", "set", "/root/empty.json", "--expect", version, "--force", "--wait");

        var advice = Lab.S1.Try("ha-agent", "status", "--verbose").Output;
        Assert.Contains(version, Lab.S1.Run("sh", "-c", Find(advice, "config history")!), StringComparison.Ordinal);
        Follow(Find(advice, "config rollback")!.Replace("VERSION", version, StringComparison.Ordinal));

        SiteResponse.WaitFor(Lab, $"http://{Vip}/", static response => response.Status == 200);
    }

    public void Dispose()
    {
        output.WriteLine(cluster.Describe());
        cluster.Dispose();
    }

    /// <summary>The first quoted command in a text that begins with some words; null if there is none.</summary>
    internal static string? Find(string text, string beginning) =>
        Regex.Match(text, $"[`'](ha-agent {beginning}[^`']*)[`']", RegexOptions.NonBacktracking)
            is { Success: true } match ? match.Groups[1].Value : null;

    private static string Issue(DateTimeOffset end)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("shop.test");
        var request = new CertificateRequest("CN=shop.test", key, HashAlgorithmName.SHA256)
        {
            CertificateExtensions = { names.Build() },
        };
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), end);
        return $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n";
    }

    private static string TryPut(LabNode node, string path, string text)
    {
        node.Write("/root/new", text);
        var result = node.Try("ha-agent", "files", "put", path, "/root/new", "--wait");
        return result.Output + result.Error;
    }

    private static void Put(LabNode node, string path, string text)
    {
        var printed = TryPut(node, path, text);
        Assert.True(node.Read(path) == text, printed);
    }

    private string Status() => Lab.S1.Try("ha-agent", "status").Output;

    private string Printed(string beginning)
    {
        string? command = null;
        LabClock.WaitUntil(() => (command = Find(Status(), beginning)) is not null, LoadBalancerClient.Timeout, Status);
        return command!;
    }

    private void Follow(string command) => Lab.S1.Run("sh", "-c", command);

    private void WaitForFile(string path, string text) => LabClock.WaitUntil(
        () => Lab.Nodes.All(node => node.Read(path) == text), LoadBalancerClient.Timeout, cluster.S1.Describe);

    private void WaitForFinding(string kind) => LabClock.WaitUntil(
        () => Snapshot.ServiceFindings.Any(finding => finding.Kind == kind), LoadBalancerClient.Timeout, Status);

    private void WaitUntilNoFinding() => LabClock.WaitUntil(
        () => Snapshot.ServiceFindings.IsEmpty, LoadBalancerClient.Timeout, Status);
}
