namespace Ha.Core.Primitives;

/// <summary>Durations in the configuration: an integer and <c>ms</c>, <c>s</c>, <c>min</c> or <c>h</c>.</summary>
public static class DurationText
{
    public const string Pattern = "^(0|[1-9][0-9]{0,8})(ms|s|min|h)$";

    public static readonly TimeSpan Max = TimeSpan.FromDays(365);

    /// <summary>Null if the duration is invalid or too long.</summary>
    public static TimeSpan? TryParse(string text)
    {
        var digits = 0;
        while (digits < text.Length && char.IsAsciiDigit(text[digits])) digits++;
        if (digits is 0 or > 9 || (digits > 1 && text[0] == '0')) return null;
        var number = long.Parse(text.AsSpan(0, digits), NumberStyles.None, CultureInfo.InvariantCulture);
        long? unit = text[digits..] switch
        {
            "ms" => TimeSpan.TicksPerMillisecond,
            "s" => TimeSpan.TicksPerSecond,
            "min" => TimeSpan.TicksPerMinute,
            "h" => TimeSpan.TicksPerHour,
            _ => null,
        };
        return unit is null || number > Max.Ticks / unit.Value ? null : TimeSpan.FromTicks(number * unit.Value);
    }

    /// <summary>Uses the largest unit that divides the duration evenly, but minutes only from 5 min.</summary>
    public static string Show(TimeSpan time) =>
        time.Ticks == 0 ? "0s"
        : time.Ticks % TimeSpan.TicksPerHour == 0 ? $"{time.Ticks / TimeSpan.TicksPerHour}h"
        : time.Ticks % TimeSpan.TicksPerMinute == 0 && time.Ticks >= 5 * TimeSpan.TicksPerMinute
            ? $"{time.Ticks / TimeSpan.TicksPerMinute}min"
        : time.Ticks % TimeSpan.TicksPerSecond == 0 ? $"{time.Ticks / TimeSpan.TicksPerSecond}s"
        : $"{time.Ticks / TimeSpan.TicksPerMillisecond}ms";
}
