using System.Globalization;
using Ha.Core.Primitives;
using Ha.Lab.Topologies;

namespace Ha.Lab.Troubles;

/// <summary>Which nodes get a trouble.</summary>
internal enum Place
{
    /// <summary>The one that holds the address.</summary>
    Active,

    /// <summary>One that does not.</summary>
    Standby,

    /// <summary>All at the same moment.</summary>
    Both,

    /// <summary>The active one; when it is over there, the next.</summary>
    InTurn,
}

/// <summary>A trouble as it was drawn.</summary>
/// <param name="Seed">Seed of the run.</param>
/// <param name="Number">Its place in the run.</param>
/// <param name="Nodes">How many nodes the cluster has.</param>
/// <param name="Service">What serves.</param>
/// <param name="Kind">What happens.</param>
/// <param name="Place">Where.</param>
/// <param name="Seconds">How long it lasts each time; 0 for a blow.</param>
/// <param name="Times">How often.</param>
/// <param name="Pause">Seconds between two times, and between two nodes.</param>
internal sealed record Trouble(ulong Seed, int Number, int Nodes, Service Service, TroubleKind Kind, Place Place,
    double Seconds, int Times, double Pause)
{
    /// <summary>So many troubles in a row have the same cluster, when they fit it: a new one costs time.</summary>
    private const int SameCluster = 6;

    /// <summary>Faults in a row with the same topology: few enough that 15 minutes reach every topology.</summary>
    private const int SameTopology = 3;

    /// <summary>The network around the cluster.</summary>
    internal Topology Topology { get; init; } = Topology.Plain;

    /// <summary>Whether <see cref="ReadinessRule"/> is checked after the recovery, which ends the cluster.</summary>
    internal bool EndsWithPowerOff { get; init; }

    /// <summary>When the fault interrupts a rollout, as a percentage of an undisturbed rollout's duration.</summary>
    internal int RolloutPercent { get; init; }

    /// <summary>Draws one: equal arguments give equal troubles.</summary>
    /// <param name="kinds">Kinds to draw from: each comes once before one comes twice.</param>
    /// <param name="seed">Seed of the run.</param>
    /// <param name="number">Place in the run, from 1.</param>
    internal static Trouble Draw(IReadOnlyList<TroubleKind> kinds, ulong seed, int number)
    {
        var (fault, next) = (DrawFault(kinds, seed, number), DrawFault(kinds, seed, number + 1));
        var isLastOfCluster = fault.Kind.FollowsSwitchover || fault.MustKeepConnections
            || (fault.Nodes, fault.Service, fault.Topology) != (next.Nodes, next.Service, next.Topology);
        return fault with { EndsWithPowerOff = isLastOfCluster || From(seed, 5, number).Chance(1, 6) };
    }

    private static Trouble DrawFault(IReadOnlyList<TroubleKind> kinds, ulong seed, int number)
    {
        var kind = Deal(kinds, seed, 1, number - 1);
        var cluster = From(seed, 2, (number - 1) / SameCluster);
        var (nodes, service) = (cluster.Chance(1, 3) ? 3 : 2, (Service)cluster.Next(0, 3));
        var draw = From(seed, 3, number);
        var place = (Place)draw.Next(0, 4);
        // From 0.3 s to 2 minutes, short ones more often.
        var seconds = Math.Round(0.3 * Math.Pow(400, Math.Pow(draw.Next(0, 1000) / 1000.0, 1.5)), 1);
        var often = draw.Next(0, 4);
        var (times, pause) = kind.IsBlow
            ? often switch
            {
                0 or 1 => (1, 5),
                2 => (5, draw.Next(2, 60) / 10.0),
                _ => (draw.Next(5, 30), 1),
            }
            : often < 3 || seconds > 10 ? (1, draw.Next(5, 120) / 10.0) : (draw.Next(2, 6), draw.Next(3, 40) / 10.0);
        if (kind.OnlyOn is { } only) (place, times) = (only, 1);
        if (kind.Rollout is not null) (place, times) = (place == Place.InTurn ? Place.Active : place, 1);
        seconds = Math.Max(seconds, kind.MinSeconds);
        // A third false alarm would suspend early takeover.
        if (kind.SurvivedSeconds is { } survived) (nodes, times, seconds) = (2, 1, Math.Min(seconds, survived));
        // Two minutes in all, whichever way.
        if (place == Place.InTurn && kind.SurvivedSeconds is null) seconds = Math.Round(seconds / nodes, 1);
        return new Trouble(seed, number, nodes, kind.Needs ?? service, kind,
            kind.StrikesAll ? Place.Active : place, kind.IsBlow ? 0 : seconds, times, pause)
        {
            Topology = Deal(Topology.All, seed, 4, (number - 1) / SameTopology),
            RolloutPercent = From(seed, 6, number).Next(0, 101),
        };
    }

    /// <summary>Whether no node was without it.</summary>
    internal bool IsEverywhere => Kind.StrikesAll || Place == Place.Both;

    /// <summary>
    /// Whether every open connection must finish or be ended. After a failure of all nodes, none knows the connections.
    /// </summary>
    internal bool MustEndConnections => !Kind.LosesClientPackets && (!IsEverywhere || Kind.Leaves == Leaves.NodeWell);

    internal bool MustKeepConnections => Kind.SurvivedSeconds is not null;

    /// <summary>Whether the topology hides the fault: no standby gets responses that go to the virtual IP.</summary>
    internal bool IsUndetectable => Kind.NeedsBackendOnStandby && Topology.ConnectsFromVirtualIp;

    /// <summary>Its own seed: a run that begins with it.</summary>
    internal string Id => string.Create(CultureInfo.InvariantCulture, $"{Seed}/{Number}");

    /// <inheritdoc/>
    public override string ToString()
    {
        var where = Kind.StrikesAll ? "" : Place switch
        {
            Place.Active => " on the active node",
            Place.Standby => " on a passive node",
            Place.Both => " on all nodes",
            Place.InTurn => " on each node in turn",
        };
        var length = Kind.IsBlow ? "" : string.Create(CultureInfo.InvariantCulture, $" for {Seconds} s");
        var often = Times == 1 ? ""
            : string.Create(CultureInfo.InvariantCulture, $", {Times} times, {Pause} s apart");
        var service = Service.ToString().ToLowerInvariant();
        var moment = Kind.Rollout == RolloutScenario.Interrupted ? $" at {RolloutPercent} %" : "";
        return $"{Kind.Name}{moment}{where}{length}{often} ({Nodes} nodes, {service}, {Topology.Name})";
    }

    // Each item comes once, in shuffled order, before any comes twice.
    internal static T Deal<T>(IReadOnlyList<T> items, ulong seed, ulong what, int index)
    {
        var draw = From(seed, what, index / items.Count);
        var deck = items.ToList();
        for (var i = deck.Count - 1; i > 0; i--)
        {
            var other = draw.Next(0, i + 1);
            (deck[i], deck[other]) = (deck[other], deck[i]);
        }
        return deck[index % items.Count];
    }

    // Each draw has a generator of its own, so that a run can begin anywhere.
    internal static SplitMix64 From(ulong seed, ulong what, int number) =>
        new(new SplitMix64(seed).Next() ^ (what << 56) ^ (ulong)number * 0x9E3779B97F4A7C15);
}
