using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Ha.Agent.Linux.Sockets;
using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>
/// Probes a URL that may be https, with SNI, and verifies or at least reads the certificate. For use only in a separate
/// process (<see cref="HttpCheck"/>).
/// </summary>
internal sealed class TlsProbe(CheckAttempt attempt, DateTimeOffset now)
{
    private Message problem = Message.None;

    public CheckFinding Probe()
    {
        var url = new Uri(attempt.Parameter(CheckParameters.Url));
        try
        {
            return HttpCheck.Probe(attempt, url, socket => url.Scheme == Uri.UriSchemeHttps
                ? Wrap(socket, url.IdnHost) : new HttpPipe(socket.Send, socket.Receive));
        }
        catch (AuthenticationException e)
        {
            return CheckFinding.Bad(problem.IsNone
                ? CheckResultMessages.TlsCheckHandshakeFailed((e.InnerException ?? e).Message) : problem);
        }
        catch (CryptographicException e)
        {
            return CheckFinding.Bad(
                CheckResultMessages.TlsCheckAuthorityInvalid(attempt.Parameter(CheckParameters.Authority), e.Message));
        }
    }

    private HttpPipe Wrap(ProbeSocket socket, string name)
    {
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = name,
            RemoteCertificateValidationCallback = (_, certificate, _, errors) => Evaluate(certificate, errors),
        };
        if (attempt.Parameter(CheckParameters.Verify, "true") == "true") options.CertificateChainPolicy = Policy();
        var tls = new SslStream(new SocketStream(socket));
        try
        {
            tls.AuthenticateAsClient(options);
        }
        catch (AuthenticationException)
        {
            tls.Dispose();
            throw;
        }

        return new HttpPipe(tls.Write, tls.Read) { Around = tls };
    }

    private X509ChainPolicy Policy()
    {
        // A revocation check may hang, and is out of scope. Missing intermediate certificates are not fetched, because
        // the server's clients lack them too.
        var policy = new X509ChainPolicy
        {
            RevocationMode = X509RevocationMode.NoCheck, DisableCertificateDownloads = true,
        };
        if (attempt.Parameter(CheckParameters.Authority) is not { Length: > 0 } authority) return policy;
        policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        policy.CustomTrustStore.ImportFromPemFile(authority);
        return policy;
    }

    private bool Evaluate(X509Certificate? certificate, SslPolicyErrors errors)
    {
        problem = certificate is null ? CheckResultMessages.TlsCheckNoCertificate()
            : Evaluate(new X509Certificate2(certificate), errors);
        return problem.IsNone;
    }

    private Message Evaluate(X509Certificate2 certificate, SslPolicyErrors errors)
    {
        var verifies = attempt.Parameter(CheckParameters.Verify, "true") == "true";
        var end = new DateTimeOffset(certificate.NotAfter.ToUniversalTime());
        int? days = attempt.Parameter(CheckParameters.Days) is { Length: > 0 } text
            ? int.Parse(text, CultureInfo.InvariantCulture) : null;
        if (end <= now && (verifies || days is not null)) return CheckResultMessages.TlsCheckExpired(end);
        if (days is { } minDays && end - now < TimeSpan.FromDays(minDays))
            return CheckResultMessages.TlsCheckExpiresSoon(end, minDays);
        if (!verifies || errors == SslPolicyErrors.None) return Message.None;
        return (errors & SslPolicyErrors.RemoteCertificateNameMismatch) != SslPolicyErrors.None
            ? CheckResultMessages.TlsCheckNameMismatch(certificate.Subject)
            : CheckResultMessages.TlsCheckUntrusted(certificate.Subject, certificate.Issuer);
    }

    /// <summary>Adapts the socket for <c>SslStream</c>.</summary>
    internal sealed class SocketStream(ProbeSocket socket) : Stream
    {
        public override bool CanRead => true;

        public override bool CanWrite => true;

        public override bool CanSeek => false;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

        public override int Read(Span<byte> buffer) => socket.Receive(buffer);

        public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

        public override void Write(ReadOnlySpan<byte> buffer) => socket.Send(buffer);

        public override void Flush()
        {
        }

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();
    }
}
