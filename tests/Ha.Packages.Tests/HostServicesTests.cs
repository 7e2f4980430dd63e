using Ha.Lab;
using Ha.Lab.Hosts;

namespace Ha.Packages.Tests;

/// <summary>
/// A unit of systemd, a mount and an init script in the hands of the cluster, on servers that run systemd.
/// </summary>
public sealed class HostServicesTests : PackageScenario
{
    private const string Configuration = """
        {
          "options": { "noQuorumPolicy": "ignore" },
          "resources": [
            { "id": "address", "type": "builtin:vip", "parameters": { "address": "192.168.1.100", "prefix": "24" } },
            { "id": "data", "type": "ocf:heartbeat:Filesystem",
              "parameters": { "device": "tmpfs", "directory": "/srv/data", "fstype": "tmpfs" } },
            { "id": "haproxy", "type": "systemd:haproxy" },
            { "id": "old", "type": "lsb:old" }
          ],
          "groups": [ { "id": "site", "members": [ "address", "data", "haproxy", "old" ] } ],
          "locations": [ { "id": "site-prefers-s1", "resource": "site", "node": "s1", "score": 100 } ]
        }
        """;

    // Tells what it was given, and runs in the background as old services do. What Debian's scripts all read first
    // sends them to systemd, unless it is told otherwise.
    private const string InitScript = """
        #!/bin/sh
        . /lib/lsb/init-functions
        case $1 in
        start)
            [ -e /run/old.pid ] && exit 0
            echo "umask $(umask), group $(id -g), files $(ulimit -Sn), nice $(nice)" >/run/old.given
            sleep infinity >/dev/null 2>&1 & echo $! >/run/old.pid ;;
        stop) [ ! -e /run/old.pid ] || kill "$(cat /run/old.pid)"; rm -f /run/old.pid ;;
        status) [ -e /run/old.pid ] || exit 3 ;;
        esac
        """;

    [Fact]
    public void TheyRunOnInMaintenance_AndStopWithTheAgent()
    {
        BootBoth();
        Parallel.Invoke(() => S1.Install(), () => S2.Install());
        foreach (var server in (Server[])[S1, S2])
        {
            server.Run("mkdir", "-p", "/srv/data");
            server.Host.Write("/etc/init.d/old", InitScript, (UnixFileMode)0b111_101_101);
        }

        SetUpBothByAnswers();
        S1.Host.Write("/run/site.json", Configuration);
        S1.Run("ha-agent", "config", "set", "/run/site.json", "--expect", "1.0", "--wait");
        WaitUntilServedBy(S1);
        LabClock.WaitUntil(() => Runs(S1), Soon, () => S1.Run("ha-agent", "status"));
        Assert.Equal("umask 0022, group 0, files 1024, nice 0\n", S1.Run("cat", "/run/old.given"));
        Assert.Equal("inactive\n", S1.Try("systemctl", "is-active", "old").Output);

        // Longer than the lease of the address: what is left alone has to stay by itself.
        S1.Run("ha-agent", "maintenance", "on", "--wait");
        S1.Run("systemctl", "stop", "ha-agent");
        LabClock.Pause(TimeSpan.FromSeconds(5));
        Assert.True(Runs(S1), "what was in maintenance has ended with the agent");
        Assert.Equal("s1", ServedBy());
        S1.Run("test", "-d", "/run/ha-appliance"); // where a HAProxy of the agent's own has its sockets
        S1.Run("systemctl", "start", "ha-agent");
        LabClock.WaitUntil(() => S1.Try("ha-agent", "maintenance", "off", "--wait").ExitCode == 0, Soon,
            () => S1.Run("ha-agent", "status"));
        Assert.True(Runs(S1), "what ran was not taken over as it is");

        S1.Run("systemctl", "stop", "ha-agent");
        WaitUntilServedBy(S2);
        Assert.False(Runs(S1));
        Assert.DoesNotContain(Laboratory.VirtualAddress, S1.Run("ip", "-brief", "address"), StringComparison.Ordinal);
    }

    // Asked on the host: a mount that only the agent can see is worth nothing.
    private static bool Runs(Server server) => server.Try("bash", "-c",
        "mountpoint -q /srv/data && systemctl -q is-active haproxy && [ -e /run/old.pid ]").ExitCode == 0;
}
