using System.CommandLine;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Commands.Backups;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary>The commands for backups and support bundles (docs/operating/backup-and-restore.md).</summary>
internal static class BackupVerbs
{
    public static IEnumerable<Command> Build()
    {
        var output = Required("FILE", "Archive to write; replaces an existing file. - is standard output");
        output.Validators.Add(static result =>
        {
            if (result.Tokens is [{ Value: "create" or "list" or "restore" or "schedule" or "status" } word])
                result.AddError($"This command takes a file, not a subcommand; for that name, write ./{word.Value}.");
        });
        var input = Required("FILE", "Archive written by 'ha-agent backup'");
        var encrypt = Flag("--encrypt", "Encrypt the archive; prompts for a passphrase. The default on a terminal");
        var plain = Flag("--no-encrypt", "Write a plain archive, with the cluster's keys and passwords");
        var passphraseFile = Valued("--passphrase-file", "FILE",
            "Use the first line of this file as the archive's passphrase; - is standard input");
        passphraseFile.Validators.Add(static result =>
        {
            if (result.Tokens is [{ Value: "" }]) result.AddError("--passphrase-file needs the name of a file.");
        });
        var force = Flag("--force", "Replace the cluster on this host; its services are stopped first");
        var yes = Flag("--yes", "Accept that removed or replaced passwords of sites become valid again");
        var check = Flag("--check", "Only verify the archive; change nothing");

        yield return Verb("backup", "Write the cluster's configuration, keys, service files, certificates, users "
            + "and history to one archive", (paths, line) => BackupCommand.Run(() => BackupCommand.Backup(
                paths, line.GetRequiredValue(output), Encrypts(line), line.GetValue(passphraseFile))),
            encrypt, plain, passphraseFile, output);

        yield return ScheduleCommand.Build();

        var moved = Many("--new-address", "OLD=NEW", "Replace a node's address; repeatable, and alike on all hosts");
        yield return Verb("restore", "Restore this host from a backup and start it; run it on each node",
            (paths, line) => BackupCommand.Run(() => RestoreCommand.Run(paths, line.GetRequiredValue(input),
                line.GetValue(passphraseFile), line.GetValue(force), line.GetValue(check), line.GetValue(yes),
                line.GetValue(moved)!)),
            passphraseFile, force, yes, check, moved, input);

        yield return Verb("support-bundle", "Collect logs, configuration and state from all nodes, without secrets",
            (paths, line) => BackupCommand.Run(
                () => BackupCommand.SupportBundle(paths, line.GetRequiredValue(output))), output);

        var kind = Required("KIND", "The kind of archive");
        kind.AcceptOnlyFromAmong(Manifest.NodeFiles, Manifest.SupportBundle);
        var part = Verb(PeerArchiveServer.Verb, "Write this node's part of an archive; the agent runs this command",
            (paths, line) => BackupCommand.Run(() => BackupCommand.NodeArchive(
                paths, line.GetRequiredValue(kind), line.GetRequiredValue(output))), kind, output);
        part.Hidden = true;
        yield return part;

        bool Encrypts(ParseResult line)
        {
            var isAsked = line.GetValue(encrypt) || line.GetValue(passphraseFile) is not null;
            if (!line.GetValue(plain)) return isAsked || !(Console.IsInputRedirected || Console.IsOutputRedirected);
            return isAsked ? throw UsageError("--no-encrypt excludes --encrypt and --passphrase-file") : false;
        }
    }
}
