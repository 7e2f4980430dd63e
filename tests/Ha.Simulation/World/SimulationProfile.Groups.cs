using System.Globalization;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Simulation.World;

/// <summary>What the cluster runs.</summary>
public sealed partial record SimulationProfile
{
    /// <summary>Last octet of the first group's address.</summary>
    public const int FirstAddress = 100;

    // Between the addresses of one group: no two groups share one.
    private const int NextAddress = 10;

    /// <summary>A group as the reference cluster has it: virtual IPs first, scripts after them.</summary>
    /// <param name="number">Makes names and addresses unique.</param>
    /// <param name="preferred">The node it prefers.</param>
    /// <param name="scripts">How many scripts follow the addresses.</param>
    /// <param name="monitors">Whether all of it has monitors of its own instead of the default.</param>
    /// <param name="addresses">How many addresses it has, at least one.</param>
    public static ResourceGroup Group(
        int number, int preferred, int scripts, bool monitors = false, int addresses = 1)
    {
        var resources = ImmutableArray.CreateBuilder<ResourceDefinition>();
        for (var address = 0; address < addresses; address++)
            resources.Add(Address(number + (address * NextAddress), monitors));
        for (var script = 0; script < scripts; script++)
            resources.Add(Script(script == 0 ? "haproxy" : "nginx", number, monitors));
        return new ResourceGroup
        {
            Id = resources[0].Id, PreferredNode = NodeName(preferred), Resources = resources.ToImmutable(),
        };
    }

    /// <summary>A script that runs on every node, as a warm HAProxy does.</summary>
    /// <param name="number">Makes its name unique.</param>
    public static ResourceGroup Everywhere(int number) => new()
    {
        Id = $"everywhere{number}", PreferredNode = null, IsClone = true,
        Resources = [Script("warm", number, monitors: false)],
    };

    /// <summary>The number that a group was made with.</summary>
    public static int NumberOf(ResourceGroup group) => int.Parse(
        group.Resources[0].Vip is { } vip ? vip.Address.Split('.')[3] : group.Resources[0].Arguments[0],
        CultureInfo.InvariantCulture) - (group.Resources[0].IsVip ? FirstAddress : 0);

    /// <summary>The same cluster without one of its groups, and without what others had to do with it.</summary>
    public SimulationProfile Without(int group) => this with
    {
        Groups = Groups.RemoveAt(group), Ties = Ties.RemoveAll(tie => tie.Concerns(Groups[group].Id)),
        Checks = Checks.RemoveAll(check => check.Group == Groups[group].Id),
    };

    private static ResourceDefinition Address(int number, bool monitors)
    {
        var address = $"192.168.1.{FirstAddress + number}";
        return new ResourceDefinition
        {
            Id = $"{address}/24/eth0:{number}",
            Class = "builtin",
            Type = "vip",
            Vip = new VirtualIp(address, 24, "eth0", $"eth0:{number}", null),
            ProbeTimeout = TimeSpan.FromSeconds(4),
            StartTimeout = TimeSpan.FromSeconds(6),
            StopTimeout = TimeSpan.FromSeconds(6),
            Monitors = monitors
                ? [new MonitorDefinition(TimeSpan.FromSeconds(10), Timeout: TimeSpan.FromSeconds(4))] : [],
        };
    }

    private static ResourceDefinition Script(string name, int number, bool monitors) => Address(number, monitors) with
    {
        Id = $"{name}{number}", Class = "heartbeat", Type = name, Vip = null, Arguments = [number.ToString()],
    };

    private static ImmutableArray<ResourceGroup> DrawGroups(SplitMix64 random, int nodes)
    {
        int[] counts = [1, 1, 1, 2, 2, 3];
        var groups = ImmutableArray.CreateBuilder<ResourceGroup>();
        var count = counts[random.Next(0, counts.Length)];
        for (var number = 0; number < count; number++)
        {
            var preferred = number == 0 ? 0 : random.Next(0, nodes);
            groups.Add(Group(number, preferred, number == 0 ? 1 : random.Next(0, 3)));
        }

        return groups.ToImmutable();
    }
}
