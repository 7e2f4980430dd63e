using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Lab.Clusters;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Troubles;

/// <summary>Faults, changes of a host and edits that wait neither for each other nor for a recovery.</summary>
/// <param name="takeDown">Makes the servers of a service fail, and returns what ends that.</param>
internal sealed class OverlappingFaults(SiteCluster at, SplitMix64 random, Func<Site, Action> takeDown)
{
    private const int Steps = 8;

    private static readonly string[] OfSwitch = ["cut", "deaf", "mute"];

    private static readonly string[] OfMachine =
    [
        "machine-off", "machine-paused", "agent-killed", "haproxy-killed", "port-down",
        "network-restart", "own-address", "firewall-reload", "active-refuses",
    ];

    private readonly List<Site> untouched = [.. SiteCluster.Sites];

    /// <summary>Returns when all steps have ended.</summary>
    internal void Run()
    {
        var (running, seconds) = (new List<Task>(), 0.0);
        var machines = at.Cluster.Nodes.ToDictionary(static node => node, static _ => new Lock());
        for (var step = 0; step < Steps; step++)
        {
            var (node, lasts) = (Pick(at.Cluster.Nodes), random.Next(300, 15_000) / 1000.0);
            var (name, needsMachine, begin) = Draw(new(at.Cluster, node), step);
            Console.WriteLine($"       at {seconds:0.0} s: {name}, {node.Node.Name}, {lasts:0.0} s");
            // Nothing can be done on a machine that is off or paused.
            var gate = needsMachine ? machines[node] : new Lock();
            running.Add(Task.Factory.StartNew(() => Happen(gate, begin, lasts), CancellationToken.None,
                TaskCreationOptions.LongRunning, TaskScheduler.Default));
            var pause = random.Next(0, 8_000) / 1000.0;
            LabClock.Pause(TimeSpan.FromSeconds(pause));
            seconds += pause;
        }

        Task.WaitAll(running);
    }

    private static void Happen(Lock gate, Func<Action?> begin, double seconds)
    {
        lock (gate)
        {
            if (begin() is not { } end) return;
            LabClock.Pause(TimeSpan.FromSeconds(seconds));
            end();
        }
    }

    private static (string, bool, Func<Action?>) Fault(string name, bool needsMachine, Patient patient)
    {
        var kind = TroubleKinds.All.Single(one => one.Name == name);
        return (name, needsMachine, () => kind.Begin(patient) is var end && kind.IsBlow ? null : end);
    }

    private static Action? Put(HaNode node, ServiceDefinition service)
    {
        try
        {
            new LoadBalancerClient(node.Node).Put(service);
        }
        catch (InvalidOperationException rejected)
        {
            // A cluster in trouble may reject or undo a change.
            Console.WriteLine($"       {service.Id} is unchanged: {rejected.Message}");
        }

        return null;
    }

    private static Action? TakeOver(HaNode node)
    {
        node.Cli("takeover");
        return null;
    }

    // Each service is touched once, because edits on both sides of a partition would conflict.
    private (string Name, bool NeedsMachine, Func<Action?> Begin) Draw(Patient patient, int step)
    {
        var site = Pick(untouched);
        switch (random.Next(0, 12))
        {
            case 0 when untouched.Count > 1 && site.Check != ServerCheckType.None:
                untouched.Remove(site);
                return ($"{site.Id} down", false, () => takeDown(site));
            case 1 or 2 when untouched.Count > 1:
                untouched.Remove(site);
                var edited = site.Definition with { Timeouts = new() { Client = $"{random.Next(2000, 5000)}s" } };
                return ($"{site.Id} edited", true, () => Put(patient.Sick, edited));
            case 3:
                var added = new Site($"extra{step}", 9100 + step, [7], ServerCheckType.Http).Definition;
                return ($"{added.Id} added", true, () => Put(patient.Sick, added));
            case 4:
                return ("takeover", true, () => TakeOver(patient.Sick));
            case 5 or 6:
                return Fault(Pick(OfSwitch), needsMachine: false, patient);
            default:
                return Fault(Pick(OfMachine), needsMachine: true, patient);
        }
    }

    private T Pick<T>(IReadOnlyList<T> items) => items[random.Next(0, items.Count)];
}
