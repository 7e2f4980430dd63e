namespace Ha.Web.Model;

public static class AlertSettingsAppearance
{
    public static Appearance Of(SettingSource source) => source switch
    {
        SettingSource.Cluster => new(Tone.Good, Shape.Check, "Set", "All nodes use this setting."),
        SettingSource.Node => new(Tone.Neutral, Shape.Disc, "Per node", "Each node uses its own options."),
        _ => new(Tone.Neutral, Shape.Ring, "Not set", "The default applies."),
    };

    public static Appearance Of(DeadMansSwitchState state) => state switch
    {
        DeadMansSwitchState.Pending => new(Tone.Busy, Shape.Half, "Pending", "No call is known yet."),
        DeadMansSwitchState.Ok => new(Tone.Good, Shape.Check, "OK", "The last call succeeded."),
        DeadMansSwitchState.Failing => new(Tone.Bad, Shape.Square, "Failing", "The last call failed."),
        DeadMansSwitchState.Paused => new(Tone.Warning, Shape.Triangle, "Paused", "The cluster is not healthy."),
        DeadMansSwitchState.Overdue =>
            new(Tone.Warning, Shape.Triangle, "Overdue", "No node has reported a call for three minutes."),
        _ => Of(SettingSource.Default),
    };

    public static string NameOf(MailTlsMode? tls) => tls switch
    {
        MailTlsMode.StartTls => "STARTTLS",
        MailTlsMode.Implicit => "implicit TLS",
        _ => "no TLS",
    };
}
