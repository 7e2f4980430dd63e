using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>The clusters that <c>ha-agent setup</c> builds, joins and converts.</summary>
public sealed class SetupTests(ITestOutputHelper output) : PackageScenario(nodes: 3)
{
    private const string Config = "/etc/haproxy/haproxy.cfg";
    private const string Certificate = "/etc/ssl/site/www.pem";
    private const string HaproxyProcess = "systemctl show --value -p MainPID haproxy";

    // Opens 20 connections, waits for a line, then counts those that are still answered.
    private const string OpenConnections = """
        for fd in {10..29}; do eval "exec $fd<>/dev/tcp/192.168.1.100/80"; done
        echo open; read -r
        for fd in {10..29}; do printf 'GET / HTTP/1.0\r\n\r\n' >&$fd; head -n 1 <&$fd; done | grep -c ' 200 '
        """;

    [Fact]
    public void HaproxyCluster_IsWarmWithoutWarnings_KeepsOneOwner_AndAReplacementNodeServes()
    {
        Parallel.Invoke(S1.Boot, S2.Boot);
        Assert.Contains("HAProxy has no frontend", FollowReadme(), StringComparison.Ordinal);
        foreach (var server in (Server[])[S1, S2])
        {
            WaitUntilPlaced(server, "haproxy-clone: s1 s2 | vip: s1");
            AssertNoWarning(server);
        }

        foreach (var server in (Server[])[S1, S2])
        {
            server.Host.Write(Config, server.Host.Read(Config) + Website);
            server.Run("systemctl", "reload", "haproxy");
        }

        // The demo and the benchmarks use the same times.
        var timers = TimerProfile.Setup;
        Assert.Superset(
            new HashSet<string>([$"keepalive {timers.Keepalive}", $"warntime {timers.Warntime}",
                $"deadtime {timers.Deadtime}", $"initdead {timers.Initdead}"]),
            S1.Host.Read("/etc/ha.d/ha.cf").Split('\n').ToHashSet());

        // As a user without privileges, and with a peer that does not exist.
        Assert.Equal(S2.Run("ha-agent", "config", "show"), S1.Shell("setpriv --reuid nobody "
            + "ha-agent setup --print --address 192.168.1.100/24 --service haproxy --peer nowhere"));
        WaitUntilServedBy(S1);
        Eventually(() => S1.Run("ha-agent", "haproxy").Contains("web2", StringComparison.Ordinal), S1.StatusText);

        AssertHeartbeatCommandsSwitchOverWithoutDroppingConnections();
        AssertSlowPlannedRestartKeepsTheVirtualIp();
        AssertUnreadableConfigurationPreventsARestart();
        AssertFrozenAgentLosesTheVirtualIpBeforeTheFailover();
        AssertBlockedBackendOnTheActiveNodeFailsOver();
        AssertReplacementNodeReceivesAllItNeeds();
    }

    [Fact]
    public void ClusterOfTheFirstSetup_IsConvertedWithoutAFailedRequestOrAnError()
    {
        BootBoth();
        foreach (var (server, peer) in new[] { (S1, S2), (S2, S1) })
        {
            server.Install();
            server.Shell($"""
                set -e
                cp -r /run/lab/releases/db4ea691/etc/ha.d /etc; chmod 600 /etc/ha.d/authkeys
                sed -i 's/^ucast .*/ucast eth0 {peer.Host.Address}/' /etc/ha.d/ha.cf
                systemctl disable --now --quiet haproxy; systemctl enable --now --quiet ha-agent
                """);
        }

        WaitUntilPlaced(S2, "192.168.1.100/24: s1");
        var released = S2.Run("ha-agent", "config", "show");
        Eventually(() => S2.Try("ha-agent", "standby", "s1", "--wait").ExitCode == 0, S2.StatusText);
        S2.Run("ha-agent", "online", "s1", "--wait");
        WaitUntilPlaced(S1, "192.168.1.100/24: s2");
        Assert.Contains("haproxy-clone", S1.Shell("ha-agent setup --convert --dry-run"), StringComparison.Ordinal);
        Assert.Equal(released, S1.Run("ha-agent", "config", "show"));

        using var probe = new Probe(Lab);
        var (from, began, process) = (LabClock.Now, DateTimeOffset.UtcNow, S2.Shell(HaproxyProcess));
        output.WriteLine(S1.Run("ha-agent", "setup", "--convert"));
        foreach (var server in (Server[])[S1, S2])
        {
            WaitUntilPlaced(server, "haproxy-clone: s1 s2 | vip: s2");
            AssertNoWarning(server);
        }

        // The released defaults are a deadtime and a lease of 3 s each.
        Eventually(() => S2.Run("ip", "address").Contains("valid_lft 2sec", StringComparison.Ordinal), S2.StatusText);
        S1.Run("ha-agent", "setup", "--convert");
        Assert.Equal(process, S2.Shell(HaproxyProcess));
        Assert.Empty(probe.Recording.Broken(from));
        Assert.Equal("", Lab.Vip.Ownership.Since(from));
        Assert.DoesNotContain(S2.Events(), raised => raised.At >= began && raised.Severity >= EventSeverity.Error);
    }

