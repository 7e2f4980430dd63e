using System.Collections.Concurrent;
using System.ComponentModel;
using Ha.Lab.Benchmarks;
using Ha.Lab.Topologies;

namespace Ha.Lab.Troubles;

/// <summary><c>troubles [OPTION…]</c>: <c>./test.sh faults</c>.</summary>
internal static class TroublesCommand
{
    internal static int Run(ReadOnlySpan<string> arguments)
    {
        if (arguments is ["--list"])
        {
            Console.WriteLine("Faults (--only):");
            foreach (var kind in TroubleKinds.All) Console.WriteLine($"  {kind.Name,-18} {kind.What}");
            Console.WriteLine("Faults of a cluster with several services (--only, or all with --only services):");
            foreach (var kind in SiteFaults.All) Console.WriteLine($"  {kind.Name,-18} {kind.What}");
            Console.WriteLine("Topologies (--topology):");
            foreach (var topology in Topology.All) Console.WriteLine($"  {topology.Name,-18} {topology.Description}");
            return 0;
        }
        if (TroublesOptions.Read(arguments) is not { } options)
        {
            Console.Error.WriteLine("""
                usage: ./test.sh faults [--seed N[/M]] [--minutes M] [--count N] [--only KIND,...]
                                        [--topology NAME] [--labs N] [--table FILE] [--shield]
                       ./test.sh faults --guarantees all|CLUSTER,... [--seed N[/M]] [--minutes M] [--count N]
                       ./test.sh faults --majority witness|three|witness,three [--seed N[/M]] [--minutes M] [--count N]
                       ./test.sh faults --list
                  --seed      repeat the fault sequence of seed N, starting at fault M. Default: a random seed
                  --minutes   start no new fault after this many minutes. Default: 15
                  --count     stop after this many faults of each of the two lists
                  --only      inject only these kinds of faults
                  --topology  use only this network topology, and no cluster with services. Default: by the seed
                  --labs      run this many clusters in parallel, 1 to 4. Default: 1
                  --table     write the longest waits to FILE as a Markdown table, as in
                              docs/internals/fault-injection.md
                  --shield    give the lab CPU priority over other work; must be the last argument
                  --guarantees
                              judge single faults by the guarantees, on these clusters of setup: pair, witness,
                              three, bgp, cloud
                  --majority  overlap faults on these clusters, and check that one node accepts connections
                  --list      list all kinds of faults and all topologies
                """);
            return 2;
        }
        using var share = options.Shielded ? new CpuShare() : null;
        Console.WriteLine($"Injecting faults with seed {options.Seed}");
        using var pauses = new MachinePauses();
        var until = LabClock.Now + (long)(options.Minutes * 60e9);
        if (options.IsMajority) return RunMajority(options, until);
        if (options.Shapes.Count > 0) return RunGuarantees(options, pauses, until);
        var (passed, failed) = RunSites(options, pauses, options.Kinds.Count == 0 ? until : (LabClock.Now + until) / 2);
        var next = options.First - 1;
        var verdicts = new ConcurrentBag<Verdict>();
        var labs = Enumerable.Range(0, options.Labs).Select(_ => new Thread(Go)).ToList();
        labs.ForEach(lab => lab.Start());
        labs.ForEach(lab => lab.Join());
        if (options.Table is { } file) File.WriteAllText(file, TroubleTable.Of(verdicts));
        Console.WriteLine($"{passed} passed, {failed} failed");
        return failed == 0 ? 0 : 1;

        void Go()
        {
            using var ring = new Ring(pauses);
            while (LabClock.Now < until && options.Kinds.Count > 0)
            {
                var number = Interlocked.Increment(ref next);
                if (number - options.First >= options.Count) return;
                var trouble = options.Draw(number);
                var verdict = Evaluate(ring, trouble,
                    $"\n       reproduce: ./test.sh faults {options.Reproducing(trouble)}");
                if (verdict is not null) verdicts.Add(verdict);
                if (verdict is { Broken.Count: 0 }) Interlocked.Increment(ref passed);
                else Interlocked.Increment(ref failed);
            }
        }
    }

