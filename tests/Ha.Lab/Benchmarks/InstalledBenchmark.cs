using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// <c>bench installed</c>: the package with the defaults of <c>ha-agent setup</c>, and Debian's keepalived with its
/// textbook configuration. Both run on systemd hosts, and take turns in one run.
/// </summary>
internal static class InstalledBenchmark
{
    private const int Clients = 200;

    /// <summary>500 new connections a second.</summary>
    internal static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(2);

    /// <summary>The programs finish their start in this time, so that it does not count as idle cost.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(45);

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5), Stall = TimeSpan.FromSeconds(4);

    internal static void Run(int runs, TimeSpan idle, Results results)
    {
        var product = new InstalledHaAppliance();
        using var ours = new Contestant(product, TimerProfile.Setup, Pace);
        using var keepalived = new Contestant(new InstalledKeepalived(), TimerProfile.Setup, Pace);
        Contestant[] all = [ours, keepalived];
        foreach (var contestant in all) contestant.ColdStart();
        LabClock.Pause(WarmUp);
        var (first, second) = (ServerOf(ours, ours.Lab.S1), ServerOf(ours, ours.Lab.S2));
        var meters = MetersOf(first, "idle");
        meters.Insert(1, meters[0] with
        {
            Software = keepalived.Software.Name, Server = ServerOf(keepalived, keepalived.Lab.S1),
            Processes = [keepalived.Software.Process],
        });
        MeasureCost(meters, runs, idle, results);
        var (active, standby) = (new InstalledFootprint(first, results), new InstalledFootprint(second, results));
        using var receiver = standby.AddReceiver();
        for (var run = 0; run < runs; run++) active.MeasureApiStart();
        using var quick = new Contestant(new InstalledKeepalived(isQuick: true), TimerProfile.Setup, Pace);
        for (var run = 0; run < runs; run++)
        {
            Console.Error.WriteLine($"run {run + 1} of {runs}, load {File.ReadAllText("/proc/loadavg").Trim()}");
            standby.MakeDashboardIdle();
            MeasureInterruptions(ours, results, standby.MeasureFirstPage);
            MeasureInterruptions(keepalived, results);
            MeasureInterruptions(quick, results);
            foreach (var contestant in all) MeasureMoves(contestant, results);
        }

        LabClock.WaitUntil(() => receiver.Messages.Any(message => message.Sender == second.Host.Name), WarmUp,
            static () => "the node that took over has sent no alert");
        using (standby.OpenDashboard())
        {
            LabClock.Pause(WarmUp / 3);
            MeasureCost([meters[^1] with { What = "used, all programs with an open dashboard", Server = second }],
                runs, idle / 2, results);
        }

        standby.MakeDashboardIdle();
        MeasureCost(MetersOf(second, "used"), runs, idle / 2, results);
        for (var run = 0; run < runs; run++)
        {
            // The third pause within the deadtime would suspend early takeover.
            if (run % 2 == 0) product.SetDeadtime(ours.Lab, seconds: 10);
            Add(results, ours, "the same with deadtime 10", ours.MachinePause(Pause));
        }
    }

    /// <summary><c>bench loss</c>: the switch drops 5 % of all packets, those of the clients too.</summary>
    internal static void RunWithLoss(TimeSpan time, Results results)
    {
        const int Connections = 200;
        var product = new InstalledHaAppliance();
        using var ours = new Contestant(product, TimerProfile.Setup);
        LabClock.WaitUntil(() => product.IsSettled(ours.Lab), WarmUp * 2, () => "the cluster did not stabilize");
        // Debian's timeouts. With the lab's short ones, HAProxy itself would give up on retransmissions.
        foreach (var node in ours.Lab.Nodes.Select(product.On))
        {
            node.Run("sed", "-Ei", "s/(timeout connect) .*/\\1 5s/; s/(timeout (client|server)) .*/\\1 50s/",
                "/etc/haproxy/haproxy.cfg");
            node.Run("systemctl", "reload", "haproxy");
        }

        LabClock.Pause(WarmUp / 9);
        using var clients = new ConnectedClients(ours.Lab, Connections);
        using var probe = new Probe(ours.Lab, Pace * 10, time + WarmUp);
        var from = DateTimeOffset.UtcNow;
        var heal = ours.Lab.Switch.Disturb("numgen random mod 100 < 5 drop");
        LabClock.Pause(time);
        heal();
        results.Add($"connections cut, of {Connections}", product.Name, clients.Cut);
        results.Add("responses on each of them, at least", product.Name, clients.Answers);
        results.Add("new connections", product.Name, probe.Count);
        var events = ours.Lab.Nodes.SelectMany(node => product.On(node)
                .Run("ha-agent", "events", "--json", "--limit", "1000")
                .Split('\n', StringSplitOptions.RemoveEmptyEntries))
            .Select(static line => JsonSerializer.Deserialize(line, HaJson.Default.JournalEntry)!.Event)
            .Where(one => one.At >= from).DistinctBy(static one => one.Id).ToList();
        foreach (var kind in (EventKind[])[EventKind.EarlyTakeover, EventKind.NodeDead, EventKind.TransitionStarted])
            results.Add($"events {kind}", product.Name, events.Count(one => one.Kind == kind));
        foreach (var one in events.Where(static one => one.Kind != EventKind.PacketsLost))
            Console.Error.WriteLine($"{one.At:T} {one.Node}: {one.Sentence}");
        Console.Error.WriteLine(clients.Problem);
    }

    private static void MeasureInterruptions(Contestant contestant, Results results, Action? afterFailover = null)
    {
        Add(results, contestant, "power loss", contestant.PowerLoss(afterFailover));
        Add(results, contestant, "machine paused for 5 s", contestant.MachinePause(Pause));
        Add(results, contestant, "daemon stalled for 4 s", contestant.DaemonStall(Stall));
    }

    private static void Add(Results results, Contestant contestant, string what, Interruption seen)
    {
        var name = contestant.Software.Name;
        results.Add($"{what}: new clients wait, ms", name, seen.OutageMs);
        results.Add($"{what}: connections cut, of {Contestant.KeptAlive}", name, seen.Cut);
        results.Add($"{what}: a kept-alive client waits, ms", name, seen.KeptAliveWaitMs);
    }

    private static void MeasureMoves(Contestant contestant, Results results)
    {
        void Add(string what, double? value) => results.Add(what, contestant.Software.Name, value);
        Add("HAProxy killed, ms", contestant.HaproxyKilled());
        var switchover = contestant.HandOver(Clients);
        Add($"switchover: open connections cut, of {Clients}", switchover.Cut);
        Add("switchover: new connections that failed", switchover.Failed);
        Add("switchover: longest wait, ms", switchover.LongestMs);
    }

    private static List<Meter> MetersOf(Server server, string state) => [.. InstalledFootprint.Programs.Select(
        program => new Meter(HaApplianceSoftware.Product, $"{state}, {program.What}", server, program.Processes))];

    private static Server ServerOf(Contestant contestant, LabNode node) =>
        ((InstalledSoftware)contestant.Software).On(node);

    private static void MeasureCost(List<Meter> meters, int runs, TimeSpan time, Results results)
    {
        for (var run = 0; run < runs; run++)
        {
            var before = meters.ConvertAll(static meter => meter.Read());
            LabClock.Pause(time / runs);
            foreach (var (meter, earlier) in meters.Zip(before))
            {
                var cost = meter.Read();
                results.Add($"{meter.What}: resident memory, MB", meter.Software, cost.ResidentMegabytes);
                results.Add($"{meter.What}: proportional memory, MB", meter.Software, cost.ProportionalMegabytes);
                results.Add($"{meter.What}: CPU, % of one core", meter.Software, cost.PercentSince(earlier));
            }
        }
    }

    private sealed record Meter(string Software, string What, Server Server, string[] Processes)
    {
        public ProcessCost Read() => ProcessCost.Of([.. Processes.SelectMany(Server.Processes)]);
    }
}
