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

    // A rollback that follows a merge, a merged service without its certificate, a change lost with the coordinator,
    // a rollback that follows a successful retry, five merges and a configuration that a full disk interrupts,
    // certificates that one side replaces after the other has restored them, or after both have committed them, and
    // a choice that is queued behind a change of its file.
    private static readonly int[] Regressions =
    [
        2597, 3090, 3584, 7323, 9858, 15536, 19619, 200_952, 202_377, 94_149_257, 94_148_464, 587_019_712, 157_621_312,
    ];

    [Fact]
    public void EveryAcknowledgedChange_IsLive_Replaced_OrInAnOpenConflict()
    {
        var (original, populated) = (Started(), new ChangeLedger());
        new Operators(original, populated).Populate(original.Hosts[0]);
        ForEachSeed([.. Regressions, .. Enumerable.Range(1, 25)], original, (cluster, seed) =>
        {
            var ledger = new ChangeLedger();
            ledger.Changes.AddRange(populated.Changes);
            Run(cluster, ledger, rounds: seed % 16 == 0 ? 40 : 9);
        });
    }

    [Fact]
    public void WholeConfiguration_IsServedCompletelyOrNotAtAll_AsItsOutcomeSays()
    {
        var original = Started();
        new WholeChange(original, WholeChange.Flaw.None).Run(disturb: null);
        // The first two lose the coordinator during an undo, and before it has confirmed the command.
        ForEachSeed([150, 102_725, .. Enumerable.Range(1, 40)], original, static (cluster, _) =>
        {
            cluster.Heal();
            cluster.Converge();
            var flaw = (WholeChange.Flaw)Math.Max(0, cluster.Random.Next(-2, 5));
            new WholeChange(cluster, flaw).Run(cluster.Random.Chance(1, 3) ? null : host => Inject(cluster, host));
        });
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

        // In the first three, a full disk rejects a step. In the fourth, a node restarts without the version.
        ForEachSeed([153, 198, 203, 447, .. Enumerable.Range(1, 25)], original, (cluster, _) =>
        {
            cluster.Migrates = true;
            cluster.Heal();
            for (var step = 0; step < 400; step++)
            {
                if (cluster.Random.Chance(1, 30)) Inject(cluster, cluster.Hosts[step % cluster.Hosts.Count]);
                cluster.Run(50);
                Assert.All(cluster.Hosts, AssertKept);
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

    private void ForEachSeed(int[] usualSeeds, MergeCluster original, Action<MergeCluster, int> run)
    {
        static int Setting(string name, int usual) => Environment.GetEnvironmentVariable(name) is { } text
            ? int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture) : usual;
        int[] seeds = Setting("HA_MERGE_SEEDS", 0) is > 0 and var wanted
            ? [.. Enumerable.Range(Setting("HA_MERGE_FROM", 1), wanted)] : usualSeeds;
        var count = seeds.Length;
        ConcurrentDictionary<int, string> failures = [];
        Parallel.ForEach(seeds, new() { MaxDegreeOfParallelism = Environment.ProcessorCount }, seed =>
        {
            var cluster = new MergeCluster(size: seed % 5 == 0 ? 3 : 2, seed, certificates, original.Hosts[0]);
            if (Record.Exception(() => run(cluster, seed)) is { } failure)
                failures[seed] = count == 1 ? $"{failure}\n{cluster}" : failure.Message.ReplaceLineEndings(" ");
        });

        Assert.True(failures.IsEmpty, $"{failures.Count} of {count} seeds failed:\n" + string.Join('\n',
            failures.OrderBy(static one => one.Key).Take(40).Select(static one => $"seed {one.Key}: {one.Value}")));
    }

    private static void Run(MergeCluster cluster, ChangeLedger ledger, int rounds)
    {
        var (operators, random) = (new Operators(cluster, ledger), cluster.Random);
        foreach (var (index, host) in cluster.Hosts.Index())
        {
            // Most runs begin with a partition, so that few rounds suffice for a merge.
            (host.Machine.Side, host.Machine.Service.Needs) = (random.Chance(3, 4) ? index : 0, NeededFiles);
            cluster.Start(host);
        }

        cluster.Run(3500);
        for (var round = 0; round < rounds; round++)
        {
            var host = cluster.Hosts[random.Next(0, cluster.Hosts.Count)];
            var isFault = host.Agent is null || random.Chance(1, 4);
            if (isFault) Inject(cluster, host);
            else operators.ChangeAnything(host);
            cluster.Run(random.Next(0, random.Chance(1, 3) ? 100 : isFault ? 6000 : 1000));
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

    private static void Inject(MergeCluster cluster, MergeHost host)
    {
        var (machine, random) = (host.Machine, cluster.Random);
        var fault = host.Agent is null ? "start" : random.Next(0, 12) switch
        {
            < 4 => machine.Side == 0 ? "isolate" : "connect",
            < 6 => "heal",
            < 7 => "crash",
            < 8 => "swap",
            < 9 => "lose power in a write",
            < 11 => machine.IsFull ? "free the disk" : "fill the disk",
            _ => "lose packets",
        };
        cluster.Note($"{host.Name}: {fault}");
        switch (fault)
        {
            case "start": cluster.Start(host); break;
            case "isolate" or "connect": machine.Side = machine.Side == 0 ? cluster.Hosts.IndexOf(host) + 1 : 0; break;
            case "heal": cluster.Heal(); break;
            case "crash": machine.PowerOff(); break;
            case "lose power in a write": machine.WritesUntilPowerLoss = random.Next(0, 6); break;
            case "free the disk" or "fill the disk": machine.IsFull = !machine.IsFull; break;
            case "lose packets": cluster.LossPercent = 10; break;
            default:
                // The stale hosts never meet this one.
                var stale = cluster.Hosts.FindAll(static other => other.Agent is null);
                machine.PowerOff();
                stale.ForEach(cluster.Start);
                break;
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
