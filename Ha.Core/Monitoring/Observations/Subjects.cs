using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Observations;

/// <summary>The names of what is observed, and of what an incident is about.</summary>
internal static class Subjects
{
    /// <summary>Maintenance mode and drills, which explain any outage.</summary>
    public const string Work = "work";

    /// <summary>The groups that are observed, those with a virtual IP first.</summary>
    private const int MaxGroups = 128;

    public static string Address(string address) => $"address/{address}";

    public static string Group(string id) => $"group/{id}";

    public static string Service(string id) => $"service/{id}";

    public static string Node(string name) => $"node/{name}";

    public static string Topic(string name) => $"topic/{name}";

    /// <summary>The explanations of a group's outages.</summary>
    public static string Causes(string group) => $"causes/{group}";

    public static bool IsService(string? subject) => subject?.StartsWith("service/", StringComparison.Ordinal) == true;

    public static bool IsNode(string? subject) => subject?.StartsWith("node/", StringComparison.Ordinal) == true;

    public static List<GroupSnapshot> Groups(ClusterSnapshot cluster) =>
        [.. Redundancy.Services(cluster).OrderBy(static group => !ServiceName.AddressesOf(group).Any())
            .Take(MaxGroups)];

    /// <summary>What clients connect to: each virtual IP of a group, or the group itself if it has none.</summary>
    public static IEnumerable<(string Subject, ResourceSnapshot? Vip)> Of(GroupSnapshot group) => group.Resources
        .Where(static resource => resource.Vip is not null)
        .Select(static resource => (Address(resource.Vip!.Address), (ResourceSnapshot?)resource))
        .DefaultIfEmpty((Group(group.Id), null));
}