    [Fact]
    public void OtherService_RunsOnAllNodesWithAHealthCheck()
    {
        Parallel.Invoke(S1.Boot, S2.Boot);
        Parallel.Invoke(() => S1.Install(), () => S2.Install());
        foreach (var server in (Server[])[S1, S2])
        {
            server.Host.Write("/etc/nginx/nginx.conf", "pid /run/nginx.pid; events {} "
                + "http { access_log off; server { listen 80; add_header X-Served-By $hostname; return 200; } }");
            server.Shell("mkdir -p /var/log/nginx; systemctl enable --now --quiet nginx");
        }

        using var setup = S1.Start("script", "--quiet", "--return", "--command",
            "ha-agent setup --address 192.168.1.100/24 --service nginx --peer s2", "/dev/null");
        setup.StandardInput.WriteLine("all");
        setup.StandardInput.Flush();
        var join = "";
        while (!join.StartsWith("ha-agent setup --join", StringComparison.Ordinal))
            join = setup.StandardOutput.ReadLine()?.Trim() ?? throw new InvalidOperationException("setup has ended");
        S1.Host.Write("/etc/nginx/only-on-s1.conf", "");
        Assert.Contains("/etc/nginx/only-on-s1.conf", S2.Shell(join), StringComparison.Ordinal);
        WaitUntilPlaced(S1, "nginx-clone: s1 s2 | vip: s1");
        AssertNoWarning(S2);

        // The unit stays active, so only the health check can notice this.
        S1.Shell("sed -i 's/listen 80/listen 81/' /etc/nginx/nginx.conf; systemctl reload nginx");
        WaitUntilServedBy(S2);
    }

    private void AssertHeartbeatCommandsSwitchOverWithoutDroppingConnections()
    {
        using var client = Command.Start(
            ["nsenter", $"--net=/run/netns/{Lab.Client.Namespace}", "timeout", "120", "bash", "-c", OpenConnections]);
        Assert.Equal("open", client.StandardOutput.ReadLine());
        // The switchover is rejected until both nodes have reported the reloaded files.
        Eventually(() => S1.Try("hb_standby").ExitCode == 0, S1.StatusText);
        WaitUntilServedBy(S2);
        client.StandardInput.WriteLine();
        client.StandardInput.Flush();
        Assert.Equal("20", client.StandardOutput.ReadLine());

        Eventually(() => S2.Run("cl_status", "rscstatus") == "all\n", S2.StatusText);
        Eventually(() => S1.Try("hb_takeover").ExitCode == 0, S1.StatusText);
        WaitUntilPlaced(S1, "haproxy-clone: s1 s2 | vip: s1");
        Eventually(() => Lab.Vip.Ownership.HoldersAt(LabClock.Now) is ["s1"], S1.StatusText);
        Eventually(() => S2.Run("cl_status", "rscstatus") == "local\n", S2.StatusText);
    }

    private void AssertSlowPlannedRestartKeepsTheVirtualIp()
    {
        const string dropIn = "/run/systemd/system/ha-agent.service.d";
        S1.Shell($"mkdir {dropIn}; printf '[Service]\\nRestartSec=2200ms\\n' >{dropIn}/slow.conf");
        S1.Run("systemctl", "daemon-reload");
        var from = LabClock.Now;
        S1.Run("ha-agent", "restart");
        Assert.Equal("", Lab.Vip.Ownership.Since(from));
        S1.Shell($"rm -r {dropIn}; systemctl daemon-reload");
        WaitUntilPlaced(S1, "haproxy-clone: s1 s2 | vip: s1");
    }

    // As after a downgrade.
    private void AssertUnreadableConfigurationPreventsARestart()
    {
        const string file = "/var/lib/ha-appliance/cluster.json";
        var before = S1.Run("systemctl", "show", "--property=MainPID", "ha-agent");
        S1.Run("sed", "--in-place=.old", """0,/{/s//{"laterSetting": 1,/""", file);
        Assert.Equal(6, S1.Try("ha-agent", "restart").ExitCode);
        S1.Run("mv", $"{file}.old", file);
        Assert.Equal(before, S1.Run("systemctl", "show", "--property=MainPID", "ha-agent"));
    }

