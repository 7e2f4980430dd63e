using System.Globalization;
using Ha.Lab;
using Ha.Lab.Hosts;

namespace Ha.Machines.Tests;

/// <summary>
/// The NFS server of docs/reference/resource-reference.md on the shared disk, with a third machine as its client.
/// </summary>
public sealed class NfsTests(ITestOutputHelper output) : MachineScenario(output)
{
    private const string Export = "/srv/nfs/export";

    // The state in which the installation of Debian's packages leaves a node.
    private const string Installation = """
        systemctl enable --quiet --no-reload rpcbind.socket nfs-client.target nfs-server
        systemctl start nfs-server
        """;

    // An emulated machine notifies NFS 3 clients after about 70 s, when lockd's default grace period of 50 s is over.
    private const string LongGracePeriod = """
        echo 'options lockd nlm_grace_period=150' >/etc/modprobe.d/lockd.conf
        modprobe lockd
        echo 150 >/proc/sys/fs/nfs/nlm_grace_period
        """;

    // The manual's commands. A reload takes an emulated systemd ten seconds, and the agent's installation makes one.
    private const string Preparation = $"""
        systemctl disable --no-reload --now nfs-server
        systemctl stop nfsdcld rpc-statd
        systemctl mask --no-reload rpc-statd-notify
        dpkg-statoverride --update --add root root 644 /etc/init.d/nfs-kernel-server
        mkdir -p /var/lib/nfs/statd /etc/nfs.conf.d
        printf '[statd]\nstate-directory-path=/var/lib/nfs/statd\n' >/etc/nfs.conf.d/cluster.conf
        echo '{VirtualAddress} nfs' >>/etc/hosts
        """;

    // The timeouts, intervals and the lease are those of an emulated machine.
    private static readonly string Document = $$"""
        {
          "operationDefaults": { "timeout": "10min" },
          "resourceDefaults": { "stickiness": 1000 },
          "resources": [
            {
              "id": "nfs-data", "type": "ocf:heartbeat:Filesystem",
              "parameters": { "device": "/dev/vdb", "directory": "/srv/nfs", "fstype": "ext4" },
              "operations": [ { "name": "monitor", "interval": "60s" } ]
            },
            {
              "id": "nfs-server", "type": "ocf:heartbeat:nfsserver",
              "parameters": {
                "nfs_shared_infodir": "/srv/nfs/info", "nfs_server_scope": "{{VirtualAddress}}", "nfs_no_notify": "true"
              },
              "operations": [ { "name": "monitor", "interval": "60s" } ]
            },
            {
              "id": "nfs-export", "type": "ocf:heartbeat:exportfs",
              "parameters": {
                "directory": "{{Export}}", "clientspec": "192.168.1.0/24",
                "options": "rw,sync,no_subtree_check", "fsid": "1"
              },
              "operations": [ { "name": "monitor", "interval": "60s" } ]
            },
            {
              "id": "nfs-address", "type": "builtin:vip",
              "parameters": { "address": "{{VirtualAddress}}", "prefix": "24", "lease": "15" }
            },
            {
              "id": "nfs-notify", "type": "ocf:heartbeat:nfsnotify",
              "parameters": { "source_host": "{{VirtualAddress}}" },
              "operations": [ { "name": "monitor", "interval": "60s" } ]
            }
          ],
          "groups": [
            { "id": "nfs", "members": ["nfs-data", "nfs-server", "nfs-export", "nfs-address", "nfs-notify"] }
          ],
          "locations": [ { "id": "home", "resource": "nfs", "node": "s1", "score": 100 } ],
          "fencing": {{BoardFencing.Section(BoardController.Password).ToJsonString()}}
        }
        """;

    [Fact]
    public void ServerLosesPower_ThenIsSwitchedBack_ClientsKeepTheirLocksAndHandles_AndNoAcknowledgedWriteIsLost()
    {
        // No watchdog: with three busy machines on two processors, an agent can stall for its whole timeout.
        StartAndServe(Document, Prepare, settings: "");
        Rack.StartClient();
        var client = Rack.Client;
        NfsWriter[] writers =
            [new(client, $"{VirtualAddress}:{Export}", "4.2"), new(client, $"{VirtualAddress}:{Export}", "3")];
        client.Run("systemctl", "start", "rpc-statd");
        foreach (var writer in writers) writer.Start();
        WaitUntilServedBy(S1, writers, LabClock.Now);

        var failed = LabClock.Now;
        S1.PowerOff();
        WaitUntilOwnedBy(S2);
        WaitUntilServedBy(S2, writers, failed);

        WaitUntil(() => Status(S2).Contains("Node s1  ONLINE", StringComparison.Ordinal), "s1 does not return");
        S2.Run("ha-agent", "standby", "s2", "--no-wait");
        WaitUntilOwnedBy(S1);
        WaitUntilServedBy(S1, writers, Claims.LastOf(S2)!.Value);
        Assert.True(S2.OffAt is null, "s2 was fenced, so the group did not stop cleanly there");
        Assert.NotEqual(0, S2.Try("mountpoint", "-q", "/srv/nfs").ExitCode);
        Assert.Equal([S1.HardwareAddress, S2.HardwareAddress, S1.HardwareAddress], Claims.Owners);

        foreach (var writer in writers)
        {
            writer.Stop();
            Assert.Equal(
                Enumerable.Range(1, writer.Acknowledged()).Select(
                    static line => line.ToString(CultureInfo.InvariantCulture)),
                writer.ReadBack());
            WaitUntil(() => !IsLocked(S1, writer), $"the lock of {writer.Name} outlives its process");
        }
    }

    private static void Prepare(Machine machine)
    {
        machine.Shell(LongGracePeriod);
        machine.Shell(Installation);
        machine.Shell(Preparation);
        if (machine.Name == "s1")
            machine.Shell("mount /dev/vdb /mnt; install -d -m 777 /mnt/export; umount /mnt");
    }

    // A second process on the client would be refused by the client's own kernel, even if the server had lost the lock.
    private static bool IsLocked(Machine server, NfsWriter writer) => server.Run("python3", "-c", """
        import fcntl, os, struct, sys
        query = struct.pack("hhqqi4x", fcntl.F_WRLCK, 0, 0, 0, 0)
        reply = fcntl.fcntl(os.open(sys.argv[1], os.O_RDONLY), fcntl.F_GETLK, query)
        print(struct.unpack_from("h", reply)[0] == fcntl.F_WRLCK, end="")
        """, $"{Export}/{writer.Name}") == "True";

    private void WaitUntilServedBy(Machine server, NfsWriter[] writers, long from)
    {
        foreach (var writer in writers)
        {
            var before = writer.Acknowledged();
            WaitUntil(() => writer.Acknowledged() >= before + 5, $"{writer.Name} does not write to {server.Name}");
            WaitUntil(() => IsLocked(server, writer), $"{writer.Name} has no lock on {server.Name}");
            Print($"{writer.Name} writes to {server.Name} and holds its lock after {Seconds(from)}");
        }
    }
}
