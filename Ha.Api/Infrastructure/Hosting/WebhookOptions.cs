using System.Net;
using Ha.Core.Contracts;

namespace Ha.Api.Infrastructure.Hosting;

/// <summary>Section <c>Webhooks</c> of the configuration.</summary>
internal sealed class WebhookOptions
{
    private const int SmtpPort = 25;

    /// <summary>Receivers on private networks are the usual case for an appliance.</summary>
    public bool AllowPrivateNetworks { get; set; } = true;

    /// <summary>Off by default, because a webhook could reach services meant only for this machine.</summary>
    public bool AllowLoopback { get; set; }

    /// <summary>Doubles with each further retry.</summary>
    public int FirstRetryMs { get; set; } = 1000;

    public int LongestRetrySeconds { get; set; } = 15 * 60;

    /// <summary>Counted from when the message entered the outbox.</summary>
    public int GiveUpAfterSeconds { get; set; } = 3 * 24 * 60 * 60;

    /// <summary>The timeout of one attempt.</summary>
    public int AttemptSeconds { get; set; } = 20;

    /// <summary>How long the local agent may be absent before this API alerts by itself.</summary>
    public int AgentAbsenceSeconds { get; set; } = 30;

    /// <summary>
    /// How long other nodes retain events to send if they become the coordinator. Must exceed the time to detect the
    /// coordinator's failure.
    /// </summary>
    public int OverlapSeconds { get; set; } = 120;

    /// <summary>How long alerts wait for the other nodes' deliveries after a start or a partition, in ms.</summary>
    public int SyncWaitMs { get; set; } = 5000;

    /// <summary>
    /// How long an alert for chat, push or mail waits for others that can share its message, in ms. The default covers
    /// the time from a failover until its node counts as failed. A critical alert waits 1.5 s at most.
    /// </summary>
    public int GroupWaitMs { get; set; } = 10_000;

    /// <summary>The mail server, <c>mail.example.com:25</c>. A cluster setting overrides the mail options.</summary>
    public string? MailServer { get; set; }

    /// <summary>Default: ha-appliance at this node.</summary>
    public string? MailFrom { get; set; }

    /// <summary>
    /// Whether STARTTLS is required, as it always is with <see cref="MailUser"/>. Default: except on loopback.
    /// </summary>
    public bool? MailTls { get; set; }

    /// <summary>Whether TLS starts with the connection, in place of STARTTLS. Default: on port 465.</summary>
    public bool? MailImplicitTls { get; set; }

    /// <summary>A PEM file with the authorities that sign the server's certificate. Default: the system's.</summary>
    public string? MailCaFile { get; set; }

    /// <summary>Null disables authentication.</summary>
    public string? MailUser { get; set; }

    public string? MailPasswordFile { get; set; }

    /// <summary>The server of the mail options, without the content of their files; null if none is set.</summary>
    public MailServerSettings? NodeMailServer()
    {
        if (MailServer?.Split(':') is not [var host, .. var rest]) return null;
        int? port = rest is [var number] ? int.Parse(number) : null;
        var isLoopback = IPAddress.TryParse(host, out var address) ? IPAddress.IsLoopback(address)
            : host.Equals("localhost", StringComparison.OrdinalIgnoreCase);
        // A login never continues without TLS.
        var tls = MailImplicitTls ?? port == MailServerSettings.ImplicitTlsPort ? MailTlsMode.Implicit
            : (MailTls ?? !isLoopback) || MailUser is not null ? MailTlsMode.StartTls : MailTlsMode.None;
        port ??= tls == MailTlsMode.Implicit ? MailServerSettings.ImplicitTlsPort : SmtpPort;
        return new() { Host = host, Port = port, Tls = tls, From = MailFrom, User = MailUser };
    }

    public IEnumerable<string> Errors()
    {
        if (MailServer?.Split(':') is not (null or [{ Length: > 0 }] or [{ Length: > 0 }, _])
            || (MailServer?.Split(':') is [_, var port] && !ushort.TryParse(port, out _)))
            yield return "Webhooks:MailServer must be a name, or a name and a port: mail.example.com:25.";
        if (MailFrom is not null && !System.Net.Mail.MailAddress.TryCreate(MailFrom, out _))
            yield return "Webhooks:MailFrom must be an e-mail address.";
        if (MailUser is not null && !File.Exists(MailPasswordFile))
            yield return "Webhooks:MailPasswordFile must name the file with the password of Webhooks:MailUser.";
        if (MailCaFile is not null && !File.Exists(MailCaFile))
            yield return "Webhooks:MailCaFile must name a file with PEM certificates.";
        if (FirstRetryMs is < 1 or > 600_000) yield return "Webhooks:FirstRetryMs must be 1 to 600,000.";
        if (LongestRetrySeconds is < 1 or > 86_400) yield return "Webhooks:LongestRetrySeconds must be 1 to 86,400.";
        if (GiveUpAfterSeconds is < 1 or > 864_000) yield return "Webhooks:GiveUpAfterSeconds must be 1 to 864,000.";
        if (AttemptSeconds is < 1 or > 120) yield return "Webhooks:AttemptSeconds must be 1 to 120.";
        if (AgentAbsenceSeconds is < 1 or > 86_400) yield return "Webhooks:AgentAbsenceSeconds must be 1 to 86,400.";
        if (SyncWaitMs is < 0 or > 60_000) yield return "Webhooks:SyncWaitMs must be 0 to 60,000.";
        if (GroupWaitMs is < 0 or > 600_000) yield return "Webhooks:GroupWaitMs must be 0 to 600,000.";
        if (OverlapSeconds is < 0 or > 3600) yield return "Webhooks:OverlapSeconds must be 0 to 3,600.";
    }
}
