using System.Text.Json.Nodes;
using Ha.Core.Catalog;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using static System.StringComparison;

namespace Ha.Packages.Tests;

/// <summary>What administrators do to Debian's <c>haproxy.service</c> works while the cluster controls it.</summary>
public sealed class HaproxyUnitTests(ITestOutputHelper output) : PackageScenario
{
    private const string Config = "/etc/haproxy/haproxy.cfg";

    // The monitor is so rare that only the watch of the main process can notice a crash within the test's limit.
    private const string PlainUnit = """
        {
          "options": { "noQuorumPolicy": "ignore" },
          "resources": [
            { "id": "address", "type": "builtin:vip", "parameters": { "address": "192.168.1.100", "prefix": "24" } },
            { "id": "plain", "type": "systemd:haproxy", "operations": [ { "name": "monitor", "interval": "30min" } ] }
          ],
          "groups": [ { "id": "site", "members": [ "address", "plain" ] } ],
          "locations": [ { "id": "site-prefers-s1", "resource": "site", "node": "s1", "score": 100 } ]
        }
        """;

    // The command line of RHEL's unit: a directory, and no master socket.
    private const string RedHatUnit = """
        [Service]
        Environment="CFGDIR=/etc/haproxy/conf.d"
        ExecStart=
        ExecStart=/usr/sbin/haproxy -Ws -f $CONFIG -f $CFGDIR -p $PIDFILE $OPTIONS
        """;

    [Fact]
    public void AdministratorsCommands_ReachTheClustersHaproxy()
    {
        BootCluster();
        // From the source, because a minimal host may not unpack documentation.
        S1.Host.Write("/run/warm.json",
            File.ReadAllText(Path.Combine(Programs.RepositoryRoot, "packaging", "examples", "warm.json")));
        Configure("/run/warm.json");
        WaitUntilServedBy(S1);
        WaitForFindings();
        Assert.Multiple(
            RequestsAreLoggedInTheJournal,
            ReloadAndRestartsKeepServerStates_AndAreNoFailures,
            RestartedAgentAdoptsTheUnit,
            ReplacedProgramIsAWarning_UntilThePackageIsConfigured,
            SecondInstanceIsAWarningOnBothNodes,
            CertificateWarningEndsWithTheRenewal,
            KilledHaproxyMovesTheAddress,
            UnitWithDirectoryAndWithoutSocketIsControlled,
            PlainUnitIsMonitoredOnBothNodes);
    }

    private void RequestsAreLoggedInTheJournal() => Eventually(
        () => ServedBy() == "s1" && S1.Run("journalctl", "-t", "haproxy", "-n", "5").Contains("GET /", Ordinal),
        () => S1.Run("journalctl", "-u", "haproxy", "-n", "20"));

    private void ReloadAndRestartsKeepServerStates_AndAreNoFailures()
    {
        var (failures, from) = (Failures(S1), LabClock.Now);
        S1.Run("ha-agent", "haproxy", "maint", "web/web1", "--wait");
        // More restarts than the migration threshold allows failures.
        foreach (var verb in (string[])["reload", "restart", "restart", "restart", "restart"])
        {
            var worker = Worker(S1);
            S1.Run("systemctl", verb, "haproxy");
            Eventually(
                () => Worker(S1) is { Length: > 0 } now && now != worker
                    && Ask(S1, "show stat").Split('\n').Any(static row => row.StartsWith("web,web1,", Ordinal)
                        && row.Contains(",MAINT,", Ordinal)),
                () => $"web1 is not in maintenance after the {verb}: {Report(S1)}");
        }

        S1.Run("ha-agent", "haproxy", "ready", "web/web1", "--wait");
        Assert.Equal(failures, Failures(S1));
        WaitUntilServedBy(S1);
        Assert.Equal("", Lab.Vip.Ownership.Since(from));
        Assert.Single(S1.Run("ss", "-Hltn", "sport = :80").Trim().Split('\n'));
    }

    private void RestartedAgentAdoptsTheUnit()
    {
        var (master, failures) = (Master(S2), Failures(S2));
        S2.Shell("rm /run/systemd/system/haproxy.service.d/*.conf && systemctl daemon-reload");
        S2.Run("systemctl", "kill", "--kill-who=main", "--signal=KILL", "ha-agent");
        Eventually(() => S2.Run("systemctl", "show", "--value", "-p", "Restart", "haproxy") == "no\n"
            && S2.Try("ha-agent", "status").Output.Contains("s2 is ready for failover", Ordinal), () => Report(S2));
        Assert.Equal((master, failures), (Master(S2), Failures(S2)));
    }

    private void ReplacedProgramIsAWarning_UntilThePackageIsConfigured()
    {
        var master = Master(S1);
        S1.Shell("cp -p /usr/sbin/haproxy /usr/sbin/haproxy.new && mv /usr/sbin/haproxy.new /usr/sbin/haproxy");
        WaitForFindings("s1 outdatedProgram");
        // Runs the package's scripts as an upgrade does.
        S1.Run("dpkg-reconfigure", "--frontend=noninteractive", "haproxy");
        WaitForFindings();
        Assert.Equal(master, Master(S1));
    }

    private void SecondInstanceIsAWarningOnBothNodes()
    {
        S2.Run("systemd-run", "--unit=second", "/usr/sbin/haproxy", "-W", "-db", "-f", Config);
        WaitForFindings("s2 secondInstance");
        Eventually(() => S1.Try("ha-agent", "status").Output.Split('\n')[0].Contains("a second HAProxy", Ordinal),
            () => Report(S1));
        S2.Run("systemctl", "stop", "second");
        WaitForFindings();
    }

