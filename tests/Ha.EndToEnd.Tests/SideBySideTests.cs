using System.Net;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// A real Heartbeat 3.0.6 and this product with groups of their own, and all that happens to machines in the days
/// between two changes. Each step ends when every group is where it belongs, and both sides are at rest.
/// </summary>
public sealed class SideBySideTests : IDisposable
{
    private const string Haresources = """
        s1 192.168.1.100/24/eth0:0 haproxy
        s2 192.168.1.110/24/eth0:1 worker
        s2 192.168.1.111/24/eth0:2

        """;

    private const string Worker = """
        #!/bin/sh
        runs() { [ -s /run/worker.pid ] && kill -0 "$(cat /run/worker.pid)" 2>/dev/null; }
        case "$1" in
        start) runs || { sleep 100000 </dev/null >/dev/null 2>&1 & echo $! >/run/worker.pid; } ;;
        stop) runs && kill "$(cat /run/worker.pid)"; rm -f /run/worker.pid ;;
        status) if runs; then echo running; else echo stopped; exit 3; fi ;;
        esac

        """;

    // Each address with the node that haresources name.
    private static readonly (IPAddress Address, string Home)[] s_addresses =
    [
        (IPAddress.Parse("192.168.1.100"), "s1"), (IPAddress.Parse("192.168.1.110"), "s2"),
        (IPAddress.Parse("192.168.1.111"), "s2"),
    ];

    private readonly ITestOutputHelper output;
    private readonly Dictionary<string, string> owners = new() { ["s1"] = "s1", ["s2"] = "s2" };
    private MixedPair? pair;
    private LabNode? ours;
    private bool returns;

    public SideBySideTests(ITestOutputHelper output) => this.output = output;

    private MixedPair Pair => pair!;

    private LabNode Ours => ours!;

    private LabNode Other => Pair.Lab.Other(Ours);

    // Every row may have every day: which has which keeps the run short.
    [Theory]
    [InlineData("s1", "on", null, "auth 3\n3 md5 Hello!\n", Day.Work)]
    [InlineData("s2", "off", "bcast eth0", "auth 1\n1 sha1 HeartbeatAndUs\n", Day.Deaths)]
    [InlineData("s2", null, "bcast eth0", "auth 3\n3 md5 Hello!\n", Day.Kills)]
    public void EachKindStopsDiesAndReturns_EveryGroupHasOneOwner(
        string ours, string? autoFailback, string? medium, string keys, Day day)
    {
        pair = new MixedPair(autoFailback, keys, medium, Haresources);
        this.ours = Pair.Lab.Nodes.Single(node => node.Name == ours);
        returns = autoFailback != "off";
        foreach (var node in Pair.Lab.Nodes) ClusterFiles.InstallScript(node, "worker", Worker);

        Step("both start", () => Start(Ours, Other));
        if (day == Day.Work) Work();
        else if (day == Day.Deaths) Deaths();
        else Kills();
    }

    /// <summary>What happens on a day.</summary>
    public enum Day
    {
        /// <summary>Services fail, operators move groups (not with legacy) and stop nodes.</summary>
        Work,

        /// <summary>Machines die, and the network is cut.</summary>
        Deaths,

        /// <summary>The programs are killed.</summary>
        Kills,
    }

    private void Work()
    {
        Step("a service dies here", KillService);
        Step("Heartbeat's address is gone, which it does not see", () => TakeAddresses(Other));
        Step("hb_standby local", () => Pair.Report(() => Pair.Heartbeat(Other).Standby("local"),
            () => HasOwn(Other, Ours), "Heartbeat's groups do not come"), without: Other);
        Step("ha-agent online", () => Pair.Command(Ours, "online", Other.Name), returns: true);
        foreach (var node in (LabNode[])[Ours, Other])
        {
            Step($"{node.Name} is stopped", () => Pair.Stop(node), without: node);
            Step($"{node.Name} starts", () => Start(node), returns);
        }
    }

    private void Deaths()
    {
        foreach (var node in (LabNode[])[Ours, Other])
        {
            Step($"{node.Name} dies", () => node.Die(), without: node);
            Step($"{node.Name} boots", () => { node.Boot(); Start(node); }, returns);
        }

        // Heartbeat starts itself again after a cut: this product has everything meanwhile.
        Step("the network is cut, and heals", CutAndHeal, returns, without: Other, mayOverlap: true);
    }

