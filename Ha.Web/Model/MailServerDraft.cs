namespace Ha.Web.Model;

public sealed class MailServerDraft(MailStatus current)
{
    public string Host { get; set; } = current.Server?.Host ?? "";

    /// <summary>Null selects <see cref="DefaultPort"/>, so that the port follows the encryption.</summary>
    public int? Port { get; set; } =
        current.Server is { Tls: { } tls, Port: var port } && port != MailServerSettings.DefaultPort(tls) ? port : null;

    public MailTlsMode Tls { get; set; } = current.Server?.Tls ?? MailTlsMode.StartTls;

    public string From { get; set; } = current.Server?.From ?? "";

    public string User { get; set; } = current.Server?.User ?? "";

    public string Password { get; set; } = "";

    public string CaCertificates { get; set; } = current.Server?.CaCertificates ?? "";

    public int DefaultPort => MailServerSettings.DefaultPort(Tls);

    /// <summary>Whether the stored password applies: it does only for the same host, port and user.</summary>
    public bool KeepsPassword => current is { Source: SettingSource.Cluster, Server: { User: not null } stored }
        && (stored.Host, stored.Port, stored.User) == (Host.Trim(), Port ?? DefaultPort, User.Trim());

    public bool NeedsPassword => FormText.Optional(User) is not null && !KeepsPassword;

    public MailServerSettings ToSettings() => new()
    {
        Host = Host.Trim(),
        Port = Port ?? DefaultPort,
        Tls = Tls,
        From = FormText.Optional(From),
        User = FormText.Optional(User),
        Password = Password.Length == 0 ? null : Password,
        CaCertificates = FormText.Optional(CaCertificates),
    };
}
