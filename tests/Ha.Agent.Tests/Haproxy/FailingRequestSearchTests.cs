using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.Service.HaproxySamples;

namespace Ha.Agent.Tests.Haproxy;

public sealed class FailingRequestSearchTests
{
    private readonly FailingRequestSearch search = new();
    private readonly (long Good, long Bad)[] totals = new (long, long)[2];
    private readonly EmptyBackendSearch empty = new();
    private List<EmptyBackend> down = [];
    private string second = "UP";
    private int hangPerReading, hanging;
    private DateTimeOffset now = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData(10, 10, true)]
    [InlineData(15, 5, true)]
    [InlineData(1000, 10, false)]
    public void ServerPassesItsCheckAndFailsRequests_IsNamedIfTheShareIsNotable(int good, int bad, bool isFound)
    {
        var found = Run(readings: 5, (good / 2, 0), (good / 2, bad));

        Assert.Equal(isFound ? ["shop"] : [], found.Select(static finding => finding.Resource));
        Assert.All(found, static finding => Assert.Equal((false, true), (Names(finding, 0), Names(finding, 1))));
    }

    [Fact]
    public void FewErrorsOnAQuietSite_RaiseNothing()
    {
        for (var minute = 0; minute < 10; minute++)
        {
            Assert.Empty(Run(readings: 2, (0, 1), (0, 2)));
            Assert.Empty(Run(readings: 28, (0, 0), (0, 0)));
        }
    }

    [Fact]
    public void Finding_OutlastsAReload_AndEndsAfterTheRepair()
    {
        Run(readings: 15, (10, 0), (0, 10));
        Array.Clear(totals);
        Assert.Single(Run(readings: 1, (10, 0), (0, 10)));

        Assert.Empty(Run(readings: 2, (10, 0), (10, 0)));
    }

    [Fact]
    public void FailuresBeforeAFailedCheck_RaiseNothingWhenTheServerReturns()
    {
        Run(readings: 2, (10, 0), (0, 0));
        Run(readings: 1, (10, 0), (0, 30));
        second = "DOWN";
        Run(readings: 1, (10, 0), (0, 0));
        second = "UP";

        Assert.Empty(Run(readings: 1, (10, 0), (0, 0)));
    }

    [Theory]
    [InlineData(10, true)]
    [InlineData(1, false)]
    public void EveryResponseIsAnError_TheServiceIsDown_UnlessTheyAreFew(int perReading, bool isDown)
    {
        Run(readings: 5, (0, perReading), (0, 0));
        Assert.Equal(isDown, down is [{ FailsRequests: true }]);

        Run(readings: 1, (1, perReading), (0, 0));
        Assert.Empty(down);
    }

    [Fact]
    public void FailuresFromBeforeTheAgentsStart_RaiseNothing()
    {
        totals[0] = (1000, 1000);

        Assert.Empty(Run(readings: 2, (1, 0), (1, 0)));
    }

    [Fact]
    public void ServerWithoutACheckFailsRequests_IsFound()
    {
        second = "no check";

        Assert.Single(Run(readings: 5, (10, 0), (0, 10)));
    }

    [Fact]
    public void ServerPassesItsCheckAndHangs_IsNamedBeforeTheTimeout_UntilItResponds()
    {
        Run(readings: 2, (4, 0), (4, 0));
        hangPerReading = 4;
        Assert.Empty(Run(readings: 5, (4, 0), (0, 0)));

        var found = Assert.Single(Run(readings: 1, (4, 0), (0, 0)));

        Assert.Equal((false, true), (Names(found, 0), Names(found, 1)));
        Assert.Empty(Run(readings: 1, (4, 0), (1, 0)));
    }

    [Fact]
    public void UploadsBeginTogether_RaiseNothing()
    {
        hangPerReading = 20;
        Run(readings: 2, (0, 0), (0, 0));
        hangPerReading = 0;

        Assert.Empty(Run(readings: 30, (0, 0), (0, 0)));
    }

    [Theory]
    [InlineData(1.2, 0.25)]
    [InlineData(1.2, 0.5)]
    [InlineData(20, 0.1)]
    [Trait(Category.Name, Rounds.Category)]
    public void FailuresLastAtARandomRate_ThroughReloads_TheFindingNeverEnds(double perSecond, double share)
    {
        for (var seed = 0; seed < 10; seed++)
        {
            var random = new Random(Rounds.Seed(seed));
            int Draw(double part) => Enumerable.Range(0, 200).Count(_ => random.NextDouble() < perSecond * part / 100);
            Run(readings: 2, (0, 0), (0, 12));
            for (var reading = 0; reading < 150; reading++)
            {
                if (reading % 10 == 0) Array.Clear(totals);
                Assert.True(Run(readings: 1, (Draw(0.5), 0), (Draw(0.5 - share), Draw(share))) is [_],
                    $"seed {seed}, reading {reading}");
            }
        }
    }

    private static bool Names(ServiceFinding finding, int server) =>
        finding.Sentence.Contains($"10.0.0.{server}:80", StringComparison.Ordinal);

    private List<ServiceFinding> Run(int readings, params (int Good, int Bad)[] perReading)
    {
        var (status, found) = (WithServers("UP", second), new List<ServiceFinding>());
        var backend = status.Backends[0];
        for (var reading = 0; reading < readings; reading++)
        {
            for (var at = 0; at < totals.Length; at++)
                totals[at] = (totals[at].Good + perReading[at].Good, totals[at].Bad + perReading[at].Bad);
            hanging += hangPerReading;
            var servers = backend.Servers.Select((server, at) => server with
            {
                Address = $"10.0.0.{at}:80",
                Traffic = server.Traffic with
                {
                    Responses = [0, totals[at].Good, 0, 0, totals[at].Bad, 0], Sessions = at * hanging,
                    SessionsTotal = totals[at].Good + totals[at].Bad + (at * hanging),
                },
            });
            var shop = backend with
            {
                Name = "ha.shop", Servers = [.. servers],
                Traffic = backend.Traffic with
                {
                    SessionsTotal = totals.Sum(one => one.Good + one.Bad) + hanging,
                    Responses = [0, totals.Sum(one => one.Good)],
                },
            };
            found = search.Find([status with { Backends = [shop] }], now = now.AddSeconds(2));
            down = empty.In([status with { Backends = [shop] }], now);
        }

        return found;
    }
}
