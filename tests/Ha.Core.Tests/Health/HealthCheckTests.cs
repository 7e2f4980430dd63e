using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Core.Tests.Health;

/// <summary>One check, look by look, in virtual time.</summary>
public class HealthCheckTests
{
    private static readonly CheckDefinition Web = new()
    {
        Id = "web", Kind = CheckKind.Http, Interval = TimeSpan.FromSeconds(1), Timeout = TimeSpan.FromMilliseconds(500),
        Rise = 2, Fall = 3, HoldDown = TimeSpan.FromSeconds(10),
    };

    private MonotonicTime now = new(5_000_000);

    [Fact]
    public void NothingIsKnown_OneGoodProbeMakesItHealthy_AndThreeBadOnesUnhealthy()
    {
        var good = new HealthCheck(Web, now);
        var bad = new HealthCheck(Web, now);

        Assert.Equal((CheckState.Unknown, CheckVerdict.None), (good.State, good.Verdict));
        Assert.Equal(HealthCheckMessages.HealthCheckPassed("fine"), Inspect(good, "+")!.Description);
        Assert.Null(Inspect(bad, "-"));
        Assert.Null(Inspect(bad, "-"));
        Assert.Equal(HealthCheckMessages.HealthCheckFailed(3, "no answer"), Inspect(bad, "-")!.Description);
        Assert.Equal(CheckState.Unhealthy, bad.State);
    }

    [Theory]
    [InlineData(CheckStart.Healthy, CheckState.Healthy, "---", CheckState.Unhealthy)]
    [InlineData(CheckStart.Healthy, CheckState.Healthy, "--", CheckState.Failing)]
    [InlineData(CheckStart.Unhealthy, CheckState.Unhealthy, "+", CheckState.Recovering)]
    [InlineData(CheckStart.Unhealthy, CheckState.Unhealthy, "++", CheckState.Healthy)]
    public void StartAs_IsWhatItCountsAs_UntilItHasLookedOftenEnough(
        CheckStart start, CheckState begin, string probes, CheckState end)
    {
        var check = new HealthCheck(Web with { StartAs = start }, now);
        Assert.Equal(begin, check.State);

        Inspect(check, probes);

        Assert.Equal(end, check.State);
    }

    [Fact]
    public void OnlyLooksInARowCount_AndOneGlitchChangesNothingThatMatters()
    {
        var check = new HealthCheck(Web, now);
        Inspect(check, "+");

        Assert.False(Inspect(check, "-")!.IsVerdict);
        Assert.Equal("no answer", check.Detail);
        Inspect(check, "-");
        Assert.False(Inspect(check, "+")!.IsVerdict);
        Assert.Equal("fine", check.Detail);
        Assert.Null(Inspect(check, "--+--+--")?.IsVerdict is true ? "verdict" : null);
        Assert.Equal((CheckState.Failing, CheckVerdict.Healthy), (check.State, check.Verdict));
        Assert.True(Inspect(check, "-")!.IsVerdict);
        Inspect(check, "+");
        Assert.Equal((CheckState.Recovering, CheckVerdict.Unhealthy), (check.State, check.Verdict));
        Inspect(check, "-");
        Assert.Equal(CheckState.Unhealthy, check.State);
        Assert.Equal(HealthCheckMessages.HealthCheckRecovered(2, "fine"), Inspect(check, "++")!.Description);
    }

    [Fact]
    public void NextProbe_ComesAnIntervalAfterTheBeginOfTheLast_AndNeverBeforeItsEnd()
    {
        var check = new HealthCheck(Web, now);
        Assert.True(check.IsDue(now));
        check.Begin(now);
        Assert.False(check.IsDue(now + TimeSpan.FromHours(1)));
        Assert.Equal(MonotonicTime.Never, check.NextDeadline);
        check.Complete(true, "", now + TimeSpan.FromMilliseconds(300));
        Assert.Equal(now + TimeSpan.FromSeconds(1), check.NextDeadline);

        now = check.NextDeadline;
        check.Begin(now);
        check.Complete(false, "", now + TimeSpan.FromSeconds(7));
        Assert.Equal(now + TimeSpan.FromSeconds(7), check.NextDeadline);
    }

    [Fact]
    public void WhatComesAndGoes_IsHeldDown_TwiceAsLongEachTime_UpToABound()
    {
        var check = new HealthCheck(Web, now);
        Inspect(check, "+---++");
        var holds = new List<long>();
        for (var flap = 0; flap < 7; flap++)
        {
            var change = Inspect(check, "---")!;
            Assert.Equal(CheckState.Flapping, change.After);
            var holdDown = TimeSpan.FromMilliseconds(long.Parse(change.Description.Fact("holdDownMs")!, null));
            Assert.Equal(HealthCheckMessages.HealthCheckFlapping(3, TimeSpan.FromSeconds(3), holdDown, "no answer"),
                change.Description);
            var begin = now;
            while (check.State != CheckState.Healthy)
            {
                Assert.Equal(CheckState.Flapping, check.State);
                Inspect(check, "+");
            }

            // The change is found by the first look after the end, and looks come each second.
            holds.Add((now - begin).Ticks / TimeSpan.TicksPerSecond);
        }

        Assert.Equal([10, 20, 40, 80, 160, 160, 160], holds);
    }

