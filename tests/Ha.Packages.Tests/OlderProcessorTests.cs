namespace Ha.Packages.Tests;

public sealed class OlderProcessorTests : PackageScenario
{
    [Fact]
    public void ProcessorWithoutSse42_IsRefused_BeforeAnythingIsUnpacked()
    {
        S1.Boot();
        S1.Shell("sed 's/ sse4_2//' /proc/cpuinfo >/run/cpuinfo; mount --bind /run/cpuinfo /proc/cpuinfo");

        Assert.NotEqual(0, S1.Try("bash", "-c", "apt-get install -y /run/lab/packages/*.deb").ExitCode);
        Assert.NotEqual(0, S1.Try("test", "-e", "/usr/lib/ha-appliance/ha-agent").ExitCode);

        S1.Run("umount", "/proc/cpuinfo");
        S1.Install();
        S1.Run("test", "-e", "/usr/lib/ha-appliance/ha-agent");
    }
}
