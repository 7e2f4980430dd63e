using System.Collections.Immutable;
using System.Text;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Rollouts;

/// <summary>
/// Runs the real protocol in virtual time. A seed decides the delay, loss and duplication of packets, the duration of
/// tasks, and when each node learns of a new membership. Nodes are stepped only when the agent would step them.
/// </summary>
internal sealed class SimulatedCluster
{
    private const int MaxEvents = 500_000;

    private readonly PriorityQueue<Action, (long, long)> _events = new();
    private long _ids, _epoch;

    public SimulatedCluster(int size = 2, int seed = 1)
    {
        Random = new SplitMix64((ulong)seed);
        Machines = [.. Enumerable.Range(1, size).Select(static number => new SimulatedMachine($"s{number}"))];
        Machines[0].Service.Serves = true;
        Heal();
        Run(2);
    }

    public SplitMix64 Random { get; }

    public List<SimulatedMachine> Machines { get; }

    public MonotonicTime Now { get; private set; }

    public int LossPercent { get; set; }

    public bool NeedsMajority { get; set; }

    public bool Maintenance { get; set; }

    public ConfigurationDocument Configuration { get; set; } = new() { Version = new(1, 0) };

    /// <summary>The generated text for a configuration's epoch; null generates no file.</summary>
    public Func<long, FileSetContent, string?> Generate { get; set; } = static (_, _) => null;

    public Func<MergingFiles, IEnumerable<FileEdit>> MergeCertificates { get; set; } = static _ => [];

    public List<ShellReported> Reports { get; } = [];

    /// <summary>Sees, and may alter, each packet that is sent.</summary>
    public Func<Packet, Packet> OnWire { get; set; } = static packet => packet;

    /// <summary>Follows each step of a running node.</summary>
    public Action<SimulatedMachine> Stepped { get; set; } = static _ => { };

    public SimulatedMachine this[int number] => Machines[number - 1];

    public void Start(SimulatedMachine machine)
    {
        RolloutNode? agent = null;
        var busyUntil = Now;
        var effects = new RolloutEffects((peer, packet) => Send(machine, peer, packet), Schedule, Post,
            (document, content) => new(Generate(document.Version.Epoch, content) is { } text
                ? [new GeneratedFile(FakeService.Generated, Encoding.UTF8.GetBytes(text), IsSecret: false)] : [], []),
            files => MergeCertificates(files));
        var context = new RolloutContext(machine.Name, $"w{++_ids}", new(machine), machine.Service, effects);
        machine.Agent = agent = new RolloutNode(context, Assert.Fail);
        agent.Load();
        Step(machine);
        ChangeView();

        void Post(ClusterInput input)
        {
            if (input is ShellReported report) Reports.Add(report);
        }

        void Schedule(Task task) => At(busyUntil = MonotonicTime.Max(busyUntil, Now) + Delay(30), () =>
        {
            if (machine.Agent != agent) return;
            task.RunSynchronously(TaskScheduler.Default);
            if (machine.Agent is null) ChangeView();
            Step(machine);
        });
    }

    public void Crash(SimulatedMachine machine)
    {
        machine.PowerOff();
        ChangeView();
    }

    public void Isolate(SimulatedMachine machine)
    {
        machine.Side = Machines.Max(static one => one.Side) + 1;
        ChangeView();
    }

    public void Heal()
    {
        foreach (var machine in Machines)
        {
            (machine.Side, machine.IsFull, machine.WritesUntilPowerLoss) = (0, false, int.MaxValue);
            if (machine.Agent is null) Start(machine);
        }

        ChangeView();
    }

