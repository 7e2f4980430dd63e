using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands.Setup;

namespace Ha.Agent.Commands.Keys;

/// <summary>
/// Waits for all peers of a key rotation to connect. A wrong code aborts it, which allows only one guess.
/// </summary>
internal sealed class KeyRendezvous(JoinCode code) : IDisposable
{
    private const int MaxRequestLength = 4096;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(10);

    private readonly X509Certificate2 certificate = SetupCertificates.OfOneHour();
    private readonly List<KeyRotationChannel> lines = [];
    private TcpListener? listener;

    public int OpenPort => ((IPEndPoint)listener!.LocalEndpoint).Port;

    public void Open(IPAddress address, int port)
    {
        listener = new TcpListener(address, port);
        listener.Start(backlog: 16);
    }

    /// <param name="report">Receives progress messages for the operator.</param>
    /// <exception cref="SetupException">Not all nodes have connected.</exception>
    public IReadOnlyList<KeyRotationChannel> Await(
        IReadOnlyCollection<string> nodes, TimeSpan lifetime, Action<string> report)
    {
        var began = Stopwatch.GetTimestamp();
        while (lines.Count < nodes.Count)
        {
            var missing = nodes.Except(lines.Select(static line => line.Node)).ToList();
            if (Accept(lifetime - Stopwatch.GetElapsedTime(began)) is not { } client)
                throw new SetupException($"{string.Join(" and ", missing)} did not connect; no key was changed");
            var from = (client.Client.RemoteEndPoint as IPEndPoint)?.Address.ToString() ?? "an unknown address";
            try
            {
                lines.Add(Meet(client, missing));
                report($"{lines[^1].Node} has connected");
            }
            catch (Exception e) when (e is IOException or AuthenticationException or SocketException or JsonException
                or InvalidDataException)
            {
                client.Dispose();
                report($"{from} connected, but is not an expected node: {e.Message}");
            }
        }

        return lines;
    }

    public void Dispose()
    {
        foreach (var line in lines) line.Dispose();
        listener?.Dispose();
        certificate.Dispose();
    }

    private TcpClient? Accept(TimeSpan left)
    {
        if (left <= TimeSpan.Zero) return null;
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

    private KeyRotationChannel Meet(TcpClient client, List<string> missing)
    {
        client.ReceiveTimeout = client.SendTimeout = (int)WaitTimeout.TotalMilliseconds;
        var tls = new SslStream(client.GetStream());
        tls.AuthenticateAsServer(new SslServerAuthenticationOptions
        {
            ServerCertificate = certificate, EnabledSslProtocols = SslProtocols.Tls13,
        });
        var request = JsonSerializer.Deserialize(JoinMessages.Read(tls, MaxRequestLength),
            JoinMessages.Default.JoinApplication)
            ?? throw new InvalidDataException("the message is empty");
        var hash = certificate.GetCertHash(HashAlgorithmName.SHA256);
        if (!CryptographicOperations.FixedTimeEquals(
            code.Proof(JoinRole.Joining, hash, Encoding.UTF8.GetBytes(request.Node)), request.Proof))
            throw new SetupException("a client sent a wrong code, so the code is revoked; no key was changed");
        var line = new KeyRotationChannel(tls, code, hash, request.Node);
        if (!missing.Contains(request.Node))
        {
            line.Respond($"expected {string.Join(" and ", missing)}, not {request.Node}");
            throw new InvalidDataException($"its name is {request.Node}");
        }

        client.ReceiveTimeout = client.SendTimeout = (int)KeyRotationChannel.MaxChange.TotalMilliseconds;
        return line;
    }
}
