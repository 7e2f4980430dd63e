using Ha.Agent.Addresses.Providers;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Setup;
using Ha.Core.Model;

namespace Ha.Agent.Commands.Setup;

/// <summary>The part of <c>setup</c> that is specific to addresses that a cloud provider moves.</summary>
internal static class CloudSetup
{
    /// <summary>Reads the file of <c>--cloud</c>. An error names only a line's number, because it may be a secret.
    /// </summary>
    public static ImmutableSortedDictionary<string, string> Read(string file)
    {
        var text = CommandInput.ReadText(file);
        foreach (var (index, line) in text.Split('\n', StringSplitOptions.TrimEntries).Index())
        {
            if (line is [not '#', ..] && ProviderProgram.ParseSettings(line).IsEmpty)
                throw new SetupException($"--cloud {file}: line {index + 1} does not have the form name=value");
        }

        var settings = ProviderProgram.ParseSettings(text);
        return !settings.ContainsKey(CloudParameters.Address) ? settings
            : throw new SetupException($"--cloud {file}: remove the line with the address; --address gives it");
    }

    /// <exception cref="SetupException">The settings are incomplete, or the provider rejects them.</exception>
    public static void Verify(ConfigurationDocument document, ImmutableArray<string> nodes)
    {
        if (document.Resources.FirstOrDefault(static one => one.Type == CloudParameters.Type) is not { } first) return;
        var reading = ConfigurationReader.Read(
            ConfigurationText.Write(document), new ClusterFacts(nodes, SetupTimers.Deadtime, TimeSpan.Zero));
        if (reading.Active is not { } active)
            throw NodeFiles.Refusal(reading.Findings.Select(static one => ConfigurationFiles.Located("--cloud", one)));
        if (nodes.FirstOrDefault(node => CloudParameters.InstanceOf(first.Parameters, node) is null) is { } unknown)
            throw new SetupException($"--cloud: add the line {CloudParameters.InstancePrefix}{unknown}=ID");
        if (CloudCommand.Verify(active, nodes[0]).Select(static one => one.Result.Error).OfType<string>()
            .FirstOrDefault() is { } error)
            throw new SetupException($"nothing was changed, because the test of the provider's API failed: {error}");
        if (first.Parameters[CloudParameters.Driver] != CloudParameters.AwsElasticIp) return;
        Console.Out.WriteLine(
            $"Warning: {CloudMessages.CloudPublicAddressReleased(first.Parameters[CloudParameters.Address]).Text}.");
    }
}
