namespace Ha.Core.Monitoring.Health;

/// <summary>A group as its clients know it.</summary>
internal static class ServiceName
{
    /// <summary>The group's virtual IPs, or its id if it has none.</summary>
    public static string Of(GroupSnapshot group) =>
        string.Join(", ", AddressesOf(group)) is { Length: > 0 } addresses ? addresses : group.Id;

    public static IEnumerable<string> AddressesOf(GroupSnapshot group) =>
        group.Resources.Select(static resource => resource.Vip?.Address).OfType<string>();
}
