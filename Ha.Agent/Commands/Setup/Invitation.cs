using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// Waits for one server that knows the code and gives it the cluster's files, over TLS. Each side proves the code for
/// the certificate of this very connection before anything secret is sent. A wrong proof ends the invitation.
/// </summary>
/// <param name="nodes">The nodes that may join.</param>
/// <param name="access">Reads the new member's files; a <see cref="SetupException"/> rejects the join.</param>
internal sealed class Invitation(JoinCode code, IReadOnlyCollection<string> nodes,
    Func<ClusterAccess> access) : IDisposable
{
    public const int Port = 8442;

    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    private const int MaxRequestLength = 4096;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(10);

    private readonly X509Certificate2 certificate = SetupCertificates.OfOneHour();
    private TcpListener? listener;

    /// <summary>Whether this node was migrated from keepalived, to which it must go back to start over.</summary>
    public bool IsMigration { get; init; }

    /// <summary>Whether the code comes from a shared secret, and so neither expires nor is used up.</summary>
    public bool IsUnattended { get; init; }

    /// <summary>Whether a node that proves the code gets no files yet, and has to retry.</summary>
    public bool Defers { get; init; }

    /// <summary>The addresses to which the nodes send the new host's heartbeats; empty if they are unknown.</summary>
    public IReadOnlyCollection<IPAddress> Addresses { get; init; } = [];

    public void Open(IPAddress address, int port)
    {
        listener = new TcpListener(address, port);
        listener.Start(backlog: 4);
    }

    public int OpenPort => ((IPEndPoint)listener!.LocalEndpoint).Port;

    /// <param name="report">Receives progress messages for the operator.</param>
    /// <returns>The node that joined; null if the invitation ended without one.</returns>
    public string? Await(TimeSpan lifetime, Action<string> report)
    {
        var began = Stopwatch.GetTimestamp();
        while (true)
        {
            var left = lifetime - Stopwatch.GetElapsedTime(began);
            if (left <= TimeSpan.Zero || Accept(left) is not { } client)
            {
                if (!IsUnattended)
                    report($"no node joined within {ValueText.Duration(lifetime)}, so the code has expired");
                return null;
            }

            using (client)
            {
                var from = (client.Client.RemoteEndPoint as IPEndPoint)?.Address.ToString() ?? "an unknown address";
                try
                {
                    if (Respond(client) is { } joined) return joined;
                }
                catch (WrongCodeException)
                {
                    report($"{from} sent a wrong code, so this code is no longer valid");
                    return null;
                }
                catch (Exception e) when (e is IOException or AuthenticationException or SocketException
                    or JsonException or InvalidDataException)
                {
                    // A port scanner or a broken connection. The code was not disclosed.
                    report($"{from} connected but did not join: {e.Message}");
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
    private string? Respond(TcpClient client)
    {
        client.ReceiveTimeout = client.SendTimeout = (int)WaitTimeout.TotalMilliseconds;
        using var tls = new SslStream(client.GetStream());
        tls.AuthenticateAsServer(new SslServerAuthenticationOptions
        {
            ServerCertificate = certificate, EnabledSslProtocols = SslProtocols.Tls13,
        });
        var request = JsonSerializer.Deserialize(JoinMessages.Read(tls, MaxRequestLength),
            JoinMessages.Default.JoinApplication)
            ?? throw new InvalidDataException("the message is empty");
        var hash = certificate.GetCertHash(HashAlgorithmName.SHA256);
        var expected = code.Proof(JoinRole.Joining, hash, Encoding.UTF8.GetBytes(request.Node));
        if (!CryptographicOperations.FixedTimeEquals(expected, request.Proof))
        {
            if (!IsUnattended) throw new WrongCodeException();

            const string Cause =
                "its code is outdated, or its secret, --name, --peer or --address differs from this node's";
            Send(tls, new JoinResponse(Cause, null, null));
            throw new InvalidDataException(Cause);
        }

        if (!nodes.Contains(request.Node))
        {
            var expectedNames = string.Join(" or ", nodes);
            Send(tls, new JoinResponse(
                $"its name is {request.Node}, but the cluster expects {expectedNames}; rename it "
                + "(hostnamectl hostname NAME), or " + (IsMigration
                    ? $"run `ha-agent setup --to-keepalived` on the other node, and repeat with --peer {request.Node}"
                    : "repeat the setup with its real name"), null, null));
            throw new InvalidDataException($"it is called {request.Node}, not {expectedNames}");
        }

        if (client.Client.RemoteEndPoint is IPEndPoint { Address: var from } && Addresses.Count > 0
            && !Addresses.Any(known => known.GetAddressBytes().SequenceEqual(from.GetAddressBytes())))
        {
            var cause = $"its address is {from}, but the change names {string.Join(", ", Addresses)}";
            Send(tls, new JoinResponse($"{cause}; cancel the change, and repeat it with {from}", null, null));
            throw new InvalidDataException(cause);
        }

        if (Defers)
        {
            Send(tls, new("the nodes are adding it; run this again in a minute", null, null) { IsDeferred = true });
            return request.Node;
        }

        var content = JsonSerializer.SerializeToUtf8Bytes(Grant(tls), JoinMessages.Default.ClusterAccess);
        Send(tls, new JoinResponse(null, code.Proof(JoinRole.Inviting, hash, content), content));
        return request.Node;
    }

    private ClusterAccess Grant(SslStream tls)
    {
        try
        {
            return access();
        }
        catch (Exception e) when (e is SetupException or StateException)
        {
            Send(tls, new JoinResponse(e.Message, null, null));
            throw new InvalidDataException(e.Message, e);
        }
    }

    private static void Send(SslStream tls, JoinResponse response) =>
        JoinMessages.Write(tls, JsonSerializer.SerializeToUtf8Bytes(response, JoinMessages.Default.JoinResponse));

    private sealed class WrongCodeException : Exception;
}
