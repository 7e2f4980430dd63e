using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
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

    /// <summary>
    /// Serves the copy that the agent with this runtime directory exports for a program. Kestrel's own selector could
    /// not send the chain. <paramref name="own"/> is null if Kestrel's settings name the program's own certificate.
    /// </summary>
    /// <returns>The step for each endpoint. Kestrel keeps only one such default, so the caller combines them.</returns>
    public static Action<ListenOptions> AddTo(
        KestrelServerOptions kestrel, string program, string runtimeDirectory = "/run/ha-appliance",
        Lazy<X509Certificate2>? own = null)
    {
        var managed = new ManagedTls(
            kestrel.ApplicationServices.GetRequiredService<IConfiguration>()[PathSetting]
                ?? $"{Path.TrimEndingDirectorySeparator(runtimeDirectory)}-tls/{program}.pem",
            kestrel.ApplicationServices.GetRequiredService<ILogger<ManagedTls>>());
        kestrel.ConfigureHttpsDefaults(https =>
        {
            https.ServerCertificate = own?.Value;
            https.OnAuthenticate = static (connection, tls) =>
            {
                if (connection.Features.Get<SslStreamCertificateContext>() is not { } selected) return;
                tls.ServerCertificate = null;
                tls.ServerCertificateContext = selected;
            };
        });
        return endpoint => endpoint.UseTlsClientHelloListener(
            (connection, hello) => connection.Features.Set(managed.Select(ClientHello.ServerName(hello))));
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
