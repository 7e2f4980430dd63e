using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.Service.HaproxySamples;

namespace Ha.Agent.Tests.Haproxy;

public sealed class EmptyBackendSearchTests
{
    private readonly EmptyBackendSearch search = new();
    private DateTimeOffset now = DateTimeOffset.UnixEpoch;

    [Fact]
    public void OwnBackendThatHadClients_StaysAProblemAcrossAReload_UntilAServerIsUp()
    {
        int Found(long sessions, bool isUp = false) => Read(Live(sessions, ("a", isUp), ("b", true))).Count;

        Assert.Equal([0, 1, 1, 0, 0], (int[])[Found(5), Found(6), Found(0), Found(0, isUp: true), Found(0)]);
    }

    [Fact]
    public void ServiceWithoutAServer_IsFoundWithoutClients_FromItsLastHealthyCheck_AlsoWhileHaproxyHangs()
    {
        foreach (var status in (string[])["UP", "UP 2/3", "UP 1/3"]) Assert.Empty(Read(Service(status)));

        var found = Assert.Single(Read(Service("DOWN")));

        Assert.Equal((true, 6), (found.IsPartial, found.DetectionSeconds));
        Assert.Equal([found], Read(Live(0) with { Problem = "frozen" }));
    }

    [Fact]
    public void FirstChecksAfterAReload_DoNotLengthenTheNextOutage()
    {
        Read(Service("UP"));
        Read(Service("UP 2/3", check: "L4OK"));
        Read(Service("UP 1/3", check: "INI"));

        Assert.Equal(2, Assert.Single(Read(Service("DOWN"))).DetectionSeconds);
    }

    [Fact]
    public void EveryRequestFailsAlthoughTheCheckPasses_IsFoundUntilOneSucceeds()
    {
        int Found(int failed, int served) => Read(Service("UP", failed, served)).Count;

        Assert.Equal([0, 0, 0, 1, 1, 0, 0, 0, 0],
            (int[])[Found(0, 0), Found(1, 0), Found(2, 0), Found(3, 0), Found(3, 0), Found(4, 1), Found(5, 2),
                Found(6, 3), Found(7, 4)]);
    }

    [Theory]
    [InlineData("UP", 0)]
    [InlineData("DOWN", 1)]
    public void MaintenanceRemovesTheFailedCheck_TheServiceIsUnprovenUntilTheNextResult(string result, int problems)
    {
        Read(Service("DOWN"));
        for (var count = 0; count < 100; count++) Assert.True(Assert.Single(Read(Service("no check"))).IsUnproven);
        Assert.True(Assert.Single(Read(Service("UP 1/3", check: "INI"))).IsUnproven);

        var found = Read(Service(result));

        Assert.Equal(problems, found.Count);
        Assert.DoesNotContain(found, static backend => backend.IsUnproven);
    }

    [Fact]
    public void ClientsGiveUpOnFailingRequests_APassingCheckProvesNothing()
    {
        for (var failed = 0; failed < 4; failed++) Read(Service("UP", failed));
        now = now.AddMinutes(2);

        Assert.True(Assert.Single(Read(Service("UP", failed: 3))).IsUnproven);
        Assert.Empty(Read(Service("UP", failed: 3, served: 1)));
    }

    private static HaproxyStatus Service(string status, int failed = 0, int served = 0, string check = "L4CON")
    {
        var live = Live(failed + served, ("ha.shop", status != "DOWN"), ("other", true));
        var backend = live.Backends[0];
        var server = WithServers(status).Backends[0].Servers[0] with { Check = new(check, "", "", null, 0, 0, 0) };
        return live with
        {
            Backends = live.Backends.SetItem(0, backend with
            {
                Servers = [server],
                Traffic = backend.Traffic with { ConnectionErrors = failed, Responses = [0, served, 0, 0, failed, 0] },
            }),
        };
    }

    private List<EmptyBackend> Read(HaproxyStatus status) => search.In([status], now = now.AddSeconds(2));
}
