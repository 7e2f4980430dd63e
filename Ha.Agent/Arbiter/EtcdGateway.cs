using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Ha.Agent.Loop;

namespace Ha.Agent.Arbiter;

/// <summary>
/// Asks etcd's JSON gateway: the endpoint that answered last first, then the others in turn. In a process of its own
/// only (<see cref="ArbiterClient"/>).
/// </summary>
/// <param name="settings">Endpoints and certificates.</param>
internal sealed class EtcdGateway(ArbiterSettings settings) : IDisposable
{
    private const int MaxResponseBytes = 64 * 1024;
    private const int MaxProblemLength = 400;

    // An endpoint that must be left time for the next ones gets this part of what is left.
    private const int Part = 2;

    private HttpClient? client;
    private (DateTime, DateTime, DateTime) filesOf;
    private int first;

    /// <summary>Asks until one endpoint answers.</summary>
    /// <param name="path">Path of the call, for example <c>/v3/kv/txn</c>.</param>
    /// <param name="question">The question.</param>
    /// <param name="shape">JSON of the question.</param>
    /// <param name="answer">JSON of the answer.</param>
    /// <param name="until">Nobody waits longer.</param>
    /// <exception cref="EtcdException">None has answered.</exception>
    public TAnswer Ask<TQuestion, TAnswer>(string path, TQuestion question, JsonTypeInfo<TQuestion> shape,
        JsonTypeInfo<TAnswer> answer, MonotonicTime until)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(question, shape);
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
                return JsonSerializer.Deserialize(text, answer) ?? throw new JsonException("the response is empty");
            }
            catch (Exception e) when (e is HttpRequestException or OperationCanceledException or IOException
                or JsonException or EtcdException { CannotRun: false })
            {
                problems.Add($"{settings.Endpoints[number]}: {Describe(e)}");
            }
        }

        // The next question begins with another one.
        first = (first + 1) % settings.Endpoints.Length;
        var all = string.Join("; ", problems);
        throw new EtcdException(all.Length > MaxProblemLength ? all[..MaxProblemLength] + "…"
            : all.Length > 0 ? all : "timed out before the request was sent");
    }

    /// <inheritdoc/>
    public void Dispose() => client?.Dispose();

    private byte[] Post(string url, byte[] body, TimeSpan limit)
    {
        using var timeout = new CancellationTokenSource(limit);
        using var request = new HttpRequestMessage(HttpMethod.Post, url) { Content = new ByteArrayContent(body) };
        request.Content.Headers.ContentType = new("application/json");
        // A member that has lost the others says so at once, and the next one is asked.
        request.Headers.Add("Grpc-Metadata-hasleader", "true");
        using var response = Client().SendAsync(request, timeout.Token).GetAwaiter().GetResult();
        var text = response.Content.ReadAsByteArrayAsync(timeout.Token).GetAwaiter().GetResult();
        return response.IsSuccessStatusCode ? text
            : throw new EtcdException(EtcdRefusal.Describe((int)response.StatusCode, text));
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
            // Asking authorities for revoked certificates may hang.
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
            // Read one after the other, so that each can be named.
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
                throw new EtcdException($"{file} cannot be used: {refused.Message}", cannotRun: true);
            // To others than the agent's user it may well be closed.
            throw new EtcdException(Environment.IsPrivilegedProcess
                ? $"{refused.Message} (the file must be owned by root)"
                : $"{refused.Message} (run this as root)", cannotRun: Environment.IsPrivilegedProcess);
        }
    }
}
