using System.Diagnostics;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Ha.Agent.Hosting;
using Ha.Agent.Provisioning;
using Ha.Agent.State;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// Waits for one server that knows the code and gives it the cluster's files, over TLS. Each side proves the code for
/// the certificate of this very connection before anything secret is sent. A wrong proof ends the invitation.
/// </summary>
/// <param name="code">The code.</param>
/// <param name="nodes">Who may join.</param>
/// <param name="access">Reads what the new member gets; a <see cref="SetupException"/> rejects it.</param>
internal sealed class Invitation(JoinCode code, IReadOnlyCollection<string> nodes, Func<JoinAsk, ClusterAccess> access)
    : IDisposable
{
    /// <summary>TCP port that an invitation waits on.</summary>
    public const int Port = 8442;

    /// <summary>How long an invitation holds.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    private const int MaxRequestLength = 4096;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(10);

    private readonly X509Certificate2 certificate = SetupCertificates.OfOneHour();
    private TcpListener? listener;

    /// <summary>Opens the port.</summary>
    /// <exception cref="SocketException">It is taken.</exception>
    public void Open(IPAddress address, int port)
    {
        listener = new TcpListener(address, port);
        listener.Start(backlog: 4);
    }

    /// <summary>The port that is really open.</summary>
    public int OpenPort => ((IPEndPoint)listener!.LocalEndpoint).Port;

    /// <summary>Waits until somebody has joined, or the invitation is over.</summary>
    /// <param name="lifetime">How long it holds.</param>
    /// <param name="tell">Gets what an operator should know meanwhile.</param>
    /// <returns>Who has joined; null: nobody.</returns>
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
                    // A port scanner, or a line that broke: the code was not shown to anybody.
                    tell($"{from} connected but did not join: {e.Message}");
                }
            }
        }
    }

    /// <inheritdoc/>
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

    // Null: it may try again, because it knows the code but cannot join as it is.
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
