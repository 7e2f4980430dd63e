using System.Text.Json;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary><c>ha-agent jitter</c> as an operator runs it, against a control socket that the test holds.</summary>
public sealed class JitterCommandTests
{
    private static readonly DelayHistogram Gaps = new()
    {
        Buckets = [new(5, 1_000), new(6, 1_000_000), new(8, 40), new(25, 1)], LongestMs = 21.4,
        LongestAt = new DateTimeOffset(2026, 11, 22, 3, 0, 0, TimeSpan.Zero), Outages = 2,
    };

    private static readonly JitterReport Measured = new()
    {
        Node = "s1", At = DateTimeOffset.UtcNow, MeasuredSeconds = 5000, KeepaliveMs = 5, DeadtimeMs = 20,
        SafeDeadtimeMs = 22, FalseFailoversPerYear = 6311.5, AdvisedDeadtimeMs = 45, Warning = "write 'deadtime 45ms'",
        Gaps = [new("s2", null, Gaps), new("s2", "ucast eth0 192.168.1.203", Gaps)],
        Pauses = new() { Buckets = [], LongestMs = 0, Outages = 0 },
    };

    [Fact]
    public async Task WhatItMeansComesFirst_ThenTheHistogramOfEachLinkAndOfOwnPauses()
    {
        await using var agent = new ControlFixture { Jitter = Measured };

        var (code, output, error) = AgentProgram.Run(agent, "jitter");

        Assert.True(code == 0, error);
        var lines = output.Split('\n');
        Assert.Equal(
        [
            "s1 has measured for 83 min: keepalive 5 ms, deadtime 20 ms",
            "Smallest safe deadtime so far: 22 ms",
            "With 20 ms a false failover is expected 6,400 times a year; for once a year: 45 ms",
            "WARNING: write 'deadtime 45ms'",
            "",
            "Heartbeat intervals of s2 over ucast eth0 192.168.1.203",
            "  up to      6 ms    1,001,000  ##############################",
            "  up to      8 ms           40  ########",
            "  up to     25 ms            1  #",
        ], lines[..9]);
        Assert.StartsWith("  longest 21.4 ms, 2026-11-22", lines[9], StringComparison.Ordinal);
        Assert.Equal(
        [
            "  excluded: 2 long enough to justify a failover", "",
            "Heartbeat loop stalls on s1", "  none of 1 ms or more", "",
        ], lines[10..]);
    }

    [Fact]
    public async Task TwoLinks_AreShownBesideWhatCameFirst()
    {
        await using var agent = new ControlFixture
        {
            Jitter = Measured with { Gaps = [.. Measured.Gaps, new("s2", "serial /dev/ttyS0", Gaps)] },
        };

        var (_, output, _) = AgentProgram.Run(agent, "jitter");

        Assert.Equal(
            ["s2 over any link", "s2 over ucast eth0 192.168.1.203", "s2 over serial /dev/ttyS0"],
            output.Split('\n').Where(static line => line.StartsWith("Heartbeat intervals", StringComparison.Ordinal))
                .Select(static line => line["Heartbeat intervals of ".Length..]));
    }

    [Fact]
    public async Task AsJson_IsWhatTheAgentReports()
    {
        await using var agent = new ControlFixture { Jitter = Measured };

        var (code, output, _) = AgentProgram.Run(agent, "jitter", "--json");

        Assert.Equal(0, code);
        var reported = JsonSerializer.Deserialize(output, HaJson.Default.JitterReport)!;
        Assert.Equal(JsonSerializer.Serialize(Measured, HaJson.Default.JitterReport),
            JsonSerializer.Serialize(reported, HaJson.Default.JitterReport));
    }

    [Fact]
    public async Task TooLittleMeasured_SaysSo()
    {
        await using var agent = new ControlFixture
        {
            Jitter = Measured with { Gaps = [], FalseFailoversPerYear = null, Warning = null },
        };

        var (_, output, _) = AgentProgram.Run(agent, "jitter");

        Assert.Contains("No heartbeats have been received yet\n", output, StringComparison.Ordinal);
        Assert.Contains("can be estimated after a few minutes\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public void Help_IsPrinted_AnErrorIsUsage_AndWithoutAnAgentTheExitCodeIs3()
    {
        Assert.Equal(0, AgentProgram.RunIn("/tmp", ["jitter", "--help"]).Code);
        Assert.Equal(2, AgentProgram.RunIn("/tmp", ["jitter", "s2"]).Code);
        Assert.Equal(3, AgentProgram.RunIn("/tmp", ["jitter", "--runtime-dir", "/tmp/hl-agent-nobody"]).Code);
    }
}
