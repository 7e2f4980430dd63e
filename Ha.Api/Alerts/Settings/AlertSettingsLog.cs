namespace Ha.Api.Alerts.Settings;

internal static partial class AlertSettingsLog
{
    [LoggerMessage(80, LogLevel.Error,
        "Cannot read the alert settings in {Path}: {Reason} The other nodes will supply them; otherwise set them " +
        "again.")]
    public static partial void AlertSettingsUnreadable(this ILogger log, string path, string reason);

    [LoggerMessage(81, LogLevel.Error,
        "Cannot store the alert settings in {Path}: {Reason} They apply until ha-api restarts. Check the disk.")]
    public static partial void AlertSettingsNotStored(this ILogger log, string path, string reason);

    [LoggerMessage(82, LogLevel.Warning, "Cannot call the dead man's switch; retrying: {Reason}")]
    public static partial void CheckInFailed(this ILogger log, string reason);
}