    private static int RunGuarantees(TroublesOptions options, MachinePauses pauses, long until)
    {
        var (number, failed) = (options.First, 0);
        var ring = new GuaranteeRing(pauses, static line => Console.WriteLine($"       {line}"));
        for (; LabClock.Now < until && number - options.First < options.Count; number++)
        {
            var (plan, id) = (GuaranteePlan.Draw(options.Shapes, options.Seed, number), $"{options.Seed}/{number}");
            Console.WriteLine($"{id} {plan}");
            if (ring.Evaluate(plan, $"{id}/guarantees") is not [_, ..] broken) continue;
            failed++;
            broken.ForEach(static rule => Console.WriteLine($"FAILED {rule}"));
            Console.WriteLine($"       reproduce: ./test.sh faults --seed {id} --count 1 --guarantees "
                + string.Join(',', options.Shapes.Distinct()).ToLowerInvariant());
        }

        Console.WriteLine($"{number - options.First - failed} passed, {failed} failed");
        return failed == 0 ? 0 : 1;
    }

    private static int RunMajority(TroublesOptions options, long until)
    {
        var (number, failed) = (options.First, 0);
        bool GoesOn() => LabClock.Now < until && number - options.First < options.Count;
        while (GoesOn())
        {
            var series = (number - 1) / MajorityFaults.TrialsPerCluster;
            var shape = options.Shapes[series % options.Shapes.Count];
            using var cluster = MajorityFaults.Start(shape);
            while (GoesOn() && (number - 1) / MajorityFaults.TrialsPerCluster == series)
            {
                var id = $"{options.Seed}/{number}";
                var faults = new MajorityFaults(cluster, Trouble.From(options.Seed, 15, number++));
                if (faults.Evaluate(line => Console.WriteLine($"{id} {shape}: {line}")) is not { } broken) continue;
                failed++;
                Console.WriteLine($"FAILED {id}: {broken}");
                Ring.SaveReport($"{id}/majority", [broken, cluster.Transcript]);
                break;
            }
        }

        Console.WriteLine($"{number - options.First - failed} passed, {failed} failed");
        return failed == 0 ? 0 : 1;
    }

    private static (int Passed, int Failed) RunSites(TroublesOptions options, MachinePauses pauses, long until)
    {
        var (passed, failed) = (0, 0);
        using var ring = new SiteRing(pauses);
        while (options.SiteKinds.Count > 0 && LabClock.Now < until && passed + failed < options.Count)
        {
            var number = options.First + passed + failed;
            var (fault, random) = options.DrawSite(number);
            var broken = ring.Evaluate(fault, random, $"{options.Seed}/{number}/services");
            Console.WriteLine(string.Join("\n       ",
            [
                $"{(broken.Count == 0 ? "passed" : "FAILED")} {options.Seed}/{number} {fault.Name}", .. broken,
                .. broken.Take(1).Select(_ => $"reproduce: ./test.sh faults {options.ReproducingSite(number)}"),
            ]));
            if (broken.Count == 0) passed++;
            else failed++;
        }
        return (passed, failed);
    }

    /// <summary>Null: the lab itself could not do it. Told like a failure, because nothing was shown.</summary>
    private static Verdict? Evaluate(Ring ring, Trouble trouble, string reproduction)
    {
        try
        {
            var verdict = ring.Evaluate(trouble);
            Console.WriteLine(verdict + (verdict.Broken.Count > 0 ? reproduction : ""));
            return verdict;
        }
        catch (Exception e) when (e is IOException or InvalidOperationException or TimeoutException
            or AggregateException or Win32Exception)
        {
            Console.WriteLine($"FAILED {trouble.Id} {trouble}: {e.Message}{reproduction}");
            ring.Forget();
            return null;
        }
    }
}
