using System.Net.Mail;
using System.Security.Cryptography.X509Certificates;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Setup;

/// <summary>Validates a mail server that is set through REST.</summary>
internal static class MailServerValidation
{
    private const int MaxHost = 253;
    private const int MaxText = 256;
    private const int MaxPassword = 1024;

    public static MailServerSettings WithDefaults(MailServerSettings server)
    {
        var tls = server.Tls
            ?? (server.Port == MailServerSettings.ImplicitTlsPort ? MailTlsMode.Implicit : MailTlsMode.StartTls);
        return server with
        {
            Host = server.Host?.ToLowerInvariant() ?? "",
            Port = server.Port ?? MailServerSettings.DefaultPort(tls),
            Tls = tls,
        };
    }

    /// <summary>Checks a server whose defaults are filled in against the stored one.</summary>
    public static ImmutableArray<ProblemError> Check(
        MailServerSettings server, MailServerSettings? stored, TargetGuard guard) => Text.Collect(
        At("/host", HostError(server.Host, guard)),
        At("/port", server.Port is < 1 or > ushort.MaxValue ? "Must be 1 to 65535." : null),
        At("/tls", server is { Tls: MailTlsMode.None, User: not null }
            ? "A login requires TLS. Use startTls or implicit, or omit the user." : null),
        At("/from", server.From is not { } from ? null : TextError(from, MaxText) ?? SenderError(from)),
        At("/user", server.User is null ? null : TextError(server.User, MaxText)),
        At("/password", PasswordError(server, stored)),
        At("/caCertificates", server.CaCertificates is null ? null : CertificatesError(server.CaCertificates)));

    private static ProblemError? At(string pointer, string? error) => error is null ? null : new(pointer, error);

    private static string? HostError(string host, TargetGuard guard) =>
        host.Length > MaxHost || !Ascii.IsValid(host) || host.Contains('[', StringComparison.Ordinal)
        || Uri.CheckHostName(host) == UriHostNameType.Unknown
            ? "Must be a host name or an IP address, without a scheme, brackets or a port."
            : guard.Check(new UriBuilder(Uri.UriSchemeHttps, host).ToString());

    private static string? SenderError(string from) =>
        MailAddress.TryCreate(from, out _) ? null : "Must be an e-mail address.";

    private static string? TextError(string text, int max) =>
        text.Length == 0 || text.Length > max || text.Any(char.IsControl)
            ? $"Must be 1 to {max} characters, without control characters." : null;

    private static string? PasswordError(MailServerSettings server, MailServerSettings? stored) => server switch
    {
        { User: null, Password: null } => null,
        { User: null } => "A password requires a user.",
        { Password: { } password } => TextError(password, MaxPassword),
        _ when stored?.Password is null => "A user requires a password.",
        _ when (stored.Host, stored.Port, stored.User) == (server.Host, server.Port, server.User) => null,
        _ => "The host, port or user has changed, so the stored password is not used. Enter the password again.",
    };

    private static string? CertificatesError(string pem)
    {
        if (pem.Length > MailServerSettings.MaxCaCharacters)
            return $"Must have at most {MailServerSettings.MaxCaCharacters} characters. Include only the server's CA.";
        // The text is returned by the API.
        if (pem.Contains("PRIVATE KEY-----", StringComparison.Ordinal))
            return "Contains a private key. Send only certificates.";
        X509Certificate2Collection certificates = [];
        try
        {
            certificates.ImportFromPem(pem);
            return certificates.Count == 0 ? "Must contain at least one certificate in PEM format." : null;
        }
        catch (CryptographicException)
        {
            return "Contains a damaged certificate. Copy the PEM text again.";
        }
        finally
        {
            foreach (var certificate in certificates) certificate.Dispose();
        }
    }
}
