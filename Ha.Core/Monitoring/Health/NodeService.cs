using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Catalog.ServiceCheckMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>How one node serves the clients of a group, or would serve them after a failover.</summary>
/// <param name="Ports">The result of each port that is probed on this node.</param>
/// <param name="Empty">Its backends that are known to have no server left.</param>
/// <param name="Running">Ids of the group's resources and clones that run on it.</param>
internal sealed record NodeService(
    string Node, List<ServiceProbe> Ports, List<DownServer> Down, List<EmptyBackend> Empty, List<string> Running)
{
    /// <summary>The first port that fails here and works on another node; null if none.</summary>
    /// <param name="trustsUnprobed">Whether a port without a result is assumed to work there.</param>
    public Message? FindPortThatWorksOn(NodeService other, bool trustsUnprobed) =>
        Ports.Find(port => ProbeResults.IsFailure(port) && other.Passes(port, trustsUnprobed)) is { } failed
            ? ServiceCheckPortFailed(failed.Problem!) : null;

    /// <summary>The first backend that is empty here and has a server on another node; null if none.</summary>
    /// <remarks>Only servers that are down are reported, so both nodes must run the same HAProxy files.</remarks>
    public Message? FindBackendThatWorksOn(NodeService other) =>
        Empty.ExceptBy(other.Empty.Select(NameOf), NameOf)
            .IntersectBy(OnlyDownHere(other).Select(static server => (server.Resource, server.Backend)), NameOf)
            .FirstOrDefault(backend => other.Running.Contains(backend.Resource)) is { } empty
            ? ServiceCheckBackendEmpty(empty.Backend, ProxyNames.ServiceOf(empty.Backend)) : null;

    /// <summary>Whether every port and server that works here also works on another node.</summary>
    /// <param name="trustsUnprobed">Whether a port without a result is assumed to work there.</param>
    public bool IsCoveredBy(NodeService other, bool trustsUnprobed) =>
        Ports.TrueForAll(port => port.Problem is not null || other.Serves(port, trustsUnprobed))
        && !other.OnlyDownHere(this).Any();

    public static bool IsSamePort(ServiceProbe first, ServiceProbe second) =>
        (first.Address, first.Port) == (second.Address, second.Port);

    private bool Serves(ServiceProbe port, bool trustsUnprobed) =>
        Ports.Find(own => IsSamePort(own, port)) is { } result ? result.Problem is null : trustsUnprobed;

    // An accepted connection does not show that a request would succeed.
    private bool Passes(ServiceProbe failed, bool trustsUnprobed) => Serves(failed, trustsUnprobed)
        && (trustsUnprobed || failed.Protocol == "tcp"
            || Ports.Exists(own => IsSamePort(own, failed) && own.Protocol == failed.Protocol));

    private IEnumerable<DownServer> OnlyDownHere(NodeService other) => Down.ExceptBy(other.Down.Select(NameOf), NameOf);

    private static (string, string) NameOf(EmptyBackend backend) => (backend.Resource, backend.Backend);

    private static (string, string, string) NameOf(DownServer down) => (down.Resource, down.Backend, down.Server);
}
