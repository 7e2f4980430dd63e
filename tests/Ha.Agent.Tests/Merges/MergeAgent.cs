using System.Net;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.State;
using Ha.Agent.Tests.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Merges;

/// <summary>One run of an agent: the product's components, connected as in <c>LoadBalancerFeature</c>.</summary>
internal sealed class MergeAgent : IDisposable
{
    public static readonly GeneratedLayout Layout = new("/etc/lb/ha-appliance");

    private readonly MergeCluster cluster;
    private readonly MergeHost host;
    private readonly SimulatedEngine engine;
    private readonly RolloutNode rollouts;
    private readonly ConfigurationMerger merger;
    private readonly PendingMigration migration;
    private readonly Queue<Func<Task>> edits = [];
    private Task editing = Task.CompletedTask;
    private MonotonicTime nextStep = MonotonicTime.Never, busyUntil;
    private (ClusterSnapshot? Of, ConfigurationRecord? With, ClusterConditions Are) conditions;
    private int ids;

    public MergeAgent(MergeCluster cluster, MergeHost host)
    {
        (this.cluster, this.host) = (cluster, host);
        host.Generation++;
        engine = new(cluster, host, Later, () => Later(TimeSpan.Zero, () => StepRollouts()),
            effect => rollouts!.Trials.Receive(effect));
        Editor = new(() => engine.Configurations, SubmitAsync, () => engine.Snapshot, cluster.Time);
        var services = new ServiceHost
        {
            Node = host.Name, Blobs = cluster.Certificates.Blobs, Committed = _ => Content,
            Haproxy = static _ => new(new() { Config = FakeService.Main, Binary = "haproxy", Socket = "" }, Layout, []),
            Validate = static _ => [], CheckServers = static (_, _, _) => [], Listeners = static () => [],
            Unavailable = () => Obstacle is { } cause ? new() { Kind = ChangeRejectionKind.Unavailable, Detail = cause }
                : null,
            RolloutOf = (_, version) => RolloutOf(version), NodeAddresses = static () => Array.Empty<IPAddress>(),
            CheckNewAddress = static _ => null, States = static () => [],
            Http2Names = static _ => [], NewId = NewId,
            FindRollout = id => rollouts!.Recent.Find(id), Check = static (_, _) => [],
            Submit = change => Submit(change) is { } id ? RecentRollouts.Queued(id, change.Set)
                : new ChangeRejection { Kind = ChangeRejectionKind.Unavailable, Detail = "no change is possible" },
            Configurations = () => engine.Configurations, Cluster = SnapshotWithFindings,
        };
        var generator = new ServiceGenerator(services, static (_, known) => known);
        var planner = new ServicePlanner(services, generator, cluster.Facts);
        Services = new(services, generator, planner, Editor);
        var effects = new RolloutEffects(Send, Schedule, Post, Generate,
            new CertificateMerge(cluster.Certificates.Blobs, static _ => Layout).Resolve);
        rollouts = new(new(host.Name, NewId(), new(host.Machine), host.Machine.Service, effects), Assert.Fail);
        merger = new(Editor, cluster.Facts, () => rollouts.Overview.CanMerge);
        migration = new(services, generator, Editor, cluster.Facts, cluster.Note);

        // New ticket keys are random, and the generator reads them back. A known blob keeps a seed repeatable.
        Generation Generate(ConfigurationDocument document, FileSetContent content)
        {
            var generated = generator.Generate(document, content);
            return content.Files.Any(static file => file.Path == Layout.TicketKeysFile) ? generated : generated with
            {
                Files = [.. generated.Files.Select(file => file.Path != Layout.TicketKeysFile ? file
                    : file with { Content = cluster.Certificates.Files[host.Name[^1] - '0'] })],
            };
        }
    }

    public bool IsRunning => host.Machine.Agent == rollouts;

    public ConfigurationEditor Editor { get; }

    public ServiceRequests Services { get; }

    public SimulatedEngine Engine => engine;

    public SetOverview Set => rollouts.Overview[FakeService.Set];

    public FileSetContent Content => Set.Content ?? host.Machine.Service.ImplicitSets()[0];

    public bool IsIdle => editing.IsCompleted && edits.Count == 0 && Services.Edits.IsIdle;

    public bool IsSettled => IsIdle && engine.Snapshot is { HasConfigurationConflict: false, View: { } view } state
        && view.Members.Length == cluster.Hosts.Count && state.ConfigurationVersion == $"{Editor.Current.Version}"
        && state.Operations.All(static operation => operation.FinishedAt is not null)
        && ReferenceEquals(host.Written, Editor.History) && rollouts.Recent.Queue.IsEmpty
        && rollouts.Overview.Cluster.View == view.Id && !Set.HasFailedConfiguration
        && (Set.Head?.IsMerging is null || Set.Conflicts.Count > 0) && Set.PendingCertificates.Count == 0
        && Set.Statuses.GetValueOrDefault(host.Name) is { IsSettled: true, Order: null, Problem: null }
        && RolloutOf(Editor.Current.Version).State == RolloutState.Succeeded;

    private string? Obstacle => ClusterConditions.FindObstacle(engine.Snapshot, canEncrypt: true)
        ?? (rollouts.Overview.IsCatchingUp ? "catching up" : null);

