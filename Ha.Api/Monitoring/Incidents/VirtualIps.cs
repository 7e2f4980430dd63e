using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Incidents;

internal static class VirtualIps
{
    /// <summary>Each configured virtual IP once, with the id of its group.</summary>
    public static List<(string Address, string Group)> Of(ClusterSnapshot cluster) =>
    [
        .. cluster.Groups.SelectMany(static group => group.Resources.Select(static resource => resource.Vip)
            .OfType<VipSnapshot>().Select(vip => (vip.Address, Group: group.Id))).DistinctBy(static vip => vip.Address),
    ];
}
