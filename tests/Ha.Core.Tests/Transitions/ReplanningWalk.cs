using System.Diagnostics;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Core.Scheduling;
using Ha.Core.Tests.ClusterConfiguration;

namespace Ha.Core.Tests.Transitions;

/// <summary>
/// Carries out transitions on two nodes. Operations end in a seeded random order, and the planner runs again in
/// between, as it does on the coordinator. The walk records the cost of the most expensive plan.
/// </summary>
internal sealed class ReplanningWalk
{
    private readonly ActiveConfiguration configuration;
    private readonly Dictionary<string, ResourceReport[]> reports = new(StringComparer.Ordinal);
    private readonly Random random;
    private readonly int stepsPerPlan;
    private ClusterIntents intents = ClusterIntents.None;
    private string? lost;

    /// <param name="document">The cluster configuration.</param>
    /// <param name="seed">Decides the order of results.</param>
    /// <param name="stepsPerPlan">Operations that end between two plans.</param>
    public ReplanningWalk(string document, int seed, int stepsPerPlan)
    {
        configuration = DocumentCompiler.Compile(Documents.Good(document), ["s1", "s2"]);
        (random, this.stepsPerPlan) = (new Random(seed), stepsPerPlan);
        foreach (var node in (string[])["s1", "s2"])
        {
            reports[node] = [.. configuration.Groups.SelectMany(static group => group.Resources)
                .Select(static resource => new ResourceReport { Id = resource.Id, State = ResourceState.Unknown })];
        }
    }

    public long MaxBytes { get; private set; }

    public int MaxEdges { get; private set; }

    public List<TimeSpan> Durations { get; } = [];

    public int StartedOn(string node) => reports[node].Count(static report => report.State == ResourceState.Started);

    public void Standby(params string[] nodes) => intents = intents with { Standby = [.. nodes] };

    /// <summary>Every resource runs on both nodes, as after a split-brain.</summary>
    public void StartEverywhere()
    {
        foreach (var own in reports.Values)
        {
            for (var i = 0; i < own.Length; i++) own[i] = Ended(own[i], OperationKind.Start, 0);
        }
    }

    /// <summary>Walks until the plan is empty.</summary>
    /// <param name="loseNode">A node that is lost from the first start until the end of the walk.</param>
    public void Settle(string? loseNode = null)
    {
        for (var transitions = 0; Plan() is { IsEmpty: false } graph; transitions++)
        {
            Assert.InRange(transitions, 0, 3);
            var engine = new TransitionEngine(1, "", "", graph, new MonotonicTime(0), configuration.BatchLimit);
            var running = new List<TransitionAction>();
            var steps = random.Next(stepsPerPlan);
            while (true)
            {
                foreach (var action in engine.TakeReady())
                {
                    if (action.Kind == OperationKind.Start) lost = loseNode;
                    running.Add(action);
                    Change(action, report => Begun(report, action.Kind));
                }

                if (running.Count == 0) break;
                if (++steps % stepsPerPlan == 0) Plan();
                var ended = running[random.Next(running.Count)];
                running.Remove(ended);
                Change(ended, report => Ended(report, ended.Kind, ended.IntervalMs));
                engine.Complete(ended.Number, succeeded: true);
            }

            Assert.True(engine.Finished);
        }

        lost = null;
    }

    private TransitionGraph Plan()
    {
        var state = new ClusterState
        {
            Nodes = [.. reports.Select(node => new NodeSituation
            {
                Name = node.Key, Presence = node.Key == lost ? NodePresence.Lost : NodePresence.Member,
                Resources = [.. node.Value],
            })],
            HaveQuorum = true, Intents = intents, At = Documents.Now,
        };
        var (bytes, began) = (GC.GetAllocatedBytesForCurrentThread(), Stopwatch.GetTimestamp());
        var decided = TransitionPlanner.Plan(configuration, state);
        _ = GroupPlacements.Read(configuration, state, decided.Plan);
        Durations.Add(Stopwatch.GetElapsedTime(began));
        MaxBytes = Math.Max(MaxBytes, GC.GetAllocatedBytesForCurrentThread() - bytes);
        MaxEdges = Math.Max(MaxEdges, decided.Graph.Actions.Sum(static one => one.After.Length + one.With.Length));
        return decided.Graph;
    }

    private void Change(TransitionAction action, Func<ResourceReport, ResourceReport> change)
    {
        ref var report = ref reports[action.Node][configuration.PositionOf(action.Resource)];
        report = change(report);
    }

    private static ResourceReport Begun(ResourceReport report, OperationKind kind) =>
        kind == OperationKind.Start ? report with { Busy = kind, State = ResourceState.Starting }
        : kind == OperationKind.Stop ? report with { Busy = kind, State = ResourceState.Stopping }
        : kind == OperationKind.Probe ? report with { Busy = kind } : report;

    private ResourceReport Ended(ResourceReport report, OperationKind kind, long intervalMs)
    {
        if (kind is OperationKind.Announce or OperationKind.Cancel) return report;
        var outcome = kind == OperationKind.Probe ? OperationOutcome.NotRunning : OperationOutcome.Succeeded;
        var operation = new OperationReport(kind, intervalMs, outcome, 0, configuration.Find(report.Id)!.Digest, false);
        return kind == OperationKind.Monitor ? report with { History = report.History.Add(operation) } : report with
        {
            Busy = null, History = [operation],
            State = kind == OperationKind.Start ? ResourceState.Started : ResourceState.Stopped,
        };
    }
}
