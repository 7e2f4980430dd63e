using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Ha.Agent.Checks;
using Ha.Agent.Linux.Sockets;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Core.Catalog.UrlRequestMessages;

namespace Ha.Agent.LoadBalancing.Requests;

/// <summary>Sends one request, and judges its response. It blocks and runs TLS, so only a child process uses it.
/// </summary>
internal sealed class RequestAttempt(PlannedRequest plan)
{
    /// <summary>HAProxy needs 3 s to give up on a server that refuses connections.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(5);

    private const int MaxLocation = 300, MaxIssuers = 4, MaxName = 64, KeyIdBytes = 4;

    private readonly TestedRequest url = TestedRequest.Read(new(plan.Request.Url)).Request!;
    private readonly Stopwatch clock = Stopwatch.StartNew();
    private CertificateValidity? certificate;
    private CertificateChain? authorities;

    private IPEndPoint Target => new(IPAddress.Parse(plan.Request.Address), url.Address.Port);

    private string SocketPath => TestRequestLines.SocketOf(new(plan.Request.Address, plan.FirstPort));

    private TimeSpan Timeout => plan.Request.Limit ?? Limit;

    private bool IsDirect => plan.Request.Node is not null;

    public static UrlObservation Blind(Message cause) => new() { Sight = Sight.Blind, Cause = cause.Text };

    public UrlObservation Run()
    {
        using var socket = IsDirect
            ? new ProbeSocket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified, Timeout)
            : ProbeSocket.Tcp(Target, Timeout);
        var seen = Connect(socket) ?? Exchange(socket);
        if (seen.Sight != Sight.Failed && certificate is CertificateValidity.WrongName or CertificateValidity.Expired)
        {
            var cause = certificate == CertificateValidity.Expired ? SentExpired() : SentWrongName(url.Address.Host);
            seen = seen with { Sight = Sight.Failed, Cause = cause.Text };
        }

