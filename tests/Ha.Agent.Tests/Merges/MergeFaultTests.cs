using System.Collections.Concurrent;
using System.Globalization;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Merges;

/// <summary>
/// Operators change the configuration, services, certificates and files during partitions, crashes, stale starts and
/// full disks. <see cref="ChangeLedger"/> has the rule. <c>./test.sh merges</c> runs more seeds
/// (docs/internals/testing.md).
/// </summary>
public sealed class MergeFaultTests(IssuedCertificates certificates) : IClassFixture<IssuedCertificates>
{
    private const int MaxResolutions = 8;

    private delegate void Play(MergeCluster cluster, IEnumerable<PlanStep> steps);

    [Fact]
    public void EveryAcknowledgedChange_IsLive_Replaced_OrInAnOpenConflict()
    {
        var (original, populated) = (Started(), new ChangeLedger());
        new Operators(original, populated).Populate("s1");
        Check(original, MergeRegressions.OfChanges, 25, static random => random.ChangesAndFaults(), (cluster, steps) =>
        {
            var ledger = new ChangeLedger();
            ledger.Changes.AddRange(populated.Changes);
            Run(cluster, ledger, steps);
        });
    }

    [Fact]
    public void WholeConfiguration_IsServedCompletelyOrNotAtAll_AsItsOutcomeSays()
    {
        var original = Started();
        Move(original, [new("s1", StepKind.MoveAddress, nameof(WholeChange.Flaw.None), "s1")]);
        Check(original, MergeRegressions.OfMoves, 40, static random => random.MoveAndFault(), Move);

        static void Move(MergeCluster cluster, IEnumerable<PlanStep> steps)
        {
            cluster.Heal();
            cluster.Converge();
            var all = steps.ToList();
            new WholeChange(cluster, Enum.Parse<WholeChange.Flaw>(all[0].Words[0])).Run(all[0], all.Skip(1));
        }
    }

    [Fact]
    public void ServiceOfAnEarlierRelease_NeverGetsTheCurrentDefaults_AndEndsMigrated()
    {
        var (original, list) = (Started(), EarlierDefaultsFile.PathOf(MergeAgent.Layout));
        var (first, machine) = (original.Hosts[0].Agent!, original.Hosts[0].Machine);
        ServiceDefinition service = new()
        {
            Id = "app", Listen = [$"{MergeCluster.Vip}:80"], Servers = [new() { Address = "192.0.2.11:80" }],
        };
        ServiceRequest request = new() { Action = ServiceAction.Add, Service = service };
        first.Edit(() => first.Services.RespondAsync(new(ControlMethod.Services) { Services = request }, "anna"));
        original.Converge();
        certificates.Blobs.Add([.. "app\n"u8]);
        first.Submit(new(first.Content.Name, "anna", "",
            [new(list, machine.Service.Store(list, "app\n") with { Origin = FileOrigin.Services })]));
        original.Converge();

        Check(original, MergeRegressions.OfMigrations, 25, static random => random.Faults(), (cluster, steps) =>
        {
            cluster.Migrates = true;
            foreach (var step in steps)
            {
                cluster.Inject(step);
                for (var left = step.Wait; left > 0; left -= 50)
                {
                    cluster.Run(Math.Min(left, 50));
                    Assert.All(cluster.Hosts, AssertKept);
                }
            }

            cluster.Heal();
            for (var second = 0; second < 400 && cluster.Hosts.Exists(host => host.Machine.Exists(list)); second++)
                cluster.Run(1000);
            cluster.Converge();
            Assert.All(cluster.Hosts, AssertKept);
            Assert.All(cluster.Hosts, host => Assert.Equal((false, false), (host.Machine.Exists(list),
                host.Written.Current!.Document.Services[0].ForwardHeaders ?? true)));
        });

        static void AssertKept(MergeHost host) => Assert.DoesNotContain("X-Real-IP",
            host.Machine.Service.Files.GetValueOrDefault(MergeAgent.Layout.ServicesFile, ""));
    }

    private MergeCluster Started()
    {
        var cluster = new MergeCluster(size: 1, seed: 1, certificates);
        cluster.Heal();
        cluster.Converge();
        return cluster;
    }

