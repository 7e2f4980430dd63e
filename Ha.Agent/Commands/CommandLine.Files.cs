using System.CommandLine;

namespace Ha.Agent.Commands;

/// <summary>The commands for managed files, and the options of every command that starts a rollout.</summary>
internal static partial class CommandLine
{
    private static readonly Option<string?> FileSetName = new("--set")
    {
        Description = "Select the file set. Default: the one that contains the path, or the only one",
        HelpName = "NAME",
    };

    private static readonly Option<string?> SourceNode = new("--from")
    {
        Description = "Read the files from this node's disk. Default: this node", HelpName = "NODE",
    };

    private static readonly Option<bool> DryRun = new("--dry-run")
    {
        Description = "Validate on this node and print the effect; change nothing",
    };

    private static Option[] RolloutOptions => [Reason, Wait, Timeout, AsJson];

    /// <summary>Splits a command into its program and arguments. Quotes group words; there is no shell.</summary>
    internal static ImmutableArray<string> SplitCommand(string command)
    {
        var words = ImmutableArray.CreateBuilder<string>();
        StringBuilder? word = null;
        char? quote = null;
        foreach (var letter in command + " ")
        {
            if (quote is null && letter is '|' or '&' or ';' or '<' or '>' or '$' or '`')
                throw UsageError($"'{command}' is not run by a shell; quote '{letter}', or name a script");
            if (quote is null && char.IsWhiteSpace(letter))
            {
                if (word is not null) words.Add(word.ToString());
                word = null;
                continue;
            }

            word ??= new();
            if (letter == quote) quote = null;
            else if (quote is null && letter is '"' or '\'') quote = letter;
            else word.Append(letter);
        }

        return quote is null ? words.ToImmutable() : throw UsageError($"a quote in '{command}' is not closed");
    }

    private static Command FileCommands()
    {
        var path = new Argument<string>("PATH") { Description = "Path of the file on the nodes" };
        var anyPath = new Argument<string?>("PATH")
        {
            Description = "Path of one file. Default: all files", Arity = ArgumentArity.ZeroOrOne,
        };
        return Family("files", "Keep a service's files identical on all nodes, with validation and history",
            [AddFiles(), .. WritingFiles(path), .. ReadingFiles(path, anyPath), .. RevertingFiles(anyPath)]);
    }

    private static Command AddFiles()
    {
        var path = new Argument<string>("PATH")
        {
            Description = "Existing file or directory. HAProxy's main file brings all that it loads",
        };
        var resource = Valued<string?>("--resource", "ID", "For other services: reload only where this resource runs");
        var directories = Valued<string[]>("--directory", "DIR",
            "For other services: confine the set to DIR; repeatable. Default: the directory of PATH");
        var validate = Valued<string?>("--validate", "COMMAND", "For other services: validate the files with this");
        var reload = Valued<string?>("--reload", "COMMAND", "For other services: load the files with this");
        return With(FileVerb("add", "Manage existing files and copy them to all nodes",
            (files, line) => files.Add(FullPath(line.GetRequiredValue(path)),
                line.GetValue(SourceNode)?.ToLowerInvariant(), new FileSetDefinition
                {
                    Resource = line.GetValue(resource),
                    Directories = [.. (line.GetValue(directories) ?? []).Select(FullPath)],
                    Validate = SplitCommand(line.GetValue(validate) ?? ""),
                    Reload = SplitCommand(line.GetValue(reload) ?? ""),
                }),
            [SourceNode, resource, directories, validate, reload, .. RolloutOptions]), path);
    }

    private static IEnumerable<Command> WritingFiles(Argument<string> path)
    {
        var source = new Argument<string>("FILE") { Description = "New content; - is standard input" };
        var expected = Valued<string?>("--expect", "HASH", "Require the managed file to have this SHA-256");
        yield return With(FileVerb("put", "Create or replace a file on all nodes", (files, line) =>
        {
            var target = FullPath(line.GetRequiredValue(path));
            var content = CommandInput.Read(line.GetRequiredValue(source));
            return line.GetValue(DryRun) ? files.Check(target, content)
                : files.Put(target, content, line.GetValue(expected)?.ToLowerInvariant());
        }, [expected, DryRun, .. RolloutOptions]), path, source);
        yield return With(Verb("edit", "Edit a file, validate it, and roll it out on confirmation; always waits",
            (paths, line) => new FilesCommand(Client(paths, line) with { Wait = true }, line.GetValue(FileSetName))
                .Edit(FullPath(line.GetRequiredValue(path)), new(Console.In, Console.Out, Console.Error)),
            FileSetName, Reason, Wait, Timeout), path);
    }

