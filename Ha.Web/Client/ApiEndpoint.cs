using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Ha.Web.Client;

/// <summary>One node's API: its address, connections and certificate validation.</summary>
internal sealed class ApiEndpoint : IDisposable
{
    public static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(4);
    public static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    // The statistics of 5,000 backend servers take about 4 MiB.
    private const int MaxResponseBytes = 16 * 1024 * 1024;

    private readonly SocketsHttpHandler handler;

    public ApiEndpoint(Uri address, CertificatePins pins)
    {
        Address = address;
        handler = new SocketsHttpHandler
        {
            ConnectTimeout = ConnectTimeout,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
            SslOptions = new SslClientAuthenticationOptions
            {
                RemoteCertificateValidationCallback = (_, certificate, _, errors) =>
                {
                    CertificateRefusal = pins.Refusal(address, certificate as X509Certificate2, errors);
                    return CertificateRefusal is null;
                },
            },
        };
        PinnedConnection.Configure(handler, address);
        WebSockets = new HttpMessageInvoker(handler, disposeHandler: false);
        Http = new HttpClient(handler, disposeHandler: false)
        {
            BaseAddress = address,
            Timeout = RequestTimeout,
            MaxResponseContentBufferSize = MaxResponseBytes,
        };
        Downloads = new HttpClient(handler, disposeHandler: false)
        {
            BaseAddress = address,
            Timeout = BackupRequest.TimeLimit + RequestTimeout,
        };
    }

    public Uri Address { get; }

    /// <summary>Host and port, as operators know it.</summary>
    public string Name => Address.Authority;

    public HttpClient Http { get; }

    /// <summary>For a response that can take minutes, such as a backup or the test of a receiver.</summary>
    public HttpClient Downloads { get; }

    public HttpMessageInvoker WebSockets { get; }

    /// <summary>Why the last certificate seen was refused; null when it was accepted.</summary>
    public string? CertificateRefusal { get; private set; }

    public void Dispose()
    {
        Http.Dispose();
        Downloads.Dispose();
        WebSockets.Dispose();
        handler.Dispose();
    }
}