    [Fact]
    public void StableForLong_TakesTheGrowthBack()
    {
        var check = new HealthCheck(Web, now);
        Inspect(check, "+---++");
        for (var flap = 0; flap < 2; flap++)
        {
            Inspect(check, "---");
            while (check.State != CheckState.Healthy) Inspect(check, "+");
        }

        // Held down for 20 s the last time; after 80 s it is one doubling less, after 40 more none, after 20 more new.
        Inspect(check, new string('+', 119));
        Assert.Equal("10000", Inspect(check, "---")!.Description.Fact("holdDownMs"));
        while (check.State != CheckState.Healthy) Inspect(check, "+");
        Inspect(check, new string('+', 40 + 20));
        Assert.Equal(HealthCheckMessages.HealthCheckFailed(3, "no answer"), Inspect(check, "---")!.Description);
        Assert.Equal(CheckState.Unhealthy, check.State);
    }

    [Fact]
    public void WithoutHoldDown_NothingFlaps()
    {
        var check = new HealthCheck(Web with { HoldDown = TimeSpan.Zero }, now);
        for (var i = 0; i < 20; i++)
        {
            Inspect(check, "---");
            Assert.Equal(CheckState.Unhealthy, check.State);
            Inspect(check, "++");
            Assert.Equal(CheckState.Healthy, check.State);
        }
    }

    [Fact]
    public void OwnPause_IsNotBlamedOnWhatWasChecked()
    {
        var check = new HealthCheck(Web with { Fall = 1 }, now);
        Inspect(check, "+");
        check.Begin(now);
        check.IgnoreProbeAfterStall();
        Assert.Null(check.Complete(false, "no answer in 500 ms", now + TimeSpan.FromSeconds(30)));
        Assert.Equal(CheckState.Healthy, check.State);

        now += TimeSpan.FromSeconds(30);
        Assert.Equal(CheckState.Unhealthy, Inspect(check, "-")!.After);
    }

    [Fact]
    public void WhereTheGroupIsActive_ItLooks_AndAfterwardsItIsHeldAgainstTheNodeForItsHoldDown()
    {
        var check = new HealthCheck(Web with { Where = CheckPlace.Active }, now);
        Assert.False(check.IsDue(now));
        Assert.Null(check.SetDuty(false, now));
        Assert.Equal(MonotonicTime.Never, check.NextDeadline);

        Assert.Null(check.SetDuty(true, now));
        Assert.True(check.IsDue(now));
        Inspect(check, "+---");
        Assert.Null(check.SetDuty(false, now));
        Assert.Equal(CheckVerdict.Unhealthy, check.Verdict);
        Assert.Equal(now + TimeSpan.FromSeconds(10), check.NextDeadline);
        now += TimeSpan.FromSeconds(10);
        Assert.Equal(CheckState.Unknown, check.SetDuty(false, now)!.After);

        // It comes back, and fails at once: longer the second time.
        check.SetDuty(true, now);
        Assert.Equal(CheckState.Flapping, Inspect(check, "---")!.After);
        check.SetDuty(false, now);
        now += TimeSpan.FromSeconds(9);
        Assert.Null(check.SetDuty(false, now));
        now += TimeSpan.FromSeconds(1);
        Assert.Equal(CheckState.Unknown, check.SetDuty(false, now)!.After);
        check.SetDuty(true, now);
        Inspect(check, "---");
        check.SetDuty(false, now);
        Assert.Equal(now + TimeSpan.FromSeconds(20), check.NextDeadline);
    }

    [Fact]
    public void HostileOutput_IsCutToOneShortLine()
    {
        var check = new HealthCheck(Web with { Fall = 1 }, now);
        check.Begin(now);
        var change = check.Complete(false, "evil\n\u001b[31m" + new string('x', 5000) + "\ud800", now)!;

        Assert.Equal("evil  [31m" + new string('x', HealthCheck.MaxDetailLength - 10) + "...", check.Detail);
        Assert.Equal(HealthCheckMessages.HealthCheckFailed(1, check.Detail), change.Description);
    }

    // Each look takes no time; + is a good one, - a bad one. The last change is returned.
    private CheckChange? Inspect(HealthCheck check, string probes)
    {
        CheckChange? last = null;
        foreach (var probe in probes)
        {
            now = MonotonicTime.Max(now, check.NextDeadline);
            Assert.True(check.IsDue(now));
            check.Begin(now);
            var change = check.Complete(probe == '+', probe == '+' ? "fine" : "no answer", now);
            if (change is { After: not CheckState.Flapping } or { IsVerdict: true }) last = change;
            else if (change is null) last = null;
        }

        return last;
    }
}
