using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>Finds what is wrong with this node's installation while it still serves. Belongs to one thread.</summary>
internal sealed class InstallationFindings(AgentPaths paths, TimeProvider clock)
{
    /// <summary>Longer than a start or an upgrade of the API.</summary>
    private static readonly TimeSpan MaxApiAbsence = TimeSpan.FromMinutes(1);

    private long apiSeenAt = clock.GetTimestamp();

    /// <summary>Exists if ha-api starts at boot.</summary>
    public string ApiUnit { get; init; } = "/etc/systemd/system/multi-user.target.wants/ha-api.service";

    public IEnumerable<ServiceFinding> Find(ClusterSnapshot cluster)
    {
        var node = cluster.Node;
        if (cluster.AlertSenders.Any(sender => sender.Node == node && sender.IsRunning) || !File.Exists(ApiUnit))
            apiSeenAt = clock.GetTimestamp();
        if (clock.GetElapsedTime(apiSeenAt) >= MaxApiAbsence)
        {
            yield return new(node, node, ServiceFinding.ApiDown, HostMessages.HostApiDown(node).Text,
                HostMessages.HostStartApi(node).Text);
        }

        if (cluster.Groups.IsEmpty && cluster.ConfigurationVersion == $"{ConfigurationVersion.None}")
        {
            yield return new(node, node, ServiceFinding.ConfigurationLost,
                HostMessages.HostWithoutConfiguration(node).Text, HostMessages.HostFetchConfiguration().Text);
        }

        if (BootstrapFiles.LocalNode(paths.ConfigDirectory, paths.Node).Name is var next && next != node)
        {
            yield return new(node, node, ServiceFinding.HostRenamed, HostMessages.HostRenamed(node, next).Text,
                HostMessages.HostKeepName(node, Path.Join(paths.ConfigDirectory, "nodeinfo")).Text);
        }
    }
}
