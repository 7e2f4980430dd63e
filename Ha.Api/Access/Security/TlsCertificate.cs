using System.Net;
using System.Net.NetworkInformation;
using System.Security.Cryptography.X509Certificates;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Ha.Api.Access.Security;

/// <summary>The self-signed certificate created at first start. Kestrel:Certificates:Default overrides it.</summary>
internal static class TlsCertificate
{
    private const int Years = 10;
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    /// <summary>
    /// Every https address without a certificate of its own uses the self-signed one, loaded when first needed.
    /// </summary>
    /// <returns>The step for each endpoint.</returns>
    public static Action<ListenOptions> AddTo(KestrelServerOptions kestrel, ApiOptions options)
    {
        var parts = kestrel.ApplicationServices;
        var isConfigured =
            parts.GetRequiredService<IConfiguration>().GetSection("Kestrel:Certificates:Default").Exists();
        var log = parts.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(TlsCertificate).FullName!);
        return ManagedTls.AddTo(kestrel, "ha-api", options.RuntimeDirectory,
            isConfigured ? null : new(() => LoadOrMake(options, parts.GetRequiredService<TimeProvider>(), log)));
    }

    public static X509Certificate2 LoadOrMake(ApiOptions options, TimeProvider clock, ILogger log)
    {
        var path = options.OwnFile("tls.pfx");
        var certificate = File.Exists(path) ? LoadUsable(path, clock, log) : null;
        certificate ??= Make(path, clock);
        var (publicPath, pem) = (options.OwnFile("tls.crt"), certificate.ExportCertificatePem() + "\n");
        try
        {
            if (!File.Exists(publicPath) || File.ReadAllText(publicPath) != pem)
                OwnerOnly.WriteFile(publicPath, Encoding.ASCII.GetBytes(pem));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Only clients need this file, so a full disk must not stop the start.
            log.CertificateNotExported(publicPath, error.Message);
        }

        log.CertificateLoaded(path, FingerprintOf(certificate));
        return certificate;
    }

    public static string FingerprintOf(X509Certificate2 certificate) =>
        string.Join(':', certificate.GetCertHash(HashAlgorithmName.SHA256).Select(b => b.ToString("X2")));

    private static X509Certificate2? LoadUsable(string path, TimeProvider clock, ILogger log)
    {
        try
        {
            var loaded = X509CertificateLoader.LoadPkcs12FromFile(path, password: null);
            if (loaded.HasPrivateKey && loaded.NotAfter.ToUniversalTime() > clock.GetUtcNow().UtcDateTime)
                return loaded;
            log.CertificateRenewed(path, $"it expired on {loaded.NotAfter:yyyy-MM-dd}");
            loaded.Dispose();
        }
        catch (CryptographicException error)
        {
            log.CertificateRenewed(path, error.Message);
        }
        return null;
    }

    private static X509Certificate2 Make(string path, TimeProvider clock)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var host = Environment.MachineName;
        var request = new CertificateRequest($"CN={host}, O=HaAppliance", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("localhost");
        if (Uri.CheckHostName(host) == UriHostNameType.Dns && host != "localhost") names.AddDnsName(host);
        foreach (var address in LocalAddresses()) names.AddIpAddress(address);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, critical: true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true));
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([new Oid(ServerAuthentication)], critical: false));
        var now = clock.GetUtcNow();
        // Backdated by a day to tolerate clock skew.
        using var made = request.CreateSelfSigned(now.AddDays(-1), now.AddYears(Years));
        OwnerOnly.WriteFile(path, made.Export(X509ContentType.Pkcs12));
        return X509CertificateLoader.LoadPkcs12FromFile(path, password: null);
    }

    private static IEnumerable<IPAddress> LocalAddresses() => NetworkInterface.GetAllNetworkInterfaces()
        .SelectMany(nic => nic.GetIPProperties().UnicastAddresses)
        .Select(unicast => unicast.Address)
        .Where(address => !address.IsIPv6LinkLocal)
        .Append(IPAddress.Loopback)
        .Append(IPAddress.IPv6Loopback)
        .Distinct();
}
