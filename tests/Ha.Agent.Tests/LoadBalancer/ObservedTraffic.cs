using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>
/// The clients and the servers on both sides of an HAProxy. The servers detect the PROXY protocol and TLS, and record
/// every request and health check.
/// </summary>
internal sealed class ObservedTraffic : IDisposable
{
    public const int ServerPort = 9600, CheckPort = 9601;

    private readonly RunningServices haproxy;
    private readonly X509Certificate2 certificate;
    private readonly SslStreamCertificateContext context;
    private readonly TestListener[] listeners;
    private ConcurrentDictionary<string, bool> received = [];

    public ObservedTraffic(ServiceCluster cluster)
    {
        haproxy = new(cluster) { AllowsWarnings = true };
        // Release 0.2.0 verifies servers only without ca-base, and with one authority in each file.
        File.WriteAllText(cluster.MainFile,
            File.ReadAllText(cluster.MainFile).Replace("ca-base", "# ca-base") + "global\n max-spread-checks 1\n");
        var pem = cluster.TextOf(cluster.Layout.Certificate("server.test"));
        File.WriteAllText(cluster.Folder.File("authorities/server.pem"), pem);
        // A renderer does not generate the peers' certificate.
        File.WriteAllText(Path.Join(Directory.CreateDirectory(cluster.Layout.Directory).FullName, "peers.pem"), pem);
        certificate = X509Certificate2.CreateFromPem(pem, pem);
        context = SslStreamCertificateContext.Create(certificate, null, offline: true);
        listeners = [Listen(ServerPort), Listen(CheckPort)];
    }

    /// <summary>Runs the committed files, and returns what the clients and the servers of these services see.</summary>
    public List<string> Observe(IEnumerable<ServiceDefinition> services)
    {
        received = [];
        haproxy.StartCommitted();
        Wait.Until(() => !haproxy.Ask("show stat").Contains("INI,"), "the first check of every server", 60);
        List<string> seen =
        [
            .. from service in services
               from host in service.Hosts.Append("other.test")
               from isRedirect in service.RedirectToHttps == true ? [false, true] : (bool[])[false]
               select $"client of {service.Id} at {host}: "
                   + haproxy.Host.Run(() => Request(service, host.Replace('*', 'w'), isRedirect)),
        ];
        haproxy.Kill("s1");
        return [.. seen, .. received.Keys.Order(StringComparer.Ordinal)];
    }

    public void Dispose()
    {
        foreach (var listener in listeners) listener.Dispose();
        haproxy.Dispose();
        certificate.Dispose();
    }

    private static bool IsClosed(Exception error) => error is IOException or SocketException or AuthenticationException;

    private static string Request(ServiceDefinition service, string host, bool isRedirect)
    {
        var (listen, presented) = (IPEndPoint.Parse(service.Listen[0]), "");
        var usesTls = !isRedirect && (service.Mode == ServiceMode.Passthrough || !service.Certificates.IsEmpty);
        using var client = new TcpClient { ReceiveTimeout = 60_000, NoDelay = true };
        try
        {
            client.Connect(listen.Address, isRedirect ? 80 : listen.Port);
            var plain = client.GetStream();
            if (service.AcceptProxy == true) plain.Write("PROXY TCP4 10.0.0.1 10.0.0.2 1 2\r\n"u8);
            using var tls = usesTls ? new SslStream(plain) : null;
            tls?.AuthenticateAsClient(new SslClientAuthenticationOptions
            {
                TargetHost = host, AllowTlsResume = false,
                CertificateChainPolicy = new() { TrustMode = X509ChainTrustMode.CustomRootTrust },
                RemoteCertificateValidationCallback = (_, own, _, _) => (presented = own!.GetCertHashString()) != "",
            });
            var stream = tls ?? (Stream)plain;
            stream.Write(Encoding.ASCII.GetBytes($"GET {service.Paths.FirstOrDefault("/")} HTTP/1.1\r\n"
                + $"Host: {host}\r\nCookie: a=b; c=d\r\nConnection: close\r\n\r\n"));
            using var reader = new StreamReader(stream);
            return presented + reader.ReadToEnd();
        }
        catch (Exception error) when (IsClosed(error))
        {
            return presented;
        }
    }

    private TestListener Listen(int port)
    {
        var listener = haproxy.Host.Run(() => new TestListener(new(IPAddress.Any, port)));
        listener.Start();
        _ = Task.Run(async () =>
        {
            while (true) _ = ServeAsync(await listener.AcceptSocketAsync());
        });
        return listener;
    }

    private async Task ServeAsync(Socket socket)
    {
        const byte ProxyHeader = 0x0D, TlsHandshake = 0x16;
        var (buffer, seen, records) = (new byte[4096], $"server {socket.LocalEndPoint}", received);
        socket.NoDelay = true;
        await using var plain = new NetworkStream(socket, ownsSocket: true);
        if (await BeginsWithAsync(ProxyHeader))
        {
            await plain.ReadExactlyAsync(buffer.AsMemory(0, 16));
            var length = BinaryPrimitives.ReadUInt16BigEndian(buffer.AsSpan(14));
            await plain.ReadExactlyAsync(buffer.AsMemory(0, length));
            seen += $" proxy {(length > 0 ? new IPAddress(buffer.AsSpan(0, 4)) : null)}";
        }

        await using var tls = await BeginsWithAsync(TlsHandshake) ? new SslStream(plain) : null;
        if (tls is not null)
        {
            await tls.AuthenticateAsServerAsync(new SslServerAuthenticationOptions
            {
                ServerCertificateContext = context, AllowTlsResume = false,
            });
            seen += $" sni {tls.TargetHostName}";
        }

        var stream = tls ?? (Stream)plain;
        // A check that only connects has ended before the server could record it.
        if (await stream.ReadAsync(buffer) is not (> 0 and var count)) return;
        // The order of different headers has no meaning.
        var lines = Encoding.ASCII.GetString(buffer, 0, count).Split("\r\n")
            .OrderBy(static line => line.Split(':')[0], StringComparer.Ordinal);
        records[seen += $": {string.Join('|', lines)}"] = true;
        await stream.WriteAsync(Encoding.ASCII.GetBytes(
            $"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {seen.Length}\r\n\r\n{seen}"));
        if (tls is not null) await tls.ShutdownAsync();

        async Task<bool> BeginsWithAsync(byte first) =>
            await socket.ReceiveAsync(buffer.AsMemory(0, 1), SocketFlags.Peek) > 0 && buffer[0] == first;
    }
}
