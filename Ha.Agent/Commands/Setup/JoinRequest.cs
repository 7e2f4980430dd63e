using System.Net.Security;
using System.Security.Authentication;
using Ha.Agent.Administration.Provisioning;

namespace Ha.Agent.Commands.Setup;

/// <summary>The joining side of an <see cref="Invitation"/>.</summary>
internal static class JoinRequest
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryLimit = TimeSpan.FromMinutes(5), RetryDelay = TimeSpan.FromSeconds(1);

    /// <exception cref="SetupException">The server does not respond, rejects the join, or fails to prove the
    /// code.</exception>
    public static ClusterAccess Send(string host, int port, JoinCode code, string node)
    {
        try
        {
            using var client = Connect(host, port);
            return Exchange(client, code, node) ?? Retry(host, port, code, node);
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            throw new SetupException($"cannot connect to {host} on TCP port {port} ({e.Message}); check that "
                + "`ha-agent setup` is still waiting there and that no firewall blocks the port");
        }
        catch (Exception e) when (e is IOException or AuthenticationException or JsonException or InvalidDataException)
        {
            throw new SetupException($"{host} closed the connection ({e.Message}): a code works once and expires "
                + "in ten minutes; run `ha-agent setup --invite` there to get a new one");
        }
    }

    /// <summary>Null while the host does not invite.</summary>
    /// <exception cref="SetupException">It rejects the join, or fails to prove the code.</exception>
    public static ClusterAccess? TrySend(string host, int port, JoinCode code, string node)
    {
        try
        {
            using var client = Connect(host, port);
            return Exchange(client, code, node);
        }
        catch (Exception e) when (IsConnectionFailure(e) || e is JsonException or InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>Whether a host accepts connections on any of some ports.</summary>
    public static bool Listens(string host, params int[] ports) => ports.Any(port =>
    {
        try
        {
            Connect(host, port).Dispose();
            return true;
        }
        catch (Exception e) when (IsConnectionFailure(e))
        {
            return false;
        }
    });

    private static ClusterAccess Retry(string host, int port, JoinCode code, string node)
    {
        Console.Out.WriteLine($"Waiting until the cluster's nodes have added {node}");
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < RetryLimit; Thread.Sleep(RetryDelay))
        {
            if (TrySend(host, port, code, node) is { } access) return access;
        }

        throw new SetupException("the nodes have not added this host; the dashboard's cluster settings show the cause");
    }

    private static bool IsConnectionFailure(Exception e) =>
        e is SocketException or OperationCanceledException or IOException or AuthenticationException;

    private static TcpClient Connect(string host, int port)
    {
        var client = new TcpClient
        {
            ReceiveTimeout = (int)WaitTimeout.TotalMilliseconds, SendTimeout = (int)WaitTimeout.TotalMilliseconds,
        };
        try
        {
            using var timeout = new CancellationTokenSource(WaitTimeout);
            client.ConnectAsync(host, port, timeout.Token).AsTask().GetAwaiter().GetResult();
            return client;
        }
        catch
        {
            client.Dispose();
            throw;
        }
    }

    // Null if the join is deferred.
    private static ClusterAccess? Exchange(TcpClient client, JoinCode code, string node)
    {
        // Any certificate is accepted, because the proofs authenticate it.
        using var tls = new SslStream(client.GetStream(), leaveInnerStreamOpen: false,
            static (_, certificate, _, _) => certificate is not null);
        tls.AuthenticateAsClient(new SslClientAuthenticationOptions
        {
            TargetHost = SetupCertificates.InvitationName, EnabledSslProtocols = SslProtocols.Tls13,
        });
        var hash = tls.RemoteCertificate!.GetCertHash(HashAlgorithmName.SHA256);
        var request = new JoinApplication(node, code.Proof(JoinRole.Joining, hash, Encoding.UTF8.GetBytes(node)));
        JoinMessages.Write(tls, JsonSerializer.SerializeToUtf8Bytes(request, JoinMessages.Default.JoinApplication));
        var response = JsonSerializer.Deserialize(JoinMessages.Read(tls), JoinMessages.Default.JoinResponse)
            ?? throw new InvalidDataException("the response is empty");
        if (response.IsDeferred) return null;
        if (response.Refusal is { } refusal) throw new SetupException($"this node cannot join: {refusal}");
        var content = response.Content ?? throw new InvalidDataException("the response has no content");
        var expected = code.Proof(JoinRole.Inviting, hash, content);
        if (response.Proof is null || !CryptographicOperations.FixedTimeEquals(expected, response.Proof))
        {
            throw new SetupException("the responding host does not know the code, so it is not the server that "
                + "printed it; nothing that it sent was used");
        }

        return JsonSerializer.Deserialize(content, JoinMessages.Default.ClusterAccess)
            ?? throw new InvalidDataException("the response has no content");
    }
}