    // A number of seeds in the environment replaces the regressions and the usual seeds.
    private void Check(MergeCluster original, IEnumerable<MergePlan> regressions, int usualSeeds,
        Func<RandomSteps, IEnumerable<PlanStep>> draw, Play play)
    {
        var wanted = Setting("HA_MERGE_SEEDS");
        ParallelOptions options = new() { MaxDegreeOfParallelism = Environment.ProcessorCount };
        ConcurrentBag<(string Source, MergePlan Plan, Exception Error)> failures = [];
        Parallel.ForEach(wanted is null ? regressions : [], options, plan =>
        {
            if (Replay(plan, out _) is { } error) failures.Add(($"{plan}", plan, error));
        });
        Parallel.ForEach(Enumerable.Range(Setting("HA_MERGE_FROM") ?? 1, wanted ?? usualSeeds), options, seed =>
        {
            var plan = new MergePlan(Size: seed % 5 == 0 ? 3 : 2, seed, []);
            var cluster = ClusterOf(plan);
            var steps = draw(new(cluster, seed)).Select(step =>
            {
                plan.Steps.Add(step);
                return step;
            });
            if (Record.Exception(() => play(cluster, steps)) is { } error) failures.Add(($"seed {seed}", plan, error));
        });
        if (failures.IsEmpty) return;

        var first = failures.MinBy(static failure => failure.Plan.Steps.Count);
        var shrunk = first.Plan.Shrink(plan => Replay(plan, out _) is not null);
        var lines = failures.Take(40)
            .Select(static one => $"{one.Source}: {one.Error.Message.ReplaceLineEndings(" ")}");
        Assert.Fail($"{failures.Count} runs failed:\n{string.Join('\n', lines)}\n"
            + $"The shortest shrinks to: {shrunk}\n{Replay(shrunk, out var history)}\n{history}");

        MergeCluster ClusterOf(MergePlan plan) => new(plan.Size, plan.Delays, certificates, original.Hosts[0]);

        Exception? Replay(MergePlan plan, out MergeCluster used)
        {
            var cluster = used = ClusterOf(plan);
            return Record.Exception(() => play(cluster, plan.Steps));
        }
    }

    private static int? Setting(string name) => Environment.GetEnvironmentVariable(name) is { } text
        ? int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture) : null;

    private static void Run(MergeCluster cluster, ChangeLedger ledger, IEnumerable<PlanStep> steps)
    {
        var (operators, random) = (new Operators(cluster, ledger), cluster.Random);
        foreach (var host in cluster.Hosts) host.Machine.Service.Needs = NeededFiles;
        foreach (var step in steps)
        {
            if (step.IsFault) cluster.Inject(step);
            else operators.Perform(step);
            cluster.Run(step.Wait);
        }

        cluster.Note("heal");
        cluster.Heal();
        Verify(cluster, ledger, []);
        for (var (number, host) = (0, cluster.Hosts[^1]); HasConflict(host.Agent!); number++)
        {
            Assert.True(number < MaxResolutions, "the conflicts do not end");
            // A later change may have made the unused version invalid.
            Verify(cluster, ledger, operators.ResolveConfiguration(host, keepsInUse: random.Chance(1, 3))
                ?? operators.ResolveConfiguration(host, keepsInUse: true)
                ?? operators.ResolveFiles(host, keepsInUse: random.Chance(1, 3))!);
        }
    }

    private static bool HasConflict(MergeAgent agent) =>
        !agent.Editor.Current.Conflicts.IsEmpty || agent.Set.Conflict is not null;

    private static void Verify(MergeCluster cluster, ChangeLedger ledger, Dictionary<string, string?> chosen)
    {
        cluster.Converge();
        var agent = cluster.Hosts[0].Agent!;
        var (document, content) = (agent.Editor.Current, agent.Content);
        var live = Operators.ValuesOf(document).Concat(Operators.ValuesOf(content)).ToDictionary();
        var files = FileValues.Of(agent.Set.Head, content);
        ledger.Verify(live, document.Conflicts.Select(unused => (unused.Name, Operators.ValueOf(document, unused)))
            .Concat(from path in agent.Set.Conflict?.Changed ?? [] from value in files[path]
                select (path, value.File?.Hash))
            .ToLookup(static offer => offer.Item1, static offer => offer.Item2));
        Assert.All(chosen, choice => Assert.Equal(choice.Value, live.GetValueOrDefault(choice.Key)));
        Assert.Equal(document.Conflicts.IsEmpty, !ConfigurationMerger.Findings("", document).Any());
        foreach (var disk in cluster.Hosts.Select(static host => host.Machine.Service))
        {
            Assert.Empty(disk.FindDrift(content));
            var generated = disk.Files.GetValueOrDefault(MergeAgent.Layout.ServicesFile, "");
            Assert.Equal(document.Services.Select(static service => service.Servers[0].Address).Order(),
                Words(generated).Where(static word => word.StartsWith("192.0.2.11:", StringComparison.Ordinal))
                    .Distinct().Order());
            Assert.Empty(NeededFiles(generated).Concat(document.Services.SelectMany(static one => one.Certificates)
                .Select(MergeAgent.Layout.Certificate)).Except(live.Keys));
        }
    }

    private static string[] Words(string text) => text.Split(' ', '\n');

    private static IEnumerable<string> NeededFiles(string text) =>
        text.Split(Operators.ErrorFile).Skip(1).Select(static rest => Words(rest)[0]);
}
