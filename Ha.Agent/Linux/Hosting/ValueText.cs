using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Hosting;

/// <summary>Values as the command line writes them.</summary>
internal static class ValueText
{
    /// <summary>An enum as its JSON word, for example <c>halfConnected</c>.</summary>
    public static string Of<TEnum>(TEnum value) where TEnum : struct, Enum =>
        JsonNamingPolicy.CamelCase.ConvertName(value.ToString());

    public static string Duration(TimeSpan time) => time switch
    {
        { Ticks: <= 0 } => "0 s",
        { TotalSeconds: < 1 } => $"{time.TotalMilliseconds:0} ms",
        { TotalSeconds: < 10 } => $"{time.TotalSeconds:0.#} s",
        { TotalMinutes: < 2 } => $"{(long)time.TotalSeconds} s",
        { TotalHours: < 2 } => $"{(long)time.TotalMinutes} min",
        _ => ElapsedText.Of(time),
    };

    public static string LocalTime(DateTimeOffset at) => at.ToLocalTime().ToString("yyyy-MM-dd HH:mm:ss.fff");

    /// <summary>A list that is short enough for a table.</summary>
    public static string Some(IReadOnlyList<string> items) => items.Count switch
    {
        0 => "-",
        <= 3 => string.Join(' ', items),
        _ => $"{items[0]} {items[1]} and {items.Count - 2} more",
    };

    public static string Line(JournalEntry entry)
    {
        var e = entry.Event;
        return $"{LocalTime(e.At)} {e.Node} {Of(e.Severity),-8} {Of(e.Kind)} {e.Subject}: {e.Sentence}";
    }
}
