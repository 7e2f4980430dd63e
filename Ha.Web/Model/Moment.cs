namespace Ha.Web.Model;

/// <summary>The current cluster time and the viewer's time zone.</summary>
/// <param name="ClusterNow">By the source node's clock, so that ages are correct despite clock skew.</param>
public sealed record Moment(DateTimeOffset ClusterNow, TimeZoneInfo Zone)
{
    /// <summary>Truncated to the minute, so that links built from it stay stable.</summary>
    public DateTimeOffset Minute => ClusterNow.AddTicks(-(ClusterNow.Ticks % TimeSpan.TicksPerMinute));

    /// <summary>A duration in its two largest units: <c>3 d 4 h</c>.</summary>
    public static string Span(TimeSpan span) => span switch
    {
        { TotalSeconds: < 10 } => $"{Math.Max(0, span.TotalSeconds):0.0} s",
        { TotalSeconds: < 60 } => $"{(int)span.TotalSeconds} s",
        { TotalMinutes: < 60, Seconds: 0 } or { TotalHours: >= 1 and < 24, Minutes: 0 }
            or { TotalDays: >= 1, Hours: 0 } => RoughSpan(span),
        { TotalMinutes: < 60 } => $"{(int)span.TotalMinutes} min {span.Seconds} s",
        { TotalHours: < 24 } => $"{(int)span.TotalHours} h {span.Minutes} min",
        _ => $"{(int)span.TotalDays} d {span.Hours} h",
    };

    /// <summary>A duration in its largest unit.</summary>
    public static string RoughSpan(TimeSpan span) => span switch
    {
        { TotalSeconds: < 60 } => $"{(int)span.TotalSeconds} s",
        { TotalMinutes: < 60 } => $"{(int)span.TotalMinutes} min",
        { TotalHours: < 24 } => $"{(int)span.TotalHours} h",
        _ => $"{(int)span.TotalDays} d",
    };

    public string Since(DateTimeOffset then) => Span(ClusterNow - then);

    /// <summary>A rough age, without constantly changing fractions of a second.</summary>
    public string Ago(DateTimeOffset then) =>
        ClusterNow - then is { TotalSeconds: >= 1 } span ? $"{RoughSpan(span)} ago" : "just now";

    /// <summary>Time of day in the viewer's zone.</summary>
    public string Clock(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, Zone).ToString("HH:mm:ss");

    /// <summary>Time of day, with the day unless that is today.</summary>
    public string When(DateTimeOffset at) => Day(at) == Day(ClusterNow) ? Clock(at) : $"{Day(at)} {Clock(at)}";

    /// <summary>The day in the viewer's zone: <c>2026-11-22</c>.</summary>
    public string Day(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, Zone).ToString("yyyy-MM-dd");

    /// <summary>The value of a time field, in the viewer's zone.</summary>
    public DateTime? ToLocal(DateTimeOffset? time) =>
        time is { } at ? TimeZoneInfo.ConvertTime(at, Zone).DateTime : null;

    /// <summary>Null also for a year that is still being typed, and may have no such instant.</summary>
    public DateTimeOffset? FromLocal(DateTime? time) =>
        time is { Year: > 1 and < 9999 } at ? new DateTimeOffset(at, Zone.GetUtcOffset(at)) : null;

    /// <summary>Local date and time with offset, and UTC.</summary>
    public string Full(DateTimeOffset at) =>
        $"{TimeZoneInfo.ConvertTime(at, Zone):yyyy-MM-dd HH:mm:ss.fff zzz} · "
        + $"{at.UtcDateTime:yyyy-MM-dd HH:mm:ss.fff} UTC";
}
