using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>When the records of a virtual IP, a service or the cluster begin. The earlier of two copies wins.
/// </summary>
/// <param name="Id">The virtual IP, <c>service/NAME</c>, or <see cref="Cluster"/>.</param>
/// <param name="Since">Microseconds since 1970.</param>
internal sealed record ObservationStart(string Id, long Since) : IReplicated
{
    public const string Cluster = "cluster";

    public static string IdOf(ServiceSnapshot service) => $"service/{service.Id}";

    /// <summary>The ids of the configured virtual IPs and services.</summary>
    public static IEnumerable<string> IdsOf(ClusterSnapshot cluster) =>
        VirtualIps.Of(cluster).Select(static vip => vip.Address).Concat(cluster.Services.Select(IdOf));
}
