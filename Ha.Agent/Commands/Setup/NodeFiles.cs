using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.State;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Setup;

/// <summary>Validates and writes ha.cf, authkeys and haresources together. Never overwrites existing files.</summary>
internal sealed class NodeFiles(AgentPaths paths)
{
    private const UnixFileMode Public = PrivateFile.Mode | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    private const UnixFileMode Folder =
        Public | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    // ha.cf comes last: while it is missing, nothing is configured.
    private static readonly ImmutableArray<(string Name, UnixFileMode Mode)> Files =
        [("haresources", Public), ("authkeys", PrivateFile.Mode), ("ha.cf", Public)];

    public string Node { get; } = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node).LocalNode;

    public ImmutableArray<string> Existing => [.. Files.Select(static file => file.Name).Reverse().Where(Exists)];

    public string Read(string name)
    {
        try
        {
            return File.ReadAllText(Path.Combine(paths.ConfigDirectory, name), Encoding.Latin1);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new SetupException($"{Path.Combine(paths.ConfigDirectory, name)} cannot be read: {e.Message}");
        }
    }

    /// <summary>The directory for what a setup or join replaces on this host.</summary>
    public string BackupDirectory { get; } = Path.Combine(paths.StateDirectory,
        string.Create(CultureInfo.InvariantCulture, $"before-setup-{DateTimeOffset.UtcNow:yyyyMMdd-HHmmss}"));

    public static SetupException Refusal(IEnumerable<ConfigurationFinding> findings) =>
        new("nothing was written, because the agent would reject the configuration:\n  "
            + string.Join("\n  ", findings.Where(static finding => finding.Severity == FindingSeverity.Error)));

    /// <summary>Writes all three, and the cluster configuration if there is one.</summary>
    /// <exception cref="SetupException">The files are invalid or cannot be written; nothing has changed.</exception>
    public BootstrapReading Write(
        string haCf, string authKeys, string haResources, ConfigurationHistory? cluster = null)
    {
        var staging = Path.Combine(paths.ConfigDirectory, $".setup-{Environment.ProcessId}");
        try
        {
            Directory.CreateDirectory(paths.ConfigDirectory, Folder);
            Directory.CreateDirectory(staging, PrivateFile.DirectoryMode);
            foreach (var ((name, mode), text) in Files.Zip([haResources, authKeys, haCf]))
                StateFile.Replace(Path.Combine(staging, name), Encoding.Latin1.GetBytes(text), mode);
            var reading = BootstrapFiles.Read(staging, Node, HostFactsReader.Read(paths.ConfigDirectory));
            reading = reading with { Findings = [.. reading.Findings.Select(finding => InPlace(finding, staging))] };
            if (reading.Configuration is not { } bootstrap) throw Refusal(reading.Findings);
            // They are those of an earlier cluster on this host.
            if (Path.Join(paths.StateDirectory, SetupFileCopies.DirectoryName) is var old && Directory.Exists(old))
                Directory.Delete(old, recursive: true);
            if (cluster is not null) WriteCluster(cluster, bootstrap);
            foreach (var (name, _) in Files)
                File.Move(Path.Combine(staging, name), Path.Combine(paths.ConfigDirectory, name), overwrite: false);
            // The node keeps its name when the host gets another one.
            StateFile.Replace(Path.Combine(paths.ConfigDirectory, "nodeinfo"),
                Encoding.Latin1.GetBytes(ClusterTexts.NodeInfo(Node)), Public);
            return reading;
        }
        catch (Exception e) when (e is StateException or IOException or UnauthorizedAccessException)
        {
            throw new SetupException($"{paths.ConfigDirectory} cannot be written: {e.Message}");
        }
        finally
        {
            if (Directory.Exists(staging)) Directory.Delete(staging, recursive: true);
        }
    }

    /// <summary>Makes this host unconfigured, and keeps the files.</summary>
    public void MoveToBackup()
    {
        Directory.CreateDirectory(BackupDirectory, PrivateFile.DirectoryMode);
        foreach (var name in Existing.Add("nodeinfo").Where(Exists))
            File.Move(Path.Combine(paths.ConfigDirectory, name), Path.Combine(BackupDirectory, name));
    }

    private void WriteCluster(ConfigurationHistory cluster, BootstrapConfiguration bootstrap)
    {
        var state = paths.StateDirectory;
        var document = ConfigurationFiles.DocumentPath(state);
        var text = ConfigurationText.Write(cluster.Current!.Document);
        if (ConfigurationFiles.ReadDocument(document, text, bootstrap, out var findings).Document is null)
            throw Refusal(findings);
        ControlAccess.OfThisMachine().CreateDirectory(state);
        // The state of an earlier cluster on this host.
        string[] earlier = [document, ConfigurationFiles.HistoryPath(state), ConfigurationFiles.IntentsPath(state)];
        foreach (var stale in earlier.Where(Path.Exists))
        {
            Directory.CreateDirectory(BackupDirectory, PrivateFile.DirectoryMode);
            Directory.Move(stale, Path.Combine(BackupDirectory, Path.GetFileName(stale)));
        }

        ConfigurationFiles.Write(state, cluster);
    }

    private bool Exists(string name) => File.Exists(Path.Combine(paths.ConfigDirectory, name));

    private ConfigurationFinding InPlace(ConfigurationFinding finding, string staging) => finding with
    {
        File = finding.File.Replace(staging, paths.ConfigDirectory, StringComparison.Ordinal),
        Advice = finding.Advice.Replace(staging, paths.ConfigDirectory, StringComparison.Ordinal),
    };
}