    private void CertificateWarningEndsWithTheRenewal()
    {
        const string certificate = "/etc/haproxy/www.pem";
        void Issue(int days) => S2.Shell("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes "
            + $"-subj /CN=www -days {days} -keyout /run/key -out /run/crt && cat /run/crt /run/key >{certificate}");
        var original = S2.Host.Read(Config);
        Issue(9);
        S2.Host.Write(Config, $"{original}\nfrontend secure\n  bind *:443 ssl crt {certificate}\n");
        WaitForFindings("s2 certificateExpiry");
        Issue(365);
        WaitForFindings();
        Eventually(() => !S2.Try("ha-agent", "status", "--verbose").Output.Contains("renew", OrdinalIgnoreCase),
            () => Report(S2));
        S2.Host.Write(Config, original);
        Eventually(() => S2.Run("ss", "-Hltn", "sport = :443") == ""
            && !S1.Run("ha-agent", "haproxy").Contains("DRIFT", Ordinal), () => Report(S2));
    }

    private void KilledHaproxyMovesTheAddress()
    {
        var master = Master(S1);
        using (var probe = new Probe(Lab))
        {
            probe.WaitUntilServedBy(Lab.S1, Soon);
            var killed = LabClock.Now;
            S1.Shell("kill -KILL $(pidof haproxy)");
            probe.WaitUntilAnsweredBy(Lab.S2, killed, Soon);
            output.WriteLine($"outage after the kill: {probe.Recording.LongestOutage(killed)?.Milliseconds:0} ms");
        }

        WaitUntilServedBy(S1);
        Assert.NotEqual(master, Master(S1));
    }

    private void UnitWithDirectoryAndWithoutSocketIsControlled()
    {
        S2.Run("ha-agent", "standby", "--wait");
        Eventually(() => Master(S2) == "0", () => Report(S2));
        S2.Run("mkdir", "-p", "/etc/haproxy/conf.d", "/etc/systemd/system/haproxy.service.d");
        S2.Host.Write("/etc/haproxy/conf.d/extra.cfg", "frontend extra\n  bind *:81\n  default_backend web\n");
        S2.Host.Write("/etc/systemd/system/haproxy.service.d/override.conf", RedHatUnit);
        S2.Shell("systemctl daemon-reload && systemctl start haproxy");
        WaitForFindings("s2 runsWhileStopped");
        S2.Run("ha-agent", "online", "--wait");
        Eventually(() => S2.Run("ha-agent", "haproxy", "--json") is var status
            && status.Contains("\"extra\"", Ordinal) && status.Contains($"{Config} /etc/haproxy/conf.d", Ordinal),
            () => Report(S2));
        WaitForFindings();
    }

    private void PlainUnitIsMonitoredOnBothNodes()
    {
        S1.Host.Write("/run/plain.json", PlainUnit);
        Configure("/run/plain.json");
        Eventually(() => Master(S2) == "0" && ServedBy() == "s1"
            && S1.Events().Exists(static raised => raised.Is(nameof(ResourceMessages.ResourceMonitorSucceeded))
                && raised is { Subject: "plain", Node: "s1" }), () => Report(S1));

        var master = Master(S1);
        S1.Shell("kill -KILL $(pidof haproxy)");
        Eventually(() => Master(S1) is not "0" and var now && now != master && ServedBy() == "s1", () => Report(S1));

        S2.Run("systemctl", "restart", "haproxy");
        WaitForFindings("s2 runsWhileStopped");
        S2.Host.Write(Config, S2.Host.Read(Config) + "  http-response set-header X-New 1\n");
        S1.Run("ha-agent", "standby", "--wait");
        WaitUntilServedBy(S2);
        Assert.Contains(
            "x-new: 1", Lab.Client.Try("curl", "-si", $"http://{Laboratory.VirtualAddress}/").Output, Ordinal);
        WaitForFindings();
    }

    private void Configure(string file) => S1.Run("ha-agent", "config", "set", file,
        "--expect", (string)Snapshot(S1)["configurationVersion"]!, "--wait");

    private void WaitForFindings(params string[] expected) => Eventually(
        () => Array.TrueForAll([S1, S2], server => Snapshot(server)["serviceFindings"]!.AsArray()
            .Select(static finding => $"{finding!["node"]} {finding["kind"]}").SequenceEqual(expected)),
        () => $"the findings are not [{string.Join(", ", expected)}]: {Report(S1)}");

    private static JsonNode Snapshot(Server server) =>
        JsonNode.Parse(server.Try("ha-agent", "status", "--json").Output)!;

    private static int Failures(Server server) => server.Run("ha-agent", "events", "--json", "--limit", "1000")
        .Split('\n')
        .Count(static line => line.Contains("\"operationFailed\"", Ordinal)
            || line.Contains("\"resourceDisturbed\"", Ordinal));

    private static string Master(Server server) =>
        server.Run("systemctl", "show", "--value", "-p", "MainPID", "haproxy").Trim();

    private static string Worker(Server server) =>
        Ask(server, "show info").Split('\n').FirstOrDefault(static line => line.StartsWith("Pid:", Ordinal), "");

    private static string Ask(Server server, string command) =>
        server.Try("bash", "-c", $"echo '{command}' | socat - /run/haproxy/admin.sock").Output;

    private static string Report(Server server) =>
        server.Try("bash", "-c", "ha-agent status; ha-agent events --verbose --limit 15").Output;
}
