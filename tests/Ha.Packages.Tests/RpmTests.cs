namespace Ha.Packages.Tests;

/// <summary>The RPM package, with the scripts that run on the host, by rpm itself.</summary>
public sealed class RpmTests : PackageScenario
{
    [Fact]
    public void Installed_Upgraded_AndErased_LeavesTheConfigurationOnly()
    {
        S1.Boot();
        // Debian's rpm knows none of the packages that are installed here, and wants to be told that it is meant.
        string Rpm(string words) => S1.Shell($"rpm --force-debian --nodeps {words} /run/lab/packages/*.rpm 2>&1");
        Assert.Contains("digests OK", S1.Shell("rpm -K /run/lab/packages/*.rpm"), StringComparison.Ordinal);

        // Not the names of packages: they differ between Red Hat and SUSE.
        Assert.Empty(((string[])["libssl.so.3()(64bit)", "/usr/sbin/useradd"])
            .Except(S1.Shell("rpm -qpR /run/lab/packages/*.rpm").Split('\n', StringSplitOptions.TrimEntries)));

        Assert.Contains("Begin with: ha-agent setup", Rpm("-i"), StringComparison.Ordinal);
        S1.Shell("rpm -V --nodeps ha-appliance");

        // Into an empty root: the programs find there all that they need but the C library.
        const string Root = "/var/tmp/empty";
        S1.Shell($"mkdir {Root}; rpm --root {Root} --force-debian --nodeps --noscripts -i /run/lab/packages/*.rpm");
        string[] programs = ["ha-agent version", "ha-witness --help", "ha-api/ha-api --help", "ha-web/ha-web --help"];
        foreach (var program in programs)
        {
            S1.Shell($"{Root}/usr/lib/ha-appliance/{program}");
            // SELinux labels programs there, and libraries in /usr/lib.
            Assert.StartsWith($"{Root}/usr/libexec/", S1.Run("realpath",
                $"{Root}/usr/lib/ha-appliance/{program.Split(' ')[0]}"), StringComparison.Ordinal);
        }

        Assert.DoesNotContain("ignoreduplicates", S1.Run("cat", "/etc/logrotate.d/ha-appliance"),
            StringComparison.Ordinal);
        S1.Run("rm", "-r", Root);
        S1.Host.Write("/etc/default/ha-api", "# changed by hand\n");
        S1.Host.Write("/etc/ha.d/ha.cf", "node s1\nbcast eth0\nlogfacility daemon\n");
        S1.Host.Write("/etc/ha.d/authkeys", "auth 1\n1 sha256 secret-of-this-test\n", (UnixFileMode)0b110_000_000);
        S1.Host.Write("/etc/ha.d/haresources", "");
        S1.Run("systemctl", "enable", "--now", "--quiet", "ha-agent", "ha-api", "ha-web");

        Assert.Contains("ha-agent was restarted", Rpm("-U --replacepkgs"), StringComparison.Ordinal);
        Assert.Equal("# changed by hand\n", S1.Run("cat", "/etc/default/ha-api"));

        // Both packages share the script that asks policy-rc.d.
        string Processes() => S1.Run("systemctl", "show", "--property=MainPID", "ha-agent", "ha-api", "ha-web");
        var before = Processes();
        S1.Shell("echo 'exit 101' >/usr/sbin/policy-rc.d; chmod 755 /usr/sbin/policy-rc.d");
        Rpm("-U --replacepkgs");
        Assert.Equal(before, Processes());

        S1.Shell("rpm --force-debian -e ha-appliance");
        Assert.Equal("inactive\ninactive\ninactive\n",
            S1.Try("systemctl", "is-active", "ha-agent", "ha-api", "ha-web").Output);
        Assert.Equal("/etc/ha.d/ha.cf\n", S1.Try("ls", "-d", "/usr/lib/ha-appliance", "/etc/ha.d/ha.cf").Output);
    }
}
