using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Ha.Agent.Provisioning;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// Waits for one server that knows the code and gives it the cluster's files, over TLS. Each side proves the code for
/// the certificate of this very connection before anything secret is sent. A wrong proof ends the invitation.
/// </summary>
/// <param name="nodes">The nodes that may join.</param>
/// <param name="access">Reads the new member's files; a <see cref="SetupException"/> rejects the join.</param>
internal sealed class Invitation(JoinCode code, IReadOnlyCollection<string> nodes, Func<JoinAsk, ClusterAccess> access)
    : IDisposable
{
    public const int Port = 8442;

    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    private const int MaxRequestLength = 4096;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(10);

    private readonly X509Certificate2 certificate = SetupCertificates.OfOneHour();
    private TcpListener? listener;

    public void Open(IPAddress address, int port)
    {
        listener = new TcpListener(address, port);
        listener.Start(backlog: 4);
    }

    public int OpenPort => ((IPEndPoint)listener!.LocalEndpoint).Port;

    /// <param name="tell">Receives progress messages for the operator.</param>
    /// <returns>The node that joined; null if the invitation ended without one.</returns>
    public string? Await(TimeSpan lifetime, Action<string> tell)
    {
        var began = Stopwatch.GetTimestamp();
        while (true)
        {
            var left = lifetime - Stopwatch.GetElapsedTime(began);
            if (left <= TimeSpan.Zero || Accept(left) is not { } client)
            {
                tell($"no node joined within {ValueText.Duration(lifetime)}, so the code has expired");
                return null;
            }

            using (client)
            {
                var from = (client.Client.RemoteEndPoint as IPEndPoint)?.Address.ToString() ?? "an unknown address";
                try
                {
                    if (Answer(client) is { } joined) return joined;
                }
                catch (WrongCodeException)
                {
                    tell($"{from} sent a wrong code, so this code is no longer valid");
                    return null;
                }
                catch (Exception e) when (e is IOException or AuthenticationException or SocketException
                    or JsonException or InvalidDataException)
                {
                    // A port scanner or a broken connection. The code was not disclosed.
                    tell($"{from} connected but did not join: {e.Message}");
                }
            }
        }
    }

    public void Dispose()
    {
        listener?.Dispose();
        certificate.Dispose();
    }

    private TcpClient? Accept(TimeSpan left)
    {
        using var timeout = new CancellationTokenSource(left);
        try
        {
            return listener!.AcceptTcpClientAsync(timeout.Token).AsTask().GetAwaiter().GetResult();
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    // Returns null if the node may retry: it knows the code, but cannot join in its current state.
    private string? Answer(TcpClient client)
    {
        client.ReceiveTimeout = client.SendTimeout = (int)WaitTimeout.TotalMilliseconds;
        using var tls = new SslStream(client.GetStream());
        tls.AuthenticateAsServer(new SslServerAuthenticationOptions
        {
            ServerCertificate = certificate, EnabledSslProtocols = SslProtocols.Tls13,
        });
        var ask = JsonSerializer.Deserialize(JoinMessages.Read(tls, MaxRequestLength), JoinMessages.Default.JoinAsk)
            ?? throw new InvalidDataException("the message is empty");
        var hash = certificate.GetCertHash(HashAlgorithmName.SHA256);
        var expected = code.Proof(JoinRole.Joining, hash, Encoding.UTF8.GetBytes(ask.Node));
        if (!CryptographicOperations.FixedTimeEquals(expected, ask.Proof)) throw new WrongCodeException();
        if (!nodes.Contains(ask.Node))
        {
            var expectedNames = string.Join(" or ", nodes);
            Send(tls, new JoinAnswer($"its name is {ask.Node}, but the cluster expects {expectedNames}; rename it "
                + "(hostnamectl hostname NAME), or repeat the setup with its real name", null, null));
            throw new InvalidDataException($"it is called {ask.Node}, not {expectedNames}");
        }

        var content = JsonSerializer.SerializeToUtf8Bytes(Grant(tls, ask), JoinMessages.Default.ClusterAccess);
        Send(tls, new JoinAnswer(null, code.Proof(JoinRole.Inviting, hash, content), content));
        return ask.Node;
    }

    private ClusterAccess Grant(SslStream tls, JoinAsk ask)
    {
        try
        {
            return access(ask);
        }
        catch (Exception e) when (e is SetupException or StateException)
        {
            Send(tls, new JoinAnswer(e.Message, null, null));
            throw new InvalidDataException(e.Message, e);
        }
    }

    private static void Send(SslStream tls, JoinAnswer answer) =>
        JoinMessages.Write(tls, JsonSerializer.SerializeToUtf8Bytes(answer, JoinMessages.Default.JoinAnswer));

    private sealed class WrongCodeException : Exception;
}
