using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>
/// Servers that had a cluster before: from a released version (docs/operating/upgrading.md),
/// and from Heartbeat (docs/getting-started/migrating-from-heartbeat.md).
/// </summary>
public sealed class ChangeOverTests(ITestOutputHelper output) : PackageScenario
{
    private const string Token = "ha_dWYam0DsvjUh_9UkntRg6kyIg3__XROKm_-uC750mOk";
    private static readonly string[] Own = ["ha-agent", "ha-api", "ha-web"];
    private const string Files = "find /etc/ha.d -type f | sort | xargs md5sum";
    private static readonly TimerProfile Calm = new("calm", "500ms", "4", "2", "8");

    // The program of a service of that cluster, called with: --for web VERB.
    private const string Ticket = """
        #!/bin/sh
        case $3 in
        start) touch /run/ticket ;;
        stop) rm -f /run/ticket ;;
        monitor) [ -e /run/ticket ] || exit 7 ;;
        esac
        """;

    [Fact]
    public void FilesOfAReleasedVersion_ServeOnWithThePackage()
    {
        S1.Boot();
        S1.Shell("cp -r /run/lab/releases/046c8d14/{etc,var} / "
            + "&& chmod -R go= /etc/ha.d/authkeys /var/lib/ha-api /var/lib/ha-web");
        S1.Host.Write("/usr/local/sbin/ticket", Ticket, (UnixFileMode)0b111_101_101);
        S1.Host.Write("/etc/haproxy/haproxy.cfg", ClusterFiles.Reference("node/etc/haproxy/haproxy.cfg"));
        // An administrator's own settings: nobody can be asked about them here.
        S1.Host.Write("/etc/default/ha-api", "ASPNETCORE_URLS=https://*:9443\n");

        var printed = S1.Install();
        Assert.Contains("'ha-agent check-config' accepts it", printed, StringComparison.Ordinal);
        S1.Shell("chown -R ha-api:ha /var/lib/ha-api && chown -R ha-web:ha-web /var/lib/ha-web");
        S1.Run(["systemctl", "disable", "--now", "--quiet", "haproxy"]);
        S1.Run(["systemctl", "enable", "--now", "--quiet", .. Own]);

        WaitUntilServedBy(S1);
        Assert.Contains("s1 counts more", S1.Run("ha-agent", "config", "history"), StringComparison.Ordinal);
        var webhooks = $"curl -ksf -H 'Authorization: Bearer {Token}' https://127.0.0.1:9443/api/v1/webhooks";
        LabClock.WaitUntil(() => S1.Try("bash", "-c", webhooks).ExitCode == 0, Soon,
            () => S1.Shell("journalctl -u ha-api"));
        Assert.Contains("/pager", S1.Shell(webhooks), StringComparison.Ordinal);
    }

    [Fact]
    public void Heartbeat_IsReplacedOnOneNodeAfterTheOther_AndComesBack_WithItsFilesAsTheyAre()
    {
        BootBoth();
        foreach (var server in (Server[])[S1, S2])
        {
            server.Shell("cp -r /usr/share/heartbeat/ha.d /etc/ha.d; "
                + "install -d -o hacluster -g haclient /var/lib/heartbeat /run/heartbeat");
            ClusterFiles.Install(server.Host, Calm);
            ClusterFiles.Set(server.Host, "respawn", null); // its path is that of another distribution
            server.Shell("systemctl disable --now --quiet haproxy; systemctl enable --now --quiet heartbeat");
        }

        LabClock.WaitUntil(() => ServedBy() == "s1", Soon, () => S1.Host.Read("/var/log/ha-log"));
        var before = S1.Shell(Files);
        Parallel.Invoke(() => S1.Install(), () => S2.Install());
        Assert.Equal("s1", ServedBy());
        Assert.Equal("active\ninactive\n", S1.Try("systemctl", "is-active", "heartbeat", "ha-agent").Output);
        // What is on guard there goes on asking the one that runs.
        Assert.Contains("Heartbeat is running", S1.Run("cl_status", "hbstatus"), StringComparison.Ordinal);

        using var probe = new Probe(Lab, TimeSpan.FromMilliseconds(10), TimeSpan.FromMinutes(10));
        WaitUntilServedBy(S1);
        var from = LabClock.Now;
        Follow(S2, "Migrating the passive node");
        WaitUntilReported(S2, "Linux-HA Heartbeat", "ACTIVE on s1");
        Assert.Empty(probe.Recording.Broken(from));

        var standby = Follow(S1, "Migrating the active node", lines: 1);
        WaitUntilServedBy(S2);
        Print(probe, ref from, standby);
        Follow(S1, "Migrating the active node", after: 1);
        // auto_failback is on: it comes home.
        WaitUntilReported(S1, "Node s2  ONLINE", "ACTIVE on s1");
        WaitUntilServedBy(S1);
        Print(probe, ref from, "s1 changes over, and its groups return");
        Assert.Equal(before, S1.Shell(Files));

        var back = Follow(S1, "Rollback to Heartbeat", lines: 1);
        WaitUntilServedBy(S2);
        Print(probe, ref from, back);
        Follow(S1, "Rollback to Heartbeat", after: 1);
        WaitUntilServedBy(S1);
        WaitUntilReported(S2, "Linux-HA Heartbeat", "ACTIVE on s1");
        Print(probe, ref from, "s1 goes back, and its groups return");
        Follow(S2, "Rollback to Heartbeat");
        LabClock.WaitUntil(() => S2.Try("cl_status", "rscstatus").Output == "local\n", Soon,
            () => S2.Host.Read("/var/log/ha-log"));
        Print(probe, ref from, "s2 goes back");
        Assert.Equal("s1", ServedBy());
        Assert.Equal(before, S1.Shell(Files));
    }

    // Types the lines that docs/getting-started/migrating-from-heartbeat.md has below a heading.
    private static string Follow(Server server, string heading, int after = 0, int lines = int.MaxValue)
    {
        var document = File.ReadAllText(
            Path.Combine(Programs.RepositoryRoot, "docs/getting-started/migrating-from-heartbeat.md"));
        var block = document.Split("\n## ").Single(part => part.StartsWith(heading, StringComparison.Ordinal))
            .Split("```\n")[1];
        var typed = string.Join('\n', block.Trim().Split('\n').Skip(after).Take(lines));
        foreach (var line in typed.Split('\n')) server.Shell(line);
        return typed;
    }

    private void Print(Probe probe, ref long from, string step)
    {
        var holes = probe.OutagesSince(from, leastMs: 100);
        output.WriteLine($"{step}: the client waited {holes.Sum(one => one.Milliseconds):0} ms "
            + $"({string.Join(", ", holes.Select(one => $"{one.Milliseconds:0}"))})");
        from = LabClock.Now;
    }

    private static void WaitUntilReported(Server server, params string[] words) => LabClock.WaitUntil(
        () => server.Try("ha-agent", "status", "--verbose").Output is var output && words.All(output.Contains), Soon,
        () => server.Try("ha-agent", "status", "--verbose").Output);
}
