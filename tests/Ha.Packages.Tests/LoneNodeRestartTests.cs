using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>Restarts on the only node that can serve.</summary>
public sealed class LoneNodeRestartTests(ITestOutputHelper output) : PackageScenario
{
    [Fact]
    public void RestartsOfTheAgent_FailNoRequest_AndAStopStillReleases()
    {
        BootCluster();
        S1.Run("ha-agent", "standby", "s2", "--wait");

        AssertNoRequestFails(() => S1.Run("systemctl", "restart", "ha-agent"));
        AssertNoRequestFails(() => S1.Install());
        S2.ShutDown();
        AssertNoRequestFails(() => S1.Run("systemctl", "restart", "ha-agent"));

        S1.Run("systemctl", "stop", "ha-agent");
        Assert.Equal("", ServedBy());
        Assert.DoesNotContain(Laboratory.VirtualAddress, S1.Run("ip", "address"), StringComparison.Ordinal);
    }

    [Fact]
    public void KilledHaproxy_ServesAgain_WithoutAReloadOfSystemd()
    {
        BootCluster();
        S1.Run("ha-agent", "standby", "s2", "--wait");
        using var probe = new Probe(Lab);
        probe.WaitUntilServedBy(Lab.S1, Soon);
        var (dropIns, master, killed) = (DropIns(), Master(), LabClock.Now);

        S1.Run("systemctl", "kill", "--signal=KILL", "haproxy");

        Eventually(() => Master() is not "0\n" and var next && next != master, S1.StatusText);
        probe.WaitUntilServedBy(Lab.S1, Soon);
        output.WriteLine($"outage after the kill: {probe.Recording.LongestOutage(killed)?.Milliseconds:0} ms");
        Assert.Equal(dropIns, DropIns());
    }

    private string Master() => S1.Run("systemctl", "show", "--value", "--property=MainPID", "haproxy");

    private string DropIns() => S1.Shell("stat --format='%n %y' /run/systemd/system/haproxy.service.d/*");

    private void AssertNoRequestFails(Action restart)
    {
        using var probe = new Probe(Lab, timeoutMs: 5000);
        probe.WaitUntilServedBy(Lab.S1, Soon);
        var (generation, from) = (S1.Snapshot()!.Generation, LabClock.Now);

        restart();

        Eventually(() => S1.Snapshot() is { View: not null } now && now.Generation != generation, S1.StatusText);
        probe.WaitUntilAnsweredBy(Lab.S1, LabClock.Now, Soon);
        Assert.Equal(0, probe.Recording.Failures(from));
    }
}