        return seen with { Certificate = certificate, Chain = authorities, DurationMs = clock.ElapsedMilliseconds };
    }

    private static UrlObservation Failed(Message cause) => new() { Sight = Sight.Failed, Cause = cause.Text };

    // A server's 404 is its own affair, and a demand for credentials is how a protected site begins.
    private static UrlObservation Judge(int status, Responder? responder) => (status, responder) switch
    {
        ( < 400 or 401, _) or ( < 500, Responder.Server) => new() { Sight = Sight.Served },
        (_, Responder.Server) => Failed(SentServerError(status)),
        (_, Responder.Haproxy) => Failed(SentHaproxyError(status)),
        ( < 500, _) => Blind(SentResponderUnknown(status)),
        _ => Failed(SentError(status)),
    };

    private static string Shown(string location) => Printable(
        (location.Split('?', '#') is [var path, _, ..] ? $"{path}?***" : location).Replace(' ', '_'), MaxLocation);

    private static string Printable(string text, int length) =>
        string.Concat(text.Take(length).Select(static letter => letter is >= ' ' and <= '~' ? letter : '_'));

    private static CertificateChain Read(X509Chain chain)
    {
        const X509ChainStatusFlags UnknownRoot = X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot;
        var flaws = chain.ChainStatus.Aggregate(X509ChainStatusFlags.NoError, static (all, one) => all | one.Status);
        return new(flaws == X509ChainStatusFlags.NoError, (flaws & ~UnknownRoot) != X509ChainStatusFlags.NoError ? [] :
        [
            .. chain.ChainElements.Select(static element => element.Certificate)
                .Where(static link => link.Subject != link.Issuer).TakeLast(MaxIssuers).Select(IssuerOf),
        ]);
    }

    private static CertificateIssuer IssuerOf(X509Certificate2 link)
    {
        var name = Printable(link.GetNameInfo(X509NameType.SimpleName, forIssuer: true), MaxName);
        try
        {
            return new(name, link.Extensions.OfType<X509AuthorityKeyIdentifierExtension>().FirstOrDefault()
                ?.KeyIdentifier is { Length: >= KeyIdBytes } key ? Convert.ToHexString(key.Span[..KeyIdBytes]) : null);
        }
        catch (CryptographicException)
        {
            return new(name);
        }
    }

    /// <returns>Null if it is connected.</returns>
    private UrlObservation? Connect(ProbeSocket socket)
    {
        try
        {
            socket.Connect(IsDirect ? new UnixDomainSocketEndPoint(SocketPath) : Target);
            return socket.Socket.LocalEndPoint is IPEndPoint own && own.Address.Equals(Target.Address)
                ? Blind(SentToItself()) : null;
        }
        catch (Exception e) when (e is SocketException or TimeoutException)
        {
            // Only a reply shows that this node's network works.
            return IsDirect ? Blind(SentNoSocket(SocketPath))
                : e is SocketException { SocketErrorCode: SocketError.ConnectionRefused } ? Failed(SentRefused())
                : Blind(SentUnreachable(e.Message.TrimEnd('.')));
        }
    }

    private UrlObservation Exchange(ProbeSocket socket)
    {
        try
        {
            if (IsDirect) socket.Send(ProxyHeader.Of(ProxyHeader.ClientOf(plan.Request), Target, plan.Proxy));
            using var stream = new TlsProbe.SocketStream(socket);
            using var tls = plan.UsesTls ? new SslStream(stream) : null;
            tls?.AuthenticateAsClient(TlsOptions());
            if (!plan.IsHttp && plan.Request.Hold is { } hold) socket.EndIn(hold);
            return plan.IsHttp ? Get((Stream?)tls ?? stream) : Hold((Stream?)tls ?? stream);
        }
        catch (Exception e) when (e is SocketException or IOException or TimeoutException or AuthenticationException)
        {
            return Failed(e.GetBaseException() is TimeoutException ? SentTimedOut(Timeout)
                : SentBroken(e.GetBaseException().Message.TrimEnd('.')));
        }
    }

    private UrlObservation Get(Stream stream)
    {
        var host = $"{url.Address}";
        if (url.Address.Port == (plan.UsesTls ? 443 : 80)) host = host[..host.LastIndexOf(':')];
        stream.Write(Encoding.ASCII.GetBytes(
            HttpText.Request(host, url.Path + url.Query, $"{TestRequestLines.Header}: 1\r\n")));
        var response = HttpCheckResponse.Read(stream.Read, wantsBody: false);
        if (!response.Problem.IsNone) return Failed(response.Problem);
        Responder? responder = plan.IsRelayed ? Responder.Server : response.Header(TestRequestLines.Header) switch
        {
            nameof(Responder.Server) => Responder.Server,
            nameof(Responder.Haproxy) => Responder.Haproxy,
            _ => null,
        };
        return Judge(response.Status, responder) with
        {
            Status = response.Status, Responder = responder,
            Location = response.Status / 100 == 3 && response.Header("location") is { } to ? Shown(to) : null,
        };
    }

    // HAProxy accepts every connection, and closes those that it rejects or that no server takes.
    private UrlObservation Hold(Stream stream)
    {
        clock.Stop();
        try
        {
            return stream.ReadByte() < 0 ? Failed(SentClosed()) : new() { Sight = Sight.Served };
        }
        catch (Exception e) when (e.GetBaseException() is TimeoutException)
        {
            return new() { Sight = Sight.Served };
        }
    }

    // The request carries no credentials, so it continues with any certificate.
    private SslClientAuthenticationOptions TlsOptions() => new()
    {
        TargetHost = url.Address.Host,
        // A resumed session shows no certificate.
        AllowTlsResume = false,
        CertificateChainPolicy = new()
        {
            RevocationMode = X509RevocationMode.NoCheck, DisableCertificateDownloads = true,
        },
        RemoteCertificateValidationCallback = (_, presented, chain, errors) =>
        {
            certificate = presented is null ? null
                : errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch) ? CertificateValidity.WrongName
                : errors == SslPolicyErrors.None ? CertificateValidity.Valid
                : chain?.ChainStatus.Any(static one => one.Status.HasFlag(X509ChainStatusFlags.NotTimeValid)) == true
                    ? CertificateValidity.Expired : CertificateValidity.Untrusted;
            authorities = presented is null || chain is null ? null : Read(chain);
            return certificate is not null;
        },
    };
}
