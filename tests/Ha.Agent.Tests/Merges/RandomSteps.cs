using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Merges;

/// <summary>Draws the plan of a seed. Each step is drawn after the previous one has run, and suits the state.</summary>
internal sealed class RandomSteps(MergeCluster cluster, int seed)
{
    private readonly SplitMix64 random = new(~(ulong)seed);
    private readonly List<int> unissued =
        [.. Enumerable.Range(0, cluster.Certificates.Files.Count).Except([Operators.FirstCertificate])];

    public IEnumerable<PlanStep> ChangesAndFaults()
    {
        // Most runs begin with a partition, so that few rounds suffice for a merge.
        foreach (var host in cluster.Hosts.Skip(1).Where(_ => random.Chance(3, 4)))
            yield return new(host.Name, StepKind.Isolate);
        foreach (var host in cluster.Hosts)
            yield return new(host.Name, StepKind.Start) { Wait = host == cluster.Hosts[^1] ? 3500 : 0 };
        for (var rounds = seed % 16 == 0 ? 40 : 9; rounds > 0; rounds--)
        {
            var host = Pick(cluster.Hosts);
            var step = host.Agent is null || random.Chance(1, 4) ? Fault(host) : Change(host.Name, host.Agent);
            var longest = step.IsFault ? 6000 : 1000;
            yield return step with { Wait = random.Next(0, random.Chance(1, 3) ? 100 : longest) };
        }
    }

    public IEnumerable<PlanStep> MoveAndFault()
    {
        var flaw = (WholeChange.Flaw)Math.Max(0, random.Next(-2, 5));
        var isDisturbed = random.Chance(2, 3);
        // A node that is cut off would not be asked, so in a disturbed cluster all nodes have the flaw.
        var flawed = isDisturbed ? WholeChange.AllNodes : Pick(cluster.Hosts).Name;
        yield return new(Pick(cluster.Hosts).Name, StepKind.MoveAddress, $"{flaw}", flawed)
        {
            Wait = random.Next(0, 400),
        };
        if (isDisturbed) yield return Fault(Pick(cluster.Hosts)) with { Wait = random.Next(0, 6000) };
    }

    public IEnumerable<PlanStep> Faults()
    {
        yield return new(cluster.Hosts[0].Name, StepKind.Heal) { Wait = random.Next(0, 3000) };
        for (var count = 0; count < 12; count++)
            yield return Fault(Pick(cluster.Hosts)) with { Wait = random.Next(0, random.Chance(1, 3) ? 500 : 4000) };
    }

    private T Pick<T>(params List<T> items) => items[random.Next(0, items.Count)];

    private PlanStep Fault(MergeHost host)
    {
        var kind = host.Agent is null ? StepKind.Start : random.Next(0, 12) switch
        {
            < 4 => host.Machine.Side == 0 ? StepKind.Isolate : StepKind.Connect,
            < 6 => StepKind.Heal,
            < 7 => StepKind.Crash,
            < 8 => StepKind.Swap,
            < 9 => StepKind.LosePowerInWrite,
            < 11 => host.Machine.IsFull ? StepKind.FreeDisk : StepKind.FillDisk,
            _ => StepKind.LosePackets,
        };
        return new(host.Name, kind, kind == StepKind.LosePowerInWrite ? [$"{random.Next(0, 6)}"] : []);
    }

    private PlanStep Change(string node, MergeAgent agent) => random.Next(0, 10) switch
    {
        < 4 => Service(node, agent),
        < 5 => Location(node, agent),
        < 7 => Certificate(node, agent),
        < 9 => File(node, agent),
        _ => new(node, StepKind.Resolve, Pick(Operators.InUse, "other"), Pick(Operators.InUse, "other")),
    };

    private PlanStep Service(string node, MergeAgent agent)
    {
        var id = Pick("a", "b", "c", "d");
        if (agent.Editor.Current.Services.Any(service => service.Id == id) && random.Chance(1, 4))
            return new(node, StepKind.RemoveService, id);
        var needed = Pick<ManagedFile?>([null, .. Operators.UsableFiles(agent)]);
        return new(node, StepKind.PutService, needed is null ? [id] : [id, Operators.NameOf(needed)]);
    }

    private PlanStep Location(string node, MergeAgent agent)
    {
        var id = Pick("first", "second");
        var removes = agent.Editor.Current.Locations.Any(location => location.Id == id) && random.Chance(1, 4);
        return new(node, removes ? StepKind.RemoveLocation : StepKind.PutLocation, id);
    }

    private PlanStep Certificate(string node, MergeAgent agent)
    {
        var name = Pick("shop", "mail");
        if (Has(agent, name) && !Operators.IsUsed(agent, name) && random.Chance(1, 2))
            return new(node, StepKind.RemoveCertificate, name);
        var number = Pick(unissued);
        unissued.Remove(number);
        return new(node, StepKind.PutCertificate, name, $"{number}");
    }

    private PlanStep File(string node, MergeAgent agent)
    {
        var name = Pick("page1", "page2", Operators.Removable);
        var removes = name == Operators.Removable && Has(agent, name) && random.Chance(1, 2);
        return new(node, removes ? StepKind.RemoveFile : StepKind.PutFile, name);
    }

    private static bool Has(MergeAgent agent, string name) =>
        agent.Content.Files.Any(file => Operators.NameOf(file) == name);
}
