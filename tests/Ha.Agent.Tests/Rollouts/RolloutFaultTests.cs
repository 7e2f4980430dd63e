using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Rollouts;

/// <summary>
/// Under any fault, each node has one whole version at all times, the nodes converge, and a change that was reported
/// as successful is in use. Only the files that both sides of a partition have changed are a conflict.
/// </summary>
public sealed class RolloutFaultTests
{
    public enum Fault
    {
        Crash,
        PowerLossInAWrite,
        Partition,
        NewCoordinator,
        FullDisk,
    }

    [Fact]
    public void RandomFaults_KeepTheGuarantees() => Assert.All(Enumerable.Range(1, 18), RunSeed);

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void RandomFaults_KeepTheGuarantees_ForManySeeds() =>
        Assert.All(Enumerable.Range(Rounds.Seed(100), 500), RunSeed);

    [Theory]
    [InlineData(Fault.Crash)]
    [InlineData(Fault.Partition)]
    public void FaultAtEveryStepOfARollout_KeepsTheGuarantees(Fault fault) => RunEveryStep(2, fault, fails: false);

    [Theory]
    [Trait(Category.Name, Category.Extended)]
    [InlineData(2, false)]
    [InlineData(2, true)]
    [InlineData(3, false)]
    [InlineData(3, true)]
    public void EachFaultAtEveryStep_KeepsTheGuarantees(int size, bool fails) =>
        Assert.All(Enum.GetValues<Fault>(), fault => RunEveryStep(size, fault, fails));

    private static void RunEveryStep(int size, Fault fault, bool fails)
    {
        for (var (steps, isOver) = (0, false); !isOver; steps++)
        {
            for (var victim = 1; victim <= size; victim++)
            {
                var trial = new Trial(size, seed: 1, needsMajority: size > 2);
                var cluster = trial.Cluster;
                var id = trial.Change(cluster[size], fails);
                for (var step = 0; step < steps; step++) cluster.RunEvent();
                isOver = cluster[size].Agent!.Recent.Find(id)!.State != RolloutState.Running;
                trial.Inject(fault, cluster[victim]);
                cluster.Run(2);
                trial.HealAndVerify();
                Assert.Null(cluster[1].Set.Head!.Conflict);
            }
        }
    }

    private static void RunSeed(int seed)
    {
        var size = 2 + (seed % 3);
        var trial = new Trial(size, seed, needsMajority: size > 2 && seed % 2 == 0);
        var (cluster, random) = (trial.Cluster, trial.Cluster.Random);
        cluster.LossPercent = random.Next(0, 3) * 10;
        for (var round = 0; round < 30; round++)
        {
            var machine = cluster.Machines[random.Next(0, size)];
            var action = random.Next(0, 10);
            if (machine.Agent is null) cluster.Start(machine);
            else if (action < 4 && !machine.IsFull) trial.Change(machine, fails: random.Chance(1, 6));
            else if (action < 7) trial.Inject((Fault)random.Next(0, 5), machine);
            else if (action < 8) cluster.Configure();
            else cluster.Heal();
            cluster.Run(random.Next(0, random.Chance(1, 3) ? 4000 : 300) / 1000.0);
        }

        trial.HealAndVerify();
    }

    // Each change writes its number to two shared files, and creates a file of its own.
    private sealed class Trial
    {
        private readonly Dictionary<string, string> _pathByRollout = [];
        private readonly HashSet<string> _succeeded = [];
        private readonly HashSet<(byte[]? Record, string? Content)> _checked = [];

        public Trial(int size, int seed, bool needsMajority)
        {
            Cluster = new SimulatedCluster(size, seed)
            {
                NeedsMajority = needsMajority, Generate = static (epoch, _) => $"{epoch}", Stepped = Check,
            };
            Change(Cluster[1], fails: false);
            Cluster.Run(1);
            Assert.Single(_succeeded);
        }

        public SimulatedCluster Cluster { get; }

        public string Change(SimulatedMachine machine, bool fails)
        {
            var path = $"/etc/lb/{_pathByRollout.Count}";
            var id = Cluster.Submit(machine, SimulatedCluster.Writing(
                machine, fails ? machine.Service.Unloadable : path, FakeService.Main, FakeService.Other, path));
            _pathByRollout[id] = path;
            return id;
        }

        public void Inject(Fault fault, SimulatedMachine machine)
        {
            if (fault == Fault.Crash) Cluster.Crash(machine);
            else if (fault == Fault.PowerLossInAWrite) machine.WritesUntilPowerLoss = Cluster.Random.Next(0, 4);
            else if (fault == Fault.Partition) Cluster.Isolate(machine);
            else if (fault == Fault.NewCoordinator) Cluster.ChangeView(Cluster.Machines.IndexOf(machine));
            else machine.IsFull = true;
        }

        public void HealAndVerify()
        {
            Cluster.Heal();
            Cluster.Run(2);
            for (var second = 0; second < 300 && !Cluster.Machines.TrueForAll(HasConverged); second++) Cluster.Run(1);
            Assert.All(Cluster.Machines, machine => Assert.True(HasConverged(machine), Describe(machine)));
            Assert.All(Cluster.Machines, machine => Assert.Empty(machine.Service.FindDrift(Cluster[1].Set.Content!)));
            Assert.NotEqual(Cluster[1].Service.Unloadable, Cluster[1].Service.Files[FakeService.Main]);
            Assert.Empty(_succeeded.Except(Cluster[1].Service.Files.Keys));
        }

        private static string Describe(SimulatedMachine machine) =>
            $"{machine.Name}: {machine.Agent!.Recent.Queue.Length} queued, {machine.Set.Statuses[machine.Name]}";

        private bool HasConverged(SimulatedMachine machine) => machine.Agent!.Recent.Queue.IsEmpty
            && machine.Set.Head!.Hash == Cluster[1].Set.Head!.Hash && machine.Set.Head.IsMerging is null
            && machine.Set.Statuses[machine.Name] is { IsSettled: true, Order: null, Problem: null }
            && machine.Service.Files[FakeService.Generated] == $"{Cluster.Configuration.Version.Epoch}";

        private void Check(SimulatedMachine machine)
        {
            foreach (var (id, path) in _pathByRollout)
            {
                if (machine.Agent!.Recent.Find(id)?.State == RolloutState.Succeeded) _succeeded.Add(path);
            }

            // Checking each state once saves most of the time.
            var record = machine.ReadRecord("local/installed", FakeService.Set);
            if (!_checked.Add((record, machine.Service.Files.GetValueOrDefault(FakeService.Main)))) return;
            var store = new RevisionStore(machine);
            var state = store.ReadInstallation(FakeService.Set);
            string?[] possible = state.Attempt is not { } attempt ? [state.Manifest]
                : attempt.IsVerified ? [attempt.After] : [state.Manifest, attempt.After];
            Assert.Contains(possible, manifest => manifest is null
                ? machine.Service.Files.IsEmpty : machine.Service.FindDrift(store.ReadContent(manifest)).IsEmpty);
        }
    }
}