    public void Start()
    {
        host.Machine.Agent = rollouts;
        rollouts.Load();
        engine.Start();
        Later(cluster.Delay(1000), Poll);
    }

    /// <summary>Runs an action after a delay, unless this agent has ended by then.</summary>
    public void Later(TimeSpan delay, Action action) => cluster.Time.At(cluster.Time.Now + delay, () =>
    {
        if (IsRunning) action();
    });

    /// <summary>Runs changes in turn.</summary>
    public void Edit(Func<Task> change)
    {
        edits.Enqueue(change);
        Later(TimeSpan.Zero, Next);

        void Next()
        {
            if (!editing.IsCompleted)
            {
                Later(TimeSpan.FromMilliseconds(100), Next);
                return;
            }

            editing.GetAwaiter().GetResult();
            editing = edits.Dequeue()();
        }
    }

    /// <summary>Takes a command as the control socket does.</summary>
    public CommandAnswer Command(OperatorCommand command)
    {
        var read = ReadCommand.Of(merger.Restrict(command), cluster.Facts, Editor.Current);
        return read.Rejection is null ? engine.Submit(read.Command, read.Proposed) : new(null, read.Rejection);
    }

    /// <summary>Queues a change of files, and returns the id of its rollout; null if it is rejected.</summary>
    public string? Submit(FileChange change)
    {
        if (Obstacle is not null || host.Machine.IsFull) return null;
        var blob = new RevisionStore(host.Machine).Add(change, RolloutJson.Default.FileChange);
        var submission = new Submission(NewId(), change.Set, blob);
        Assert.True(rollouts.Recent.TrySubmit(submission, cluster.Time.Now));
        StepRollouts();
        return submission.Id;
    }

    public RolloutState StateOf(string id) => RecentRollouts.ConfigurationOf(id) is { } version
        ? RolloutOf(version).State : (Services.Edits.Find(id) ?? rollouts.Recent.Find(id))!.State;

    public string NewId() => $"{host.Name}g{host.Generation}n{++ids}";

    public void Dispose() => Services.Dispose();

    public override string ToString() => $"{host.Name} at {Editor.Current.Version}, idle {IsIdle}, diverged "
        + $"{engine.Snapshot?.HasConfigurationConflict}, merging {Set.Head?.IsMerging}, "
        + $"{Set.Statuses.GetValueOrDefault(host.Name)?.Problem}, {RolloutOf(Editor.Current.Version).State} "
        + string.Join(", ", RolloutOf(Editor.Current.Version).Errors.Select(static error => error.Message));

    // Each agent reports a failed write to the nodes that it reaches.
    private ClusterSnapshot? SnapshotWithFindings() => engine.Snapshot is not { } snapshot ? null : snapshot with
    {
        ServiceFindings = [.. cluster.Hosts
            .Where(other => other.Machine.Side == host.Machine.Side && other.Agent is { Engine.IsUnsaved: true })
            .Select(static other => other.Name)
            .Select(static node => new ServiceFinding(node, node, ServiceFinding.ConfigurationUnsaved, "", ""))],
    };

    private Rollout RolloutOf(ConfigurationVersion version) => rollouts.Recent.Find(FakeService.Set, version);

    private void Post(ClusterInput input)
    {
        cluster.Note(host, input);
        if (input is ConfigurationTried) Later(cluster.Delay(20), () => engine.Step(input));
    }

    private Task<CommandAnswer> SubmitAsync(
        OperatorCommand command, ProposedConfiguration proposed, CancellationToken cancellation) => Task.FromResult(
        IsRunning ? engine.Submit(command, proposed) : new(null, new(RejectionCode.NotReady, "the agent has ended")));

    private void Poll()
    {
        merger.Poll();
        if (cluster.Migrates) _ = migration.Poll(PendingMigration.CompleteView(rollouts.Overview));
        Later(TimeSpan.FromSeconds(1), Poll);
    }

    private void Send(string peer, Packet packet)
    {
        if (!IsRunning) return;
        cluster.Send(host, cluster.Hosts.Find(other => other.Name == peer)!,
            agent => agent.StepRollouts((host.Name, packet)));
    }

    private void Schedule(Task task)
    {
        busyUntil = MonotonicTime.Max(busyUntil, cluster.Time.Now) + cluster.Delay(30);
        Later(busyUntil - cluster.Time.Now, () =>
        {
            task.RunSynchronously(TaskScheduler.Default);
            if (IsRunning) StepRollouts();
        });
    }

    private void StepRollouts(params (string, Packet)[] packets)
    {
        if (engine.Snapshot is not { } snapshot) return;
        var own = Editor.History.Current;
        if (!ReferenceEquals(conditions.Of, snapshot) || !ReferenceEquals(conditions.With, own))
            conditions = (snapshot, own, ClusterConditions.Of(snapshot, own, canEncrypt: true));
        var next = rollouts.Step(cluster.Time.Cluster, conditions.Are, packets);
        if (next == nextStep) return;
        nextStep = next;
        if (next == MonotonicTime.Never) return;
        Later(next - cluster.Time.Now, () =>
        {
            if (nextStep != next) return;
            nextStep = MonotonicTime.Never;
            StepRollouts();
        });
    }
}
