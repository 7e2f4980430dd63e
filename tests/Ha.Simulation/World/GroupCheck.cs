using Ha.Core.Configuration.Documents;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Simulation.World;

/// <summary>A health check that says where a group does not belong.</summary>
/// <param name="Group">Id of the group.</param>
/// <param name="Where">On which nodes it looks.</param>
/// <param name="Interval">Time between two looks.</param>
/// <param name="Rise">Good looks until it is healthy again.</param>
/// <param name="Fall">Bad looks until it is unhealthy.</param>
/// <param name="HoldDown">How long it stays unhealthy at least when it flaps.</param>
public sealed record GroupCheck(
    string Group, CheckPlace Where, TimeSpan Interval, int Rise, int Fall, TimeSpan HoldDown)
{
    /// <summary>The longest time until it counts as healthy again once what it looks at is well.</summary>
    public TimeSpan LongestRecovery => (HoldDown * (1 << (HealthCheck.MaxLevel - 1))) + (Interval * (Rise + 2));

    /// <summary>The longest time until it counts as unhealthy once what it looks at always fails.</summary>
    public TimeSpan LongestFall => Interval * (Fall + 2);

    /// <summary>A document with this check in it.</summary>
    public ConfigurationDocument AddTo(ConfigurationDocument document) => document with
    {
        Checks = document.Checks.Add(new ConfiguredCheck
        {
            Id = $"{Group}-check",
            Type = CheckKind.Systemd,
            Parameters = SortedText.Empty.Add(CheckParameters.Unit, "simulated.service"),
            Interval = Interval, Rise = Rise, Fall = Fall, HoldDown = HoldDown, Where = Where,
            Effect = new ConfiguredEffect { Group = Group },
        }),
    };
}

/// <summary>Gives clusters health checks.</summary>
internal static class CheckDraw
{
    /// <summary>Adds checks to a drawn cluster, and to some of them ties between groups as well.</summary>
    /// <param name="random">A stream of its own: whatever else is drawn stays as it was.</param>
    /// <param name="profile">The cluster.</param>
    public static SimulationProfile Add(SplitMix64 random, SimulationProfile profile)
    {
        var drawn = random.Chance(1, 3) ? TieDraw.Tie(random, profile) : profile;
        var checks = ImmutableArray.CreateBuilder<GroupCheck>();
        foreach (var group in drawn.Groups)
        {
            if (checks.Count > 0 && random.Chance(1, 3)) continue;
            // Where it looks only beside its group, nothing but the hold-down keeps the group from coming back at once.
            var where = random.Chance(1, 3) ? CheckPlace.Active : CheckPlace.Everywhere;
            checks.Add(new GroupCheck(
                group.Id, where, TimeSpan.FromSeconds(random.Next(1, 6)), random.Next(1, 3), random.Next(1, 4),
                TimeSpan.FromSeconds(where == CheckPlace.Active ? random.Next(1, 3) : random.Next(0, 3))));
        }

        return drawn with { Checks = checks.ToImmutable() };
    }
}
