namespace Ha.Core.Primitives;

/// <summary>The duration of an outage, a problem or an incident.</summary>
public static class ElapsedText
{
    /// <summary>For example <c>429 ms</c>, <c>12.3 s</c>, <c>1 min 42 s</c>, <c>3 h 5 min</c> or <c>2 d 4 h</c>.
    /// </summary>
    public static string Of(TimeSpan time) => time switch
    {
        { TotalMilliseconds: < 1 } => "under 1 ms",
        { TotalSeconds: < 1 } => $"{time.Milliseconds} ms",
        { TotalMinutes: < 1 } => $"{time.Seconds}.{time.Milliseconds / 100} s",
        { TotalHours: < 1 } => $"{time.Minutes} min{Rest(time.Seconds, "s")}",
        { TotalDays: < 1 } => $"{time.Hours} h{Rest(time.Minutes, "min")}",
        _ => $"{time.Days} d{Rest(time.Hours, "h")}",
    };

    private static string Rest(int amount, string unit) => amount == 0 ? "" : $" {amount} {unit}";
}
