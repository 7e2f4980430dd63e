using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;
using Xunit.Abstractions;

namespace Ha.Packages.Tests;

/// <summary>
/// A cluster of the released version, upgraded node by node while a client asks: as docs/operating/upgrading.md tells
/// it, and the other way round.
/// </summary>
public sealed class RollingUpgradeTests(ITestOutputHelper output) : PackageScenario
{
    private static readonly TimerProfile Calm = new("calm", "500ms", "10", "5", "15");

    [Theory]
    [InlineData("s2")]
    [InlineData("s1")]
    public void ClusterOfAReleasedVersion_ServesOn_WhicheverNodeIsUpgradedFirst(string first)
    {
        StartReleased();
        using var probe = new Probe(Lab, duration: TimeSpan.FromMinutes(20));
        WaitUntilServedBy(S1);
        var (early, late) = first == "s1" ? (S1, S2) : (S2, S1);
        Move("before");

        Upgrade(early);
        Move("the first node is new");
        foreach (var server in (Server[])[early, late])
        {
            Configure(server);
            LabClock.WaitUntil(() => Ask(server).Contains("\"active\"", StringComparison.OrdinalIgnoreCase), Soon,
                () => Ask(server) + server.Shell("journalctl --no-pager -u ha-api"));
        }

        S1.Run("pkill", "-KILL", "haproxy");
        LabClock.WaitUntil(() => S1.Try("pgrep", "haproxy").ExitCode == 0, Soon, () => S1.Run("ha-agent", "status"));
        WaitUntilServedBy(S1);

        Upgrade(late);
        Move("both are new");
        Configure(late);
        foreach (var server in (Server[])[S1, S2])
            output.WriteLine(server.Shell("ha-agent events --limit 200; systemctl show -p NRestarts ha-agent"));

        // Nobody notices: the address and the service stay where they are.
        void Upgrade(Server server)
        {
            var from = LabClock.Now;
            Assert.Contains("its resources kept running", server.Install(), StringComparison.Ordinal);
            server.Shell(Release.UseUnitsOfThePackage);
            WaitUntilTogether();
            Assert.Empty(probe.Recording.Broken(from));
            Assert.True(Lab.Vip.Ownership.WithoutOwner(from, LabClock.Now) is [], Lab.Vip.Ownership.Since(from));
            Print($"upgrade of {server.Host.Name}", from);
        }

        // There and back, each time ordered on another node.
        void Move(string when)
        {
            var from = LabClock.Now;
            S2.Run("ha-agent", "standby", "s1", "--wait");
            WaitUntilServedBy(S2);
            S1.Run("ha-agent", "online", "s1", "--wait");
            WaitUntilServedBy(S1);
            Print($"moves, {when}", from);
        }

        void Print(string what, long from) => output.WriteLine(
            $"{what}: longest outage {probe.Recording.LongestOutage(from)?.Milliseconds:0.0} ms, "
                + $"{probe.Recording.Broken(from).Count} requests broken");
    }

    private void StartReleased()
    {
        Parallel.Invoke(S1.Boot, S2.Boot);
        foreach (var server in (Server[])[S1, S2])
        {
            server.Shell("systemctl disable --now --quiet haproxy");
            ClusterFiles.Install(server.Host, Calm);
            Release.StartOn(server);
        }

        LabClock.WaitUntil(() => ServedBy() == "s1", Soon, () => S1.Try("ha-agent", "status").ToString());
        WaitUntilTogether();
    }

    private static string Ask(Server server) => server.Try(
        "curl", "-ks", "-H", $"Authorization: Bearer {Release.Token}",
        "https://127.0.0.1:8443/api/v1/cluster").Output;

    private void WaitUntilTogether()
    {
        foreach (var (server, other) in new[] { (S1, "s2"), (S2, "s1") })
        {
            // Released versions have no 'status --verbose'; these two commands print the same lines in all versions.
            LabClock.WaitUntil(() => server.Try("sh", "-c", "ha-agent nodes; ha-agent resources").Output is var output
                && output.Contains($"Node {other}  ONLINE", StringComparison.Ordinal)
                && output.Contains("ACTIVE on s1", StringComparison.Ordinal),
                Soon, () => server.Try("ha-agent", "status").Output);
        }
    }

    // A new version of the cluster configuration, made on one node, is run by both.
    private void Configure(Server server)
    {
        server.Shell("ha-agent config show >/run/site.json; "
            + "sed -i 's/\"10s\"/\"9s\"/; t; s/\"9s\"/\"10s\"/' /run/site.json; "
            + "ha-agent config set /run/site.json --reason 'watched otherwise' --wait");
        var version = server.Run("ha-agent", "config", "history").Split(' ')[0] + " ";
        foreach (var one in (Server[])[S1, S2])
        {
            LabClock.WaitUntil(
                () => one.Run("ha-agent", "config", "history").StartsWith(version, StringComparison.Ordinal),
                Soon, () => one.Run("ha-agent", "status"));
        }
    }
}
