using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Tests;

namespace Ha.Agent.Tests.Rollouts;

/// <summary>
/// After partitions, crashes and full disks, every acknowledged change is live, was replaced by a change that has seen
/// it, or is named in an open conflict.
/// </summary>
public sealed class FileMergeTests
{
    private static readonly string[] Paths = [.. "abcd".Select(static name => $"/etc/lb/{name}")];

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void RandomChangesAndFaults_LoseNoAcknowledgedChange() =>
        Assert.All(Rounds.Seeds(20), static seed => new Trial(seed).Run());

    [Fact]
    public void SameFile_StaysAsTheServingNodeHasIt_AndOnlyAChoiceEndsTheConflict()
    {
        var cluster = new SimulatedCluster();
        cluster.Put(1, "old");
        Diverge(cluster, () => cluster.Put(1, "served"), () =>
        {
            cluster.Put(2, "first");
            cluster.Put(2, "second");
            cluster.Put(2, "unrelated", FakeService.Other);
        });

        cluster.AssertEverywhere("served");
        cluster.AssertEverywhere("unrelated", FakeService.Other);
        Assert.Equal(RolloutState.Rejected, cluster.Put(2, "third").State);
        Assert.Equal(RolloutState.Succeeded, cluster.Put(2, "later", FakeService.Other).State);
        Assert.Equal([FakeService.Main], cluster[1].Set.Conflict!.Changed.ToList());

        var choice = new FileChange(FakeService.Set, "anna", "", [.. cluster[2].Set.Conflicts]) { EndsConflict = true };
        cluster.Finish(cluster[2], choice);

        cluster.AssertEverywhere("second");
        Assert.Null(cluster[1].Set.Head!.Conflict);
    }

    [Fact]
    public void MergedResultThatIsInvalid_IsAConflict_AndTheFilesInUseStay()
    {
        var cluster = new SimulatedCluster();
        cluster[1].Service.Invalid = "only on s2";
        Diverge(cluster, () => cluster.Put(1, "served"), () => cluster.Put(2, "only on s2", FakeService.Other));

        cluster.AssertEverywhere("served");
        Assert.DoesNotContain(FakeService.Other, cluster[1].Service.Files.Keys);
        Assert.Contains(FakeService.Other, Assert.Single(cluster[1].Set.Findings("s1", isCoordinator: true)).Sentence);

        cluster.Finish(cluster[1], new(FakeService.Set, "anna", "", []) { EndsConflict = true });
        cluster.Run(5);
        Assert.Null(cluster[1].Set.Head!.Conflict);
    }

    [Fact]
    public void MergeThatWasRolledBack_IsTriedAgain()
    {
        var cluster = new SimulatedCluster();
        cluster[1].Service.Unloadable = "only on s2";
        Diverge(cluster, () => cluster.Put(1, "served"), () => cluster.Put(2, "only on s2", FakeService.Other));
        Assert.DoesNotContain(FakeService.Other, cluster[1].Service.Files.Keys);

        cluster[1].Service.Unloadable = "unloadable";
        cluster.Run(40);

        cluster.AssertEverywhere("only on s2", FakeService.Other);
    }

    [Fact]
    public void MergedFileThatMakesASiteWorse_IsAConflict_ReachesNoClient_AndIsNotTriedForEver()
    {
        var cluster = new SimulatedCluster();
        Diverge(cluster, () => cluster.Put(1, "served"), () =>
        {
            cluster.Put(2, FakeService.Harmful, FakeService.Other);
            cluster[1].Service.Changing = static () => Assert.Fail("the owner has installed it");
        });
        cluster.Run(120);

        var changes = 0;
        cluster[2].Service.Changing = () => changes++;
        cluster.Run(600);

        Assert.Equal(0, changes);
        Assert.DoesNotContain(FakeService.Other, cluster[1].Service.Files.Keys);
        Assert.Equal(ServiceFinding.FileConflict, Assert.Single(cluster[1].Set.Findings("s1", true)).Kind);
        Assert.Single(cluster.Reports, static one => one.Message.Is(nameof(MergeMessages.MergeMakesWorse)));
    }

