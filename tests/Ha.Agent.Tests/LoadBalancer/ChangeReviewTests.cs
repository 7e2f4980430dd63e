using System.Net;
using System.Text;
using Ha.Agent.LoadBalancing.Appliance;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Policy.Model;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>What the review of a change names, and what its undo restores.</summary>
public sealed class ChangeReviewTests : IDisposable
{
    private static readonly ServiceDefinition Shop = Site("shop") with { Hosts = ["shop.test"] };

    private readonly ServiceCluster cluster = new();
    private readonly List<(string Set, Revision Head)> heads = [];
    private readonly ChangeHistory history;
    private readonly UndoPlanner undo;

    public ChangeReviewTests()
    {
        history = new(() => cluster.Editor.History, () => heads, static _ => null);
        undo = new(history, cluster.Host, cluster.Planner, certificates: null!);
    }

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void MistypedHostName_IsStatedWithItsTraffic_AndNeedsNoConfirmation()
    {
        cluster.Put(Shop);
        var (before, mistyped) = (cluster.Document, Shop with { Hosts = ["shpo.test"] });
        var guard = new RiskGuard(
            cluster.Host with { CountRequests = static sites => sites is [("shop", "shop.test", "/")] ? [1200] : [] },
            cluster.Generator);

        var reply = cluster.Send(new() { Action = ServiceAction.Put, Service = mistyped }, confirmation: null);

        var risk = Assert.Single(guard.Review(before, cluster.Document).Risks);
        Assert.Equal((RiskKind.Removal, "http://shop.test", 1200, false),
            (risk.Kind, risk.What, risk.RecentRequests, risk.NeedsConfirmation));
        var uncounted = Assert.Single(cluster.Generator.Risks.Review(before, cluster.Document).Risks);
        Assert.Null(uncounted.RecentRequests);
        Assert.Contains(uncounted.Text, reply.Rollout!.Warnings!);
    }

    [Fact]
    public void IgnoringQuorum_NeedsConfirmation_WithThreeNodes()
    {
        var (stop, ignore) = (With(NoQuorumPolicy.Stop), With(NoQuorumPolicy.Ignore));

        Assert.True(Assert.Single(LostProtections.Find(stop, ignore, ["a", "b", "c"], true)).NeedsConfirmation);
        Assert.Empty(LostProtections.Find(stop, ignore, ["a", "b"], isRollback: true));
        Assert.Empty(LostProtections.Find(ignore, ignore, ["a", "b", "c"], isRollback: true));

        static ConfigurationDocument With(NoQuorumPolicy policy) =>
            new() { Options = new() { NoQuorumPolicy = policy } };
    }

    [Theory]
    [InlineData("192.168.1.255", 24, true)]
    [InlineData("192.168.1.0", 24, true)]
    [InlineData("192.168.1.255", 16, false)]
    [InlineData("192.168.1.203", 31, false)]
    public void FirstAndLastAddressOfASubnet_AreReserved(string address, int prefix, bool isReserved) => Assert.Equal(
        isReserved, NodeAddresses.IsReserved(IPAddress.Parse(address), (IPAddress.Parse("192.168.1.202"), prefix)));

    [Fact]
    public void OwnFile_WarnsOfALowerLimitAndOfAClosedPort()
    {
        const string Frontend = "frontend web\n bind 127.0.0.100:81\n";
        File.AppendAllText(cluster.MainFile, Frontend);

        Assert.Empty(Warnings($"global\n maxconn 300\n{Frontend}"));
        Assert.Contains("100", Assert.Single(Warnings($"global\n maxconn 100\n{Frontend}")), StringComparison.Ordinal);
        Assert.Contains($"{Vip}:81", Assert.Single(Warnings("global\n")), StringComparison.Ordinal);
        Assert.Empty(Warnings("global\n", Site("web", 81)));

        IEnumerable<string> Warnings(string text, params ServiceDefinition[] services)
        {
            var file = new ManagedFile
            {
                Path = cluster.MainFile, Hash = cluster.Host.Blobs.Add(Encoding.UTF8.GetBytes(text)), Size = 1,
            };
            return new FileReview(cluster.Host)
                .Of(new(Set, "anna", "", [new(file.Path, file)]), new() { Services = [.. services] });
        }
    }

