using Ha.Agent.Monitoring.Probes;
using Ha.Core.Contracts;
using static Ha.Agent.Monitoring.Probes.AttemptOutcome;
using static Ha.Agent.Tests.Service.ProbedCluster;

namespace Ha.Agent.Tests.Service;

/// <summary>The schedule and the result of one port, in virtual time.</summary>
public sealed class PortProbeTests
{
    private readonly PortProbe probe = new("s2", Target(80, ProbeProtocol.Http) with { IsMain = true });

    private ServiceProbe Result => probe.Result!;

    [Fact]
    public void Failure_NeedsTwoAttempts_AndCountsFromTheLastSuccessToTheFirst()
    {
        Attempt(0, Responded);
        Attempt(1, Responded);
        Attempt(2, NotConnected);
        Assert.Equal((null, At(0)), (Result.Problem, Result.Since));
        Assert.Equal(At(2.25), probe.DueAt("s1", isConnecting: false));

        Attempt(2.25, NotConnected);
        Attempt(2.5, GatewayError);
        Assert.Equal(("failed", At(1), false), (Result.Problem, Result.Since, Result.IsNeverReached));

        Attempt(2.75, Responded);
        Assert.Equal((null, At(2.75)), (Result.Problem, Result.Since));
        Assert.Equal(At(3.75), probe.DueAt("s1", isConnecting: false));
    }

    [Fact]
    public void PortThatNeverConnected_IsNeverReached_AndIsNotRetriedQuickly()
    {
        Attempt(0, NotConnected);
        Attempt(0.25, NotConnected);

        Assert.Equal((true, At(0)), (Result.IsNeverReached, Result.Since));
        Assert.Equal(At(1.25), probe.DueAt("s1", isConnecting: true));
    }

    [Theory]
    [InlineData(false, false, false)]
    [InlineData(true, false, true)]
    [InlineData(false, true, true)]
    public void GatewayError_Fails_OnlyAfterAValidResponseOrWithAnEmptyBackend(
        bool hasResponded, bool hasEmptyBackend, bool fails)
    {
        Attempt(0, hasResponded ? Responded : GatewayError);
        Attempt(4, GatewayError, hasEmptyBackend: hasEmptyBackend);
        Attempt(8, GatewayError, hasEmptyBackend: hasEmptyBackend);

        Assert.Equal(fails, Result.Problem is not null);
    }

    [Fact]
    public void RemovingTheDefaultBackend_EndsTheFailure()
    {
        Attempt(0, Responded);
        Attempt(1, GatewayError);
        Attempt(2, GatewayError);

        probe.Target = probe.Target with { Port = probe.Target.Port with { HasNoDefaultRoute = true } };
        Attempt(3, GatewayError);

        Assert.Null(Result.Problem);
    }

    [Fact]
    public void FrozenTlsListener_FailsWithinEightSeconds_AlthoughItAcceptsConnections()
    {
        var tls = new PortProbe("s2", Target(443, ProbeProtocol.Tls));
        tls.Complete(tls.Begin(At(0), "s1"), new(Responded), At(0));
        var hellos = new List<AttemptStart>();
        for (var second = 1; second <= 7; second++)
        {
            foreach (var late in hellos.Where(hello => hello.At + ProbeAttempt.Timeout == At(second)))
                tls.Complete(late, new(NoResponse, "failed"), At(second));
            var start = tls.Begin(At(second), "s1");
            if (start.Protocol == ProbeProtocol.Tls) hellos.Add(start);
            else tls.Complete(start, new(Connected), At(second));
        }

        Assert.Equal(At(4), hellos[0].At);
        Assert.Equal(("failed", At(0)), (tls.Result!.Problem, tls.Result.Since));
    }

    [Fact]
    public void AttemptsThatTimeOutAfterALaterSuccess_OrDidNotRun_AreIgnored()
    {
        AttemptStart[] lost = [probe.Begin(At(0), "s1"), probe.Begin(At(0.25), "s1")];
        Attempt(0.5, Responded);
        foreach (var start in lost) probe.Complete(start, new(NotConnected, "failed"), At(2.25));
        Attempt(3, NotRun);
        Attempt(4, NotRun);

        Assert.Null(Result.Problem);
    }

    [Fact]
    public void LastSuccess_CarriesOverAChangeOfHolder()
    {
        Attempt(0, Responded);
        Attempt(1, NotConnected);
        Attempt(1.25, NotConnected, on: null);
        Assert.Null(Result.On);

        Attempt(1.5, NotConnected, on: "s2");

        Assert.Equal(("s2", At(0), false), (Result.On, Result.Since, Result.IsNeverReached));
    }

    [Fact]
    public void NewHolder_ContinuesFromTheRequestsOfTheFormerOne()
    {
        var former = new ServiceProbe("s1", Group, "s1", Address, 80, null) { Protocol = ProbeProtocol.Http };
        probe.Adopt("s1", problem: null, At(0), At(0), At(0));
        probe.Follow(former, At(501));
        probe.Follow(former with { Problem = "failed", IsGatewayError = true, Since = At(500) }, At(502));

        Attempt(503, GatewayError, on: "s2");
        Attempt(504, GatewayError, on: "s2");

        Assert.Equal((true, At(500)), (Result.IsGatewayError, Result.Since));
    }

    [Fact]
    public void ResultOfTheProber_FailsFromTheLastAnswer_AlsoAcrossABlindPeriod()
    {
        probe.Adopt("s1", problem: null, At(0), At(5), At(6));
        probe.Withdraw();
        Assert.Null(probe.Result);

        probe.Adopt("s1", "failed", At(7), At(5), At(7));
        Assert.Equal((At(5), false, false), (Result.Since, Result.IsNeverReached, Result.IsSilent));

        probe.Adopt("s1", problem: null, At(9), At(9.2), At(9.25));
        Assert.Equal((null, At(9)), (Result.Problem, Result.Since));
    }

