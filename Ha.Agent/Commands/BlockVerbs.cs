using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent block</c>, <c>unblock</c> and <c>blocks</c>.</summary>
internal static class BlockVerbs
{
    private static readonly Argument<string[]> Addresses = new("ADDRESS")
    {
        Description = "IP addresses or networks, such as 203.0.113.7 or 2001:db8::/48",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private static readonly Option<string?> AddressFile =
        Valued("--file", "FILE", "Read addresses from FILE, or from standard input (-). '#' and ';' begin comments");

    public static IEnumerable<Command> Build()
    {
        var reason = Valued("--reason", "TEXT", "Show this reason in the list");
        yield return Verb("block", "Reject clients in all services on all nodes, and close their connections",
            (paths, line) => Change(paths, line, "blocked", "already blocked as long", given => new AddBlocks(new()
            {
                Addresses = given ?? throw UsageError("name an address, or use --file"),
                Until = DateTimeOffset.UtcNow + line.GetValue(For), Reason = line.GetValue(reason),
            })), For, reason, AddressFile, AsJson, Addresses);

        var withReason =
            Valued("--with-reason", "TEXT", "Lift only blocks with this reason; without addresses, all of them");
        var all = Flag("--all", "Lift all blocks");
        yield return Verb("unblock", "Admit blocked clients again",
            (paths, line) => Change(paths, line, "unblocked", "no such block", given =>
                (given is null && line.GetValue(withReason) is null) == line.GetValue(all)
                    ? new LiftBlocks(new(given, line.GetValue(withReason)))
                    : throw UsageError("use either --all, or addresses, --file or --with-reason")),
            withReason, all, AddressFile, AsJson, Addresses);

        var search = Optional("SEARCH", "An address or network that the blocks overlap, or a part of their text");
        var limit = Integer("--limit", "N", "Print the newest N blocks", BlockQuery.DefaultLimit, min: 1);
        yield return Verb("blocks", "List the blocked clients",
            (paths, line) => List(paths, line.GetValue(search), line.GetValue(limit), line.GetValue(AsJson)),
            limit, AsJson, search);
    }

    /// <summary>The words of a file with their line numbers, as published lists and spreadsheets have them.</summary>
    internal static IEnumerable<(string Word, int Line)> WordsOf(string text) =>
        from line in text.ReplaceLineEndings("\n").Split('\n').Index()
        from word in line.Item.Split(['#', ';'], 2)[0]
            .Split([' ', '\t', ',', '"', '\u00A0'], StringSplitOptions.RemoveEmptyEntries)
        select (word, line.Index + 1);

    private static int Change(
        AgentPaths paths, ParseResult line, string done, string kept, Func<ImmutableArray<string>?, BlockCall> callOf)
    {
        var file = line.GetValue(AddressFile);
        List<(string Word, int Line)> words = [.. (line.GetValue(Addresses) ?? []).Select(static word => (word, 0)),
            .. file is null ? [] : WordsOf(CommandInput.ReadText(file))];
        if (words.Find(static one => one.Word is ['-', ..] && one.Line == 0).Word is { } option)
            throw UsageError($"{option} is not an option of this command; see --help");
        if (file is not null && words.Count == 0) throw UsageError($"{CommandInput.NameOf(file)} has no address");
        if (words.Count > ClientBlock.MaxCount)
            throw new CommandException($"a cluster holds at most {ClientBlock.MaxCount} blocks", ExitCode.Refused);
        var call = callOf(words.Count == 0 ? null : [.. words.Select(static one => one.Word)]);
        var reply = ControlClient.Request(paths, new(ControlMethod.Blocks) { Blocks = call });
        if (reply.Rejection is { Errors: [_, ..] errors } rejection)
        {
            throw UsageError(
                rejection.Detail + string.Concat(errors.Select(error => $"\nerror: {Place(error)}: {error.Detail}")));
        }

        var outcome = RolloutClient.Accepted(reply).BlockOutcome
            ?? throw new RequestFailedException("the agent's response has no outcome");

        foreach (var warning in outcome.Warnings) Console.Error.WriteLine($"warning: {warning}");
        var until = call is AddBlocks({ Until: { } end }) && outcome.Changed > 0 ? $" until {Time(end)}" : "";
        Console.Out.WriteLine(line.GetValue(AsJson) ? JsonSerializer.Serialize(outcome, HaJson.Default.BlockOutcome)
            : words is [var only] ? $"{only.Word}: {(outcome.Changed > 0 ? done + until : kept)}"
            : $"{done}{until}: {outcome.Changed}{(outcome.Unchanged > 0 ? $"; {kept}: {outcome.Unchanged}" : "")}"
                + (outcome.Skipped > 0 ? $"; skipped: {outcome.Skipped}" : ""));
        return outcome.Unconfirmed.IsEmpty ? ExitCode.Done : throw new RequestFailedException(
            BlockMessages.BlocksUnconfirmed(string.Join(", ", outcome.Unconfirmed)).Text);

        string Place(ProblemError error) => error.Pointer.Split('/') is [_, _, var index]
            && words[int.Parse(index, CultureInfo.InvariantCulture)] is var (word, number)
            ? $"{(number == 0 ? "" : $"{CommandInput.NameOf(file!)}, line {number}: ")}'{word}'"
            : error.Pointer == "/until" ? "--for" : "--reason";
    }

    private static int List(AgentPaths paths, string? search, int limit, bool json)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        List<ClientBlock> blocks = [];
        BlockPage page;
        do
        {
            var query = new BlockQuery(search, blocks.Count, Math.Min(limit - blocks.Count, BlockQuery.MaxLimit));
            page = agent.Request(new(ControlMethod.Blocks) { Blocks = new ListBlocks(query) }).Blocks
                ?? throw new RequestFailedException("the agent's response has no blocks");
            blocks.AddRange(page.Items);
        }
        while (!page.Items.IsEmpty && blocks.Count < Math.Min(limit, page.Total));

        page = page with { Items = [.. blocks] };
        if (json) Console.Out.WriteLine(JsonSerializer.Serialize(page, HaJson.Default.BlockPage));
        else if (blocks.Count == 0)
            Console.Out.WriteLine(search is null ? "No client is blocked." : "No block matches.");
        else
        {
            Console.Out.Write(new StringBuilder().AppendTable(["ADDRESS", "SINCE", "UNTIL", "BY", "REASON"],
                blocks.Select(static one => (string[])
                    [one.Address, Time(one.At), one.Until is { } end ? Time(end) : "-", one.Actor, one.Reason])));
            if (page.Total > blocks.Count)
                Console.Out.WriteLine($"The newest {blocks.Count} of {page.Total}; --limit shows more.");
        }

        return ExitCode.Done;
    }

    private static string Time(DateTimeOffset at) =>
        at.ToLocalTime().ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
}
