using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;

namespace Ha.Web.Client;

/// <summary>
/// Keeps a pin valid when a managed certificate covers an API's host name. The API presents its own, pinned
/// certificate to a client that sends no server name, so a failed handshake is repeated once without it.
/// </summary>
internal static class PinnedConnection
{
    /// <summary>Adds that retry to the handler of an API. Both attempts use the handler's validation.</summary>
    public static void Configure(SocketsHttpHandler handler, Uri api)
    {
        if (api is not { Scheme: "https", HostNameType: UriHostNameType.Dns }) return;
        var validate = handler.SslOptions.RemoteCertificateValidationCallback!;
        handler.ConnectCallback = async (context, cancellation) =>
        {
            try
            {
                return await ConnectAsync(context.DnsEndPoint, api.IdnHost, validate, cancellation);
            }
            catch (AuthenticationException)
            {
                // No name was verified, so a trusted issuer alone must not be enough.
                return await ConnectAsync(context.DnsEndPoint, "", (sender, certificate, chain, errors) =>
                    validate(sender, certificate, chain, errors | SslPolicyErrors.RemoteCertificateNameMismatch),
                    cancellation);
            }
        };
    }

    private static async Task<Stream> ConnectAsync(
        DnsEndPoint target, string name, RemoteCertificateValidationCallback validate, CancellationToken cancellation)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        SslStream? tls = null;
        try
        {
            await socket.ConnectAsync(target, cancellation);
            tls = new SslStream(new NetworkStream(socket, ownsSocket: true), leaveInnerStreamOpen: false, validate);
            await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions { TargetHost = name }, cancellation);
            return tls;
        }
        catch
        {
            if (tls is not null) await tls.DisposeAsync();
            socket.Dispose();
            throw;
        }
    }
}
