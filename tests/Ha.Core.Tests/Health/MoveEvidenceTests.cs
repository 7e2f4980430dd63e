using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;
using Ha.Core.Tests.Engine;
using static Ha.Core.Monitoring.Health.PortEvidence;

namespace Ha.Core.Tests.Health;

public sealed class MoveEvidenceTests
{
    [Theory]
    [InlineData(AddressKind.Link, 2)]
    [InlineData(AddressKind.Bgp, 5)]
    [InlineData(AddressKind.Cloud, 15)]
    [InlineData(AddressKind.External, 35)]
    public void Port_IsUnreachableOnlyAfterTheNetworksConvergenceTime(AddressKind kind, int seconds)
    {
        Assert.Equal((443, seconds), Run(static _ => [Reached, Failed], [Reached, None], kind));
        Assert.Equal((null, seconds), Run(at => [Reached, at < seconds ? Failed : Reached], [None, None], kind));
    }

    [Fact]
    public void ClientsWhereTheProbeFails_KeepTheMove() =>
        Assert.Null(Run(static _ => [Failed, Failed], [Reached, None]).Port);

    [Fact]
    public void PortWithoutAListener_KeepsTheMove() =>
        Assert.Equal((null, 0), Run(static _ => [Reached, Failed], [None, Failed]));

    [Fact]
    public void SilentOwner_KeepsTheMove() => Assert.Equal((null, 3), Run(static _ => [Failed, Failed], owner: null));

    [Fact]
    public void ProbeThatCannotRun_KeepsTheMove() => Assert.Null(Run(static _ => [None, None], [None, None]).Port);

    [Theory]
    [InlineData("s2", "ok", true)]
    [InlineData("s2", "503", true)]
    [InlineData("s2", "timeout", false)]
    [InlineData("s2", "ok timeout", false)]
    [InlineData("s1", "ok", false)]
    public void Port_IsTestedOnlyIfAPeerCouldConnectBeforeTheMove(string from, string results, bool isTested)
    {
        var (cluster, ports) = (HaproxyCluster.Warm(), new ReachedPorts());
        foreach (var result in results.Split(' '))
        {
            var probe = new ServiceProbe(from, "address", "s1", "192.168.1.100", 80, result == "ok" ? null : result)
            {
                IsGatewayError = result == "503",
            };
            ports.Observe(cluster["s1"].Snapshot with { ServiceProbes = [probe] }, cluster.Now);
        }

        ports.Observe(cluster["s1"].Snapshot, cluster.Now);

        Assert.Equal(isTested, ports.On("s1", ["address"], cluster.Options("s1", 1).Configuration)
            .Contains(new MovedPort("address", 80)));
    }

    private static (int? Port, int Seconds) Run(
        Func<int, PortEvidence[]> former, PortEvidence[]? owner, AddressKind kind = AddressKind.Link)
    {
        var evidence = new MoveEvidence([new("vip", 80), new("vip", 443)], kind, began: default);
        for (var round = 0; round < 120; round++)
        {
            var (now, second) = (default(MonotonicTime) + TimeSpan.FromSeconds(round / 2.0), round / 2);
            evidence.NoteFormerOwner(former(second), now);
            if (owner is not null) evidence.NoteOwner(owner, now);
            if (evidence.HasEnded(now)) return (evidence.Unreachable?.Port, second);
        }

        throw new TimeoutException();
    }
}
