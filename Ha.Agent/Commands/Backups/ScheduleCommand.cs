using System.CommandLine;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands.Backups;

/// <summary><c>ha-agent backup-schedule</c>: shows or changes the scheduled backups, and reports their outcome.
/// </summary>
internal static class ScheduleCommand
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(0.5), DefaultInterval = TimeSpan.FromDays(1);

    private static readonly Option<TimeSpan?> Every = new("--every")
    {
        Description = "Write a backup in each such interval, such as 6h (m, h, d). Default: 1d", HelpName = "TIME",
        CustomParser = For.CustomParser,
    };

    private static readonly Option<int?> Keep =
        Valued<int?>("--keep", "N", $"Keep this many on each node. Default: {StoredBackups.DefaultRetention}");

    private static readonly Option<string?> Copy = Valued("--copy-command", "COMMAND",
        $"Run this for each archive, with its path in place of {BackupCopy.Placeholder}. Needs a passphrase");

    private static readonly Option<string?> PassphraseFile = Valued("--passphrase-file", "FILE",
        "Encrypt with the first line of this file; - is standard input");

    private static readonly Option<bool> Encrypt = Flag("--encrypt", "Encrypt with a new passphrase; prompts for it");
    private static readonly Option<bool> NoCopy = Flag("--no-copy", "Remove the copy command");
    private static readonly Option<bool> NoEncrypt = Flag("--no-encrypt", "Remove the passphrase and the copy command");
    private static readonly Option<bool> Off = Flag("--off", "Write no further backups; keep the other settings");

    private static Option[] Changes => [Every, Keep, Copy, Encrypt, PassphraseFile, NoCopy, NoEncrypt, Off];

    public static Command Build()
    {
        var command = Verb("backup-schedule", "Show or change the scheduled backups, their encryption and their copies",
            Run, [.. Changes, .. ChangeOptions, AsJson]);
        command.Validators.Add(static result =>
        {
            Excludes(result, Off, Every);
            Excludes(result, NoCopy, Copy);
            Excludes(result, NoEncrypt, Encrypt, PassphraseFile, Copy);
            Excludes(result, AsJson, Changes);
        });
        return command;
    }

    private static int Run(AgentPaths paths, ParseResult line)
    {
        if (!Changes.Any(option => IsGiven(line.CommandResult, option)))
            return Show(paths, ReadSettings(paths), line.GetValue(AsJson));

        var present = ConfigurationText.Read(ConfigurationCommands.PresentForChange(paths));
        var options = present.Options ?? new();
        var wanted = options with
        {
            BackupInterval = line.GetValue(Off) ? null
                : line.GetValue(Every) ?? options.BackupInterval ?? DefaultInterval,
            BackupRetention = line.GetValue(Keep) ?? options.BackupRetention,
            BackupCopy = CopyOf(line, options.BackupCopy),
        };
        if (wanted == options) Console.Out.WriteLine("Nothing was changed: the configuration has these settings");
        var code = wanted == options ? ExitCode.Done
            : ConfigurationCommands.Submit(paths, ConfigurationText.Write(present with { Options = wanted }),
                $"{present.Version}", line.GetValue(Reason) ?? "", force: false, Limit(line));
        if (code != ExitCode.Done || Limit(line) is not { } limit) return code;

        var settings = ReadSettings(paths);
        for (var clock = Stopwatch.StartNew(); IsPending(settings) && clock.Elapsed < limit; Thread.Sleep(Pause))
            settings = ReadSettings(paths);
        Console.Out.WriteLine();
        return Show(paths, settings, asJson: false) == ExitCode.Done && !IsPending(settings)
            ? ExitCode.Done : ExitCode.Failed;
    }

    private static BackupCopy? CopyOf(ParseResult line, BackupCopy? stored)
    {
        if (line.GetValue(NoEncrypt)) return null;
        var (command, file) = (line.GetValue(NoCopy) ? null : line.GetValue(Copy) ?? stored?.Command,
            line.GetValue(PassphraseFile));
        try
        {
            var passphrase = line.GetValue(Encrypt) || file is not null || (command is not null && stored is null)
                ? Passphrase.ReadNew(file) : stored?.Passphrase;
            return passphrase is null ? null : new() { Passphrase = passphrase, Command = command };
        }
        catch (Exception e) when (e is BackupException or IOException or UnauthorizedAccessException
            or ArgumentException)
        {
            throw new CommandException(e.Message, (e as BackupException)?.Code ?? ExitCode.Failed);
        }
    }

    private static bool IsPending(ClusterSettings settings) =>
        settings.Nodes.Any(static node => node.Backups.IsPending);

    private static ClusterSettings ReadSettings(AgentPaths paths)
    {
        var reply = ControlClient.Request(paths, new(ControlMethod.Settings));
        return reply.Settings
            ?? throw new RequestFailedException(reply.Rejection?.Detail ?? "the agent sent no settings");
    }

    private static int Show(AgentPaths paths, ClusterSettings settings, bool asJson)
    {
        var failures = settings.Nodes.Where(static node => node.Backups is { Failure: not null, IsPending: false })
            .Select(static node => $"{node.Node}: {node.Backups.Failure}").ToList();
        Console.Out.Write(asJson
            ? $"{JsonSerializer.Serialize(settings with { Changes = [] }, HaJson.Default.ClusterSettings)}\n"
            : new StringBuilder(Describe(ConfigurationText.Read(ConfigurationCommands.Present(paths)).Options))
                .AppendTable(["NODE", "KEPT", "NEWEST", "LAST COPIED", "DIRECTORY"], settings.Nodes.Select(Row)
                    .Concat(settings.MissingNodes.Select(static node => new[] { node, "-", "no response", "-", "-" })))
                .AppendSection("Failures", failures).ToString());
        return failures.Count == 0 ? ExitCode.Done : ExitCode.Failed;
    }

    // The command's arguments may have secrets.
    private static string Describe(ConfiguredOptions? options) => options?.BackupInterval is not { } interval
        ? "No backups are scheduled. Begin with: ha-agent backup-schedule --every 1d\n"
        : $"Each node writes {(options.BackupCopy is null ? "a plain" : "an encrypted")} backup every "
            + $"{DurationText.Show(interval)}, and keeps {options.BackupRetention ?? StoredBackups.DefaultRetention}. "
            + (options.BackupCopy?.Command is { } command
                ? $"It copies each with {CommandSyntax.ExecutableOf(command)}.\n" : "It copies none.\n");

    private static string[] Row(NodeSettings node) =>
    [
        node.Node, $"{node.Backups.Count}", node.Backups.IsPending ? "in progress" : Time(node.Backups.NewestAt),
        Time(node.Backups.CopiedAt), node.Backups.Path,
    ];

    private static string Time(DateTimeOffset? at) =>
        at is { } time ? $"{time.ToLocalTime():yyyy-MM-dd HH:mm:ss}" : "-";
}
