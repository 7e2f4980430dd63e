using Ha.Lab;

namespace Ha.Machines.Tests;

/// <summary>Heartbeats over the kernel's serial driver and an emulated UART.</summary>
public sealed class SerialLineTests(ITestOutputHelper output) : MachineScenario(output)
{
    [Fact]
    public void BothNetworksAreCut_TheSerialLinePreventsATakeover_UntilTheOwnerLosesPower()
    {
        StartAndServe(settings: $"{Watchdog}\nbaud 115200\nserial /dev/ttyS1");

        Rack.Partition();
        var cut = LabClock.Now;
        foreach (var address in (string[])[S1.Address, S1.HeartbeatAddress])
            Assert.Equal(1, S2.Try("ping", "-c", "1", "-W", "2", address).ExitCode);
        LabClock.Pause(3 * Deadtime);
        var waited = LabClock.Now;
        WaitUntil(() => Claims.FirstOf(S1, waited) is not null, "s1 released the virtual IP");
        Assert.Equal([S1.HardwareAddress], Claims.Owners);
        Print($"s1 is the only owner {Seconds(cut)} after the cut:\n{Status(S2)}");

        var requested = LabClock.Now;
        S2.Run("ha-agent", "standby", "s1", "--wait");
        Print($"the switchover over the serial line took {Seconds(requested)}");
        AssertMoves(S1, S2);
        S2.Run("ha-agent", "online", "s1", "--wait");
        AssertMoves(S2, S1);

        S1.PowerOff();
        WaitUntilOwnedBy(S2);
    }

    // The partition hides the new owner's announcement, so the former owner responds until its timeout for that.
    private void AssertMoves(Machine from, Machine to)
    {
        var due = LabClock.Now + (long)(Deadtime / 4).TotalNanoseconds;
        WaitUntil(() => Claims.FirstOf(to, due + (long)(Deadtime / 4).TotalNanoseconds) is not null,
            $"{to.Name} does not get the address");
        Assert.Null(Claims.FirstOf(from, due));
    }
}
