using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Ha.Hosting;

/// <summary>
/// Serves the managed certificate that the agent exports, but only to clients that request one of its names. All
/// others get the program's own certificate, so pinned connections and access by IP address always keep working.
/// </summary>
public sealed partial class ManagedTls(string path, ILogger log)
{
    /// <summary>The setting that overrides the path of the exported file.</summary>
    public const string PathSetting = "ManagedCertificate:Path";

    private readonly Lock gate = new();
    private SslStreamCertificateContext? current;
    private DateTime loadedVersion, reportedVersion;

    /// <summary>For the copy that the agent with this runtime directory exports for a program.</summary>
    public static ManagedTls For(
        KestrelServerOptions kestrel, string program, string runtimeDirectory = "/run/ha-appliance") => new(
        kestrel.ApplicationServices.GetRequiredService<IConfiguration>()[PathSetting]
            ?? $"{Path.TrimEndingDirectorySeparator(runtimeDirectory)}-tls/{program}.pem",
        kestrel.ApplicationServices.GetRequiredService<ILogger<ManagedTls>>());

    /// <summary>Adds the selection to an endpoint. Kestrel's own selector could not send the chain.</summary>
    public void Configure(HttpsConnectionAdapterOptions https)
    {
        https.TlsClientHelloBytesCallback =
            (connection, hello) => connection.Features.Set(Select(ClientHello.ServerName(hello)));
        https.OnAuthenticate = static (connection, tls) =>
        {
            if (connection.Features.Get<SslStreamCertificateContext>() is not { } selected) return;
            tls.ServerCertificate = null;
            tls.ServerCertificateContext = selected;
        };
    }

    private SslStreamCertificateContext? Select(string? name) =>
        name is not (null or "localhost") && Uri.CheckHostName(name) == UriHostNameType.Dns
        && Load() is { } managed && managed.TargetCertificate.MatchesHostname(name) ? managed : null;

    private SslStreamCertificateContext? Load()
    {
        var file = new FileInfo(path);
        lock (gate)
        {
            if (!file.Exists) return current = null;
            var version = file.LastWriteTimeUtc;
            if (current is not null && version == loadedVersion) return current;
            try
            {
                var pem = File.ReadAllText(path);
                X509Certificate2Collection chain = [];
                chain.ImportFromPem(pem);
                // The previous certificate is left to the collector, because handshakes may still use it.
                current = SslStreamCertificateContext.Create(
                    X509Certificate2.CreateFromPem(pem, pem), chain, offline: true);
                loadedVersion = version;
            }
            catch (Exception error) when (
                error is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
            {
                if (version != reportedVersion) LoadFailed(log, path, error.Message);
                reportedVersion = version;
            }

            return current;
        }
    }

    [LoggerMessage(LogLevel.Warning, "Cannot load the certificate {Path}, so the previous one stays in use: {Cause}")]
    private static partial void LoadFailed(ILogger logger, string path, string cause);
}