    [Fact]
    public void ProbedAt_ChangesOnlyWhenItIsRefreshed()
    {
        Attempt(0, Responded);
        var first = Result;
        Attempt(1, Responded);
        Assert.Equal(first, Result);

        probe.RefreshProbedAt();

        Assert.Equal(first with { ProbedAt = At(1) }, Result);
    }

    [Fact]
    public void StandbyThatLostItsBackendWhileItHeldTheAddress_Fails()
    {
        probe.Target = probe.Target with { Route = ProbeRoute.Standby };
        Finish(probe.Begin(At(0), "s2"), Responded);
        probe.Withdraw();

        for (var second = 2; second <= 6; second++) Finish(probe.Begin(At(second), "s2"), NoResponse);

        Assert.NotNull(Result.Problem);
    }

    [Fact]
    public void StandbyThatLosesItsBackend_Fails()
    {
        probe.Target = probe.Target with { Route = ProbeRoute.Standby };
        probe.Complete(probe.Begin(At(0), "s2"), new(Responded), At(0));
        Assert.Equal("tcp", probe.Begin(At(1), "s2").Protocol);

        foreach (var at in (DateTimeOffset[])[At(4), At(5)])
            probe.Complete(probe.Begin(at, "s2"), new(GatewayError, "failed"), at);

        Assert.NotNull(Result.Problem);
    }

    [Fact]
    public void StandbyThatNeverReachesTheBackend_Passes_WhenTheOutageOfTheServiceEnds()
    {
        probe.Target = probe.Target with { Route = ProbeRoute.Standby };
        foreach (var at in (DateTimeOffset[])[At(0), At(4)])
        {
            probe.Complete(
                probe.Begin(at, "s2", isServiceFailing: true), new(GatewayError, "failed"), at, hasEmptyBackend: true);
        }

        Assert.NotNull(Result.Problem);

        probe.Complete(probe.Begin(At(5), "s2"), new(GatewayError, "failed"), At(5));

        Assert.Equal(("tcp", null), (probe.Begin(At(10), "s2").Protocol, Result.Problem));
    }

    [Fact]
    public void QuietTlsPort_GetsAHello_AtFirst_AfterAReloadOrAMove_AndThenRarely()
    {
        var tls = new PortProbe("s2", Target(443, ProbeProtocol.Tls) with { QuietRevision = "a" });
        var hellos = new List<int>();
        for (var second = 0; second < 1000; second++)
        {
            if (second == 100) tls.Target = tls.Target with { QuietRevision = "b" };
            var start = tls.Begin(At(second), second < 200 ? "s1" : "s3");
            if (start.Protocol == ProbeProtocol.Tls) hellos.Add(second);
            tls.Complete(start, new(start.Protocol == ProbeProtocol.Tls ? Responded : Connected), At(second));
        }

        Assert.Equal([0, 100, 200, 800], hellos);
    }

    [Fact]
    public void QuietTlsPort_FailsFromItsLastConnection_NotFromItsLastHello()
    {
        var tls = new PortProbe("s2", Target(443, ProbeProtocol.Tls) with { QuietRevision = "" });
        tls.Complete(tls.Begin(At(0), "s1"), new(Responded), At(0));
        tls.Complete(tls.Begin(At(599), "s1"), new(Connected), At(599));

        foreach (var at in (DateTimeOffset[])[At(600), At(601)])
            tls.Complete(tls.Begin(at, "s1"), new(NoResponse, "failed"), at);

        Assert.Equal(("failed", At(599)), (tls.Result!.Problem, tls.Result.Since));
    }

    [Theory]
    [InlineData(false, true, true)]
    [InlineData(false, false, false)]
    [InlineData(true, false, true)]
    public void OwnPortThatNeverConnected_Fails_OnlyIfItsListenerIsGone(
        bool isStandby, bool isListening, bool isNeverReached)
    {
        probe.Target = probe.Target with
        {
            Port = probe.Target.Port with { HasListened = true, IsListening = isListening },
            Route = isStandby ? ProbeRoute.Standby : ProbeRoute.Service,
        };

        Attempt(0, NotConnected, on: "s2");
        Attempt(1, NotConnected, on: "s2");

        Assert.Equal(isNeverReached, Result.IsNeverReached);
    }

    [Fact]
    public void RequestsThatFailOrHang_AreSentOnceASecond()
    {
        Attempt(0, Responded);
        Attempt(1, NoResponse);
        Assert.Equal(At(2), probe.DueAt("s1", isConnecting: false));
        Attempt(2, GatewayError);
        Assert.Equal(At(3), probe.DueAt("s1", isConnecting: false));

        Attempt(3, NotConnected);
        probe.Begin(At(3.25), "s1");

        Assert.Equal(At(4.25), probe.DueAt("s1", isConnecting: false, isRequesting: true));
    }

    private static DateTimeOffset At(double seconds) => Start.AddSeconds(seconds);

    private void Finish(AttemptStart start, AttemptOutcome ofRequest) => probe.Complete(start,
        start.Protocol == ProbeProtocol.Tcp ? new(Connected) : new(ofRequest, ofRequest == Responded ? null : "failed"),
        start.At);

    private void Attempt(double seconds, AttemptOutcome outcome, string? on = "s1", bool hasEmptyBackend = false) =>
        probe.Complete(probe.Begin(At(seconds), on), new(outcome, outcome is Responded or NotRun ? null : "failed"),
            At(seconds), hasEmptyBackend);
}
