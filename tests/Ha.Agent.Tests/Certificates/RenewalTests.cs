using Ha.Agent.LoadBalancing.Certificates;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.Certificates.CertificateCluster;

namespace Ha.Agent.Tests.Certificates;

public sealed class RenewalTests : IDisposable
{
    private static readonly OrderResult Failure = new(null, CertificateMessages.CertificateClientFailed("s1", "no"));
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly CertificateCluster cluster = new();

    public RenewalTests()
    {
        S2.Send(CertificateAction.Add, Acme());
        cluster.Advance();
    }

    private CertificateNode S1 => cluster.S1;
    private CertificateNode S2 => cluster.S2;
    private TimeSpan UntilDue => S2.Only.NextOrder!.Value - cluster.Now;

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void NewCertificate_IsAPlaceholderWithoutWarningsUntilTheLeaderHasOrderedIt()
    {
        Assert.Equal((1, 0), (S1.Orders.Count, S2.Orders.Count));
        Assert.Equal((CertificateState.Pending, true), (S2.Only.State, S2.Only.IsOrdering));
        Assert.Empty(S1.Findings);

        End(new(cluster.Issue(90)));

        Assert.Equal((CertificateState.Valid, false), (S2.Only.State, S2.Only.IsOrdering));
    }

    [Theory]
    [InlineData(90, 0, 60)]
    [InlineData(6, 0, 3)]
    [InlineData(90, 70, 1)]
    public void Renewal_IsDueRelativeToTheLifetimeButNeverAtOnce(int days, int age, int dueAfter)
    {
        End(new(cluster.Issue(days, age)));

        cluster.Advance(TimeSpan.FromDays(dueAfter) - Second);
        Assert.Single(S1.Orders);
        cluster.Advance(Second);

        Assert.Equal(2, S1.Orders.Count);
        Assert.Empty(S1.Findings);
    }

    [Fact]
    public void FirstOrderFails_TheServicesThatUseItsPlaceholderAreRejected()
    {
        cluster.Services.Add(new() { Id = "site", Listen = ["192.0.2.1:443"], Certificates = [S1.Only.Name] });
        Assert.Equal([ServiceFinding.CertificatePending], S1.Findings);

        End(Failure);

        Assert.Equal([ServiceFinding.CertificateOrder, ServiceFinding.CertificateRejected], S1.Findings);
        Assert.Equal(["site"], S1.Problems.SelectMany(static finding => finding.Services));
    }

    [Fact]
    public void ClientsGetTheCertificateOfAnotherService_ThePlaceholderRejectsNone()
    {
        S1.Send(CertificateAction.Add, new() { Source = CertificateSource.Upload, Pem = cluster.Issue(90) }, "bought");
        cluster.Services.Add(new() { Id = "other", Listen = ["192.0.2.1:443"], Certificates = ["bought"] });
        cluster.Services.Add(new()
        {
            Id = "site", Listen = ["192.0.2.1:443"], Certificates = ["shop"], Hosts = ["shop.example.test"],
        });
        Assert.Empty(S1.Findings);

        End(Failure);

        Assert.Equal([ServiceFinding.CertificateOrder], S1.Findings);
    }

    [Theory]
    [InlineData("shop.example.test", null)]
    [InlineData("shop.example.test store.example.test", ServiceFinding.HostUncovered)]
    [InlineData("store.example.test", ServiceFinding.CertificateRejected)]
    public void CertificateLacksAHostName_TheServiceIsDownOnlyIfNoNameWorks(string hosts, string? kind)
    {
        End(new(cluster.Issue(90)));

        cluster.Services.Add(new()
        {
            Id = "site", Listen = ["192.0.2.1:443"], Certificates = [S1.Only.Name], Hosts = [.. hosts.Split(' ')],
        });

        Assert.Equal(kind, S1.Findings.SingleOrDefault());
        Assert.Equal(kind == ServiceFinding.CertificateRejected, S1.Problems.Any(static one => one.Services is [_]));
    }

    [Fact]
    public void FailingRenewal_AlertsAndBacksOffUntilItSucceeds()
    {
        End(new(cluster.Issue(90)));
        var served = S2.Only.Fingerprint;
        foreach (var minutes in new[] { 2, 8, 32, 128, 512, 1440, 1440 })
        {
            cluster.Advance(UntilDue);
            End(Failure);
            Assert.Equal(TimeSpan.FromMinutes(minutes), UntilDue);
            Assert.Equal(ServiceFinding.CertificateOrder, Assert.Single(S1.Findings));
            // A default receiver hears of the third failure.
            Assert.Equal(minutes >= 32, S1.Problems.Single().IsUrgent);
            Assert.Equal((CertificateState.Failing, served), (S2.Only.State, S2.Only.Fingerprint));
        }

        cluster.Advance(UntilDue);
        End(new(cluster.Issue(90)));

        Assert.Null(S2.Only.Problem);
        Assert.Empty(S1.Findings);
    }

    [Fact]
    public void RateLimit_AlsoDelaysTheNextLeader_ButNotAUser()
    {
        End(Failure with { IsRateLimited = true });
        cluster.Leader = "s2";
        cluster.Advance(TimeSpan.FromHours(3) - Second);
        Assert.Empty(S2.Orders);
        Assert.Equal(ServiceFinding.CertificateOrder, Assert.Single(S2.Findings));

        S1.Send(CertificateAction.Renew);
        cluster.Advance();

        Assert.Single(S2.Orders);
    }

