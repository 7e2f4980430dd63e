using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.State;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine;
using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;

namespace Ha.Agent.Tests.Merges;

/// <summary>Drives the real engine of one run of an agent. The disk may be full.</summary>
/// <param name="later">Schedules an action for as long as the agent runs.</param>
/// <param name="conditionsChanged">Wakes the rollouts.</param>
/// <param name="tryConfiguration">Passes the beginning and the end of a trial to the rollouts.</param>
internal sealed class SimulatedEngine(MergeCluster cluster, MergeHost host, Action<TimeSpan, Action> later,
    Action conditionsChanged, Action<ClusterEffect> tryConfiguration)
{
    /// <summary>A virtual IP that fails to start.</summary>
    public const string UnusableAddress = "192.0.2.66";

    // Encryption would only take time.
    private static readonly AuthenticationKeys Keys = new(1, [new(1, AuthenticationMethod.Crc, Array.Empty<byte>())]);

    private readonly EffectList effects = new();
    private readonly HashSet<(string Id, string? Address)> running = [];
    private readonly int index = cluster.Hosts.IndexOf(host);
    private ClusterEngine engine = null!;
    private MonotonicTime wakeAt = MonotonicTime.Never;
    private CommandAnswer? answer;
    private long published = -1;

    public ClusterSnapshot? Snapshot { get; private set; }

    public NodeConfigurations Configurations { get; private set; } = new(host.Written, host.Written);

    /// <summary>Whether the last write of the configuration has failed.</summary>
    public bool IsUnsaved { get; private set; }

    /// <summary>The virtual IPs that this node has.</summary>
    public IEnumerable<string> Addresses => running.Select(static resource => resource.Address).OfType<string>();

    public void Start()
    {
        var facts = cluster.Facts;
        engine = new(new()
        {
            LocalNode = host.Name, Uuid = new(index + 1, 0, 0, new byte[8]), Generation = host.Generation,
            Nodes = facts.Nodes, Media = ["bcast eth0"], Keys = Keys, History = host.Written, Seed = (ulong)index + 7,
            Configuration = DocumentCompiler.Compile(host.Written.Current!.Document, facts.Nodes),
            Keepalive = facts.Keepalive, Deadtime = facts.Deadtime, Warntime = facts.Keepalive * 2,
            Initdead = facts.Deadtime, TriesConfigurations = true,
            EphemeralKey = Ha.Tests.SimulatedKey.Of($"{host.Name} {host.Generation}"),
        });
        Step(TimeAdvanced.Instance);
    }

    public CommandAnswer Submit(OperatorCommand command, ProposedConfiguration? proposed)
    {
        Step(new OperatorCommanded(command, 1) { Proposed = proposed });
        return answer!;
    }

    public void Step(ClusterInput input)
    {
        effects.Clear();
        engine.Step(cluster.Time.Cluster, input, effects);
        foreach (var effect in effects.Items) Execute(effect);
        if (published != engine.SnapshotVersion)
        {
            var previous = Snapshot;
            (published, Snapshot) = (engine.SnapshotVersion, engine.Snapshot(cluster.Time.Cluster));
            if (previous is null || !ClusterConditions.AreSame(previous, Snapshot)) conditionsChanged();
        }

        if (engine.NextDeadline >= wakeAt) return;
        var at = wakeAt = engine.NextDeadline;
        later(at - cluster.Time.Now, () =>
        {
            if (wakeAt != at) return;
            wakeAt = MonotonicTime.Never;
            Step(TimeAdvanced.Instance);
        });
    }

    private void Execute(ClusterEffect effect)
    {
        switch (effect)
        {
            case SendDatagram send:
                var datagram = send.Datagram.ToArray();
                foreach (var peer in cluster.Hosts.Where(other => other != host))
                {
                    cluster.Send(host, peer, agent => agent.Engine.Step(
                        new PacketReceived { Datagram = datagram, Source = (UInt128)(index + 1) }));
                }

                break;
            case RunOperation run:
                later(cluster.Delay(5), () => Step(Perform(run)));
                break;
            case ReadDocument document:
                later(cluster.Delay(50), () => Step(document.Read()));
                break;
            case StoreConfiguration store:
                Configurations = Configurations with { History = store.History, Sides = store.Sides };
                later(cluster.Delay(200), Write);
                break;
            case TryConfiguration or EndTrial:
                tryConfiguration(effect);
                conditionsChanged();
                break;
            case RespondToCommand response:
                answer = response.Answer;
                break;
            case AppendEvent appended when appended.Event.Node == host.Name:
                cluster.Note(appended.Event);
                break;
            case Halt halt:
                Assert.Fail(halt.Detail);
                break;
        }
    }

    private void Write()
    {
        IsUnsaved = host.Machine.IsFull;
        if (IsUnsaved) later(TimeSpan.FromSeconds(5), Write);
        else Configurations = Configurations with { Written = host.Written = Configurations.History };
    }

    private OperationCompleted Perform(RunOperation run)
    {
        var address = run.Resource.Vip?.Address;
        var key = (run.Resource.Id, address);
        var fails = run.Kind == OperationKind.Start && address == UnusableAddress;
        if (run.Kind == OperationKind.Start && !fails) running.Add(key);
        if (run.Kind == OperationKind.Stop) running.Remove(key);
        var isStopped = run.Kind is OperationKind.Probe or OperationKind.Monitor && !running.Contains(key);
        return new()
        {
            Number = run.Number, Output = "", Duration = TimeSpan.Zero,
            Outcome = fails ? OperationOutcome.Failed
                : isStopped ? OperationOutcome.NotRunning : OperationOutcome.Succeeded,
        };
    }
}
