using System.Globalization;
using Ha.Lab;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>Two servers in five minutes, as the README tells it, and the life of the package after that.</summary>
public sealed class FirstStartTests(ITestOutputHelper output) : PackageScenario
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void Installed_SetUp_Joined_TheyServe_ThroughUpgradeAndDeath_AndPurgeLeavesNothing()
    {
        BootBoth();
        var began = LabClock.Now;
        var received = FollowReadme();
        Assert.Contains("Handed over: haproxy.service no longer starts at boot", received, StringComparison.Ordinal);
        WaitUntilServedBy(S1);
        output.WriteLine($"apt install to a served address: {LabClock.Milliseconds(began, LabClock.Now) / 1000:0} s");
        Eventually(() => S2.Try("systemctl", "is-active", "haproxy").Output == "active\n", S2.StatusText);
        LabClock.WaitUntil(() => Lab.Client.Try("curl", "-kLs", "https://192.168.1.100:8080/").Output
            .Contains("API token", StringComparison.Ordinal), Soon, () => S1.Shell("journalctl --no-pager -u ha-web"));
        Assert.Equal(S1.Run("cat", "/etc/ha-appliance/api-token"), S2.Run("cat", "/etc/ha-appliance/api-token"));

        // Minimal hosts lack these: the unit's reload needs kill, alerts the public authorities, and a drain nft.
        Assert.Empty(((string[])["ca-certificates", "nftables", "procps"]).Except(
            S1.Run("dpkg-query", "-W", "-f=${Depends}", "ha-appliance").Split(',', StringSplitOptions.TrimEntries)));
        AssertReferencedDocumentsAreInstalled();
        Assert.All(["ha-api", "ha-web"], unit => Assert.InRange(Exposure(S1, unit), 0, 2.0));

        // A unit that somebody enables at boot beside the cluster is told while that is so.
        const string Advice = "run `systemctl disable haproxy.service`";
        bool IsReported(params string[] words) =>
            S1.Run(["ha-agent", .. words]).Contains(Advice, StringComparison.Ordinal);
        S1.Run("systemctl", "enable", "--quiet", "haproxy");
        Assert.True(IsReported("check-config"));
        LabClock.WaitUntil(() => IsReported("status", "--verbose"), Soon, () => S1.Run("ha-agent", "status"));
        S1.Run("systemctl", "disable", "--quiet", "haproxy");
        LabClock.WaitUntil(() => !IsReported("status", "--verbose"), Soon, () => S1.Run("ha-agent", "status"));

        // An upgrade of the node that serves: nobody notices.
        using (var probe = new Probe(Lab))
        {
            var from = LabClock.Now;
            S1.Install();
            Eventually(() => S1.Placement() == "haproxy-clone: s1 s2 | vip: s1", S1.StatusText);
            Assert.Empty(probe.Recording.Broken(from));
            Assert.True(Lab.Vip.Ownership.WithoutOwner(from, LabClock.Now) is [], Lab.Vip.Ownership.Since(from));
        }

        // What stays where it is after a failure: the server that serves is restarted, and comes back as the other one.
        S1.Reboot();
        WaitUntilServedBy(S2);
        Eventually(() => S1.Placement() == "haproxy-clone: s1 s2 | vip: s2", S1.StatusText);

        S1.Host.Die();
        WaitUntilServedBy(S2);

        S2.Run("apt-get", "purge", "-y", "ha-appliance");
        Assert.Empty(ServedBy());
        Assert.Equal("", S2.Try("bash", "-c", "ls -d /var/lib/ha-* /etc/ha-appliance /etc/ha.d/ha.cf "
            + "/usr/lib/ha-appliance /run/ha-appliance /etc/default/ha-* 2>/dev/null; getent group ha").Output);
    }

    // By dpkg's list, because a minimal host may not unpack documentation.
    private void AssertReferencedDocumentsAreInstalled()
    {
        var ofUnits = S1.Run("systemctl", "show", "--value", "-p", "Documentation", "ha-agent", "ha-api", "ha-web")
            .Split([' ', '\n', '"']).Where(static link => link.StartsWith("file://", StringComparison.Ordinal))
            .Select(static link => new Uri(link).LocalPath).ToList();
        var docs = Path.Combine(PodmanMachine.Repository, "docs");
        var manual = Directory.GetFiles(docs, "*.md", SearchOption.AllDirectories)
            .Select(page => $"/usr/share/doc/ha-appliance/{Path.GetRelativePath(docs, page)}");

        Assert.Equal(3, ofUnits.Count);
        Assert.Empty(ofUnits.Concat(manual).Except(S1.Run("dpkg-query", "-L", "ha-appliance").Split('\n')));
    }

    // What systemd thinks of the rights that a service has left: 0 none, 10 all of them.
    private static double Exposure(Server server, string unit) => double.Parse(
        server.Shell(
            $"systemd-analyze security --no-pager {unit} | grep -o 'level for .*: [0-9.]*' | grep -o '[0-9.]*$'"),
        CultureInfo.InvariantCulture);
}
