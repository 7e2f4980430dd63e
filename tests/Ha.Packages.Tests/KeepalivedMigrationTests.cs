using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>
/// Types the commands of docs/getting-started/migrating-from-keepalived.md on a pair that runs Debian's keepalived.
/// </summary>
public sealed class KeepalivedMigrationTests(ITestOutputHelper output) : PackageScenario
{
    private const string Conf = "/etc/keepalived/keepalived.conf";

    private static string Manual =>
        File.ReadAllText(Path.Combine(Programs.RepositoryRoot, "docs/getting-started/migrating-from-keepalived.md"));

    [Theory]
    [InlineData("haproxy", "s1", "")]
    [InlineData("nginx", "s1", "unicast_peer {\n PEER\n}")]
    [InlineData("nginx", "s2", "use_vmac")]
    public void Pair_MigratesWithoutAFailedRequest_FailsOver_AndGoesBack(
        string service, string masterName, string setting)
    {
        var (master, backup) = masterName == "s1" ? (S1, S2) : (S2, S1);
        Parallel.Invoke(
            () => Prepare(master, backup, service, 101, setting), () => Prepare(backup, master, service, 100, setting));
        foreach (var server in (Server[])[master, backup])
            server.Run("systemctl", "enable", "--now", "--quiet", "keepalived");
        using var probe = new Probe(Lab, TimeSpan.FromMilliseconds(10), TimeSpan.FromMinutes(10));
        probe.WaitUntilServedBy(master.Host, Soon);
        var (from, notified, network) = (LabClock.Now, Notified(), Network());

        Parallel.Invoke(() => Follow(S1, "1."), () => Follow(S2, "1."));
        AssertEditedFileIsRefused();
        Follow(S2, "2.");
        using var setup = S2.Start("bash", "-c", Commands("3.")[0]);
        Eventually(() => ReportsOwner(S2, master), S2.StatusText);
        output.WriteLine(S2.Try("ha-agent", "status").Output);
        output.WriteLine(S1.Join(setup));
        WaitUntilBridgeIsOff();
        Follow(S1, "5.");
        Report(probe, from, "migration");

        Assert.Empty(probe.Recording.Broken(from));
        Assert.Equal([masterName], probe.Recording.ServedBy(from));
        Assert.Empty(Lab.Vip.Ownership.WithSeveralOwners(from, LabClock.Now));
        Assert.Empty(Lab.Vip.Ownership.WithoutOwner(from, LabClock.Now));
        Assert.Equal(notified, Notified());
        Assert.Contains("mailto:ops@example.org", Api(S2, "webhooks"), StringComparison.Ordinal);
        Assert.Contains("127.0.0.1", Api(S1, "alert-settings"), StringComparison.Ordinal);
        master.Run("systemctl", "start", "keepalived");
        Assert.Empty(master.Processes("keepalived"));
        AssertFailsOver(master, backup, service);
        Eventually(() => HasMail(S1) || HasMail(S2), () => Api(S1, "webhooks"));

        from = LabClock.Now;
        foreach (var server in (Server[])[S1, S2])
        {
            output.WriteLine(server.Shell(Commands("Going back")[0] + " --dry-run"));
            Assert.NotEmpty(server.Processes("ha-agent"));
            Follow(server, "Going back");
            Eventually(() => Lab.Vip.IsOnlyOn(master.Host), S2.StatusText);
            Assert.Empty(server.Processes("ha-agent"));
            if (server == S1) Eventually(() => ReportsOwner(S2, master), S2.StatusText);
        }

        Report(probe, from, "going back");
        Assert.Equal(network, Network());
        AssertFailsOver(master, backup, service);
    }

