using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using Ha.Tests;

namespace Ha.Agent.Tests;

/// <summary>Gives a running agent an unknown object in each place of the command tree that names one.</summary>
public sealed class UnknownObjectTests
{
    private const string Unknown = "9876";

    // What these commands name is new, or belongs to the host.
    private static readonly string[] Creating =
    [
        "setup", "import", "node add", "witness join", "service add", "certificate add", "access-list set",
        "files add", "files put", "user add", "token add", "receiver add",
    ];

    private static readonly string[] Objects =
    [
        "NODE", "GROUP", "ID", "ID[@NODE]", "RESOURCE", "NAME", "SERVER", "BACKEND/SERVER", "VERSION", "A", "B", "PATH",
        "OLD", "CLUSTER", "PROVIDER", "OBJECT",
    ];

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void UnknownObject_IsRejected_OrNamedInAnError()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        node.StartApi();
        var known = Populate(node);
        var lines = from place in CommandTreeTests.Commands()
                    where !Creating.Contains(string.Join(' ', place.Words))
                    from symbol in place.Command.Arguments.Concat<Symbol>(place.Command.Options)
                    where Objects.Contains(Placeholder(symbol)) && !NeedsAService(place.Words, symbol)
                    select (string[])[.. place.Words, .. Line(place.Command, symbol, known)];

        var accepted = lines.AsParallel().WithDegreeOfParallelism(2)
            .Select(words => (Line: string.Join(' ', words), Result: node.Ask(words)))
            .Where(static run => run.Result.Code == ExitCode.Done
                || (run.Result.Code is not (ExitCode.Refused or ExitCode.Configuration)
                    && !run.Result.Error.Contains(Unknown, StringComparison.Ordinal)))
            .Select(static run => $"{run.Line}: {run.Result}").ToList();

        Assert.True(accepted.Count == 0, string.Join('\n', accepted));
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    // This node has no service, so the other words of these commands are never looked up.
    private static bool NeedsAService(string[] words, Symbol symbol) =>
        words is ["service", ..] && symbol.Name is not ("NAME" or "OLD");

    private static string Placeholder(Symbol symbol) => (symbol as Option)?.HelpName ?? symbol.Name;

    private static IEnumerable<string> Line(Command command, Symbol wrong, Dictionary<string, string> known)
    {
        var value = Placeholder(wrong) switch
        {
            "BACKEND/SERVER" => $"app/{Unknown}",
            "VERSION" or "A" or "B" when command.Parents.First().Name == "config" => $"{Unknown}.0",
            "PATH" => $"{known["PATH"]}{Unknown}",
            _ => Unknown,
        };
        var count = command.Arguments.TakeWhile(argument => argument != wrong).Count();
        foreach (var (index, argument) in command.Arguments.Index())
        {
            if (argument == wrong) yield return value;
            else if (argument.Arity.MinimumNumberOfValues > 0 || argument.Name == "PATH"
                || (wrong is Argument && index < count))
                yield return known[argument.Name];
        }

        foreach (var option in command.Options)
        {
            if (option == wrong) yield return $"{option.Name}={value}";
            else if (option.Required) yield return $"{option.Name}={known[Placeholder(option)]}";
            else if (Placeholder(option) == "PERMISSION") yield return $"{option.Name}=read";
            else if (known.TryGetValue(option.Name, out var needed)) yield return $"{option.Name}={needed}";
        }
    }

    /// <returns>A valid value for each placeholder, and for the options that some commands require.</returns>
    private static Dictionary<string, string> Populate(LonelyNode node)
    {
        var folder = Directory.CreateDirectory(Path.Combine(node.Root, "lb")).FullName;
        var (config, document) = (Path.Combine(folder, "haproxy.cfg"), Path.Combine(node.Root, "cluster.json"));
        File.WriteAllText(config, $"""
            listen app
                bind {node.Root}/app.sock
                timeout client 1s
                timeout connect 1s
                timeout server 1s
                server a {node.Root}/a.sock

            """);
        File.WriteAllText(document, $$"""
            { "options": { "noQuorumPolicy": "ignore" },
              "resources": [{ "id": "lb", "type": "builtin:haproxy", "parameters": { "config": "{{config}}" } }] }
            """);
        Assert.All((string[][])[["config", "set", document, "--expect", "1.0"], ["files", "add", config]], words =>
        {
            var (code, output, error) = node.Ask(words);
            Assert.True(code == ExitCode.Done, output + error);
        });
        Assert.Equal(ExitCode.Refused, node.Ask("haproxy", "maint", "app/a").Code);
        Assert.Equal(ExitCode.Done, node.Ask("haproxy", "maint", "app/a", "--force").Code);
        return new(StringComparer.Ordinal)
        {
            ["NODE"] = "one", ["GROUP"] = "lb", ["BACKEND/SERVER"] = "app/a", ["WEIGHT"] = "1", ["A"] = "1.0",
            ["PATH"] = config, ["FILE"] = document, ["KIND"] = "move", ["NAME"] = Unknown, ["SERVER"] = "192.0.2.1:80",
            ["ADDRESS"] = "192.0.2.1", ["NEW"] = "192.0.2.1", ["--reason"] = "test", ["--allow"] = "192.0.2.1",
            ["--witness-dir"] = node.Root, ["ROLE"] = "viewer", ["--enabled"] = "off",
        };
    }
}
