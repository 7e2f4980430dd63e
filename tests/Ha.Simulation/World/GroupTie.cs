using Ha.Core.Configuration.Documents;
using Ha.Core.Model;
using Ha.Core.Policy.Model;
using Ha.Core.Primitives;

namespace Ha.Simulation.World;

/// <summary>What one group means for another.</summary>
public enum TieKind
{
    /// <summary>It runs only where the other does.</summary>
    Together = 0,

    /// <summary>It never runs where the other does.</summary>
    Apart = 1,

    /// <summary>It runs only while the other does, wherever: started after it, stopped before it.</summary>
    After = 2,

    /// <summary>It is started after the other when both are started in one transition.</summary>
    AfterIfBoth = 3,
}

/// <summary>A constraint between two groups.</summary>
/// <param name="Kind">What it says.</param>
/// <param name="Group">Id of the group that follows.</param>
/// <param name="Other">Id of the group that it follows.</param>
public sealed record GroupTie(TieKind Kind, string Group, string Other)
{
    /// <summary>Whether it speaks of a group.</summary>
    public bool Concerns(string group) => Group == group || Other == group;

    /// <summary>A document with this constraint in it.</summary>
    public ConfigurationDocument AddTo(ConfigurationDocument document) => Kind switch
    {
        TieKind.Together or TieKind.Apart => document with
        {
            Colocations = document.Colocations.Add(new ConfiguredColocation
            {
                Id = Name, Resource = Group, With = Other,
                Score = Kind == TieKind.Together ? Score.Infinity : -Score.Infinity,
            }),
        },
        TieKind.After or TieKind.AfterIfBoth => document with
        {
            Orders = document.Orders.Add(new ConfiguredOrder
            {
                Id = Name, First = Other, Then = Group,
                Kind = Kind == TieKind.After ? OrderKind.Mandatory : OrderKind.Optional,
            }),
        },
    };

    private string Name => $"{Group}-{Kind}-{Other}".ToLowerInvariant();
}

/// <summary>
/// Clusters whose groups have to do with each other: several addresses in a group, groups that go together, stay apart
/// or follow each other, and a service that runs on every node under an address that moves.
/// </summary>
internal static class TieDraw
{
    /// <summary>Gives a drawn cluster other groups, and ties between them that can all be kept at once.</summary>
    /// <param name="random">A stream of its own: whatever else is drawn stays as it was.</param>
    /// <param name="profile">The cluster.</param>
    public static SimulationProfile Tie(SplitMix64 random, SimulationProfile profile)
    {
        var groups = ImmutableArray.CreateBuilder<ResourceGroup>();
        var ties = ImmutableArray.CreateBuilder<GroupTie>();
        var count = random.Next(1, 5);
        for (var number = 0; number < count; number++)
        {
            groups.Add(SimulationProfile.Group(
                number, number == 0 ? 0 : random.Next(0, profile.Nodes), random.Next(0, 3),
                addresses: random.Chance(1, 2) ? 1 : random.Next(2, 5)));
            if (number > 0) AddTies(random, ties, groups[number].Id, groups[random.Next(0, number)].Id);
        }

        if (count == 1 || random.Chance(1, 3))
        {
            groups.Add(SimulationProfile.Everywhere(count));
            ties.Add(new GroupTie(TieKind.Together, groups[0].Id, groups[count].Id));
            if (random.Chance(2, 3)) ties.Add(new GroupTie(TieKind.AfterIfBoth, groups[0].Id, groups[count].Id));
        }

        return profile with
        {
            Groups = groups.ToImmutable(), Ties = ties.ToImmutable(), ResultsTogether = random.Chance(1, 2),
        };
    }

    /// <summary>Gives a drawn cluster groups of addresses that follow this product's own HAProxy.</summary>
    /// <param name="random">A stream of its own: whatever else is drawn stays as it was.</param>
    /// <param name="profile">The cluster.</param>
    public static SimulationProfile Warm(SplitMix64 random, SimulationProfile profile)
    {
        var count = random.Next(1, 3);
        var haproxies = SimulationProfile.Everywhere(count);
        var groups = Enumerable.Range(0, count).Select(number => SimulationProfile.Group(
            number, random.Next(0, profile.Nodes), scripts: 0, addresses: random.Next(1, 3))).ToImmutableArray();
        var ties = ImmutableArray.CreateBuilder<GroupTie>();
        foreach (var group in groups)
        {
            ties.Add(new GroupTie(TieKind.Together, group.Id, haproxies.Id));
            if (random.Chance(3, 4)) ties.Add(new GroupTie(TieKind.AfterIfBoth, group.Id, haproxies.Id));
        }

        return profile with
        {
            Groups = groups.Add(haproxies), Ties = ties.ToImmutable(), ClonesAreHaproxy = true,
            ResultsTogether = random.Chance(1, 2), Unattended = random.Chance(1, 2),
        };
    }

    // Each follows one that was there before it: nothing goes in a circle, and two nodes are always enough.
    private static void AddTies(
        SplitMix64 random, ImmutableArray<GroupTie>.Builder ties, string group, string other)
    {
        var place = random.Next(0, 5);
        if (place is 0 or 1) ties.Add(new GroupTie(TieKind.Together, group, other));
        else if (place is 2 or 3) ties.Add(new GroupTie(TieKind.Apart, group, other));
        var order = random.Next(0, 5);
        if (order is 0 or 1) ties.Add(new GroupTie(TieKind.After, group, other));
        else if (order == 2) ties.Add(new GroupTie(TieKind.AfterIfBoth, group, other));
    }
}
