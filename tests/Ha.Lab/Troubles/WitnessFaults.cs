using Ha.Core.Primitives;
using Ha.Lab.Clusters;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Troubles;

/// <summary>Faults of a <see cref="SiteCluster"/> that has a witness while they last.</summary>
internal sealed class WitnessFaults(SiteCluster at, SplitMix64 random, LabWitness witness)
{
    /// <summary>Adds the witness, injects a fault, and removes it. No two nodes may hold the virtual IP.</summary>
    internal static void Inject(SiteCluster at, SplitMix64 random, Action<WitnessFaults> fault)
    {
        using var witness = new LabWitness(at.Lab);
        var faults = new WitnessFaults(at, random, witness);
        // With early takeover, a silent owner keeps the address behind its closed gate.
        at.Active.Node.Run("ha-agent", "early-takeover", "off", "--wait");
        witness.AddTo(arguments => at.Active.Node.Start(["/run/lab/ha-agent/ha-agent", .. arguments]));
        faults.AwaitGrant();
        var began = LabClock.Now;
        fault(faults);
        faults.AwaitGrant();
        Require(at.Lab.Vip.Ownership.WithSeveralOwners(began, LabClock.Now).Count == 0,
            $"the virtual IP had two owners: {at.Lab.Vip.Ownership.Since(began)}");
        at.Active.Node.Run("ha-agent", "witness", "remove");
        at.Active.Node.Run("ha-agent", "early-takeover", "on", "--wait");
    }

    internal void Outage() => KeepingTheOwner(() =>
    {
        witness.Stop();
        LabClock.WaitUntil(() => at.Cluster.Nodes.All(static node => node.Snapshot?.Arbiter?.UnreachableFrom is [_, _]),
            LoadBalancerClient.Timeout, static () => "the nodes do not report the missing witness");
        Last(0, 8);
        witness.Start();
    });

    internal void Partition() => KeepingTheOwner(() => For(at.Lab.Switch.Disturb("udp dport 694 drop"), 3, 12));

    internal void Isolation()
    {
        var port = at.Active.Node.Port;
        For(at.Lab.Switch.Disturb($"iifname \"{port}\" drop", $"oifname \"{port}\" drop"), 4, 12);
    }

    internal void Freeze()
    {
        var node = at.Active.Node;
        node.Freeze(HaNode.AgentProcess);
        For(() => node.Thaw(HaNode.AgentProcess), 4, 8);
    }

    /// <summary>The witness loses its record shortly before the owner loses the witness.</summary>
    internal void Amnesia()
    {
        witness.Stop();
        witness.Start();
        Last(0, 2);
        Isolation();
    }

    internal void PowerLoss() => For(new Patient(at.Cluster, at.Active).Off(), 5, 12);

    private static void Require(bool holds, string otherwise)
    {
        if (!holds) throw new InvalidOperationException(otherwise);
    }

    private void KeepingTheOwner(Action fault)
    {
        var began = LabClock.Now;
        fault();
        AwaitGrant();
        Require(!at.Lab.Vip.Ownership.Changes.Any(change => change.At >= began),
            $"the virtual IP has moved: {at.Lab.Vip.Ownership.Since(began)}");
    }

    private void AwaitGrant() => LabClock.WaitUntil(() => at.Cluster.Nodes.All(node =>
            node.Snapshot is { Transition: null, View.Members.Length: 2, Arbiter: { UnreachableFrom: [] } arbiter }
            && arbiter.Holder == at.Active.Node.Name),
        LoadBalancerClient.Timeout, static () => "the owner does not hold the grant");

    private void For(Action end, int minSeconds, int maxSeconds)
    {
        Last(minSeconds, maxSeconds);
        end();
    }

    private void Last(int minSeconds, int maxSeconds) =>
        LabClock.Pause(TimeSpan.FromMilliseconds(random.Next(1000 * minSeconds, 1000 * maxSeconds)));
}