    private void AssertFrozenAgentLosesTheVirtualIpBeforeTheFailover()
    {
        var from = LabClock.Now;
        S1.Run("systemctl", "kill", "--kill-who=main", "--signal=STOP", "ha-agent");
        Eventually(() => Lab.Vip.Ownership.HoldersAt(LabClock.Now) is ["s2"], S2.StatusText);
        output.WriteLine($"frozen agent: {Lab.Vip.Ownership.Since(from)}");
        Assert.Empty(Lab.Vip.Ownership.WithSeveralOwners(from, LabClock.Now));

        S1.Run("systemctl", "kill", "--kill-who=main", "--signal=KILL", "ha-agent");
        Eventually(() => S1.Try("ha-agent", "move", "vip", "--to", "s1", "--wait").ExitCode == 0, S1.StatusText);
        WaitUntilServedBy(S1);
    }

    private void AssertBlockedBackendOnTheActiveNodeFailsOver()
    {
        S1.Host.Run("nft", "add table inet web; add chain inet web out { type filter hook output priority 0; }; "
            + "add rule inet web out ip daddr 192.168.1.2 tcp dport 80 reject with tcp reset");
        WaitUntilServedBy(S2);

        S1.Host.Run("nft", "delete table inet web");
        Eventually(() => S1.Snapshot()?.Checks is [{ Type: "service", Nodes: [{ State: CheckState.Healthy }, _] }],
            S1.StatusText);
        Eventually(() => S1.Try("ha-agent", "move", "vip", "--to", "s1", "--wait").ExitCode == 0, S1.StatusText);
        WaitUntilServedBy(S1);
    }

    private void AssertReplacementNodeReceivesAllItNeeds()
    {
        var token = S1.Run("cat", "/etc/ha-appliance/api-token").Trim();
        Eventually(() => Call(S1, token, "session").ExitCode == 0, () => Call(S1, token, "session").ToString());
        var user = (string)JsonNode.Parse(Call(S1, token, "users", "--json", """{"name":"ann"}""").Output)!["token"]!;
        Assert.Equal(0, Call(S1, token, "webhooks", "--json", """{"url":"http://192.168.1.2/pager"}""").ExitCode);
        S2.Host.Die();
        S1.Shell($"""
            set -e
            install -d -m 750 -g haproxy /etc/ssl/site
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 99 -subj /CN=www \
                -keyout {Certificate}.key -out {Certificate}
            printf 'frontend tls\n bind *:443 ssl crt {Certificate}\n default_backend web\n' >>{Config}
            systemctl reload haproxy
            """);
        var replacement = new Server(Lab.Nodes[2]);
        replacement.Boot();
        replacement.Run("hostname", "s2");
        replacement.Install();
        var stock = replacement.Run("cat", Config);
        Eventually(() => S1.Snapshot()?.Nodes[1].State == NodeState.Dead, S1.StatusText);

        var from = LabClock.Now;
        output.WriteLine(S1.Run("ha-agent", "node", "replace", "s2", replacement.Host.Address));
        using (var invitation = S1.Start("ha-agent", "setup", "--invite")) replacement.Join(invitation);
        output.WriteLine($"node replace: {Lab.Vip.Ownership.Since(from)}");

        var files = $"sha256sum {Config} {Certificate}*; stat -c '%n %a %U %G' /etc/ssl/site {Certificate}*";
        Assert.Equal(S1.Shell(files), replacement.Shell(files));
        Assert.Equal(stock, replacement.Shell($"cat /var/lib/ha-appliance/before-setup-*{Config}"));
        foreach (var (server, other) in new[] { (S1, replacement), (replacement, S1) })
        {
            // Of the running dashboard, not of its settings.
            Assert.Contains($"--api https://{server.Host.Address}:8443,https://{other.Host.Address}:8443 ",
                server.Run("pgrep", "--list-full", "--uid", "ha-web"), StringComparison.Ordinal);
        }

        Eventually(() => Call(replacement, user, "session").ExitCode == 0
            && Call(replacement, token, "webhooks").Output.Contains("/pager", StringComparison.Ordinal),
            () => Call(replacement, token, "webhooks").ToString());
        WaitUntilPlaced(replacement, "haproxy-clone: s1 s2 | vip: s1");
        S1.Host.Die();
        Eventually(() => ServedBy() == "s2", replacement.StatusText);
        Lab.Client.Run("curl", "--insecure", "--fail", "--max-time", "30", $"https://{Laboratory.VirtualAddress}/");
    }

    private static CommandResult Call(Server server, string token, string route, params string[] options) =>
        server.Try(["curl", "--insecure", "--silent", "--fail-with-body", "--max-time", "30", "--oauth2-bearer", token,
            .. options, $"https://127.0.0.1:8443/api/v1/{route}"]);

    private static void WaitUntilPlaced(Server server, string placement) =>
        Eventually(() => server.Placement() == placement, server.StatusText);

    private static void AssertNoWarning(Server server)
    {
        Assert.Empty(JsonNode.Parse(server.Run("ha-agent", "check-config", "--json"))!["findings"]!.AsArray());
        Assert.Contains(" 2 groups,", server.Run("ha-agent", "check-config"), StringComparison.Ordinal);
        Eventually(() => server.Snapshot() is { Warnings: [] }, server.StatusText);
    }
}