    [Theory]
    [InlineData(99, false)]
    [InlineData(100, true)]
    public void GlobalLimit_IsAProblem_WhileItIsReached(int connections, bool isProblem)
    {
        var status = StatusText.Read($"Pid: 7\nMaxconn: 100\nCurrConns: {connections}\n", 1,
            Service.HaproxySamples.WithServers("UP"));

        Assert.Equal(isProblem,
            HaproxyFindings.Of(status).Any(static finding => finding.Kind == ServiceFinding.ConnectionLimit));
    }

    [Fact]
    public void EditsOfOneBasis_AreMerged_UnlessTheyChangeTheSameSetting()
    {
        cluster.Put(Shop);
        var read = cluster.Send(new() { Action = ServiceAction.List }).Services!.Value[0];
        var basis = read.Service;

        foreach (var port in (int[])[9002, 9003])
            Assert.Null(Edit(basis with { Servers = basis.Servers.Add(new() { Address = $"127.0.0.1:{port}" }) }));
        Assert.Null(Edit(basis with { Servers = [], Hosts = ["a.test"] }));

        Assert.Equal(["127.0.0.1:9002", "127.0.0.1:9003"],
            cluster.Document.Services[0].Servers.Select(static server => server.Address));
        Assert.Equal(ChangeRejectionKind.Outdated, Edit(basis with { Hosts = ["b.test"] })?.Kind);

        ChangeRejection? Edit(ServiceDefinition edited) => cluster.Send(new()
        {
            Action = ServiceAction.Put, Service = edited, Basis = basis, ExpectedTag = read.Tag,
        }).Rejection;
    }

    [Fact]
    public void Undo_KeepsLaterChangesOfOtherObjects_AndRejectsThoseOfItsOwn()
    {
        cluster.Put(Shop, Shop with { Hosts = ["shpo.test"] });
        var mistake = history.All()[0];
        cluster.Put(Site("wiki", 81, 9002));

        var undone = undo.Configuration(mistake, cluster.Document);

        Assert.Equal(["shop", "wiki"], undone.Services.Select(static service => service.Id));
        Assert.Equal("shop.test", Assert.Single(undone.Services[0].Hosts));
        Assert.Contains("shpo.test", Assert.Single(history.Describe(mistake).Details), StringComparison.Ordinal);
        cluster.Put(Shop with { Hosts = ["other.test"] });
        Assert.Equal(ChangeRejectionKind.Conflict,
            Assert.Throws<RejectedException>(() => undo.Configuration(mistake, cluster.Document)).Rejection.Kind);
    }

    [Fact]
    public void Operator_UndoesAnEditOfAService_ButNotOneOfItsRawLines()
    {
        var remote = Shop with { Servers = [new() { Address = "192.0.2.11:80" }] };
        cluster.Put(remote, remote with { Hosts = ["shpo.test"] });
        Assert.True(IsOpen());

        cluster.Put(remote with { BackendLines = ["http-request set-header X-Key secret"] }, remote);
        Assert.False(IsOpen());

        bool IsOpen() => undo.IsOpenToOperators(
            history.All()[0], cluster.Document, undo.Configuration(history.All()[0], cluster.Document));
    }

    [Fact]
    public void History_JoinsTheVersionsOfOneApply_AndOmitsWhatNoUserHasDone()
    {
        cluster.Put(Shop);
        var version = $"{cluster.Document.Version}";
        heads.Add(("haproxy", Head(Entry(3, "acme", null), Entry(2, "test", "unique"), Entry(1, "test", version))));
        heads.Add(("nginx", Head(Entry(4, "test", "unique"), Entry(1, "test", version))));

        Assert.Equal([("haproxy@2", 2), (version, 2)],
            history.All().Select(static change => (change.Id, change.Files.Count)));

        static Revision Head(params HistoryEntry[] entries) => new([.. entries], [], 0, default);
        static HistoryEntry Entry(int number, string author, string? partOf) => new(
            new() { Version = number, At = DateTimeOffset.UnixEpoch.AddDays(number), Author = author, Reason = "" },
            VersionKind.User, $"r{number}", "s1", "", 0) { PartOf = partOf };
    }
}
