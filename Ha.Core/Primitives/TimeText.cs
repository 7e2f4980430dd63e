namespace Ha.Core.Primitives;

/// <summary>Durations as operators read them in events.</summary>
internal static class TimeText
{
    /// <summary>Up to ten seconds in milliseconds, beyond that in seconds.</summary>
    public static string Milliseconds(TimeSpan time) =>
        time.TotalMilliseconds < 10_000 ? $"{time.TotalMilliseconds:0} ms" : Seconds(time);

    /// <summary>Seconds with at most one decimal.</summary>
    public static string Seconds(TimeSpan time) => $"{time.TotalSeconds:0.#} s";

    /// <summary>Unrounded, for configured values and those derived from them.</summary>
    public static string Exact(TimeSpan time)
    {
        const long second = 1_000_000;
        var micros = time.Ticks / TimeSpan.TicksPerMicrosecond;
        return micros % 1000 == 0 && Math.Abs(micros) < second ? $"{micros / 1000} ms"
            : $"{micros / second}.{Math.Abs(micros % second):D6}".TrimEnd('0').TrimEnd('.') + " s";
    }
}
