using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Warns about a <c>conf.d</c> beside the main file that HAProxy is not given. The systemd unit of RHEL and Fedora
/// reads that directory, so its frontends would silently vanish under the cluster.
/// </summary>
internal static class UnreadDirectory
{
    /// <summary>A warning for each HAProxy among the resources that has such a directory.</summary>
    public static IEnumerable<ConfigurationFinding> Findings(IEnumerable<ResourceDefinition> resources) =>
        resources.Where(static resource => resource is { IsHaproxy: true, HaproxyUnit: null })
            .Select(static resource => Find(resource.Id,
                resource.Parameters.GetValueOrDefault(HaproxyParameters.Config) ?? HaproxyParameters.DefaultConfig))
            .OfType<ConfigurationFinding>();

    /// <summary>The warning for one HAProxy; null if it reads all files there.</summary>
    /// <param name="config">Its files and directories, separated by spaces.</param>
    public static ConfigurationFinding? Find(string resource, string config) => FindFile(config) is { } unread
        ? new(FindingSeverity.Warning, unread.Directory, 0, resource, $"HAProxy does not read {unread.Path}",
            $"set the parameter config to `{config} {unread.Directory}`")
        : null;

    /// <summary>The first file in that directory that HAProxy does not read; null if there is none.</summary>
    public static (string Directory, string Path)? FindFile(string config)
    {
        var main = HaproxyParameters.ConfigPaths(config)[0];
        // The unit pairs the directory with this file only; a second HAProxy beside it has nothing to do with it.
        if (Path.GetFileName(main) != "haproxy.cfg") return null;
        var directory = Path.Join(Path.GetDirectoryName(main), "conf.d");
        return Directory.Exists(directory)
            && HaproxyFiles.Parsed(directory).Except(HaproxyFiles.Parsed(config)).FirstOrDefault() is { } unread
            ? (directory, unread) : null;
    }
}