    private void Kills()
    {
        Step("the agent is killed and starts at once", () => { Kill(Ours); Start(Ours); });
        Step("Heartbeat is killed and starts at once", () => { Kill(Other); Start(Other); });
        Step("the agent is killed", () => Kill(Ours), without: Ours, mayOverlap: true);
        Step("it starts again", () => Start(Ours), returns);
        // Its addresses stay on its machine, which goes on serving.
        Step("Heartbeat is killed", () => { Kill(Other); WaitUntilDead(Other); });
        Step("it starts again", () => Start(Other), returns);
        Step("Heartbeat is killed, then its machine dies", () => { Kill(Other); WaitUntilDead(Other); Other.Die(); },
            without: Other);
    }

    public void Dispose() => pair?.Dispose();

    private void Step(
        string what, Action action, bool returns = false, LabNode? without = null, bool mayOverlap = false)
    {
        var from = LabClock.Now;
        action();
        foreach (var home in owners.Keys.ToList())
        {
            if (owners[home] == without?.Name) owners[home] = Pair.Lab.Other(without).Name;
            if (returns) owners[home] = home;
        }

        Pair.WaitUntil(() => IsEachWhereItBelongs() && Pair.IsAtRest && IsShown(), () => $"{what}: {Describe(from)}");
        output.WriteLine($"{what}: {Describe(from)}");
        Assert.True(mayOverlap || s_addresses.All(one => Ownership(one.Address)
            .WithSeveralOwners(from, LabClock.Now).Count == 0), $"{what}: {Describe(from)}");
    }

    private bool IsEachWhereItBelongs() => Pair.Probe.LastNode == owners["s1"]
        && LabClock.Milliseconds(Pair.Probe.LastAnswer, LabClock.Now) < 300
        && s_addresses.All(one => Ownership(one.Address).HoldersAt(LabClock.Now) is [var holder]
            && holder == owners[one.Home]);

    // A Heartbeat that was killed can say nothing, so nothing is known of what its machine runs.
    private bool IsShown() => !Ours.IsRunning || Ours.Processes(HaNode.AgentProcess).Count == 0
        || Pair.Ours(Ours).Snapshot is not { } now || now.Nodes.Any(node => node.State == NodeState.Dead)
        || now.Groups.All(group => group.ActiveOn is [var on] && on == owners[group.PreferredNode!]);

    private bool HasOwn(LabNode home, LabNode holder) => s_addresses.Where(one => one.Home == home.Name)
        .All(one => Ownership(one.Address).HoldersAt(LabClock.Now) is [var only] && only == holder.Name);

    private string Describe(long from) => string.Join("; ", s_addresses.Select(one =>
        $"{one.Address} belongs to {owners[one.Home]}: {Ownership(one.Address).Since(from)}"));

    private Ha.Lab.Watching.Ownership Ownership(IPAddress address) => Pair.Lab.Vip.OwnershipOf(address);

    private void Start(params LabNode[] nodes)
    {
        foreach (var node in nodes)
        {
            if (node == Ours) Pair.StartOurs(node);
            else Pair.StartHeartbeat(node);
        }
    }

    private void Kill(LabNode node)
    {
        if (node == Ours) node.Kill(HaNode.AgentProcess);
        else Pair.Heartbeat(node).Kill();
    }

    private void KillService()
    {
        var file = Ours == Pair.S1 ? "/run/haproxy-ha.pid" : "/run/worker.pid";
        var pid = Ours.Read(file);
        Ours.Run("kill", "-9", pid.Trim());
        Pair.WaitUntil(() => Ours.Read(file) is { Length: > 0 } now && now != pid, "the service stays dead");
    }

    private void TakeAddresses(LabNode home)
    {
        foreach (var (address, _) in s_addresses.Where(one => one.Home == home.Name))
            home.Run("ip", "address", "del", $"{address}/24", "dev", "eth0");
        Pair.WaitUntil(() => s_addresses.All(one => one.Home != home.Name
            || Ownership(one.Address).HoldersAt(LabClock.Now).Count == 0), "the addresses stay");
    }

    private void WaitUntilDead(LabNode node) =>
        Pair.WaitUntil(() => Pair.Ours(Ours).View(node.Name)?.State == NodeState.Dead, $"{node.Name} is not missed");

    private void CutAndHeal()
    {
        Pair.Lab.Switch.Cut(Other);
        WaitUntilDead(Other);
        Pair.WaitUntil(() => Pair.Heartbeat(Other).StatusOf(Ours.Name) == "dead", "Heartbeat misses nobody");
        var incarnation = Pair.Ours(Ours).View(Other.Name)?.Generation;
        Pair.Lab.Switch.Heal();
        Pair.WaitUntil(() => Pair.Ours(Ours).View(Other.Name) is { State: NodeState.Online } now
            && now.Generation != incarnation, "Heartbeat does not start itself again");
    }
}
