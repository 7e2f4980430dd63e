using Ha.Agent.Administration.Backups;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.State;
using Ha.Core.Configuration;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Backups;

/// <summary>The commands that write an archive: <c>backup</c>, <c>support-bundle</c> and a node's part.</summary>
internal static class BackupCommand
{
    /// <summary>Runs one of the archive commands as root, and reports its failure.</summary>
    public static int Run(Action command)
    {
        try
        {
            if (!Environment.IsPrivilegedProcess) throw new BackupException("this command needs root; use sudo");
            command();
            return ExitCode.Done;
        }
        catch (Exception e) when (e is BackupException or SetupException or StateException or IOException
            or UnauthorizedAccessException)
        {
            Console.Error.WriteLine($"ha-agent: {e.Message}");
            return (e as BackupException)?.Code ?? ExitCode.Failed;
        }
    }

    /// <exception cref="BackupException">Also if the archive is written, but lacks a node's part.</exception>
    public static void Backup(AgentPaths paths, string file, bool encrypt, string? passphraseFile)
    {
        Archive.CheckTarget(file);
        var reading = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node);
        var active = Validate(reading, paths.StateDirectory, static path => path,
            "no backup was written, because this configuration could not be restored");
        var passphrase = encrypt ? Passphrase.ReadNew(passphraseFile) : null;
        using var staging = new Staging();
        var layout = new BackupLayout(paths) { Generated = ServiceFiles.Generated(active) };
        new FileCollector(layout, staging).AddCluster(ServiceFiles.Of(active));
        var hasManagedFiles = staging.Entries.ContainsKey(BackupLayout.FileStore);
        var manifest = Manifest.Create(Manifest.Backup, reading.LocalNode) with
        {
            SourceAddresses = SourceAddresses(File.ReadAllText(staging.PathOf(BackupLayout.HaCf))),
            MissingNodes = PeerArchives.Fetch(paths, Peers(reading), Manifest.NodeFiles, staging),
        };
        Archive.Save(file, manifest, staging, passphrase);
        var unsaved = active.Groups.SelectMany(static group => group.Resources).Except(ServiceFiles.Haproxies(active))
            .Where(static resource => !resource.IsVip).Select(static resource => resource.Id).ToList();
        if (unsaved.Count > 0)
        {
            Report(file).WriteLine($"The {(hasManagedFiles ? "unmanaged " : "")}files and data of "
                + $"{string.Join(", ", unsaved)} are not in the backup.");
        }

        Report(file).WriteLine($"Wrote the backup {file}: {Size(file, staging)}, "
            + (passphrase is null ? "not encrypted. It contains the cluster's keys and passwords." : "encrypted."));
        if (manifest.MissingNodes.Count == 0) return;
        throw new BackupException("the backup restores every node, but lacks the audit log and the own settings of "
            + $"{Describe(manifest.MissingNodes)}; remove the cause, and back up again");
    }

    public static void SupportBundle(AgentPaths paths, string file)
    {
        Archive.CheckTarget(file);
        var reading = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node);
        using var staging = new Staging();
        new NodeDiagnostics(new BackupLayout(paths), reading)
            .AddTo(staging, $"{BackupLayout.Nodes}/{reading.LocalNode}/");
        var peers = Peers(reading);
        var missing = PeerArchives.Fetch(paths, peers, Manifest.SupportBundle, staging);
        Archive.Save(file, Manifest.Create(Manifest.SupportBundle, reading.LocalNode) with { MissingNodes = missing },
            staging, passphrase: null);
        var included = peers.Except(missing.Keys).Prepend(reading.LocalNode);
        Report(file).WriteLine($"Wrote the support bundle {file}: {Size(file, staging)}, from "
            + $"{string.Join(", ", included)}. Secrets are masked; names and addresses are not.");
        if (missing.Count == 0 && reading.Configuration is not null) return;
        throw new BackupException("the bundle lacks "
            + (missing.Count > 0 ? Describe(missing) : "the other nodes, because the configuration has errors")
            + "; run the command there too");
    }

    /// <summary>Writes this node's part of an archive that another node collects.</summary>
    public static void NodeArchive(AgentPaths paths, string kind, string file)
    {
        var reading = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node);
        using var staging = new Staging();
        if (kind == Manifest.NodeFiles) new FileCollector(new BackupLayout(paths), staging).AddNodeFiles();
        else new NodeDiagnostics(new BackupLayout(paths), reading).AddTo(staging, "");
        Archive.Save(file, Manifest.Create(kind, reading.LocalNode), staging, passphrase: null);
    }

    /// <summary>The configuration that an agent would start with.</summary>
    /// <param name="relocate">Corrects the paths in an error.</param>
    /// <param name="consequence">Begins the message if an agent would not start.</param>
    public static ActiveConfiguration Validate(
        BootstrapReading reading, string stateDirectory, Func<string, string> relocate, string consequence)
    {
        var start = reading.Configuration is not { } bootstrap ? null
            : ConfigurationFiles.Read(stateDirectory, bootstrap, TimeProvider.System);
        var errors = reading.Findings.Concat(start?.Findings ?? [])
            .Where(static finding => finding.Severity == FindingSeverity.Error);
        return start?.Active ?? throw new BackupException(
            relocate($"{consequence}:\n  {string.Join("\n  ", errors)}"), ExitCode.Configuration);
    }

    private static string Describe(IReadOnlyDictionary<string, string> missing) =>
        string.Join(" and ", missing.Select(static node => $"{node.Key} ({node.Value})"));

    private static string[] Peers(BootstrapReading reading) =>
        [.. reading.Configuration?.HaCf.Nodes.Where(node => node != reading.LocalNode) ?? []];

    private static Dictionary<string, string> SourceAddresses(string haCf)
    {
        var sources = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var peer in ClusterTexts.UcastAddresses(haCf))
        {
            try
            {
                if (RestorePlan.Resolve(peer) is { } address)
                    sources[peer] = HostNetwork.RouteTo(address).Own.ToString();
            }
            catch (SetupException)
            {
                // The address is this host's own, as in a ha.cf that all nodes share, or its link is down.
            }
        }

        return sources;
    }

    private static TextWriter Report(string file) => file == Archive.StandardOutput ? Console.Error : Console.Out;

    private static string Size(string file, Staging staging) =>
        $"{staging.Entries.Count(static entry => !entry.Value.IsDirectory)} files"
        + (file == Archive.StandardOutput ? "" : $", {(new FileInfo(file).Length + 1023) / 1024} KiB");
}
