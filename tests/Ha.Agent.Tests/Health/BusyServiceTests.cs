using Ha.Agent.Checks;
using Ha.Core.Catalog;
using Ha.Core.Model;
using static Ha.Agent.Tests.Health.Looking;
using static Ha.Core.Catalog.CheckResultMessages;

namespace Ha.Agent.Tests.Health;

/// <summary>A busy HAProxy is not left for another node: there it would be busy, too.</summary>
public sealed class BusyServiceTests
{
    private string? busy = HaproxyMessages.HaproxyMaxconnReached(20).Text;

    [Theory]
    [InlineData(CheckKind.Tcp, "address", "127.0.0.1")]
    [InlineData(CheckKind.Http, "url", "http://127.0.0.1:8080/health")]
    [InlineData(CheckKind.Http, "url", "http://[::1]/health")]
    public void NoAnswerInTimeOnThisNode_SaysNothingWhileItIsBusy(CheckKind kind, string name, string value)
    {
        var check = new BusyServiceCheck(new Fake(static _ => throw new TimeoutException()), () => busy);

        var thrown = Assert.Throws<ProbeNotRunException>(() => check.Probe(At(kind, (name, value))));

        Assert.Equal(busy, thrown.Message);
        busy = null;
        Bad(CheckProbeTimedOut(WaitTimeout), check.Probe(At(kind, (name, value))));
    }

    [Fact]
    public void AnotherHostThatDoesNotAnswer_AndAnAnswerThatIsBad_CountAsAlways()
    {
        var silent = new BusyServiceCheck(new Fake(static _ => throw new TimeoutException()), () => busy);
        Bad(CheckProbeTimedOut(WaitTimeout), silent.Probe(At(CheckKind.Tcp, ("address", "192.0.2.1"))));

        var bad = new BusyServiceCheck(new Fake(static _ => CheckFinding.Bad("HTTP 500")), () => busy);
        Bad("HTTP 500", bad.Probe(At(CheckKind.Tcp, ("address", "127.0.0.1"))));
    }

    private sealed class Fake(Func<CheckAttempt, CheckFinding> probe) : ICheckKind
    {
        public CheckFinding Probe(CheckAttempt request) => probe(request);
    }
}
