using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using static Ha.Agent.Commands.Symbols;

namespace Ha.Agent.Commands;

/// <summary>Options that set or clear the fields of an object. The agent validates the values.</summary>
internal abstract class FieldOptions<T>
{
    private readonly List<Setting> settings = [];

    public IEnumerable<Option> All => settings.Select(static setting => setting.Option);

    public Option<string[]> Unset => field ??= Valued<string[]>(
            "--unset", "OPTION", "Return an option, such as allow, to its default; repeatable")
        .AcceptOnlyFromAmong([.. settings.Select(static setting => setting.Name)]);

    public bool AreAbsent(ParseResult line) => All.Append(Unset).All(option => Values(line, option).IsEmpty);

    /// <summary>The target with the fields that a command line sets or clears.</summary>
    public T Apply(ParseResult line, T target)
    {
        foreach (var setting in settings)
        {
            if (Values(line, Unset).Contains(setting.Name)) target = setting.Set(target, []);
            if (Values(line, setting.Option) is [_, ..] values) target = setting.Set(target, values);
        }

        return target;
    }

    protected static string? Read(string? file) => file is null ? null : CommandInput.ReadText(file);

    /// <summary>Adds the options of a part of the object.</summary>
    protected void AddPart<TPart>(FieldOptions<TPart> part, Func<T, TPart> get, Func<T, TPart, T> set) =>
        settings.AddRange(part.settings.Select(setting => new Setting(
            setting.Name, setting.Option, (target, values) => set(target, setting.Set(get(target), values)))));

    protected void AddFlag(string name, string description, Func<T, bool?, T> set) => settings.Add(new(
        name, Flag($"--{name}", description),
        (target, values) => set(target, values is [var word] && bool.Parse(word) ? true : null)));

    protected void AddRedirectStatus(Func<T, int?, T> set) =>
        AddValue("redirect-status", "STATUS", "Redirect with this status. Default: 308. Values: 301 to 303, 307, 308",
                (target, value) => set(target, value is null ? null : int.Parse(value)))
            .AcceptOnlyFromAmong("301", "302", "303", "307", "308");

    protected void AddList(string name, string value, string description,
        Func<T, ImmutableArray<string>, T> set) => settings.Add(new(
        name, Valued<string[]>($"--{name}", value, $"{description}; repeatable"), set));

    protected Option<string> AddValue(
        string name, string value, string description, Func<T, string?, T> set)
    {
        var option = Valued<string>($"--{name}", value, description);
        settings.Add(new(name, option, (target, values) => set(target, values.FirstOrDefault())));
        return option;
    }

    protected void AddSwitch(string name, string description, Func<T, bool?, T> set) =>
        AddValue(name, "on|off", description, (target, word) => set(target, word == "on" ? true : null))
            .AcceptOnlyFromAmong("on", "off");

    protected void AddChoice<TEnum>(string name, string description, Func<T, TEnum?, T> set)
        where TEnum : struct, Enum
    {
        string[] words = [.. Enum.GetValues<TEnum>().Select(ValueText.Of)];
        AddValue(name, "TYPE", $"{description}. Values: {string.Join(", ", words)}",
                (target, word) => set(target, word is null ? null : Enum.Parse<TEnum>(word, ignoreCase: true)))
            .AcceptOnlyFromAmong(words);
    }

    private static ImmutableArray<string> Values(ParseResult line, Option option) =>
        option is Option<bool> flag ? line.GetResult(flag) is { Implicit: false } ? [$"{line.GetValue(flag)}"] : []
        : [.. line.GetResult(option)?.Tokens.Select(static token => token.Value) ?? []];

    // Without values, Set clears the field.
    private sealed record Setting(
        string Name, Option Option, Func<T, ImmutableArray<string>, T> Set);
}
