using Ha.Agent.Node.Loop;
using Ha.Core.Driver;

namespace Ha.Agent.Tests;

/// <summary>What the heartbeat loop does first when its time is short.</summary>
public sealed class LoopTimeTests
{
    [Fact]
    public void StepTookLongerThanAKeepalive_TheNextHeartbeatGoesBeforeTheSnapshot()
    {
        using var loop = new ScriptedLoop();
        loop.Turn();
        var before = loop.Publication.Current!.Number;
        var isLong = true;
        loop.OnStep = (input, _) =>
        {
            if (input is not TimeAdvanced) return;
            loop.SnapshotVersion++;
            if (isLong) loop.Pass(ScriptedLoop.Keepalive * 1.2);
            isLong = false;
        };

        loop.TurnAfter(ScriptedLoop.Keepalive);
        Assert.Equal(before, loop.Publication.Current!.Number);

        loop.Turn();
        Assert.Equal(before + 1, loop.Publication.Current!.Number);
    }

    [Fact]
    public void StepsAlwaysTakeLonger_WhoWaitsForASnapshotGetsItAllTheSame()
    {
        using var loop = new ScriptedLoop();
        loop.Turn();
        var before = loop.Publication.Current!.Number;
        loop.OnStep = (_, _) => loop.Pass(ScriptedLoop.Keepalive * 1.2);

        for (var turn = 0; turn < 10; turn++)
        {
            loop.SnapshotVersion++;
            loop.Turn();
        }

        Assert.True(loop.Publication.Current!.Number > before);
    }

    [Theory]
    [InlineData(2_000, 30_000, 1_000)] // ms: keepalive, deadtime, and what is a stall
    [InlineData(100, 400, 50)]
    [InlineData(5, 20, 5)]
    public void PauseThatCouldHideAPeersHeartbeat_IsAStall(int keepalive, int deadtime, int stall) =>
        Assert.Equal(stall, StallWatch.Threshold(
            TimeSpan.FromMilliseconds(keepalive), TimeSpan.FromMilliseconds(deadtime)).TotalMilliseconds);
}
