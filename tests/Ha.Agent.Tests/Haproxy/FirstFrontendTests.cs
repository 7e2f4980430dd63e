using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Service;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Haproxy;

public sealed class FirstFrontendTests
{
    [Fact]
    public void MissingFrontend_IsAProblem_OnlyOnceTheNodeHasHadOne()
    {
        using var state = new TemporaryFolder();
        var empty = StatusText.Read("Name: HAProxy\nVersion: 2.6\nPid: 7\n", 0, HaproxySamples.Live(0));
        var traffic = HaproxySamples.WithServers("UP").Backends[0].Traffic;
        var serving = empty with { Frontends = [new("web", "http", "OPEN", traffic)] };
        // Each call is another start of the agent.
        bool Warns(HaproxyStatus status) => new FirstFrontend(state.Path).FindProblems([status])
            .Any(static finding => finding.Kind == ServiceFinding.NoFrontend);
        Assert.True(Warns(empty));

        new FirstFrontend(state.Path).Await();

        Assert.Equal([false, false, false, true], ((HaproxyStatus[])[empty, empty, serving, empty]).Select(Warns));
    }
}
