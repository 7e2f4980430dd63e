using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Lab.Clusters;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Troubles;

/// <summary>A fault of a cluster with several services.</summary>
/// <param name="Happen">Injects the fault, and ends it.</param>
internal sealed record SiteFault(string Name, string What, Action<SiteFaults> Happen)
{
    /// <summary>Whether no client may notice it, and nothing above info may be raised.</summary>
    internal bool IsHarmless { get; init; }
}

/// <summary>The faults of <see cref="SiteRing"/>. An instance injects one, with choices from its seed.</summary>
internal sealed class SiteFaults(SiteCluster at, SplitMix64 random)
{
    internal static readonly SiteFault Overlap = new(
        "overlap", "faults, edits and host changes that do not wait for a recovery", static on => on.Overlapping());

    internal static readonly IReadOnlyList<SiteFault> All =
    [
        Overlap,
        new("site-down", "all servers of one service fail", static on => on.SiteDown()),
        new("sites-down", "the servers of two services fail, one after the other", static on => on.SitesDown()),
        new("site-blocked", "the switch drops the port of one service", static on => on.SiteBlocked()),
        new("site-and-failover", "the active node loses power while a service is down", static on => on.Failover()),
        new("active-paused", "the active node pauses for up to 5 s", static on => on.Pause()),
        new("services-added", "services are added and removed", static on => on.AddAndRemove()) { IsHarmless = true },
        new("services-changed", "services are changed on both nodes", static on => on.Change()) { IsHarmless = true },
        new("reboot-all", "all nodes shut down cleanly at once, and boot", static on => on.Reboot(isClean: true)),
        new("power-all", "all nodes lose power, and boot", static on => on.Reboot(isClean: false)),
        new("reboot-in-turn", "each node reboots cleanly in turn", static on => on.RebootInTurn())
            { IsHarmless = true },
        Overload("password-flood", "clients guess a password with a costly hash", static on => on.Passwords()),
        Overload("relay-burst", "clients abandon handshakes beside passthrough", static on => on.Relays()),
        Overload("auth-flood", "clients flood a site with forward authentication", static on => on.Authentication()),
        Witnessed("witness-down", "the witness stops, and returns without its state", static on => on.Outage()),
        Witnessed("witness-partition", "with a witness, the heartbeats are dropped", static on => on.Partition()),
        Witnessed("witness-isolated", "with a witness, the active node is cut off", static on => on.Isolation()),
        Witnessed("witness-amnesia", "the same, just after the witness lost its state", static on => on.Amnesia()),
        Witnessed("witness-frozen", "with a witness, the active agent receives SIGSTOP", static on => on.Freeze()),
        Witnessed("witness-failover", "with a witness, the active node loses power", static on => on.PowerLoss()),
    ];

    /// <summary>The services that the fault may take down for long.</summary>
    internal HashSet<string> Struck { get; } = [];

    internal bool HasStoppedAllNodes { get; private set; }

    private static SiteFault Witnessed(string name, string what, Action<WitnessFaults> fault) =>
        new(name, what, on => on.WithWitness(fault));

    private static SiteFault Overload(string name, string what, Action<Overloads> fault) =>
        new(name, what, on => on.Overload(fault));

    private void Overload(Action<Overloads> fault) => fault(new(at, random.Next(12, 20)));

    private void WithWitness(Action<WitnessFaults> fault) => WitnessFaults.Inject(at, random, fault);

    private void Overlapping()
    {
        new OverlappingFaults(at, random.Split(), site =>
        {
            lock (Struck) return Down(site).Dispose;
        }).Run();
        // As after a blocked port.
        at.Active.Cli("cleanup", "--wait");
    }

    private void SiteDown()
    {
        using (Down(Pick(SiteCluster.Sites))) Last(20, 35);
    }

    private void SitesDown()
    {
        var first = Pick(SiteCluster.Sites);
        using var earlier = Down(first);
        Last(0, 25);
        using (Down(Pick([.. SiteCluster.Sites.Where(site => site != first)]))) Last(20, 25);
    }

