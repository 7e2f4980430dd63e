using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Systemd;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Setup;
using Ha.Core.Model;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// Converts a group of virtual IPs and <c>systemd:haproxy</c> into the layout of a new cluster. Options, nodes,
/// fencing, locations and health checks are kept, and a check of type <c>service</c> is added.
/// </summary>
internal static class HaproxyConversion
{
    /// <summary>Whether the distribution's unit runs on all nodes already.</summary>
    public static bool IsConverted(ConfigurationDocument document) => document.Resources.Any(resource =>
        resource.Type == HaproxyParameters.Type && resource.Parameters.ContainsKey(HaproxyParameters.Unit)
        && document.Clones.Any(clone => clone.Resource == resource.Id));

    /// <param name="deadtime">The shortest deadtime of all nodes.</param>
    /// <exception cref="SetupException">The configuration has more than such a group.</exception>
    public static ConfigurationDocument Convert(ConfigurationDocument document, TimeSpan deadtime)
    {
        ImmutableArray<ConfiguredResource> addresses = [.. document.Resources.Where(IsVip)];
        var services = document.Resources.Where(static resource => !IsVip(resource)).ToList();
        if (services.Find(static resource => !IsHaproxyUnit(resource)) is { } other)
            throw Unsupported($"it has the resource {other.Id} of type {other.Type}");
        if (addresses.IsEmpty || services is not [var unit] || document.Groups is not [var group]
            || group.Members.Length != document.Resources.Length)
            throw Unsupported("its virtual IPs and HAProxy are not one group");
        if (document is not { Clones: [], Colocations: [], Orders: [] })
            throw Unsupported("it has clones, colocations or orders");
        if (group.Meta is not null || document.Options is { SymmetricCluster: false })
            throw Unsupported($"it sets symmetricCluster, or meta attributes of the group {group.Id}");

        var haproxy = ClusterLayout.Haproxy(HaproxyParameters.DistributionUnit);
        var layout = new ClusterLayout
        {
            Addresses = addresses,
            // The longest lease that keeps the rule "deadtime is at least the lease and one second".
            Lease = Math.Clamp((int)deadtime.TotalSeconds - 1, 1, VirtualIpNumbers.Lease.Preset),
            WarmHaproxy = haproxy with
            {
                Meta = unit.Meta,
                Operations = [.. unit.Operations.Where(static operation => operation.Name != OperationName.Monitor),
                    .. haproxy.Operations],
            },
        };
        return layout.ApplyTo(document with
        {
            Locations = [.. document.Locations.Select(location => location with
            {
                Id = location.Id == $"{group.Id}-prefers-{location.Node}"
                    ? $"{layout.MovingId}-prefers-{location.Node}" : location.Id,
                Resource = layout.MovingId,
            })],
            Checks = [.. document.Checks.Select(check => check.Effect is { Group: not null } effect
                ? check with { Effect = effect with { Group = layout.MovingId } } : check)],
        });
    }

    private static bool IsVip(ConfiguredResource resource) => resource.Type == ClusterLayout.VipType;

    private static bool IsHaproxyUnit(ConfiguredResource resource) =>
        resource.Type.Split(':', 2) is ["systemd", var unit]
        && UnitName.Complete(unit) == HaproxyParameters.DistributionUnit;

    private static SetupException Unsupported(string reason) => new(
        $"the cluster cannot be converted, because {reason}. --convert handles one group of virtual IPs and "
        + "systemd:haproxy. Use `ha-agent config edit`; `ha-agent setup --print` shows the target");
}
