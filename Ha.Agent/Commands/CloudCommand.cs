using Ha.Agent.Addresses.Cloud;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Model;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent cloud</c>: asks the provider for each cloud address, with this node's credentials.</summary>
internal static class CloudCommand
{
    public static int Run(AgentPaths paths)
    {
        var cluster = ControlClient.ReadSnapshot(paths);
        var results = Verify(DocumentCompiler.Compile(ConfigurationText.Read(ConfigurationCommands.Present(paths)),
            [.. cluster.Nodes.Select(static node => node.Name)]), cluster.Node);
        if (results.Count == 0)
            throw new CommandException($"this cluster has no resource of type {CloudParameters.Type}", ExitCode.Failed);
        Console.Out.Write(new StringBuilder().AppendTable(["ADDRESS", "DRIVER", "ASSIGNED TO"], results.Select(Row)));
        return results.TrueForAll(static one => one.Result.Error is null) ? ExitCode.Done : ExitCode.Failed;

        string[] Row((ResourceDefinition Resource, CloudResult Result) one) =>
        [
            one.Resource.Parameters[CloudParameters.Address], one.Resource.Parameters[CloudParameters.Driver],
            one.Result.Error is { } error ? $"unknown: {error}" : CloudMessages.CloudHolder(
                one.Result.Holder, CloudOwnership.NodeOf(cluster, one.Resource, one.Result.Holder)?.Name).Text,
        ];
    }

    public static List<(ResourceDefinition Resource, CloudResult Result)> Verify(
        ActiveConfiguration active, string node)
    {
        var driver = new CloudDriver(new(running: null, groups: null), node, Environment.ProcessPath!);
        return
        [
            .. active.Groups.SelectMany(static group => group.Resources).Where(static one => one.IsCloudAddress)
                .Select(resource => (resource, driver.Run(resource, CloudCall.Verify, static _ => { }))),
        ];
    }
}
