using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// Whether the times of <c>ha-agent setup --fast</c> hold beside four busy loops, an API that is asked 200 times a
/// second, and agents that are made to collect garbage: is a node called dead that lives?
/// </summary>
internal static class HoldBenchmark
{
    private const string TokenFile = "/etc/ha.d/api-token";
    private const string Token = "ha_0123456789abcdef0123456789abcdef01234567";
    private const string Title = "fast profile under load";
    private const int Loops = 4;

    /// <summary>The API takes 50 requests a second of each.</summary>
    private const int Callers = 4;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(3);

    /// <summary>The reference cluster, and keepalived with its shortest times in the same minutes.</summary>
    internal static void RunBesideKeepalived(TimeSpan time, Results results)
    {
        using var keepalived = new Contestant(new KeepalivedSoftware(), TimerProfile.Fastest);
        keepalived.ColdStart();
        using var cluster = new ReferenceCluster(TimerProfile.Fastest, haproxy: ReferenceHaproxy.Failback);
        var (from, to) = Measure(Title, cluster, time, results);
        results.Add($"{Title}: false failovers", keepalived.Software.Name, keepalived.Lab.Vip.Ownership.Changes
            .Count(change => change is { Node: "s2", Holds: true } && change.At > from && change.At < to));
    }

    /// <summary><c>bench hold</c>: with many resources, each watched once a second.</summary>
    internal static void RunWithMonitors(TimeSpan time, int resources, Results results)
    {
        using var cluster = new ReferenceCluster(TimerProfile.Fastest, haproxy: ReferenceHaproxy.Failback);
        foreach (var node in cluster.Nodes) MonitorBenchmark.Install(node.Node, resources);
        Measure($"{Title}, {resources} monitors per second", cluster, time, results);
    }

    private static (long From, long To) Measure(string title, ReferenceCluster cluster, TimeSpan time, Results results)
    {
        cluster.StartAgents();
        LabClock.WaitUntil(() => cluster.S1.Snapshot is { Transition: null } now
            && now.Groups.All(group => group.State == GroupState.Active),
            WaitTimeout, () => "not all resources started:\n" + cluster.Transcript);
        cluster.S1.Node.Write(TokenFile, Token + "\n", ClusterFiles.SecretMode);
        cluster.S1.StartApi(TokenFile);
        using (var api = new RestClient(cluster.Lab.S1, Token))
        {
            LabClock.WaitUntil(() => api.TryGet("/api/v1/nodes") is { Status: System.Net.HttpStatusCode.OK },
                WaitTimeout, () => "the API is not responding:\n" + cluster.Transcript);
        }

        var from = LabClock.Now;
        var standstills = Task.Run(() => CountStandstills(time));
        var responses = UnderLoad(time, cluster);
        var to = LabClock.Now;

        void Add(string what, double value) => results.Add($"{title}: {what}", HaApplianceSoftware.Product, value);
        var measured = cluster.Nodes.Select(static node =>
            JsonSerializer.Deserialize(node.Cli("jitter", "--json").Output, HaJson.Default.JitterReport)!).ToList();
        // From the start of the agents on, and also when the standby was called dead and nothing had to move.
        var deaths = cluster.Nodes.SelectMany(static node =>
            node.Events.Where(one => one.Kind == EventKind.NodeDead && one.Node == node.Node.Name)).ToList();
        Add("false failovers", deaths.Count);
        Add("CPU stalls of 15 ms or more", standstills.Result);
        Add("longest gap between heartbeats, ms",
            measured.SelectMany(static one => one.Gaps).Max(static gaps => gaps.Histogram.LongestMs));
        Add("garbage collections of both agents", measured.Sum(static one => one.GarbageCollections));
        Add("API responses per second", responses / LabClock.Milliseconds(from, to) * 1000);
        foreach (var node in cluster.Nodes) Console.Error.WriteLine(node.Cli("jitter").Output);
        foreach (var death in deaths)
        {
            var second = LabClock.Milliseconds(from, death.MonotonicMicroseconds * 1000) / 1000;
            Console.Error.WriteLine($"{second:0.000} s into the load, {death.Node}: {death.Sentence}");
        }

        return (from, to);
    }

    // What even the highest priority has to wait for: a virtual machine's host, or the kernel itself.
    private static int CountStandstills(TimeSpan time)
    {
        const string Line = "# Histogram Overflows:";
        var output = Command.Try(["cyclictest", "--smp", "--priority=99", "--interval=2000", "--histogram=15000",
            "--default-system", "--quiet", $"--duration={time.TotalSeconds:0}"], limit: time + WaitTimeout);
        var counts = output.Output.Split('\n').FirstOrDefault(one => one.StartsWith(Line, StringComparison.Ordinal))
            ?? throw new InvalidOperationException($"cyclictest produced no result: {output.Error}");
        return counts[Line.Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries).Sum(int.Parse);
    }

    private static int UnderLoad(TimeSpan time, ReferenceCluster cluster)
    {
        var busy = Enumerable.Range(0, Loops).Select(_ => Command.Start(["sha256sum", "/dev/zero"])).ToList();
        using var end = new CancellationTokenSource();
        // Each snapshot is made anew by the heartbeat loop, and is garbage at once.
        var littering = new Thread(() =>
        {
            while (!end.Token.WaitHandle.WaitOne(TimeSpan.FromMilliseconds(50)))
                foreach (var node in cluster.Nodes) _ = node.Snapshot;
        });
        littering.Start();
        try
        {
            return AskFor(time, cluster);
        }
        finally
        {
            end.Cancel();
            littering.Join();
            foreach (var loop in busy)
            {
                loop.Kill();
                loop.Dispose();
            }
        }
    }

    /// <summary>Asks the API of s1 for its nodes.</summary>
    /// <returns>How often it answered.</returns>
    private static int AskFor(TimeSpan time, ReferenceCluster cluster)
    {
        using var first = new RestClient(cluster.Lab.S1, Token);
        var end = LabClock.Now + (long)(time.TotalMilliseconds * 1e6);
        var responses = 0;
        var callers = Enumerable.Range(0, Callers).Select(number =>
        {
            var made = first.Post("/api/v1/users", $$"""{ "name": "caller{{number}}" }""");
            var token = made.As(HaJson.Default.Person).Token!;
            return new Thread(() =>
            {
                using var api = new RestClient(cluster.Lab.S1, token);
                for (var next = LabClock.Now; LabClock.Now < end; next += 20_000_000)
                {
                    LabClock.Pause(TimeSpan.FromMilliseconds(Math.Max(0, LabClock.Milliseconds(LabClock.Now, next))));
                    if (api.TryGet("/api/v1/nodes") is { Status: System.Net.HttpStatusCode.OK })
                        Interlocked.Increment(ref responses);
                }
            });
        }).ToList();
        foreach (var caller in callers) caller.Start();
        foreach (var caller in callers) caller.Join();
        return responses;
    }
}
