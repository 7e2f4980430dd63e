using Ha.Agent.Linux.Hosting;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Commands;

/// <summary>Follows the services that were adopted without a trial, such as those of a new HAProxy.</summary>
internal static class ServicesRollout
{
    /// <summary>Waits for the rollouts of the version after <paramref name="before"/>; returns the exit code.</summary>
    public static int Follow(RolloutClient client, string before, bool inMaintenance)
    {
        if (ChangedServices(client.RuntimeDirectory, before) is not { } document) return ExitCode.Done;
        if (inMaintenance)
        {
            client.Errors.WriteLine("warning: the services are validated and rolled out when maintenance mode ends");
            return ExitCode.Done;
        }

        return document.Resources.Where(static resource => resource.Type == HaproxyParameters.Type)
            .Select(haproxy =>
                client.Follow(RecentRollouts.Queued(RecentRollouts.IdOf(haproxy.Id, document.Version), haproxy.Id)))
            .FirstOrDefault(static code => code != ExitCode.Done, ExitCode.Done);
    }

    private static ConfigurationDocument? ChangedServices(string runtimeDirectory, string before)
    {
        using var agent = ControlClient.Connect(runtimeDirectory);
        // The newest version may already be the one that reverts a failed rollout.
        var history = agent.Request(new(ControlMethod.ConfigurationHistory)).History ?? [];
        var index = history.Select(static entry => entry.Version).ToList().IndexOf(before);
        if (index < 1) return null;
        var (previous, next) = (Read(before), Read(history[index - 1].Version));
        var undone = next with { Services = previous.Services, AccessLists = previous.AccessLists };
        return ConfigurationText.Hash(undone) == ConfigurationText.Hash(next) ? null : next;

        ConfigurationDocument Read(string version) =>
            ConfigurationText.Read(ConfigurationCommands.ReadVersion(agent, version).Document!.Value.ToArray());
    }
}
