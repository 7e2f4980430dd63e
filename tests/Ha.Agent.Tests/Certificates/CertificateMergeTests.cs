using System.Text;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.Certificates.CertificateCluster;

namespace Ha.Agent.Tests.Certificates;

/// <summary>What diverged nodes keep of the certificate shop.</summary>
public sealed class CertificateMergeTests : IDisposable
{
    private static readonly ConfigurationDocument Using =
        new() { Services = [new() { Id = "site", Certificates = ["shop"] }] };

    private readonly CertificateCluster cluster = new();

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void IssuedCertificateThatIsValidForLonger_Wins_OnEitherSide()
    {
        var longer = Pem(cluster.Issue(days: 90));
        ManagedFile?[] losers =
        [
            Pem(cluster.Issue(days: 60)), null,
            Pem(SelfSignedCertificate.CreateFile(["a.test"], cluster.Now, isPlaceholder: true)),
            Pem(SelfSignedCertificate.CreateFile(["a.test"], cluster.Now, isPlaceholder: false)),
        ];

        Assert.All(losers, loser => Assert.Equal((longer, longer), (
            Assert.Single(Resolve(longer, loser, [longer, loser], new())).File,
            Assert.Single(Resolve(loser, longer, [loser, longer], new())).File)));
    }

    [Fact]
    public void NewCertificate_PrecedesARestoredOne_UntilItExpires()
    {
        var (fresh, restored) = (Pem(cluster.Issue(days: 6)), Pem(cluster.Issue(days: 90)));
        ManagedFile? After(int days) =>
            Assert.Single(Resolve(fresh, restored, [fresh, restored], new(), restored, days)).File;

        Assert.Equal((fresh, restored), (After(days: 1), After(days: 7)));
    }

    [Fact]
    public void RemovedCertificate_StaysOrReturns_IfAMergedServiceUsesIt()
    {
        var shop = Pem(cluster.Issue(days: 90));

        Assert.Equal(shop, Assert.Single(Resolve(shop, null, [null], Using)).File);
        Assert.Equal(shop, Assert.Single(Resolve(null, shop, [null], Using)).File);
        Assert.Null(Assert.Single(Resolve(shop, null, [null], new())).File);
        Assert.Empty(Resolve(null, shop, [null], new()));
        Assert.Empty(Resolve(shop, null, [null], configuration: null));
    }

    private static FileSetContent With(ManagedFile? file) => new("haproxy", new(), file is null ? [] : [file]);

    private ManagedFile Pem(string text) => new()
    {
        Path = Layout.Certificate("shop"), Hash = cluster.Blobs.Add(Encoding.ASCII.GetBytes(text)), Size = text.Length,
        Origin = FileOrigin.Certificates,
    };

    private IEnumerable<FileEdit> Resolve(
        ManagedFile? inUse, ManagedFile? other, ManagedFile?[] values, ConfigurationDocument? configuration,
        ManagedFile? restored = null, int daysLater = 0)
    {
        var summary = new FileSetVersion { Version = 1, At = cluster.Now, Author = "", Reason = "" };
        var head = new Revision([new(summary, VersionKind.Derived, "", "w", "", 0)], [], 0, cluster.Now)
        {
            Values =
                [.. values.Select(static (file, side) => new FileValue(Layout.Certificate("shop"), "w", side, file))],
        };
        return new CertificateMerge(cluster.Blobs, static _ => Layout).Resolve(
            new(With(inUse), FileValues.Of(head, With(inUse)), [With(other)],
                head.Values.Value.Where(value => restored is not null && value.File == restored).ToHashSet(),
                configuration, cluster.Now.AddDays(daysLater)));
    }
}
