using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Ha.Api.Alerts.Settings;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;
using Ha.Core.Model;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>One attempt to hand a message to the cluster's mail server, or else to that of the node.</summary>
internal sealed class MailRequest(WebhookOptions options, AlertSettingsStore settings, TargetGuard guard)
{
    public const string Scheme = "mailto:";
    private const int MaxSubjectLength = 150;
    private const int MaxReply = 300;

    /// <exception cref="MailException">The attempt failed without a reply code.</exception>
    public async Task<WebhookResponse> SendAsync(
        string to, string messageId, string text, CancellationToken cancel, Func<Task>? sending = null)
    {
        var shared = settings.MailServer;
        var server = shared ?? options.NodeMailServer() ?? throw new MailException(
            "No mail server is configured. Set one in the alert settings, or Webhooks:MailServer on this node.");
        // A revocation list that cannot be fetched must not hold back the alert about that outage.
        using var client = new SmtpClient { CheckCertificateRevocation = false };
        try
        {
            if (shared is null) server = await WithFilesAsync(server, cancel);
            using var message = Compose(server.From, to, messageId, text);
            // Only root can set the options of a node, so they may name a relay on the node itself.
            await using var guarded =
                shared is null ? null : await guard.ConnectAsync(server.Host, PortOf(server), cancel);
            await ConnectAsync(client, server, guarded, cancel);
            if (server is { User: { } user, Password: { } password })
                await client.AuthenticateAsync(user, password, cancel);
            if (sending is not null) await sending();
            var sent = await client.SendAsync(message, cancel);
            // The server has the message, so a failed QUIT must not cause a retry.
            await client.DisconnectAsync(quit: true, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return new WebhookResponse((int)SmtpStatusCode.Ok, null, Clean(sent.ResponseText, server));
        }
        catch (Exception error) when (ReplyOf(error) is { Code: >= 400 } reply)
        {
            return new WebhookResponse(reply.Code, null, Clean(reply.Text, server) + Remedy(reply.Text));
        }
        catch (Exception error) when (error is IOException or SocketException or UnauthorizedAccessException
            or ProtocolException or CommandException or SslHandshakeException or AuthenticationException
            or NotSupportedException or FormatException or ArgumentException or TimeoutException
            or ServiceNotConnectedException or HttpRequestException)
        {
            throw new MailException(
                $"{server.Host}:{server.Port}: {Clean(error.Message, server)}{Remedy(error, client, server)}", error);
        }
    }

    private static int PortOf(MailServerSettings server) =>
        server.Port ?? MailServerSettings.DefaultPort(server.Tls ?? MailTlsMode.StartTls);

    private static Task ConnectAsync(
        SmtpClient client, MailServerSettings server, Stream? connection, CancellationToken cancel)
    {
        if (server.CaCertificates is { } authorities)
        {
            client.ServerCertificateValidationCallback =
                (_, certificate, chain, errors) => IsSignedBy(authorities, certificate, chain, errors);
        }

        var security = server switch
        {
            { Tls: MailTlsMode.Implicit } => SecureSocketOptions.SslOnConnect,
            // A merge can combine one node's login with another's "no TLS". The password must stay encrypted.
            { Tls: MailTlsMode.None, User: null } => SecureSocketOptions.None,
            _ => SecureSocketOptions.StartTls,
        };
        return connection is null ? client.ConnectAsync(server.Host, PortOf(server), security, cancel)
            : client.ConnectAsync(connection, server.Host, PortOf(server), security, cancel);
    }

    private async Task<MailServerSettings> WithFilesAsync(MailServerSettings server, CancellationToken cancel) =>
        server with
        {
            Password = server.User is null ? null
                : UserText.Decode(await File.ReadAllBytesAsync(options.MailPasswordFile!, cancel))?.Trim()
                    ?? throw new IOException($"{UserText.Rejection(options.MailPasswordFile!)}."),
            CaCertificates = options.MailCaFile is { } file ? await File.ReadAllTextAsync(file, cancel) : null,
        };

    private static (int Code, string Text)? ReplyOf(Exception error) => error switch
    {
        SmtpCommandException command => ((int)command.StatusCode, command.Message),
        AuthenticationException { InnerException: SmtpCommandException login } => ReplyOf(login),
        ServiceNotAuthenticatedException => ((int)SmtpStatusCode.AuthenticationRequired, error.Message),
        _ => null,
    };

    // The enhanced status code of Exchange Online.
    private static string Remedy(string reply) => !reply.StartsWith("5.7.30 ", StringComparison.Ordinal) ? ""
        : " Microsoft 365 no longer accepts passwords for mail. Create a connector for the nodes' addresses, and send "
            + "to your domain's MX host on port 25 without a user.";

    private static string Remedy(Exception error, SmtpClient client, MailServerSettings server) => error switch
    {
        NotSupportedException when !client.IsConnected =>
            " The mail settings require TLS: enable STARTTLS on the server, or use its port 465. To send in "
                + "clear text, turn TLS off in the alert settings, or set Webhooks:MailTls=false for a node's server.",
        NotSupportedException when server.User is not null && !client.IsAuthenticated =>
            " Remove the user from the mail settings if the server needs no login.",
        _ => "",
    };

    private static MimeMessage Compose(string? from, string to, string messageId, string text)
    {
        var line = text.Split("\n\n")[0].ReplaceLineEndings(" ");
        return new MimeMessage
        {
            From = { Mailbox(from ?? $"ha-appliance@{Environment.MachineName}") },
            To = { Mailbox(to[Scheme.Length..]) },
            Subject = line.Length > MaxSubjectLength ? line[..MaxSubjectLength] + "…" : line,
            MessageId = $"{messageId.Replace('/', '.')}@ha-appliance",
            Body = new TextPart("plain") { Text = text },
        };
    }

    // The settings are validated by this parser.
    private static MailboxAddress Mailbox(string text)
    {
        var address = new System.Net.Mail.MailAddress(text);
        return new MailboxAddress(address.DisplayName, address.Address);
    }

    // A server may quote the command that it rejects.
    private static string Clean(string reply, MailServerSettings server)
    {
        string[] forms = server.Password is not { Length: > 0 } password ? []
            : [Base64($"\0{server.User}\0{password}"), Base64(password), password];
        foreach (var form in forms) reply = reply.Replace(form, SecretParameters.Hidden, StringComparison.Ordinal);
        return string.Concat(reply.Take(MaxReply).Select(static letter => char.IsControl(letter) ? ' ' : letter));

        static string Base64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
    }

    private static bool IsSignedBy(
        string authorities, X509Certificate? certificate, X509Chain? presented, SslPolicyErrors errors)
    {
        if (certificate is not X509Certificate2 leaf
            || errors is not (SslPolicyErrors.None or SslPolicyErrors.RemoteCertificateChainErrors)) return false;
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.ApplicationPolicy.Add(new Oid("1.3.6.1.5.5.7.3.1")); // TLS server
        chain.ChainPolicy.CustomTrustStore.ImportFromPem(authorities);
        if (presented is not null) chain.ChainPolicy.ExtraStore.AddRange(presented.ChainPolicy.ExtraStore);
        return chain.Build(leaf);
    }
}

/// <summary>A mail was not sent. The message states the cause and contains no password.</summary>
internal sealed class MailException(string message, Exception? cause = null) : IOException(message, cause);