    private void SiteBlocked()
    {
        var port = Pick(SiteCluster.Sites).Port;
        Struck.AddRange(SiteCluster.Sites.Where(site => site.Port == port).Select(static site => site.Id));
        using (new Undo(at.Lab.Switch.Disturb($"tcp dport {port} drop"))) Last(15, 25);
        // The service check may have moved the group, and cannot see that the old node is reachable again.
        at.Active.Node.Run("ha-agent", "cleanup", "--wait");
    }

    private void Failover()
    {
        using var down = Down(Pick([.. SiteCluster.Sites.Where(static site => site.Check != ServerCheckType.None)]));
        Last(15, 20);
        using (new Undo(new Patient(at.Cluster, at.Active).Off())) Last(5, 15);
        Last(10, 15);
    }

    private void Pause()
    {
        using (new Undo(at.Active.Node.Pause())) Last(0, 5);
        Last(5, 6);
    }

    private void AddAndRemove()
    {
        for (var round = 0; round < 6; round++)
        {
            var port = round % 3 == 0 ? 80 : random.Next(9000, 9100);
            Change(node => node.Put(new Site("extra", port, [7], ServerCheckType.Http).Definition));
            Last(2, 5);
            Pick(at.Cluster.Nodes).Node.Run("ha-agent", "service", "remove", "extra", "--wait");
        }

        Last(5, 6);
    }

    private void Change()
    {
        for (var round = 0; round < 6; round++)
        {
            var service = Pick(SiteCluster.Sites).Definition;
            Change(node => node.Put(service with { Timeouts = new() { Client = $"{random.Next(2000, 5000)}s" } }));
            Last(0, 3);
        }
    }

    private void Reboot(bool isClean)
    {
        Struck.AddRange(SiteCluster.Sites.Select(static site => site.Id));
        HasStoppedAllNodes = true;
        Parallel.ForEach(at.Cluster.Nodes, node => PowerOff(node, isClean));
        Last(10, 30);
        foreach (var node in at.Cluster.Nodes) new Patient(at.Cluster, node).Boot();
    }

    private void RebootInTurn()
    {
        foreach (var node in at.Cluster.Nodes)
        {
            PowerOff(node, isClean: true);
            Last(3, 10);
            new Patient(at.Cluster, node).Boot();
            LabClock.WaitUntil(() => at.Reports.Health.AllReport(static health => health.Level == VerdictLevel.Well),
                LoadBalancerClient.Timeout, () => $"{node.Node.Name} has not become ready again");
        }
    }

    private static void PowerOff(HaNode node, bool isClean)
    {
        if (isClean)
        {
            node.StopAgent();
            if (!node.Agent!.WaitForEnd(LoadBalancerClient.Timeout))
                throw new TimeoutException($"the agent of {node.Node.Name} did not stop");
        }

        node.Node.Die();
    }

    private Undo Down(Site site)
    {
        Struck.Add(site.Id);
        var (table, hosts) = ($"site_{site.Id}", site.Servers.Select(WebServers.Host));
        // A service without a health check notices a silent server only after its connect timeouts.
        var action = site.Check == ServerCheckType.None || random.Chance(1, 2) ? "reject with tcp reset" : "drop";
        at.Lab.Gateway.Run("nft", $"table ip {table} {{ chain input {{ type filter hook input priority 0; "
            + $"ip daddr {{ {string.Join(", ", hosts)} }} ip protocol tcp {action}; }}; }}");
        return new(() => at.Lab.Gateway.Run("nft", "delete", "table", "ip", table));
    }

    private void Change(Action<LoadBalancerClient> change) => change(new(Pick(at.Cluster.Nodes).Node));

    private T Pick<T>(IReadOnlyList<T> items) => items[random.Next(0, items.Count)];

    private void Last(int minSeconds, int maxSeconds) =>
        LabClock.Pause(TimeSpan.FromMilliseconds(random.Next(1000 * minSeconds, 1000 * maxSeconds)));

    private sealed class Undo(Action undo) : IDisposable
    {
        public void Dispose() => undo();
    }
}
