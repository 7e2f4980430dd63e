namespace Ha.Api.Incidents;

/// <summary>When the records of a virtual IP, or of the whole cluster, begin. The earlier of two copies wins.</summary>
/// <param name="Id">The virtual IP, or <see cref="Cluster"/>.</param>
/// <param name="Since">Microseconds since 1970.</param>
internal sealed record ObservationStart(string Id, long Since) : IReplicated
{
    public const string Cluster = "cluster";
}
