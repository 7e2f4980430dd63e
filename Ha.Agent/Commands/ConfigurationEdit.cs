using Ha.Agent.Linux.Hosting;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>
/// <c>ha-agent config edit</c>: opens the cluster configuration in an editor, validates and previews the result, and
/// applies it on confirmation. Edits are never lost.
/// </summary>
internal sealed class ConfigurationEdit(TextReader responses, TextWriter output, TextWriter errors, bool withSecrets)
{
    private const string FileName = "cluster.json";

    /// <param name="force">Applies it even if a local resource agent rejects a parameter.</param>
    /// <param name="wait">How long to wait until the cluster runs it; null: not at all.</param>
    public int Run(AgentPaths paths, string reason, bool force, TimeSpan? wait, Confirmation? confirmation = null)
    {
        var before = ConfigurationCommands.PresentForChange(paths);
        var shown = withSecrets ? before : ConfigurationCommands.Masked(before);
        return new EditorSession(responses, output, errors).Run(FileName, [.. shown, (byte)'\n'],
            draft => Preview(paths, before, draft),
            draft => ConfigurationCommands.Submit(paths, Read(paths, draft),
                ConfigurationCommands.VersionIn(before)!, reason, force, wait, confirmation));
    }

    private static byte[] Read(AgentPaths paths, string draft) =>
        MaskedFile.Restore(paths, draft, ConfigurationReader.ToUtf8(File.ReadAllBytes(draft)));

    private int Preview(AgentPaths paths, byte[] before, string file)
    {
        var code = ConfigurationCommands.Check(paths, file, json: false, output, errors);
        if (code != ExitCode.Done) return code;
        foreach (var change in ConfigurationDiff.Between(
            ConfigurationText.Read(before), ConfigurationText.Read(Read(paths, file)), withSecrets))
        {
            var difference = new ConfigurationDifference(change.Pointer, change.Old, change.New);
            output.WriteLine(
                ConfigurationCommands.Line(withSecrets ? difference : ConfigurationCommands.Masked(difference)));
        }

        using var masked = new MaskedIdWriter(output);
        new SimulateCommand(new() { Configuration = file }, withSecrets ? output : masked, errors).Run(paths);
        masked.Flush();
        return ExitCode.Done;
    }
}
