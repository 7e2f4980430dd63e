using System.CommandLine;
using System.CommandLine.Parsing;
using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Commands;

/// <summary>Short forms for declaring options, arguments and the rules between them.</summary>
internal static class Symbols
{
    public static Option<bool> Flag(string name, string description) => new(name) { Description = description };

    public static Option<T> Valued<T>(string name, string value, string description) =>
        new(name) { HelpName = value, Description = description };

    public static Option<string?> Valued(string name, string value, string description) =>
        Valued<string?>(name, value, description);

    public static Option<int> Integer(string name, string value, string description, int preset, int? min = null)
    {
        var option = Valued<int>(name, value, description);
        option.DefaultValueFactory = _ => preset;
        option.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && int.TryParse(token.Value, out var number) && number < min)
                result.AddError($"{name} {number} is less than the minimum of {min}.");
        });
        return option;
    }

    public static Option<string[]> Many(string name, string value, string description) => new(name)
    {
        Description = description, HelpName = value, DefaultValueFactory = static _ => [],
    };

    public static Argument<string> Required(string name, string description) => new(name) { Description = description };

    public static Argument<string?> Optional(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.ZeroOrOne };

    public static Command Family(string name, string description, params Symbol[] symbols)
    {
        var command = new Command(name, description);
        foreach (var option in symbols.OfType<Option>()) command.Add(option);
        foreach (var argument in symbols.OfType<Argument>()) command.Add(argument);
        foreach (var member in symbols.OfType<Command>()) command.Add(member);
        return command;
    }

    public static bool IsGiven(CommandResult line, Option option) => line.GetResult(option) is { Implicit: false };

    public static void Excludes(CommandResult line, Option option, params Option[] others)
    {
        if (IsGiven(line, option) && others.FirstOrDefault(other => IsGiven(line, other)) is { } given)
            line.AddError($"{option.Name} cannot be combined with {given.Name}.");
    }

    public static void Requires(CommandResult line, Option option, params Option[] anyOf)
    {
        if (IsGiven(line, option) && !anyOf.Any(other => IsGiven(line, other)))
            line.AddError($"{option.Name} needs {string.Join(" or ", anyOf.Select(static other => other.Name))}.");
    }

    public static CommandException UsageError(string message) => new(message, ExitCode.Usage);
}