    [Fact]
    public void NextLeader_RepeatsTheCancelledOrderWithTheSameAccount()
    {
        cluster.Leader = "s2";
        cluster.Advance();

        Assert.NotNull(S1.Result);
        Assert.Equal(S1.Orders[0].Account.KeyPem, Assert.Single(S2.Orders).Account.KeyPem);
        Assert.Equal(0, S2.Store.Read()!.Find("shop")!.Acme!.Failures);
    }

    [Fact]
    public void IssuedCertificate_SurvivesFailingRolloutsWithoutASecondOrder()
    {
        var issued = cluster.Issue(90);
        cluster.RolloutsFail = true;
        End(new(issued));
        for (var i = 0; i < 3600; i++) cluster.Advance(Second);
        Assert.InRange(cluster.Rollouts, 10, 20);
        Assert.Equal(ServiceFinding.CertificateOrder, Assert.Single(S1.Findings));

        cluster.RolloutsFail = false;
        cluster.Advance(TimeSpan.FromMinutes(6));

        Assert.Equal(issued, cluster.Text(S2.Only.Path));
        Assert.Single(S1.Orders);
        Assert.Empty(S1.Findings);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void RenewalThatClientsWouldReject_IsAFailedOrder_UntilItIsForcedOrTheOldOneExpires(bool isForced)
    {
        End(new(cluster.Issue(90)));
        var expiry = S2.Only.NotAfter;
        cluster.RehearsalsFail = true;
        Renew();
        Assert.Equal((expiry, CertificateState.Failing), (S2.Only.NotAfter, S2.Only.State));
        Assert.Equal(ServiceFinding.CertificateOrder, Assert.Single(S1.Findings));

        if (isForced) S2.Send(new() { Action = CertificateAction.Renew, Name = "shop" }, force: true);
        for (var order = 0; order < (isForced ? 1 : 40) && S2.Only.NotAfter == expiry; order++) Renew();

        Assert.True(S2.Only.NotAfter > expiry);
        Assert.InRange(expiry - cluster.Now, TimeSpan.Zero, TimeSpan.FromDays(isForced ? 30 : 1));
        Assert.Empty(S1.Findings);
        Renew();
        Assert.Equal(CertificateState.Failing, S2.Only.State);

        void Renew()
        {
            cluster.Advance(UntilDue);
            End(new(cluster.Issue(90)));
            cluster.Advance();
            cluster.Advance();
        }
    }

    [Fact]
    public void UploadDuringAnOrder_IsNotOverwritten()
    {
        var uploaded = cluster.Issue(365);
        S2.Send(CertificateAction.Put, new() { Source = CertificateSource.Upload, Pem = uploaded });

        End(new(cluster.Issue(90)));

        Assert.Equal((CertificateSource.Upload, uploaded), (S2.Only.Source, cluster.Text(S2.Only.Path)));
        Assert.Null(cluster.Text(Layout.ThumbprintFile));
    }

    [Fact]
    public void Put_OrdersOnlyForChangedSettings_AndKeepsTheCertificateMeanwhile()
    {
        End(new(cluster.Issue(90)));
        var served = S2.Only.Fingerprint;

        S2.Send(CertificateAction.Put, Acme());
        Assert.False(S2.Only.IsOrdering);
        S2.Send(CertificateAction.Put, Acme(name: "new.example.test"));

        Assert.Equal((true, served), (S2.Only.IsOrdering, S2.Only.Fingerprint));
    }

    [Fact]
    public void RenewalsThatAreDueTogether_AreSpaced()
    {
        S2.Send(CertificateAction.Add, Acme(), "blog");
        End(new(cluster.Issue(90)));
        End(new(cluster.Issue(90)));

        cluster.Advance(TimeSpan.FromDays(60));
        End(new(cluster.Issue(90)));
        Assert.Equal(3, S1.Orders.Count);
        cluster.Advance(Renewals.Spacing);

        Assert.Equal(4, S1.Orders.Count);
    }

    [Fact]
    public void ConcurrentAdds_HaveAllTheirNamesServedBeforeAnOrder()
    {
        End(new(cluster.Issue(90)));
        var before = cluster.Content;
        var late = new CertificateNode(cluster.Sources("s2") with { Committed = () => before });
        S1.Send(CertificateAction.Add, Acme(name: "a.test"), "a");
        late.Send(CertificateAction.Add, Acme(name: "b.test"), "b");

        cluster.Advance();

        Assert.Equal("a", S1.Orders[^1].Name);
        Assert.Equal("a.test\nb.test\nshop.example.test\n", cluster.Text(S1.Store.Read()!.HttpNamesPath));
    }

    [Fact]
    public void CoordinatorThatMayNotChangeFiles_OrdersNothingButWarnsOfTheExpiry()
    {
        End(new(cluster.Issue(90)));
        var blocked = new CertificateNode(cluster.Sources("s1") with { IsLeader = static () => false });

        cluster.Now += TimeSpan.FromDays(76);
        blocked.Step();

        Assert.Empty(blocked.Orders);
        Assert.Equal(ServiceFinding.ManagedCertificateExpiry, Assert.Single(blocked.Findings));
    }

    [Fact]
    public void MissingLego_IsAFindingOnTheStandbyAndRejectsNewCertificates()
    {
        File.Delete(cluster.Folder.File("lego"));

        Assert.Equal(ServiceFinding.AcmeClientMissing, Assert.Single(S2.Findings));
        Assert.Equal(ChangeRejectionKind.Conflict, S2.Send(CertificateAction.Add, Acme(), "blog").Rejection?.Kind);
    }

    private void End(OrderResult result)
    {
        S1.Result = result;
        cluster.Advance();
    }
}