    private static IEnumerable<Command> ReadingFiles(Argument<string> path, Argument<string?> anyPath)
    {
        var version = Valued<long?>("--version", "VERSION", "Print this version. Default: the current one");
        yield return With(FileVerb("get", "Print a file, unless it contains a private key",
            (files, line) => files.Get(FullPath(line.GetRequiredValue(path)), line.GetValue(version)), version), path);
        var verbose = new Option<bool>("--verbose") { Description = "Also list files of services and certificates" };
        var only = Valued<string?>("--set", "NAME", "List only this file set");
        yield return Verb("list", "List the file sets, their files, and the state of each node",
            (paths, line) => new FilesCommand(Client(paths, line), line.GetValue(only)).List(line.GetValue(verbose)),
            only, verbose, AsJson);
        var from = Valued<long?>("--from", "VERSION", "Compare from this version. Default: the previous one");
        var to = Valued<long?>("--to", "VERSION", "Compare with this version. Default: the current one");
        var drift = Valued<string?>("--drift", "NODE", "Compare the current version with this node's disk");
        yield return With(FileVerb("diff", "Compare two versions, or show what was edited on a node's disk",
            (files, line) => line.GetValue(drift) is not null && (line.GetValue(from) ?? line.GetValue(to)) is not null
                ? throw UsageError("--drift cannot be combined with --from or --to")
                : files.Diff(OptionalPath(line.GetValue(anyPath)), line.GetValue(from), line.GetValue(to),
                    line.GetValue(drift)?.ToLowerInvariant()),
            from, to, drift, AsJson), anyPath);
        yield return FileVerb("history", "List a set's versions, newest first, with time, user and reason",
            static (files, _) => files.History(), AsJson);
    }

    private static IEnumerable<Command> RevertingFiles(Argument<string?> anyPath)
    {
        var version = new Argument<long?>("VERSION")
        {
            Description = "Version to restore. Default: the previous one", Arity = ArgumentArity.ZeroOrOne,
        };
        yield return With(FileVerb("rollback", "Restore the added files of an earlier version as a new version",
            (files, line) => files.Change(new() { Action = FileAction.Rollback, Version = line.GetValue(version) }),
            RolloutOptions), version);
        yield return With(FileVerb("adopt", "Roll out the files that were edited on a node's disk",
            (files, line) => files.Change(new()
            {
                Action = FileAction.Adopt, Path = OptionalPath(line.GetValue(anyPath)),
                Node = line.GetValue(SourceNode)?.ToLowerInvariant(),
            }), [SourceNode, .. RolloutOptions]), anyPath);
        yield return With(FileVerb("overwrite", "Discard edits on the nodes' disks, and install the current version",
            (files, line) => files.Change(
                new() { Action = FileAction.Overwrite, Path = OptionalPath(line.GetValue(anyPath)) }),
            RolloutOptions), anyPath);
        var path = new Argument<string?>("PATH") { Description = "Path of one file", Arity = ArgumentArity.ZeroOrOne };
        var all = new Option<bool>("--all") { Description = "Stop managing all added files of the set" };
        yield return With(FileVerb("remove", "Stop managing a file; it stays on disk",
            (files, line) => line.GetValue(all) == (line.GetValue(path) is null)
                ? files.Change(new() { Action = FileAction.Remove, Path = OptionalPath(line.GetValue(path)) })
                : throw UsageError("pass either a PATH or --all"),
            [all, .. RolloutOptions]), path);
    }

    private static Command FileVerb(
        string name, string description, Func<FilesCommand, ParseResult, int> run, params Option[] options) =>
        Verb(name, description, (paths, line) => run(new(Client(paths, line), line.GetValue(FileSetName)), line),
            [FileSetName, .. options]);

    private static RolloutClient Client(AgentPaths paths, ParseResult line) =>
        new(paths.RuntimeDirectory, Console.Out, Console.Error)
        {
            Reason = line.GetValue(Reason) is { Length: > 0 } reason ? reason : null, Wait = line.GetValue(Wait),
            Timeout = TimeSpan.FromSeconds(line.GetValue(Timeout)), Json = line.GetValue(AsJson),
        };

    private static Command Family(string name, string description, IEnumerable<Command> members)
    {
        var family = new Command(name, description);
        foreach (var member in members) family.Subcommands.Add(member);
        return family;
    }

    private static Option<T> Valued<T>(string name, string value, string description) =>
        new(name) { HelpName = value, Description = description };

    private static string? OptionalPath(string? path) => path is null ? null : FullPath(path);

    // The parser takes a mistyped option for an argument.
    private static string FullPath(string path) => path is "" or ['-', ..]
        ? throw UsageError($"'{path}' is neither a path nor an option of this command")
        : Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));

    private static CommandException UsageError(string message) => new(message, ExitCode.Usage);
}