    [Fact]
    public void Ipv6PairWithAVirtualMac_MigratesTwice_AndGetsItsHaproxyBackInBetween()
    {
        const string Address = "fd00:5::100";
        Parallel.Invoke(() => PrepareIpv6(S2, 101), () => PrepareIpv6(S1, 100));
        EnableIpv6(Lab.Client);
        // A lost packet is sent again after a second.
        using var probe = new Probe(Lab, TimeSpan.FromMilliseconds(10), timeoutMs: 900, address: Address);
        foreach (var server in (Server[])[S2, S1]) server.Run("systemctl", "enable", "--now", "--quiet", "keepalived");
        Parallel.Invoke(() => Follow(S1, "1."), () => Follow(S2, "1."));
        probe.WaitUntilServedBy(S2.Host, Soon);
        var (from, network) = (LabClock.Now, Network());

        Migrate();
        Report(probe, from, "migration");
        Assert.Empty(probe.Recording.Broken(from));
        Assert.Equal(["s2"], probe.Recording.ServedBy(from));
        AdoptHaproxy();
        foreach (var server in Both)
        {
            from = LabClock.Now;
            server.Run("ha-agent", "switchover", "--to", server.Host.Name);
            probe.WaitUntilServedBy(server.Host, Soon);
            Report(probe, from, "switchover");
        }

        from = LabClock.Now;
        foreach (var server in Both)
        {
            Follow(server, "Going back");
            server.Shell("systemctl is-enabled haproxy && systemctl is-active haproxy");
            probe.WaitUntilServedBy(S2.Host, Soon);
            if (server == S1) Eventually(() => ReportsOwner(S2, S2), S2.StatusText);
        }

        Report(probe, from, "going back");
        Assert.Equal(network, Network());
        Migrate();
        WaitUntilReadyForFailover(S1);
        S2.Host.Die();
        probe.WaitUntilServedBy(S1.Host, Soon);

        void PrepareIpv6(Server server, int priority)
        {
            Prepare(server, server, "haproxy", priority, "use_vmac", addresses: $"fe80::100/64\n{Address}/64");
            EnableIpv6(server.Host);
            server.Shell("sed -i 's/bind \\*:80/bind :::80 v4v6/' /etc/haproxy/haproxy.cfg; systemctl restart haproxy");
        }
    }

    [Fact]
    public void PairWithAVrrpNetwork_SurvivesAWrongNameAndABlockedPort_AndHasOneOwnerAfterAPulledCable()
    {
        OnSwitch("link add br1 up type bridge forward_delay 0 mcast_snooping 0");
        Parallel.Invoke(() => PrepareHost(S1, "eth0", 101), () => PrepareHost(S2, "ens18", 100));
        S2.Run("systemctl", "stop", "haproxy");
        foreach (var server in Both) server.Run("systemctl", "enable", "--now", "--quiet", "keepalived");
        Parallel.Invoke(() => Follow(S1, "1."), () => Follow(S2, "1."));
        WaitUntilServedBy(S1);
        var notified = Notified();
        Assert.EndsWith("FAULT\n", notified, StringComparison.Ordinal);

        Assert.Contains("--to-keepalived", TryToMigrate("lb1").Error, StringComparison.Ordinal);
        Assert.Equal(notified, Notified());
        Assert.Contains("--to-keepalived", S2.Try("bash", "-c", Commands("3.")[0]).Output, StringComparison.Ordinal);
        Follow(S2, "Going back");
        S2.Run("systemctl", "start", "haproxy");
        var unblock = Lab.Switch.Disturb("udp dport 694 drop");
        var blocked = TryToMigrate("s1");
        Assert.Equal((1, true), (blocked.ExitCode, blocked.Error.Contains("694", StringComparison.Ordinal)));
        Assert.Contains("694", S2.StatusText(), StringComparison.Ordinal);
        unblock();
        WaitUntilBridgeIsOff();

        foreach (var (cut, other) in new[] { (S1, S2), (S2, S1) })
        {
            WaitUntilServedBy(S1);
            WaitUntilReadyForFailover(S2);
            OnSwitch($"link set v-{cut.Host.Name} down");
            Eventually(() => cut.Run("tail", "-1", "/run/notified") == "FAULT\n", cut.StatusText);
            WaitUntilServedBy(other);
            LabClock.Pause(TimeSpan.FromSeconds(3));
            Eventually(() => Lab.Vip.IsOnlyOn(other.Host), other.StatusText);
            Assert.Equal(2, other.Snapshot()!.View!.Members.Length);
            OnSwitch($"link set v-{cut.Host.Name} up");
        }

        void PrepareHost(Server server, string link, int priority)
        {
            Prepare(server, server, "haproxy", priority, "", $"{Laboratory.VirtualAddress}/24 dev {link}");
            OnSwitch($"link add v-{server.Host.Name} master br1 up type veth peer eth1 netns {server.Host.Namespace}");
            server.Shell($"""
                ip link set eth0 down; ip link set eth0 name {link} up
                ip address add 10.9.0.{priority}/24 dev eth1; ip link set eth1 up
                sed -i 's/interface eth0/interface eth1/; /weight/d' {Conf}
                grep -v 192.168.1.20 /etc/hosts >/run/hosts; cat /run/hosts >/etc/hosts
                """);
        }
    }

