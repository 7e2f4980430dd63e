using Ha.Core.Configuration;
using Ha.Core.Model;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Finds the ports on which the HAProxies of a group take client requests. Belongs to one thread.</summary>
/// <param name="configOf">The files of a <c>builtin:haproxy</c> by its id; null for other resources.</param>
/// <param name="environment">The NAME=value entries that HAProxy gets.</param>
internal sealed class ClientRequests(
    Func<ActiveConfiguration> configuration, Func<string, string?> configOf, IReadOnlyList<string> environment)
{
    private readonly Dictionary<string, HaproxyEntrances> entrances = new(StringComparer.Ordinal);

    /// <summary>The resources that the group's virtual IPs lead to: its own, and those of clones.</summary>
    public static IEnumerable<ResourceDefinition> ServicesBehind(string group, ActiveConfiguration configuration) =>
        configuration.Groups.Where(own => HaproxyTurns.GroupsBefore(own, configuration).Any(other => other.Id == group))
            .SelectMany(static own => own.Resources);

    public static bool IsHaproxy(ResourceDefinition resource) => HaproxySettings.Knows(resource)
        || resource is { Class: "heartbeat" or "lsb" or "systemd", Type: "haproxy" or "haproxy.service" };

    /// <summary>The port on which an HAProxy of the group takes plain HTTP; null if there is none.</summary>
    public int? PortOf(string group, IPAddress address) => HaproxiesOf(group)
        .Select(haproxy => EntrancesOf(haproxy).PortOf(address)).FirstOrDefault(static port => port is not null);

    /// <summary>All ports that the HAProxies of the group bind for clients of an address.</summary>
    public IEnumerable<(string Resource, FrontendPort Port)> BindsOf(string group, IPAddress address) =>
        HaproxiesOf(group).SelectMany(haproxy => EntrancesOf(haproxy).PortsOf(address), static (haproxy, port) =>
            (haproxy.Id, port));

    /// <summary>Whether a resource is an HAProxy whose configuration can be read.</summary>
    public bool IsReadable(ResourceDefinition resource) => IsHaproxy(resource) && EntrancesOf(resource).IsReadable;

    private IEnumerable<ResourceDefinition> HaproxiesOf(string group) =>
        ServicesBehind(group, configuration()).Where(IsHaproxy);

    private HaproxyEntrances EntrancesOf(ResourceDefinition haproxy)
    {
        var files = configOf(haproxy.Id) ?? HaproxyParameters.DefaultConfig;
        if (!entrances.TryGetValue(files, out var known))
            entrances.Add(files, known = new HaproxyEntrances(files, environment));
        return known;
    }
}
