using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab;

namespace Ha.Machines.Tests;

/// <summary>
/// A test on two machines with this product on them, as its package installs it: the agent is a unit of systemd. Prints
/// what the nodes tell when it ends.
/// </summary>
public abstract class MachineScenario(ITestOutputHelper output) : IDisposable
{
    /// <summary>The cluster's address.</summary>
    protected const string VirtualAddress = "192.168.1.100";

    /// <summary>The line of ha.cf that arms the watchdog.</summary>
    protected const string Watchdog = "watchdog /dev/watchdog";

    /// <summary>When a test gives up waiting: an emulated machine is 10 to 20 times slower than a real one, on a host
    /// that may be busy.</summary>
    private static readonly TimeSpan Soon = TimeSpan.FromMinutes(15);

    /// <summary>Each look at a machine costs it time that it needs for what is waited for.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long a node may be silent before its peer declares it dead.</summary>
    protected static readonly TimeSpan Deadtime = TimeSpan.FromSeconds(20);

    private Rack? rack;
    private AddressClaims? claims;

    private protected Rack Rack => rack ?? throw new InvalidOperationException("the test has started no machines");

    private protected Machine S1 => Rack.S1;

    private protected Machine S2 => Rack.S2;

    /// <summary>Who has said when that it has the cluster's address.</summary>
    private protected AddressClaims Claims => claims!;

    /// <summary>Both machines run a cluster, and s1, the preferred node, has its address.</summary>
    /// <param name="document">The cluster configuration that they begin with; null: only the address.</param>
    /// <param name="prepare">Runs on each machine before its agent starts.</param>
    /// <param name="settings">Further lines of ha.cf.</param>
    private protected void StartAndServe(
        string? document = null, Action<Machine>? prepare = null, string settings = Watchdog)
    {
        var from = LabClock.Now;
        Boot();
        if (prepare is not null) Parallel.Invoke(() => prepare(S1), () => prepare(S2));
        Parallel.Invoke(() => Install(S1, S2, document, settings), () => Install(S2, S1, document, settings));
        WaitUntilOwnedBy(S1);
        WaitUntil(() => Status(S2).Contains("ACTIVE on s1", StringComparison.Ordinal), "the cluster does not settle");
        Print($"s1 serves after {Seconds(from)}");
    }

    private protected void Boot()
    {
        var from = LabClock.Now;
        rack = new Rack();
        claims = rack.Watch(VirtualAddress);
        Print($"both machines are up after {Seconds(from)}");
    }

    /// <summary>Adds a line to the test's output.</summary>
    protected void Print(string line) => output.WriteLine(line);

    /// <summary>Waits for a condition.</summary>
    protected void WaitUntil(Func<bool> condition, string otherwise)
    {
        var end = LabClock.Now + (long)Soon.TotalNanoseconds;
        while (!condition())
        {
            if (LabClock.Now > end) throw new TimeoutException($"not within {Soon}: {otherwise}");
            LabClock.Pause(PollInterval);
        }
    }

    /// <summary>Waits until a machine was the last to say that it has the cluster's address.</summary>
    private protected void WaitUntilOwnedBy(Machine machine) => WaitUntil(
        () => Claims.All is [.., var last] && last.Owner == machine.HardwareAddress,
        $"{machine.Name} does not get the address");

    /// <summary>How long something has taken, for people.</summary>
    protected static string Seconds(long from, long? to = null) =>
        FormattableString.Invariant($"{LabClock.Milliseconds(from, to ?? LabClock.Now) / 1000:0.0} s");

    /// <summary>What <c>ha-agent status --verbose</c> prints on a machine.</summary>
    private protected static string Status(Machine machine) => machine.Try("ha-agent", "status", "--verbose").Output;

    /// <summary>Whether one of the recent events in a machine's journal matches.</summary>
    private protected static bool Saw(Machine machine, Func<ClusterEvent, bool> matches) =>
        Events(machine, "--json").Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Any(line => matches(JsonSerializer.Deserialize(line, HaJson.Default.JournalEntry)!.Event));

    private static string Events(Machine machine, string format) =>
        machine.Try("ha-agent", "events", format, "--limit", "60").Output;

    private protected static void InstallAgent(Machine machine)
    {
        machine.Shell("""
            mount -t 9p -o trans=virtio,version=9p2000.L,msize=524288 program /mnt
            install -D -m 755 /mnt/ha-agent /usr/lib/ha-appliance/ha-agent
            umount /mnt
            ln -s ../lib/ha-appliance/ha-agent /usr/sbin/ha-agent
            """);
        machine.Write("/usr/lib/systemd/system/ha-agent.service",
            File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "unit", "ha-agent.service")));
    }

    private static void Install(Machine machine, Machine peer, string? document, string settings)
    {
        InstallAgent(machine);
        // A machine that is reset after 10 s is back after 30 at the earliest: it has to be missed by then.
        // No real-time priority: a garbage collection signals the other threads every 128 microseconds until they stop.
        // One emulated processor cannot handle the signals at that rate, so the agent would hang and be reset.
        machine.Write("/etc/ha.d/ha.cf", $"""
            keepalive 2
            deadtime {Deadtime.TotalSeconds}
            warntime 10
            initdead 300
            realtime off
            logfacility local0
            ucast eth0 {peer.Address}
            ucast eth1 {peer.HeartbeatAddress}
            {settings}
            auto_failback on
            node s1
            node s2

            """);
        machine.Write("/etc/ha.d/authkeys", "auth 1\n1 sha256 two-machines-in-a-rack\n", "600");
        machine.Write("/etc/ha.d/haresources", $"s1 {VirtualAddress}/24/eth0\n");
        if (document is not null) machine.Write("/var/lib/ha-appliance/cluster.json", document, "600");
        machine.Run("systemctl", "enable", "--quiet", "ha-agent");
        // As a package manager does: what a machine has not written yet is gone when its kernel stops.
        machine.Run("sync");
        machine.Run("systemctl", "start", "ha-agent");
    }

    public void Dispose()
    {
        GC.SuppressFinalize(this);
        if (rack is null) return;
        // A machine may be reset while it is asked. The next test needs the rack all the same.
        using (rack)
        using (claims)
        {
            foreach (var machine in (Machine[])[rack.S1, rack.S2]) WriteTranscript(machine);
            if (rack.Client.IsUp) Print($"the client:\n{Journal(rack.Client)}");
        }
    }

    private void WriteTranscript(Machine machine)
    {
        Print($"console of {machine.Name}:\n{machine.Console}");
        if (machine.HasPower) Print("emulator events: " + string.Join(' ', machine.Events.Select(static e => e.Name)));
        if (!machine.IsUp)
        {
            Print($"{machine.Name} is not up");
            return;
        }

        // The system journal explains an agent that does not run, and a service that does not start.
        Print($"{machine.Name}:\n{Events(machine, "--verbose")}\n{Status(machine)}\n{Journal(machine)}");
    }

    private static string Journal(Machine machine) => machine.Try("sh", "-c",
        "journalctl --boot --no-pager --lines 1000 | grep -v ' qemu-ga\\[' | uniq | tail -n 200").Output;
}
