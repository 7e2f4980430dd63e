using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using Xunit.Abstractions;

namespace Ha.Packages.Tests;

/// <summary>Types the commands of docs/keepalived.md on a pair that runs Debian's keepalived.</summary>
public sealed class KeepalivedMigrationTests(ITestOutputHelper output) : PackageScenario
{
    private const string Conf = "/etc/keepalived/keepalived.conf";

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
        Eventually(() => Configuration(S1)["vrrp"]!["enabled"]!.GetValue<bool>() is false, S1.StatusText);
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

    private static string[] Commands(string heading) =>
        File.ReadAllText(Path.Combine(Programs.RepositoryRoot, "docs", "keepalived.md")).Split("\n## ")
            .Single(part => part.StartsWith(heading, StringComparison.Ordinal)).Split("```\n")[1].Trim().Split('\n');

    private static string Api(Server server, string path) => server.Shell(
        // Setup starts the API, but does not wait until it listens.
        "curl -ks --retry 90 --retry-delay 1 --retry-connrefused "
        + "-H \"Authorization: Bearer $(cat /etc/ha-appliance/api-token)\" "
        + $"https://127.0.0.1:8443/api/v1/{path}");

    private static bool HasMail(Server server) =>
        server.Try("grep", "-r", "X-RcptTo: ops@example.org", "/run/mail").ExitCode == 0;

    private static JsonNode Configuration(Server server) => JsonNode.Parse(server.Run("ha-agent", "config", "show"))!;

    private static bool ReportsOwner(Server server, Server owner) =>
        server.Snapshot() is { View: not null, Warnings: [], Groups: [{ ActiveOn: [var node] }] }
        && node == owner.Host.Name;

    private static void Prepare(Server server, Server peer, string service, int priority, string setting)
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
                {{Laboratory.VirtualAddress}}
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
