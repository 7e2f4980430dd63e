using Ha.Lab;

namespace Ha.Machines.Tests;

/// <summary>A machine whose kernel has stopped cannot be asked to stop: its watchdog ends it.</summary>
public sealed class WatchdogTests(ITestOutputHelper output) : MachineScenario(output)
{
    /// <summary>How often the machine hangs; more for a measurement.</summary>
    private static int Hangs =>
        int.TryParse(Environment.GetEnvironmentVariable("HA_MACHINES_HANGS"), out var times) ? times : 1;

    [Fact]
    public void NodeHangsWithInterruptsOff_OrItsKernelPanics_ItIsResetBeforeThePeerTakesOver_AndComesBack()
    {
        StartAndServe();
        IsResetBeforeTheTakeover("kernel panic", () =>
            S1.Shell("(sleep 1; echo c >/proc/sysrq-trigger) >/dev/null 2>&1 &"));
        for (var time = 0; time < Hangs; time++) IsResetBeforeTheTakeover("hang with interrupts off", S1.Hang);
    }

    private void IsResetBeforeTheTakeover(string fault, Action happens)
    {
        var resets = Resets().Count;
        var from = LabClock.Now;
        happens();
        WaitUntilOwnedBy(S2);
        var takeover = Claims.FirstOf(S2, from)!.Value;
        Assert.True(Resets().Count > resets,
            $"{fault}: s2 took over after {Seconds(from, takeover)}, and s1 is not reset");
        var reset = Resets()[resets];
        Print($"{fault}: s1 last answered after {Seconds(from, Claims.LastOf(S1)!.Value)}, was reset after "
            + $"{Seconds(from, reset)}, s2 took over after {Seconds(from, takeover)}: margin "
            + Seconds(reset, takeover));
        Assert.True(reset < takeover, $"{fault}: s2 took over before s1 was reset");
        WaitUntilOwnedBy(S1);
        Print($"s1 is back and serves after {Seconds(from)}");
        // In a failback, s2 responds until it has seen the announcement. That must not count as the next takeover.
        WaitUntil(() => Claims.LastOf(S1) - Claims.LastOf(S2) > (Deadtime / 4).TotalNanoseconds,
            "s2 keeps responding after the failback");
    }

    private List<long> Resets() =>
        [.. S1.Events.Where(static one => one.Name == "RESET").Select(static one => one.At)];
}
