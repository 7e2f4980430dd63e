using System.CommandLine;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary>The commands for managed files.</summary>
internal static class FileVerbs
{
    private static readonly Option<string?> FileSetName =
        Valued("--set", "NAME", "Select the file set. Default: the one that contains the path, or the only one");

    private static readonly Option<string?> SourceNode =
        Valued("--from", "NODE", "Read the files from this node's disk. Default: this node");

    /// <summary>Splits a command into its program and arguments. Quotes group words; there is no shell.</summary>
    private static ImmutableArray<string> SplitCommand(string command)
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

    public static Command Build()
    {
        var path = Required("PATH", "Path of the file on the nodes");
        var anyPath = Optional("PATH", "Path of one file. Default: all files");
        return Family("files", "Keep a service's files identical on all nodes, with validation and history",
            [AddFiles(), .. WritingFiles(path), .. ReadingFiles(path, anyPath), .. RevertingFiles(anyPath)]);
    }

    private static Command AddFiles()
    {
        var path = Required("PATH", "Existing file or directory. HAProxy's main file brings all that it loads");
        var resource = Valued("--resource", "ID", "For other services: reload only where this resource runs");
        var directories = Valued<string[]>("--directory", "DIR",
            "For other services: confine the set to DIR; repeatable. Default: the directory of PATH");
        var validate = Valued("--validate", "COMMAND", "For other services: validate the files with this");
        var reload = Valued("--reload", "COMMAND", "For other services: load the files with this");
        return FileVerb("add", "Manage existing files and copy them to all nodes",
            (files, line) => files.Add(FullPath(line.GetRequiredValue(path)),
                line.GetValue(SourceNode)?.ToLowerInvariant(), new FileSetDefinition
                {
                    Resource = line.GetValue(resource),
                    Directories = [.. (line.GetValue(directories) ?? []).Select(FullPath)],
                    Validate = SplitCommand(line.GetValue(validate) ?? ""),
                    Reload = SplitCommand(line.GetValue(reload) ?? ""),
                }),
            [SourceNode, resource, directories, validate, reload, .. RolloutOptions, path]);
    }

    private static IEnumerable<Command> WritingFiles(Argument<string> path)
    {
        var source = Required("FILE", "New content; - is standard input");
        var expected = Valued("--expect", "HASH", "Require the managed file to have this SHA-256");
        yield return FileVerb("put", "Create or replace a file on all nodes", (files, line) =>
        {
            var target = FullPath(line.GetRequiredValue(path));
            var file = line.GetRequiredValue(source);
            var content = CommandInput.Read(file);
            return line.GetValue(DryRun) ? files.Check(target, content)
                : files.Put(target, content, line.GetValue(expected)?.ToLowerInvariant(), CommandInput.IsPrivate(file));
        }, [expected, DryRun, WithSecrets, .. RolloutOptions, path, source]);
        yield return Verb("edit", "Edit a file, validate it, and roll it out on confirmation",
            (paths, line) => new FilesCommand(Client(paths, line), line.GetValue(FileSetName))
                .Edit(FullPath(line.GetRequiredValue(path)), new(Console.In, Console.Out, Console.Error)),
            FileSetName, Reason, Wait, WaitTimeout, path);
    }

    private static IEnumerable<Command> ReadingFiles(Argument<string> path, Argument<string?> anyPath)
    {
        var version = Valued<long?>("--version", "VERSION", "Print this version. Default: the current one");
        yield return FileVerb("get", "Print a file, unless it contains a private key",
            (files, line) => files.Get(FullPath(line.GetRequiredValue(path)), line.GetValue(version)), version, path);
        var verbose = Flag("--verbose", "Also list files of services and certificates");
        var only = Valued("--set", "NAME", "List only this file set");
        yield return Verb("list", "List the file sets, their files, and the state of each node",
            (paths, line) => new FilesCommand(Client(paths, line), line.GetValue(only)).List(line.GetValue(verbose)),
            only, verbose, AsJson, WithSecrets);
        var from = Valued<long?>("--from", "VERSION", "Compare from this version. Default: the previous one");
        var to = Valued<long?>("--to", "VERSION", "Compare with this version. Default: the current one");
        var drift = Valued("--drift", "NODE", "Compare the current version with this node's disk");
        yield return FileVerb("diff", "Compare two versions, or show what was edited on a node's disk",
            (files, line) => line.GetValue(drift) is not null && (line.GetValue(from) ?? line.GetValue(to)) is not null
                ? throw UsageError("--drift cannot be combined with --from or --to")
                : files.Diff(OptionalPath(line.GetValue(anyPath)), line.GetValue(from), line.GetValue(to),
                    line.GetValue(drift)?.ToLowerInvariant()),
            from, to, drift, AsJson, WithSecrets, anyPath);
        yield return FileVerb("history", "List a set's versions, newest first, with time, user and reason",
            static (files, _) => files.History(), AsJson);
    }

    private static IEnumerable<Command> RevertingFiles(Argument<string?> anyPath)
    {
        var version = new Argument<long?>("VERSION")
        {
            Description = "Version to restore. Default: the previous one", Arity = ArgumentArity.ZeroOrOne,
        };
        yield return FileVerb("rollback", "Restore the added files of an earlier version as a new version",
            (files, line) => files.Change(new() { Action = FileAction.Rollback, Version = line.GetValue(version) }),
            [.. RolloutOptions, version]);
        yield return FileVerb("adopt", "Roll out the files that were edited on a node's disk",
            (files, line) => files.Change(new()
            {
                Action = FileAction.Adopt, Path = OptionalPath(line.GetValue(anyPath)),
                Node = line.GetValue(SourceNode)?.ToLowerInvariant(),
            }), [SourceNode, .. RolloutOptions, anyPath]);
        yield return FileVerb("overwrite", "Discard edits on the nodes' disks, and install the current version",
            (files, line) => files.Change(
                new() { Action = FileAction.Overwrite, Path = OptionalPath(line.GetValue(anyPath)) }),
            [.. RolloutOptions, anyPath]);
        var path = Optional("PATH", "Path of one file");
        var all = Flag("--all", "Stop managing all added files of the set");
        yield return FileVerb("remove", "Stop managing a file; it stays on disk",
            (files, line) => line.GetValue(all) == (line.GetValue(path) is null)
                ? files.Change(new() { Action = FileAction.Remove, Path = OptionalPath(line.GetValue(path)) })
                : throw UsageError("pass either a PATH or --all"),
            [all, .. RolloutOptions, path]);
    }

    private static Command FileVerb(
        string name, string description, Func<FilesCommand, ParseResult, int> run, params Symbol[] symbols) =>
        Verb(name, description, (paths, line) => run(new(Client(paths, line), line.GetValue(FileSetName)), line),
            [FileSetName, .. symbols]);

    private static string? OptionalPath(string? path) => path is null ? null : FullPath(path);

    // The parser takes a mistyped option for an argument.
    private static string FullPath(string path) => path is "" or ['-', ..]
        ? throw UsageError($"'{path}' is neither a path nor an option of this command")
        : Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
}