    [Fact]
    public void MergedCertificateThatMakesASiteWorse_IsTheOnlyChangeThatIsDiscarded()
    {
        var (cluster, layout) = (new SimulatedCluster(), new GeneratedLayout("/etc/lb/own"));
        string[] names = ["a", "b", "c"];
        foreach (var machine in cluster.Machines) machine.Service.Layout = layout;
        cluster.Configuration = cluster.Configuration with
        {
            Resources = [new() { Id = FakeService.Set, Type = "builtin:haproxy" }],
            Services = [new() { Id = "shop", Listen = ["192.0.2.1:443"], Certificates = [.. names] }],
        };
        cluster.MergeCertificates = static files => files.Values.Unused(files.Content)
            .Where(static value => value.File?.Origin == FileOrigin.Certificates)
            .Select(static value => new FileEdit(value.Path, value.File));
        foreach (var name in names) Put(1, name, "old");

        Diverge(cluster, () => cluster.Put(1, "served"), () =>
        {
            foreach (var name in names) Put(2, name, name == "b" ? FakeService.Harmful : "new");
            cluster.Put(2, "unrelated", FakeService.Other);
        });

        foreach (var name in names) cluster.AssertEverywhere(name == "b" ? "old" : "new", layout.Certificate(name));
        cluster.AssertEverywhere("unrelated", FakeService.Other);
        Assert.Empty(cluster[1].Set.Findings("s1", isCoordinator: true));
        Assert.Null(cluster[1].Set.Head!.IsMerging);
        Assert.Single(
            cluster.Reports, static one => one.Message.Is(nameof(MergeMessages.MergeDiscardsCertificate)));

        void Put(int node, string name, string text)
        {
            var file = cluster[node].Service.Store(layout.Certificate(name), text);
            cluster.Finish(cluster[node],
                new(FakeService.Set, "anna", "", [new(file.Path, file with { Origin = FileOrigin.Certificates })]));
        }
    }

    private static void Diverge(SimulatedCluster cluster, params Action[] changes)
    {
        cluster.Isolate(cluster[2]);
        cluster.Run(1);
        foreach (var change in changes) change();
        cluster.Heal();
        cluster.Run(10);
    }

    // Each change writes its own text to one file, or removes one.
    private sealed class Trial(int seed)
    {
        private readonly SimulatedCluster cluster = new(2 + (seed % 2), seed);
        private readonly Dictionary<string, (string Path, string? Hash)> changes = [];
        private readonly HashSet<string> acknowledged = [], replaced = [];

        /// <summary>The content that each committed change found at its path.</summary>
        private readonly Dictionary<string, string?> found = [];

        public void Run()
        {
            var random = cluster.Random;
            (cluster.Stepped, cluster.LossPercent) = (Observe, random.Next(0, 3) * 5);
            for (var round = 0; round < 25; round++)
            {
                var machine = cluster.Machines[random.Next(0, cluster.Machines.Count)];
                var action = random.Next(0, 20);
                if (machine.Agent is null) cluster.Start(machine);
                else if (action < 11 && !machine.IsFull) Change(machine, Paths[random.Next(0, 4)], action < 2);
                else if (action < 15) cluster.Isolate(machine);
                else if (action < 16) cluster.Crash(machine);
                else if (action < 17) machine.IsFull = true;
                else cluster.Heal();
                cluster.Run(random.Next(0, random.Chance(1, 3) ? 2000 : 400) / 1000.0);
            }

            cluster.Heal();
            cluster.Run(2);
            for (var second = 0; second < 300 && !cluster.Machines.TrueForAll(HasConverged); second++) cluster.Run(1);
            Assert.True(cluster.Machines.TrueForAll(HasConverged), $"seed {seed} is stuck");
            Verify(cluster[1].Set);
        }

        private bool HasConverged(SimulatedMachine machine) => machine.Agent!.Recent.Queue.IsEmpty
            && machine.Set.Head?.Hash == cluster[1].Set.Head?.Hash && machine.Set.Head?.IsMerging is null
            && machine.Set.Statuses[machine.Name] is { IsSettled: true, Order: null, Problem: null };

        private void Change(SimulatedMachine machine, string path, bool removes)
        {
            var file = removes ? null : machine.Service.Store(path, $"text {changes.Count}");
            changes[cluster.Submit(machine, new(FakeService.Set, "anna", "", [new(path, file)]))] = (path, file?.Hash);
        }

        private void Observe(SimulatedMachine machine)
        {
            acknowledged.AddRange(
                changes.Keys.Where(id => machine.Agent!.Recent.Find(id)?.State == RolloutState.Succeeded));
            if (machine.Set.Head?.History is not [var newest, var previous, ..]
                || !changes.TryGetValue(newest.RolloutId, out var change)
                || new RevisionStore(machine).FindContent(previous.Manifest) is not { } before) return;
            var hash = found[newest.RolloutId] = before.Files.FirstOrDefault(file => file.Path == change.Path)?.Hash;
            if (hash is not null) replaced.Add(hash);
        }

        private void Verify(SetOverview set)
        {
            var values = FileValues.Of(set.Head, set.Content);
            foreach (var id in acknowledged)
            {
                var (path, hash) = changes[id];
                var live = set.Content?.Files.FirstOrDefault(file => file.Path == path)?.Hash;
                var isNamed = set.Conflict?.Changed.Contains(path) == true;
                var isKept = hash is null ? live is null || live != found.GetValueOrDefault(id) || isNamed
                    : live == hash || replaced.Contains(hash)
                        || (isNamed && values[path].Any(value => value.File?.Hash == hash) && cluster[1].HasBlob(hash));
                Assert.True(isKept, $"seed {seed}: change {id} of {path} is lost");
            }
        }
    }
}