    private static void EnableIpv6(LabHost host) => host.Run("sh", "-c",
        "sysctl -q net.ipv6.conf.eth0.accept_dad=0 net.ipv6.conf.all.disable_ipv6=0; "
        + $"ip address add fd00:5::{host.Address.Split('.')[3]}/64 dev eth0 nodad");

    private static string[] Commands(string heading) =>
        Manual.Split("\n## ").Single(part => part.StartsWith(heading, StringComparison.Ordinal))
            .Split("```\n")[1].Trim().Split('\n');

    private static string Api(Server server, string path) => server.Shell(
        // Setup starts the API, but does not wait until it listens.
        "curl -ks --retry 90 --retry-delay 1 --retry-connrefused "
        + "-H \"Authorization: Bearer $(cat /etc/ha-appliance/api-token)\" "
        + $"https://127.0.0.1:8443/api/v1/{path}");

    private static bool HasMail(Server server) =>
        server.Try("grep", "-r", "X-RcptTo: ops@example.org", "/run/mail").ExitCode == 0;

    private static JsonNode Configuration(Server server) => JsonNode.Parse(server.Run("ha-agent", "config", "show"))!;

    /// <param name="owner">Null for any.</param>
    private static bool ReportsOwner(Server server, Server? owner) =>
        server.Snapshot() is { View: not null, Warnings: [] } cluster
        && cluster.Groups.Single(static group => group.Id == "VI_1").ActiveOn is [var node]
        && (owner is null || node == owner.Host.Name);

    private static void Prepare(Server server, Server peer, string service, int priority, string setting,
        string addresses = Laboratory.VirtualAddress)
    {
        server.Boot();
        server.Shell("systemd-run /bin/python3 -m aiosmtpd -nl 127.0.0.1:25 -c aiosmtpd.handlers.Mailbox /run/mail");
        server.Host.Write("/etc/haproxy/haproxy.cfg", server.Host.Read("/etc/haproxy/haproxy.cfg") + Website);
        server.Host.Write(
            "/etc/nginx/nginx.conf", "pid /run/nginx.pid; events {} http { access_log off; server { listen 80; "
            + "add_header X-Served-By $hostname; location / { proxy_pass http://192.168.1.2; } } }");
        server.Shell(
            $"mkdir -p /var/log/nginx /var/lib/nginx; systemctl enable --quiet {service}; systemctl restart {service}");
        server.Host.Write(
            "/etc/keepalived/notify", "#!/bin/sh\necho $3 >>/run/notified\n", (UnixFileMode)0b111_101_101);
        server.Host.Write(Conf, $$"""
            global_defs {
              notification_email {
                ops@example.org
              }
              smtp_server 127.0.0.1
            }
            vrrp_script running {
              script "{{(service == "nginx" ? "/usr/bin/curl -sf http://127.0.0.1/" : "/usr/bin/killall -0 haproxy")}}"
              interval 2
              weight 2
            }
            vrrp_instance VI_1 {
              state {{(priority > 100 ? "MASTER" : "BACKUP")}}
              interface eth0
              virtual_router_id 51
              priority {{priority}}
              smtp_alert
              {{setting.Replace("PEER", peer.Host.Address, StringComparison.Ordinal)}}
              authentication {
                auth_type PASS
                auth_pass 1111
              }
              virtual_ipaddress {
                {{addresses}}
              }
              track_script {
                running
              }
              notify /etc/keepalived/notify
            }

            """);
    }

