using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Invocation;
using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Commands;

/// <summary>What <c>--help</c> and <c>ha-agent help</c> print.</summary>
internal sealed class HelpPage : SynchronousCommandLineAction
{
    // A shorter list of options is easier to read without headings.
    internal const int MaxUngrouped = 15;

    private const int MaxLabel = 30;

    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult) => Print(parseResult.CommandResult.Command, all: false);

    public static Command Build(RootCommand root)
    {
        var words = new Argument<string[]>("COMMAND") { Description = "A command, such as: service add" };
        var all = Symbols.Flag("--all", "List every command, and the options that all of them accept");
        return Verbs.Verb("help", "Show the options and examples of a command",
            (_, line) => Print((line.GetValue(words) ?? []).Aggregate<string, Command>(root, Find), line.GetValue(all)),
            all, words);
    }

    /// <param name="width">Columns; null: any number.</param>
    public static string Of(Command command, bool all, int? width)
    {
        var path = PathOf(command);
        var commands = command.Subcommands.Where(static inner => !inner.Hidden).ToList();
        var page = new StringBuilder().AppendLine(TerminalText.Fit($"{command.Description}.", width)).AppendLine()
            .AppendLine($"Usage: {string.Join(' ', ["ha-agent", .. path, .. Operands(command)])}");
        if (command is RootCommand)
        {
            foreach (var (heading, members) in (all ? HelpTopics.All : HelpTopics.Daily)
                .Arrange(commands, static inner => inner.Name, all ? "More commands" : null))
                Append(heading, members.Select(Row));
            if (all) Append("Options of every command", Verbs.GlobalOptions.Select(Row));
            return page.AppendLine().AppendLine("'ha-agent COMMAND --help' shows a command's options and examples.")
                .Append(all ? "" : "'ha-agent help --all' lists all commands.\n").ToString();
        }

        Append("Commands", commands.Select(Row));
        page.AppendSection("Examples", CommandExamples.Of(command));
        Append("Arguments", command.Arguments.Select(Row));
        foreach (var (heading, members) in Options(command)) Append(heading, members.Select(Row));
        var global = string.Join(", ", Verbs.GlobalOptions.Select(static option => option.Name));
        return page.AppendLine().AppendLine($"Every command also accepts --help, {global}.").ToString();

        void Append(string heading, IEnumerable<(string Label, string Text)> rows) =>
            page.AppendSection(heading, Columns([.. rows], width));
    }

    public static IEnumerable<(string Heading, Option[] Items)> Options(Command command)
    {
        var options = command.Options.Where(static option => !option.Hidden).ToList();
        var topics = options.Count > MaxUngrouped ? HelpTopics.OfOptions(PathOf(command)[0]) : [];
        return topics.Arrange(options, static option => option.Name, topics.IsEmpty ? "Options" : "Other options");
    }

    private static int Print(Command command, bool all)
    {
        Console.Out.Write(Of(command, all, TerminalText.Width()));
        return ExitCode.Done;
    }

    private static Command Find(Command parent, string word) =>
        parent.Subcommands.FirstOrDefault(inner => inner.Name == word)
        ?? throw Symbols.UsageError(UsageErrors.Unrecognized(word, parent));

    private static string[] PathOf(Command command) =>
        command.Parents.FirstOrDefault() is Command parent ? [.. PathOf(parent), command.Name] : [];

    private static IEnumerable<string> Operands(Command command)
    {
        if (command.Subcommands.Count > 0) yield return command.Action is null ? "COMMAND" : "[COMMAND]";
        foreach (var argument in command.Arguments)
            yield return argument.Arity.MinimumNumberOfValues == 0 ? $"[{argument.Name}]" : argument.Name;
        yield return "[OPTIONS]";
    }

    private static (string, string) Row(Command command) => (command.Name, command.Description ?? "");

    private static (string, string) Row(Argument argument) => (argument.Name,
        argument.GetCompletions(CompletionContext.Empty).Select(static value => value.Label).ToList() is [_, ..] values
            ? $"{argument.Description}: {string.Join(", ", values)}" : argument.Description ?? "");

    private static (string, string) Row(Option option) => ($"{option.Name} {option.HelpName}".TrimEnd(),
        option.Required ? $"{option.Description}. Required"
        : option.HasDefaultValue && option.GetDefaultValue() is (int or string { Length: > 0 }) and var preset
            ? $"{option.Description}. Default: {preset}" : option.Description ?? "");

    // A long label gets a line of its own, so that it does not push all texts to the right.
    private static IEnumerable<string> Columns(List<(string Label, string Text)> rows, int? width)
    {
        const int Gap = 2;
        var column = rows.Select(static row => row.Label.Length).Where(static length => length <= MaxLabel)
            .DefaultIfEmpty().Max() + Gap;
        foreach (var (label, text) in rows)
        {
            var isApart = label.Length > MaxLabel;
            if (isApart) yield return label;
            foreach (var (index, line) in TerminalText.Fit(text, width - column - Gap).Split('\n').Index())
                yield return (index == 0 && !isApart ? label : "").PadRight(column) + line.TrimStart();
        }
    }
}
