using Ha.Agent.Addresses.Vips;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Model;

namespace Ha.Agent.Commands.Setup;

/// <summary>Undoes on this host what the cluster has changed since the migration from keepalived.</summary>
internal sealed class HostRestoration
{
    private readonly AgentPaths paths;
    private readonly HostBeforeMigration? before;
    private readonly List<string> toEnable, toStart;
    private readonly List<VirtualMac> macs;

    /// <param name="resources">The resources of the cluster configuration.</param>
    public HostRestoration(AgentPaths paths, List<ResourceDefinition> resources)
    {
        (this.paths, before) = (paths, HostBeforeMigration.Read(paths));
        var units = resources.Select(static resource => (Unit: NodeStart.UnitOf(resource), resource.CloneOf))
            .Where(static managed => managed.Unit is not null && HostServices.Exists(managed.Unit)).ToList();
        // A clone runs on every node, also if it was installed after the migration.
        List<string> Wanted(ImmutableArray<string>? recorded) => [.. units
            .Where(managed => managed.CloneOf is not null || recorded?.Contains(managed.Unit!) == true)
            .Select(static managed => managed.Unit!).Distinct()];
        (toEnable, toStart) = (Wanted(before?.Enabled), Wanted(before?.Running));
        Stopped = [.. units.Select(static managed => managed.Unit!).Except(toStart)];
        macs = [.. resources.Where(static resource => resource.IsVip)
            .Select(static resource => VirtualIpSettings.Read(resource, out _)?.Mac).OfType<VirtualMac>().Distinct()];
    }

    public IEnumerable<string> Steps =>
    [
        .. toEnable.Select(static unit => $"{unit} starts at boot"), .. toStart.Select(static unit => $"{unit} runs"),
        .. Stopped.Select(static unit => $"{unit} stays stopped; a notify script must start it"),
        .. macs.Select(static mac => $"the interface {mac.Interface} is deleted"),
        .. before?.ChangedSettings().Select(static setting => $"{setting.Path} is set to {setting.Value}") ?? [],
    ];

    private List<string> Stopped { get; }

    /// <summary>Call it after the agent has stopped, and before keepalived can take the addresses back.</summary>
    /// <returns>What has failed. keepalived must start nevertheless.</returns>
    public List<string> Run()
    {
        List<string> failures = [];
        foreach (var mac in macs) Try(() => RemoveInterface(mac));
        foreach (var (path, value) in before?.ChangedSettings() ?? []) Try(() => File.WriteAllText(path, value));
        foreach (var unit in toEnable) Try(() => HostServices.Control("enable", "--quiet", unit));
        foreach (var unit in toStart) Try(() => HostServices.Control("start", unit));
        Try(() => HostBeforeMigration.Delete(paths));
        return failures;

        void Try(Action step)
        {
            try
            {
                step();
            }
            catch (Exception e) when (e is SetupException or IOException or UnauthorizedAccessException
                or NetlinkException)
            {
                failures.Add(e.Message);
            }
        }
    }

    private static void RemoveInterface(VirtualMac mac)
    {
        using var routes = new RouteSocket();
        new VirtualMacs(routes).Remove(mac);
    }
}
