using Ha.Agent.Administration.Provisioning;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration;
using Ha.Core.Model;

namespace Ha.Agent.Administration.Backups;

/// <summary>The files of the HAProxies that a cluster runs.</summary>
internal static class ServiceFiles
{
    // What the distribution's unit reads, and the operator's changes to that unit.
    private static readonly string[] OfDistribution =
    [
        "/etc/haproxy", "/etc/default/haproxy", "/etc/sysconfig/haproxy",
        "/etc/systemd/system/" + HaproxyParameters.DistributionUnit + ".d",
    ];

    /// <summary>The resources that are an HAProxy: the built-in type, or the distribution's unit or script.</summary>
    public static IEnumerable<ResourceDefinition> Haproxies(ActiveConfiguration configuration) => configuration.Groups
        .SelectMany(static group => group.Resources)
        .Where(static resource => resource.Type is "haproxy" or HaproxyParameters.DistributionUnit);

    /// <summary>Every file and directory that they load. Some may not exist.</summary>
    public static IEnumerable<string> Of(ActiveConfiguration configuration) => Configs(configuration)
        .SelectMany(static haproxy =>
            OfDistribution.Concat(HaproxyFiles.Find(haproxy.Config, haproxy.Environment).Paths)).Distinct();

    /// <summary>Their configuration files, without certificates, maps and other data.</summary>
    public static IEnumerable<string> HaproxyConfigurations(ActiveConfiguration configuration) =>
        Configs(configuration).SelectMany(static haproxy => HaproxyFiles.Parsed(haproxy.Config))
            .Union(Configs(configuration).Select(static haproxy => haproxy.Generated.ServicesFile).Where(File.Exists));

    /// <summary>The value of <see cref="BackupLayout.Generated"/>.</summary>
    public static string[] Generated(ActiveConfiguration configuration) =>
    [
        .. Haproxies(configuration).Where(static resource => resource.IsHaproxy)
            .Select(static resource => HaproxySetup.Of(isSystemdResource: false, resource.Parameters))
            .Select(static haproxy => BackupLayout.NameOf(haproxy.Generated.Directory)),
    ];

    private static IEnumerable<HaproxySetup> Configs(ActiveConfiguration configuration) => Haproxies(configuration)
        .Select(static resource => HaproxySetup.Of(resource.Class == "systemd", resource.Parameters));
}
