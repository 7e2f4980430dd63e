using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Serialization.Metadata;
using Ha.Agent.Node.Loop;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>
/// Calls etcd's JSON gateway, starting with the endpoint that responded last. For use only in the <see
/// cref="ArbiterClient"/> process.
/// </summary>
internal sealed class EtcdGateway(ArbiterSettings settings) : IDisposable
{
    private const int MaxResponseBytes = 64 * 1024;
    private const int MaxProblemLength = 400;

    // Divides the remaining time, so that some is left for the other endpoints.
    private const int Part = 2;

    private HttpClient? client;
    private (DateTime, DateTime, DateTime) filesOf;
    private int first;

    /// <summary>Tries the endpoints in turn until one responds.</summary>
    /// <param name="until">The deadline for all attempts.</param>
    /// <exception cref="ArbiterException">No endpoint responded.</exception>
    public TResponse Request<TRequest, TResponse>(string path, TRequest request, JsonTypeInfo<TRequest> shape,
        JsonTypeInfo<TResponse> response, MonotonicTime until)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(request, shape);
        var problems = new List<string>();
        for (var i = 0; i < settings.Endpoints.Length; i++)
        {
            var number = (first + i) % settings.Endpoints.Length;
            var left = until - LoopClocks.Monotonic;
            if (left <= TimeSpan.Zero) break;
            if (i < settings.Endpoints.Length - 1) left /= Part;
            if (settings.TimeoutMs is { } set && set < left.TotalMilliseconds) left = TimeSpan.FromMilliseconds(set);
            try
            {
                var text = Post(settings.Endpoints[number] + path, body, left);
                first = number;
                return JsonSerializer.Deserialize(text, response) ?? throw new JsonException("the response is empty");
            }
            catch (Exception e) when (e is HttpRequestException or OperationCanceledException or IOException
                or JsonException or ArbiterException { CannotRun: false })
            {
                problems.Add($"{settings.Endpoints[number]}: {Describe(e)}");
            }
        }

        // The next request starts with another endpoint.
        first = (first + 1) % settings.Endpoints.Length;
        var all = string.Join("; ", problems);
        throw new ArbiterException(all.Length > MaxProblemLength ? all[..MaxProblemLength] + "…"
            : all.Length > 0 ? all : "timed out before the request was sent");
    }

    public void Dispose() => client?.Dispose();

    private byte[] Post(string url, byte[] body, TimeSpan limit)
    {
        using var timeout = new CancellationTokenSource(limit);
        using var request = new HttpRequestMessage(HttpMethod.Post, url) { Content = new ByteArrayContent(body) };
        request.Content.Headers.ContentType = new("application/json");
        // Makes a member without a leader fail at once, so that the next one is tried.
        request.Headers.Add("Grpc-Metadata-hasleader", "true");
        using var response = Client().SendAsync(request, timeout.Token).GetAwaiter().GetResult();
        var text = response.Content.ReadAsByteArrayAsync(timeout.Token).GetAwaiter().GetResult();
        return response.IsSuccessStatusCode ? text
            : throw new ArbiterException(EtcdRefusal.Describe((int)response.StatusCode, text));
    }

    private string Describe(Exception e) => e switch
    {
        OperationCanceledException => "request timed out",
        HttpRequestException { InnerException: AuthenticationException refused } => Certificate(refused),
        HttpRequestException { InnerException: SocketException refused } => refused.Message,
        HttpRequestException { InnerException: IOException { InnerException: not SocketException } broken }
            when settings.Certificate is null =>
            $"{broken.Message} (etcd may require a client certificate: set /fencing/arbiter/certificate)",
        HttpRequestException { InnerException: { } inner } => inner.Message,
        JsonException => "the response is not a valid etcd response",
        _ => e.Message,
    };

    private string Certificate(AuthenticationException refused)
    {
        var why = refused.InnerException?.Message ?? refused.Message;
        return settings.Authority is null
            ? $"the server certificate is not trusted ({why}): set /fencing/arbiter/ca to the issuer's certificate"
            : $"TLS handshake failed ({why}): {settings.Authority} must contain the issuer of the server certificate, "
                + "which must be valid for this address";
    }

    // Certificates are renewed while this runs.
    private HttpClient Client()
    {
        var files = (Changed(settings.Authority), Changed(settings.Certificate), Changed(settings.Key));
        if (client is not null && files == filesOf) return client;
        var made = new HttpClient(Handler()) { MaxResponseContentBufferSize = MaxResponseBytes };
        client?.Dispose();
        (client, filesOf) = (made, files);
        return made;
    }

    private static DateTime Changed(string? file) => file is null ? default : File.GetLastWriteTimeUtc(file);

    private SocketsHttpHandler Handler()
    {
        var tls = new SslClientAuthenticationOptions
        {
            // A revocation check may hang.
            CertificateRevocationCheckMode = X509RevocationMode.NoCheck,
        };
        if (settings.Authority is { } authority)
        {
            tls.CertificateChainPolicy = new X509ChainPolicy
            {
                RevocationMode = X509RevocationMode.NoCheck, TrustMode = X509ChainTrustMode.CustomRootTrust,
            };
            Use(authority, () => tls.CertificateChainPolicy.CustomTrustStore.ImportFromPemFile(authority));
        }

        if (settings is { Certificate: { } certificate, Key: { } key })
        {
            // Read separately, so that an error can name the file.
            var chain = new X509Certificate2Collection();
            Use(certificate, () => chain.ImportFromPemFile(certificate));
            var keyText = "";
            Use(key, () => keyText = File.ReadAllText(key));
            Use(key, () => tls.ClientCertificateContext = SslStreamCertificateContext.Create(
                X509Certificate2.CreateFromPem(File.ReadAllText(certificate), keyText), chain, offline: true));
        }

        return new SocketsHttpHandler
        {
            SslOptions = tls, UseProxy = false, UseCookies = false, AllowAutoRedirect = false,
            PooledConnectionLifetime = TimeSpan.FromHours(1),
        };
    }

    private static void Use(string file, Action read)
    {
        try
        {
            read();
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException
            or CryptographicException or ArgumentException)
        {
            if (refused is CryptographicException or ArgumentException)
                throw new ArbiterException($"{file} cannot be used: {refused.Message}", cannotRun: true);
            // The file may be readable only by the agent's user.
            throw new ArbiterException(Environment.IsPrivilegedProcess
                ? $"{refused.Message} (the file must be owned by root)"
                : $"{refused.Message} (run this as root)", cannotRun: Environment.IsPrivilegedProcess);
        }
    }
}