    public void ChangeView(int coordinator = 0)
    {
        var epoch = ++_epoch;
        foreach (var side in Machines.Where(static one => one.Agent is not null).GroupBy(static one => one.Side))
        {
            ImmutableArray<string> members = [.. side.Select(static one => one.Name)];
            var view = new ClusterConditions($"{epoch}.{side.Key}", members[coordinator % members.Length], members,
                [.. Machines.Select(static one => one.Name)])
            {
                ImplicitSets = [FakeService.Set], Maintenance = Maintenance, ViewSize = members.Length,
                Serving = [.. side.Where(static one => one.Service.Serves).Select(static one => one.Name)],
                Obstacle = Maintenance || (NeedsMajority && 2 * members.Length <= Machines.Count) ? "obstacle" : null,
            };
            foreach (var machine in side)
            {
                At(Now + Delay(200), () =>
                {
                    if (epoch == _epoch) machine.Conditions = view;
                    Step(machine);
                });
            }
        }
    }

    public ConfigurationVersion Configure()
    {
        Configuration = Configuration with { Version = new(Configuration.Version.Epoch + 1, 0) };
        foreach (var machine in Machines) Step(machine);
        return Configuration.Version;
    }

    public static FileChange Writing(SimulatedMachine machine, string text, params string[] paths) =>
        new(FakeService.Set, "anna", text,
            [.. paths.Select(path => new FileEdit(path, machine.Service.Store(path, text)))]);

    public string Submit(SimulatedMachine machine, FileChange change)
    {
        var blob = new RevisionStore(machine).Add(change, RolloutJson.Default.FileChange);
        var submission = new Submission(
            change.Checked is null ? $"r{++_ids}" : RecentRollouts.IdOfCheck($"{++_ids}"), change.Set, blob);
        Assert.True(machine.Agent!.Recent.TrySubmit(submission, Now));
        Step(machine);
        return submission.Id;
    }

    public Rollout Finish(SimulatedMachine machine, FileChange change)
    {
        var id = Submit(machine, change);
        while (machine.Agent!.Recent.Find(id)!.State == RolloutState.Running) RunEvent();
        return machine.Agent.Recent.Find(id)!;
    }

    public Rollout Put(int node, string text, string path = FakeService.Main) =>
        Finish(this[node], Writing(this[node], text, path));

    public void Run(double seconds)
    {
        var end = Now + TimeSpan.FromSeconds(seconds);
        while (_events.TryPeek(out _, out var next) && next.Item1 <= end.Microseconds) RunEvent();
        Now = end;
    }

    public void RunEvent()
    {
        Assert.True(_events.TryDequeue(out var action, out var at) && _ids < MaxEvents, "the protocol is stuck");
        Now = new MonotonicTime(at.Item1);
        action!();
    }

    public void AssertEverywhere(string? text, string path = FakeService.Main) =>
        Assert.All(Machines, machine => Assert.Equal(text, machine.Service.Files.GetValueOrDefault(path)));

    private TimeSpan Delay(int maxMs) => TimeSpan.FromMicroseconds(Random.Next(100, maxMs * 1000));

    private void At(MonotonicTime time, Action action) => _events.Enqueue(action, (time.Microseconds, ++_ids));

    private void Send(SimulatedMachine from, string peer, Packet packet)
    {
        var to = Machines.Single(one => one.Name == peer);
        if (from.Agent is null || from.Side != to.Side) return;
        packet = OnWire(packet);
        if (!Random.Chance(LossPercent, 100)) At(Now + Delay(2), Deliver);
        if (Random.Chance(LossPercent, 100)) At(Now + Delay(1000), Deliver);

        void Deliver() => Step(to, (from.Name, packet));
    }

    private void Step(SimulatedMachine machine, params (string, Packet)[] packets)
    {
        if (machine.Agent is not { } agent) return;
        var next = agent.Step(new ClusterTime(Now, 1_700_000_000_000 + (Now.Microseconds / 1000)),
            machine.Conditions with { Configuration = Configuration, ConfigurationHash = $"{Configuration.Version}" },
            packets);
        if (machine.Agent is null) ChangeView();
        else Stepped(machine);
        if (next == machine.NextStep) return;
        machine.NextStep = next;
        if (next == MonotonicTime.Never) return;
        At(next, () =>
        {
            if (machine.NextStep != next) return;
            machine.NextStep = MonotonicTime.Never;
            Step(machine);
        });
    }
}
