using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Setup;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// <c>setup --convert</c>: submits the converted configuration as one change. The virtual IPs and the running HAProxy
/// are adopted under their new ids, so no client is affected.
/// </summary>
internal static class ConvertCommand
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    /// <summary>Converts the cluster, or with <paramref name="dryRun"/> checks it and prints the result.</summary>
    /// <exception cref="SetupException">It cannot be converted now; nothing has changed.</exception>
    public static int Run(AgentPaths paths, bool dryRun)
    {
        var present = ConfigurationText.Read(ConfigurationCommands.Present(paths));
        if (HaproxyConversion.IsConverted(present))
        {
            Console.Error.WriteLine("HAProxy already runs on all nodes; there is nothing to convert.");
            return ExitCode.Done;
        }

        var snapshot = ControlClient.ReadSnapshot(paths);
        RequireStable(snapshot);
        var deadtime = TimeSpan.FromMilliseconds(snapshot.Nodes.Min(static node => node.DeadtimeMs));
        var converted = HaproxyConversion.Convert(present, deadtime);
        var addresses = converted.Resources.Where(static resource => resource.Type == ClusterLayout.VipType);
        if (HaproxySetup.Of(converted.Resources.First(HaproxySetup.IsHaproxy))
            .FindExclusiveBind(addresses.Select(ClusterLayout.AddressOf)) is { } exclusive) throw Refusal(exclusive);
        RequireSupport(paths, converted);

        var text = ConfigurationText.Write(converted);
        if (dryRun)
        {
            Console.Out.WriteLine(Encoding.UTF8.GetString(text));
            return ExitCode.Done;
        }

        var code = ConfigurationCommands.Submit(
            paths, text, present.Version.ToString(), "converted by ha-agent setup", force: false, Timeout);
        if (code == ExitCode.Done && deadtime > SetupTimers.Deadtime)
        {
            Console.Out.WriteLine(
                $"ha.cf is unchanged: a node failure is detected after {ValueText.Duration(deadtime)}. "
                + "To shorten that, see /usr/share/doc/ha-appliance/operating/upgrading.md");
        }

        return code;
    }

    private static void RequireStable(ClusterSnapshot snapshot)
    {
        if (snapshot.Nodes.FirstOrDefault(static node => node.State != NodeState.Online) is { } absent)
            throw Refusal($"{absent.Name} is not online; start it, or remove it with `ha-agent node remove`");
        if (snapshot.Maintenance) throw Refusal("it is in maintenance; run `ha-agent maintenance off` first");
        if (snapshot.Groups.FirstOrDefault(static group => group.State != GroupState.Active) is { } group)
            throw Refusal($"{group.Id} is not active; `ha-agent status` shows why");
    }

    // A node that cannot adopt the configuration is treated as in standby, and would give up the virtual IP.
    private static void RequireSupport(AgentPaths paths, ConfigurationDocument converted)
    {
        var problems = new List<string>();
        var findings = new OtherNodes(problems.Add).CollectFindings(paths, converted);
        problems.AddRange(findings.Where(static response => response.Finding.Severity == FindingSeverity.Error
                || response.Finding.Pointer.StartsWith("/resources", StringComparison.Ordinal))
            .Select(static response => $"{response.Node}: {response.Finding.Problem}"));
        if (problems.Count == 0) return;
        throw Refusal("not every node can run the new configuration. Install this version of ha-appliance, and "
            + $"HAProxy, on all nodes first:\n  {string.Join("\n  ", problems)}");
    }

    private static SetupException Refusal(string reason) => new($"the cluster cannot be converted, because {reason}");
}
