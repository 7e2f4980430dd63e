namespace Ha.Web.Model;

/// <summary>The present, as the viewer and the cluster see it.</summary>
/// <param name="ClusterNow">Now by the clock of the node that feeds us: ages are right even when clocks differ.</param>
/// <param name="Zone">Time zone of the viewer.</param>
public sealed record Moment(DateTimeOffset ClusterNow, TimeZoneInfo Zone)
{
    /// <summary>The present without its seconds: a link that is made of it stays the same for a while.</summary>
    public DateTimeOffset Minute => ClusterNow.AddTicks(-(ClusterNow.Ticks % TimeSpan.TicksPerMinute));

    /// <summary>How long ago, in the two largest units: <c>3 d 4 h</c>.</summary>
    public static string Span(TimeSpan span) => span switch
    {
        { TotalSeconds: < 10 } => $"{Math.Max(0, span.TotalSeconds):0.0} s",
        { TotalSeconds: < 60 } => $"{(int)span.TotalSeconds} s",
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

    /// <summary>How long a state lasts that began then.</summary>
    public string Since(DateTimeOffset then) => Span(ClusterNow - then);

    /// <summary>How long ago that was, without running tenths of a second.</summary>
    public string Ago(DateTimeOffset then) =>
        ClusterNow - then is { TotalSeconds: >= 1 } span ? $"{RoughSpan(span)} ago" : "just now";

    /// <summary>Time of day in the viewer's zone.</summary>
    public string Clock(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, Zone).ToString("HH:mm:ss");

    /// <summary>Time of day, with the day unless that is today.</summary>
    public string When(DateTimeOffset at) => Day(at) == Day(ClusterNow) ? Clock(at) : $"{Day(at)} {Clock(at)}";

    /// <summary>The day in the viewer's zone: <c>2026-11-22</c>.</summary>
    public string Day(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, Zone).ToString("yyyy-MM-dd");

    /// <summary>Everything: local date and time with offset, and UTC.</summary>
    public string Full(DateTimeOffset at) =>
        $"{TimeZoneInfo.ConvertTime(at, Zone):yyyy-MM-dd HH:mm:ss.fff zzz} · "
        + $"{at.UtcDateTime:yyyy-MM-dd HH:mm:ss.fff} UTC";
}
