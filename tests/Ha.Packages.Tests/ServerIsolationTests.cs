namespace Ha.Packages.Tests;

/// <summary>The lab's systemd hosts share a kernel, but must not affect each other.</summary>
public sealed class ServerIsolationTests : PackageScenario
{
    [Fact]
    public void UnitOfOneServer_HasNoControlGroupOnTheOther()
    {
        Parallel.Invoke(S1.Boot, S2.Boot);
        string[] find = ["find", "/sys/fs/cgroup", "-name", "only-on-s1.service"];

        S1.Run("systemd-run", "--unit=only-on-s1", "--property=Type=exec", "sleep", "600");

        Assert.NotEmpty(S1.Run(find));
        Assert.Empty(S2.Run(find));
    }
}
