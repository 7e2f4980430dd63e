using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>Heartbeat's times: <c>NUMBER[ms|us]</c>, seconds without a unit, rounded to whole milliseconds.</summary>
internal static class HeartbeatTime
{
    public static readonly TimeSpan Max = TimeSpan.FromDays(30);

    public static TimeSpan? Parse(string text, out string problem, out string advice)
    {
        advice = "use seconds, such as `2` or `0.5`, or milliseconds, such as `2000ms`";
        var digits = 0;
        while (digits < text.Length && (char.IsAsciiDigit(text[digits]) || text[digits] == '.')) digits++;
        if (!decimal.TryParse(text.AsSpan(0, digits), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture,
                out var number))
        {
            problem = $"{Quote(text)} is not a duration";
            return null;
        }

        var perMillisecond = MillisecondsPerUnit(text[digits..]);
        if (perMillisecond is null)
        {
            problem = $"{Quote(text)} has an unsupported unit (only ms and us are allowed)";
            advice = UnitAdvice(text[..digits], number, text[digits..]);
            return null;
        }

        if (number > (decimal)Max.TotalSeconds * 1_000_000
            || number * perMillisecond.Value > (decimal)Max.TotalMilliseconds)
        {
            problem = $"{Quote(text)} is longer than {Max.TotalDays:0} days";
            return null;
        }

        problem = "";
        advice = "";
        var milliseconds = Math.Round(number * perMillisecond.Value, MidpointRounding.AwayFromZero);
        return TimeSpan.FromMilliseconds((long)milliseconds);
    }

    public static string Show(TimeSpan time) =>
        time.Ticks % TimeSpan.TicksPerSecond == 0
            ? $"{time.Ticks / TimeSpan.TicksPerSecond} s"
            : $"{time.Ticks / TimeSpan.TicksPerMillisecond} ms";

    // Heartbeat compares units by prefix, so `msec` matches `ms`.
    private static decimal? MillisecondsPerUnit(string unit) =>
        unit.Length == 0 ? 1000m
        : !unit.All(char.IsAsciiLetter) ? null
        : unit.StartsWith("ms", StringComparison.OrdinalIgnoreCase) ? 1m
        : unit.StartsWith("us", StringComparison.OrdinalIgnoreCase) ? 0.001m
        : null;

    private static string UnitAdvice(string digits, decimal number, string unit)
    {
        var seconds = unit.ToLowerInvariant() switch
        {
            "s" or "sec" or "secs" or "second" or "seconds" => number,
            "m" or "min" or "mins" or "minute" or "minutes" when number <= 1_000_000 => number * 60,
            "h" or "hour" or "hours" when number <= 1_000_000 => number * 3600,
            _ => -1m,
        };
        if (seconds < 0 || seconds > 1_000_000_000)
            return $"use `{Printable(digits)}` for seconds or `{Printable(digits)}ms` for milliseconds";
        return string.Create(CultureInfo.InvariantCulture,
            $"use `{seconds:0.######}` or `{seconds * 1000:0.######}ms`");
    }
}
