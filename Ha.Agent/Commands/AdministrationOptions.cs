using System.CommandLine;
using System.Text.Json.Serialization.Metadata;
using Ha.Agent.Linux.Hosting;
using static Ha.Agent.Commands.Symbols;

namespace Ha.Agent.Commands;

/// <summary>What the commands for users, tokens and receivers have in common.</summary>
internal static class AdministrationOptions
{
    /// <summary>An option that takes the words of an enumeration.</summary>
    public static Option<T> Choice<T, TEnum>(string name, string value, string description)
        where TEnum : struct, Enum
    {
        string[] words = [.. Enum.GetValues<TEnum>().Select(ValueText.Of)];
        return Valued<T>(name, value, $"{description}. Values: {string.Join(", ", words)}").AcceptOnlyFromAmong(words);
    }

    public static Option<string> Switch(string name, string description) =>
        Valued<string>(name, "on|off", description).AcceptOnlyFromAmong("on", "off");

    public static TEnum? Chosen<TEnum>(ParseResult line, Option<string> option) where TEnum : struct, Enum =>
        line.GetValue(option) is { } word ? Enum.Parse<TEnum>(word, ignoreCase: true) : null;

    public static bool? IsOn(ParseResult line, Option<string> option) =>
        line.GetValue(option) is { } word ? word == "on" : null;

    /// <summary>The command <c>set</c>, which needs at least one of its settings.</summary>
    public static Command SetVerb(
        string description, Func<LocalApi, ParseResult, int> run, Argument name, params Option[] settings) =>
        Verbs.Verb("set", description, (paths, line) => settings.Any(option => IsGiven(line.CommandResult, option))
            ? run(new(paths), line) : throw UsageError("name a setting; --help lists them"),
            [name, .. settings, Verbs.AsJson]);

    /// <summary>Reads a secret without echo from the terminal, or else as one line of standard input.</summary>
    public static string ReadSecret(string prompt) => Console.IsInputRedirected
        ? CommandInput.ReadLine(CommandInput.StandardInput) : CommandInput.PromptSecret(prompt);

    public static CommandException Unknown(string kind, string name) =>
        new($"there is no {kind} '{name}'; see 'ha-agent {kind} list'", ExitCode.Refused);

    public static int Print<T>(ParseResult line, T value, JsonTypeInfo<T> type, Func<T, string> text)
    {
        Console.Out.Write(line.GetValue(Verbs.AsJson) ? JsonSerializer.Serialize(value, type) + "\n" : text(value));
        return ExitCode.Done;
    }

    public static int Remove(LocalApi api, string path, string what)
    {
        api.Send("DELETE", path);
        Console.Out.WriteLine($"Removed {what}.");
        return ExitCode.Done;
    }
}
