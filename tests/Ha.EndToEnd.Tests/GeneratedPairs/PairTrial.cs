using Ha.Lab;
using static Ha.EndToEnd.Tests.GeneratedPairs.PairHosts;

namespace Ha.EndToEnd.Tests.GeneratedPairs;

/// <summary>
/// The differences that docs/getting-started/migrating-from-keepalived.md lists, as far as they concern the owner.
/// </summary>
internal enum Difference
{
    /// <summary>The limits of 1 and 254, in a combination of failed checks that the import has named.</summary>
    PriorityLimit,

    /// <summary>The target of a switchover keeps the group, although the other node would preempt.</summary>
    Placement,
}

/// <summary>Applies random faults to one pair, and compares the owners after each.</summary>
internal sealed class PairTrial(GeneratedPair pair, PairHosts hosts, Random random)
{
    private const int Faults = 7;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    private readonly HashSet<(string Node, string Check)> failing = [];
    private GeneratedNode? placedOn;
    private bool isApart;

    /// <summary>Each step, with the owners after it.</summary>
    public List<string> Steps { get; } = [];

    public HashSet<Difference> Differences { get; } = [];

    /// <summary>How often keepalived's owner has changed.</summary>
    public int Moves { get; private set; }

    private string Owner { get; set; } = "";

    // The products may disagree from then on, because a tie keeps each owner.
    private bool HasEnded => Differences.Contains(Difference.PriorityLimit);

    public void Run()
    {
        hosts.Install();
        foreach (var node in random.Next(2) == 0 ? pair.Nodes : pair.Nodes.Reverse()) Start(node);
        for (var fault = 0; fault < Faults && !HasEnded; fault++)
        {
            // Most faults strike the owner, because few of the others move anything.
            var node = random.Next(3) > 0 && NodeOf(Owner) is { } owner ? owner : pair.Nodes[random.Next(2)];
            if (isApart) Interrupt(placedOn!, "client cable", hosts.SetClientCable);
            else Inject(node);
        }
    }

    private GeneratedNode? NodeOf(string name) => Array.Find(pair.Nodes, node => node.Name == name);

    private void Inject(GeneratedNode node)
    {
        switch (random.Next(12))
        {
            case 0: Interrupt(node, "client cable", hosts.SetClientCable); break;
            case 1 when pair.HasVrrpNetwork: Interrupt(node, "VRRP cable", hosts.SetVrrpCable); break;
            case 2:
                Step($"{node.Name} loses power", () => hosts.PowerOff(node));
                failing.Remove((node.Name, pair.Checks[^1]));
                hosts.Boot(node);
                Start(node);
                break;
            case 3:
                Step($"{node.Name} stops its daemons", () => hosts.StopDaemons(node));
                Start(node);
                break;
            case 4 or 5 when NodeOf(Owner) is { } owner: SwitchOver(owner, pair.Nodes[1 - owner.Index]); break;
            case 6 or 7 when failing.Count > 0: Toggle(failing.Order().ElementAt(random.Next(failing.Count))); break;
            default: Toggle((node.Name, pair.Checks[random.Next(pair.Checks.Count)])); break;
        }
    }

    private void Toggle((string Node, string Check) check)
    {
        var fails = failing.Add(check) || !failing.Remove(check);
        Step($"{check.Check} {(fails ? "fails" : "recovers")} on {check.Node}",
            () => hosts.SetCheck(NodeOf(check.Node)!, check.Check, fails));
    }

    private void Interrupt(GeneratedNode node, string cable, Action<GeneratedNode, bool> set)
    {
        Step($"{node.Name} loses its {cable}", () => set(node, false));
        Step($"{node.Name} has its {cable}", () => set(node, true));
    }

    private void Start(GeneratedNode node) => Step($"{node.Name} starts", () =>
    {
        hosts.StartDaemons(node);
        Assert.True(LabClock.Holds(() => hosts.HasJoined(node), Patience, PollInterval), "the agent does not start");
    });

    // keepalived's operators restart it on the owner.
    private void SwitchOver(GeneratedNode from, GeneratedNode to) => Step($"switchover to {to.Name}", () =>
    {
        if (!hosts.SwitchOver(to)) return;
        placedOn = to;
        hosts.StopKeepalived(from);
        Assert.True(LabClock.Holds(() => hosts.Holders(OfKeepalived) == to.Name, Patience, PollInterval),
            "the cluster has accepted a node that keepalived does not");
        hosts.StartKeepalived(from);
    });

    private void Step(string name, Action action)
    {
        if (HasEnded) return;
        Steps.Add(name);
        action();
        LabClock.Pause(pair.ReactionTime);
        var (before, after) = ("", "");
        bool IsSettled()
        {
            (before, after) = (hosts.Holders(OfKeepalived), hosts.Holders(OfAgent));
            return before.Length <= 2 && (before == after || Explain(before, after) is not null)
                && (after.Length == 0 || hosts.ClientReaches(OfAgent));
        }

        var isSettled = LabClock.Holds(IsSettled, Patience, PollInterval);
        Steps[^1] += $": keepalived [{before}], cluster [{after}]";
        Assert.True(isSettled, before == after ? "the client does not reach the owner" : "the owners differ");
        isApart = before != after;
        if (isApart) Differences.Add(Explain(before, after)!.Value);
        if (after != placedOn?.Name) placedOn = null;
        if (before != Owner) Moves++;
        Owner = before;
    }

    private Difference? Explain(string before, string after)
    {
        if (NodeOf(before) is not { } preferred || NodeOf(after) is null) return null;
        if (after == placedOn?.Name && preferred.TakesGroupsBack) return Difference.Placement;
        var weighted = failing.Where(failed => NodeOf(failed.Node) is { Priority: < 255 } node
            && node.Weights[pair.Checks.IndexOf(failed.Check)] != 0).ToHashSet();
        return hosts.Import.OwnerDifferences.Any(known => weighted.SetEquals(known.Failed)
            && (known.Before ?? before) == before && (known.After ?? after) == after) ? Difference.PriorityLimit : null;
    }
}
