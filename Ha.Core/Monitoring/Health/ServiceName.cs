namespace Ha.Core.Monitoring.Health;

/// <summary>Groups and load-balanced services as their clients and users know them.</summary>
internal static class ServiceName
{
    private const int MaxNamed = 3;

    /// <summary>One or more load-balanced services.</summary>
    public static string Of(IReadOnlyCollection<string> services) =>
        ClusterHealthMessages.HealthServices([.. services.Take(MaxNamed)], services.Count).Text;

    /// <summary>The group's virtual IPs, or its id if it has none.</summary>
    public static string Of(GroupSnapshot group) =>
        string.Join(", ", AddressesOf(group)) is { Length: > 0 } addresses ? addresses : group.Id;

    /// <summary>Whether a group contains a virtual IP of a service.</summary>
    public static bool Carries(GroupSnapshot group, ServiceSnapshot service) =>
        group.Resources.Any(resource => service.Listen.Any(port => port.Resource == resource.Id));

    public static IEnumerable<string> AddressesOf(GroupSnapshot group) =>
        group.Resources.Select(static resource => resource.Vip?.Address).OfType<string>();
}
