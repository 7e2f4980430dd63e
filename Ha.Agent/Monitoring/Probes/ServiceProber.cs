using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Publishes this node's result for each port of the virtual IPs, and keeps those of all members. Its thread waits for
/// nothing but sockets, so that neither a disk nor a frozen HAProxy delays a probe.
/// </summary>
internal sealed class ServiceProber : IDisposable
{
    private const int MaxInbox = 256;

    private readonly DateTimeOffset startedAt = DateTimeOffset.UtcNow;
    private readonly long startedTimestamp = Stopwatch.GetTimestamp();
    private readonly ConcurrentQueue<(SideMessageReceived Message, DateTimeOffset At)> inbox = new();
    private readonly Publication publication;
    private readonly Shortages shortages;
    private readonly ProbeExchange exchange;
    private readonly DefectGuard guard;
    private readonly Thread thread;
    private volatile Plan plan = new([]);
    private volatile Results results = new([], []);
    private volatile bool isClosed;
    private (ClusterSnapshot? Cluster, Plan? Plan) assigned;

    /// <param name="post">Passes a message to the engine.</param>
    /// <param name="shortages">Is notified when a probe cannot run.</param>
    /// <param name="scanned">Finds the results of the <see cref="Prober"/>.</param>
    public ServiceProber(Publication publication, Func<ClusterInput, bool> post, Shortages shortages,
        Action<string> warn, Func<PortKey, ScannedPort?> scanned)
    {
        guard = new DefectGuard("Running the service probes failed, so their results may be outdated", warn);
        (this.publication, this.shortages) = (publication, shortages);
        exchange = new ProbeExchange(Now, post);
        thread = BackgroundThread.Start("service probes", () => Work(scanned));
    }

    /// <summary>The time at the start plus the time since, so that a step of the wall clock fails no attempt.</summary>
    public DateTimeOffset Now() => startedAt + Stopwatch.GetElapsedTime(startedTimestamp);

    public void Probe(ImmutableArray<ProbeTarget> targets) => plan = new Plan(targets);

    public void Register(FeatureRoutes routes)
    {
        void Enqueue(SideMessageReceived message)
        {
            if (inbox.Count < MaxInbox) inbox.Enqueue((message, Now()));
        }

        routes.OnMessage(PeerTopics.ServiceProbes, Enqueue);
    }

    /// <summary>Adds the results to a snapshot, on the loop thread.</summary>
    public ClusterSnapshot Complete(ClusterSnapshot snapshot) =>
        results is var known && known.Probes.IsEmpty && known.Looks.IsEmpty ? snapshot
            : snapshot with { ServiceProbes = known.Probes, ClientLooks = known.Looks };

    public void Dispose()
    {
        isClosed = true;
        thread.Join(PortProbe.Interval);
    }

    private void Work(Func<PortKey, ScannedPort?> scanned)
    {
        using var runner = new ProbeRunner(Now, scanned);
        Action round = () => Round(runner);
        while (!isClosed)
        {
            if (!guard.Run(round)) Thread.Sleep(PortProbe.RetryInterval);
        }
    }

    private void Round(ProbeRunner runner)
    {
        try
        {
            Step(runner);
        }
        catch (Exception e) when (Shortage.Of(e) is { } lack)
        {
            shortages.Refused(lack, ServiceMessages.ServiceProbesDelayed());
            Thread.Sleep(PortProbe.RetryInterval);
        }
    }

    private void Step(ProbeRunner runner)
    {
        if (publication.Current?.Snapshot is not { View: not null } cluster)
        {
            Thread.Sleep(PortProbe.RetryInterval);
            return;
        }

        var (current, hasChanges) = (plan, !inbox.IsEmpty);
        while (inbox.TryDequeue(out var received)) exchange.Receive(received.Message, received.At);
        if (hasChanges || !ReferenceEquals(cluster, assigned.Cluster) || !ReferenceEquals(current, assigned.Plan))
        {
            assigned = (cluster, current);
            runner.Assign(cluster, current.Targets, exchange.OfPeers(cluster));
            Publish(cluster, runner);
        }

        runner.Step();
        if (!runner.Results.SequenceEqual(exchange.Own)) Publish(cluster, runner);
    }

    private void Publish(ClusterSnapshot cluster, ProbeRunner runner)
    {
        exchange.Publish(cluster, runner.Results);
        var next = new Results(exchange.All(cluster, DateTimeOffset.UtcNow - Now()), exchange.Results(cluster));
        if (next.Probes.SequenceEqual(results.Probes) && next.Looks.SequenceEqual(results.Looks)) return;
        results = next;
        publication.Renew();
    }

    private sealed record Plan(ImmutableArray<ProbeTarget> Targets);

    private sealed record Results(ImmutableArray<ServiceProbe> Probes, ImmutableArray<ClientLook> Looks);
}