    private string Notified() => $"{S1.Run("cat", "/run/notified")}|{S2.Run("cat", "/run/notified")}";

    /// <summary>The interfaces of both hosts, and their ARP settings.</summary>
    private string Network() => string.Concat(new[] { S1, S2 }.Select(static server =>
        server.Shell("grep . /proc/sys/net/ipv4/conf/*/{arp_ignore,arp_announce,promote_secondaries}")));

    private void Follow(Server server, string heading)
    {
        foreach (var line in Commands(heading))
            output.WriteLine($"$ {line}\n{server.Shell($"cd /run/lab/packages; {line} 2>&1")}");
    }

    private void OnSwitch(string command) => Command.Run(["ip", "-n", Lab.Switch.Namespace, .. command.Split(' ')]);

    private void WaitUntilBridgeIsOff() =>
        Eventually(() => Configuration(S1)["vrrp"]!["enabled"]!.GetValue<bool>() is false, S1.StatusText);

    private void Migrate()
    {
        using var setup = S2.Start("bash", "-c", Commands("3.")[0]);
        Eventually(() => ReportsOwner(S2, S2), S2.StatusText);
        // The mixed pair runs for a while.
        LabClock.Pause(TimeSpan.FromSeconds(5));
        output.WriteLine(S1.Join(setup));
        WaitUntilBridgeIsOff();
    }

    /// <summary>Runs step 3 with a name for the peer, and returns the result of step 4.</summary>
    private CommandResult TryToMigrate(string peer)
    {
        using var setup = S2.Start("ha-agent", "setup", "--from-keepalived", "--peer", peer);
        while (setup.StandardOutput.ReadLine()?.Trim() is { } line)
        {
            output.WriteLine(line);
            if (!line.StartsWith("ha-agent setup --join ", StringComparison.Ordinal)) continue;
            Eventually(() => ReportsOwner(S2, null), S2.StatusText);
            var result = S1.Try(line.Split(' '));
            output.WriteLine(result.Output + result.Error);
            setup.Kill(entireProcessTree: true);
            return result;
        }

        throw new InvalidOperationException(setup.StandardError.ReadToEnd());
    }

    private void AdoptHaproxy()
    {
        var document = Configuration(S1);
        var added = JsonNode.Parse("{" + Manual.Split("```json\n")[1].Split("```")[0] + "}")!;
        foreach (var (name, entries) in added.AsObject())
            (document[name] ??= new JsonArray()).AsArray().Add(entries![0]!.DeepClone());
        foreach (var server in Both) server.Run("systemctl", "disable", "--quiet", "haproxy");
        S1.Host.Write("/etc/adopted.json", document.ToJsonString());
        S1.Run("ha-agent", "config", "set", "/etc/adopted.json", "--wait");
        WaitUntilReadyForFailover(S1);
    }

    private void AssertEditedFileIsRefused()
    {
        S2.Run("sed", "-i", "s/1111/2222/", Conf);
        Assert.Equal(1, S2.Try("bash", "-c", Commands("3.")[0] + " --force").ExitCode);
        Assert.Equal("active\ninactive\n", S2.Try("systemctl", "is-active", "keepalived", "ha-agent").Output);
        S2.Run("sed", "-i", "s/2222/1111/", Conf);
    }

    private void AssertFailsOver(Server master, Server backup, string service)
    {
        master.Run("systemctl", "stop", service);
        WaitUntilServedBy(backup);
        master.Run("systemctl", "start", service);
        WaitUntilServedBy(master);
        Eventually(() => Lab.Vip.IsOnlyOn(master.Host), master.StatusText);
    }

    private void Report(Probe probe, long from, string step)
    {
        var recording = probe.Recording;
        output.WriteLine(
            $"{step}: {LabClock.Milliseconds(from, LabClock.Now) / 1000:0} s; {recording.Failures(from)} of "
            + $"{recording.Records.Count(request => request.Start >= from)} requests failed; the longest time between "
            + $"two responses was {recording.LongestOutage(from)?.Milliseconds:0} ms");
    }
}
