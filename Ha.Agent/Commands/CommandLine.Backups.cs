using System.CommandLine;
using Ha.Agent.Backups;
using Ha.Agent.Commands.Backups;

namespace Ha.Agent.Commands;

/// <summary>The commands for backups and support bundles (docs/backup.md).</summary>
internal static partial class CommandLine
{
    private static IEnumerable<Command> Archiving()
    {
        var output = new Argument<string>("FILE") { Description = "Archive to write; replaces an existing file" };
        var input = new Argument<string>("FILE") { Description = "Archive written by 'ha-agent backup'" };
        var encrypt = new Option<bool>("--encrypt") { Description = "Encrypt the archive; prompts for a passphrase" };
        var passphraseFile = new Option<string?>("--passphrase-file")
        {
            Description = "Use the first line of this file as the archive's passphrase; - is standard input",
            HelpName = "FILE",
        };
        passphraseFile.Validators.Add(static result =>
        {
            if (result.Tokens is [{ Value: "" }]) result.AddError("--passphrase-file needs the name of a file.");
        });
        var force = new Option<bool>("--force")
        {
            Description = "Replace the cluster on this host; its services are stopped first",
        };
        var check = new Option<bool>("--check") { Description = "Only verify the archive; change nothing" };

        var backup = Verb("backup", "Write the cluster's configuration, keys, service files, certificates, users "
            + "and history to one archive", (paths, line) => BackupCommand.Run(() => BackupCommand.Backup(
                paths, line.GetRequiredValue(output), line.GetValue(encrypt), line.GetValue(passphraseFile))),
            encrypt, passphraseFile);
        backup.Arguments.Add(output);
        yield return backup;

        var restore = Verb("restore", "Restore this host from a backup and start it; run it on each node",
            (paths, line) => BackupCommand.Run(() => RestoreCommand.Run(paths, line.GetRequiredValue(input),
                line.GetValue(passphraseFile), line.GetValue(force), line.GetValue(check))),
            passphraseFile, force, check);
        restore.Arguments.Add(input);
        yield return restore;

        var bundle = Verb("support-bundle", "Collect logs, configuration and state from all nodes, without secrets",
            (paths, line) => BackupCommand.Run(
                () => BackupCommand.SupportBundle(paths, line.GetRequiredValue(output))));
        bundle.Arguments.Add(output);
        yield return bundle;

        var kind = new Argument<string>("KIND") { Description = "The kind of archive" };
        kind.AcceptOnlyFromAmong(Manifest.NodeFiles, Manifest.SupportBundle);
        var part = Verb(PeerArchiveServer.Verb, "Write this node's part of an archive; the agent runs this command",
            (paths, line) => BackupCommand.Run(() => BackupCommand.NodeArchive(
                paths, line.GetRequiredValue(kind), line.GetRequiredValue(output))));
        part.Arguments.Add(kind);
        part.Arguments.Add(output);
        part.Hidden = true;
        yield return part;
    }
}
