using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Text;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LocalInstall.InstalledServices;

namespace Ha.Agent.Tests.LocalInstall;

/// <summary>The connections that a rollout leaves in the old worker of a real HAProxy.</summary>
public sealed class RevokedClientTests : IDisposable
{
    private const string Blocked = "127.0.1.1", Other = "127.0.2.1", Site = "Host: a.test";
    private const int Closed = 0, Again = 307, EchoPort = 9300;

    private readonly InstalledServices node = new();
    private readonly List<IDisposable> sockets = [];

    public RevokedClientTests()
    {
        node.Service = node.Service with { Listen = ["127.0.0.1:80"], Hosts = ["a.test"], Certificates = [] };
        node.Others = [node.Service with { Id = "wiki", Hosts = ["b.test"] }];
    }

    public void Dispose()
    {
        sockets.ForEach(static socket => socket.Dispose());
        node.Dispose();
    }

    [Fact]
    public void RemovedPassword_IsNotServedAgain_AndTheNeighbourIs()
    {
        const string Anna = "Authorization: Basic YW5uYTpzZWNyZXQ=";
        // The output of `openssl passwd -5 -salt a secret`.
        var anna = new ServiceUser { Name = "anna", PasswordHash = "$5$a$tCYspCVtCn1.MmJdxOr008Us2DcT3YW7dL1YBGz6mE2" };
        node.Service = node.Service with { BasicAuth = new() { Users = [anna, anna with { Name = "bert" }] } };
        node.Install();
        NetworkStream revoked = Open(Other), neighbour = Open(Other), switching = Open(Other);
        Assert.Equal([200, 200, 200],
            [Get(revoked, Site, Anna), Get(neighbour, "Host: b.test"), Get(switching, "Host: b.test")]);

        Change(node.Service with { BasicAuth = new() { Users = [anna with { Name = "bert" }] } });

        Assert.Equal([Again, 200, Again],
            [Get(revoked, Site, Anna), Get(neighbour, "Host: b.test"), Get(switching, Site, Anna)]);
        Assert.Equal([Closed, 401], [Get(revoked, Site, Anna), Get(Open(Other), Site, Anna)]);
    }

    [Fact]
    public void ClientBehindAProxy_LosesAPath_AndNoOtherDoes()
    {
        node.Service = node.Service with { TrustedProxies = new() { Networks = [Other] } };
        node.Install();
        NetworkStream first = Open(Other), second = Open(Other);
        Assert.Equal([200, 200], [Get(first, Site), Get(second, Site)]);

        // The connections outlive a change that narrows nothing.
        Change(node.Service with { Timeouts = new() { Server = "9s" } });
        Change(node.Service with { PathRules = [new() { Path = "/admin", Access = new() { Deny = ["10.0.0.1"] } }] });

        Assert.Equal([Again, 200],
            [Get(first, Site, "X-Forwarded-For: 10.0.0.1"), Get(second, Site, "X-Forwarded-For: 10.0.0.2")]);
    }

    [Theory]
    [InlineData(ServiceMode.Http)]
    [InlineData(ServiceMode.Tcp)]
    public void DeniedClient_LosesItsWebSocketOrConnection_AndNoOtherDoes(ServiceMode mode)
    {
        var server = node.Bench.Host.Run(static () =>
        {
            var listener = new TcpListener(IPAddress.Loopback, EchoPort);
            listener.Start();
            return listener;
        });
        sockets.Add(server);
        node.Service = node.Service with
        {
            Mode = mode, Hosts = [], Servers = [Server(EchoPort)], Check = new() { Type = ServerCheckType.None },
        };
        node.Others = [node.Service with { Id = "wiki", Listen = ["127.0.0.1:81"] }];
        node.Install();
        (NetworkStream Client, Socket Server)[] tunnels =
            [Tunnel(server, Blocked, 80), Tunnel(server, Other, 80), Tunnel(server, Blocked, 81)];

        Change(node.Service with { Timeouts = new() { Server = "90s" } });
        Assert.Equal([true, true, true], tunnels.Select(IsOpen));
        Change(node.Service with { Deny = [Blocked] });

        Assert.Equal([false, true, true], tunnels.Select(IsOpen));
    }

    [Fact]
    public async Task Http2Client_GetsTheNewRules_AtItsNextRequest()
    {
        node.Service = node.Service with { Listen = ["127.0.0.1:443"], Certificates = ["a.test"] };
        node.Install();
        using var client = new HttpClient(new SocketsHttpHandler
        {
            UseProxy = false,
            SslOptions = new SslClientAuthenticationOptions
            {
                RemoteCertificateValidationCallback = static (_, served, _, _) => served is not null,
            },
            ConnectCallback = (_, _) => ValueTask.FromResult<Stream>(Open(Blocked, 443)),
        });
        (client.DefaultRequestVersion, client.DefaultVersionPolicy) =
            (HttpVersion.Version20, HttpVersionPolicy.RequestVersionExact);
        async Task<int> StatusOf(string path)
        {
            using var response = await client.GetAsync(new Uri($"https://a.test{path}"));
            Assert.Equal(path, response.RequestMessage!.RequestUri!.PathAndQuery);
            return (int)response.StatusCode;
        }

        Assert.Equal(200, await StatusOf("/admin"));
        Change(node.Service with { PathRules = [new() { Path = "/admin", Access = new() { Deny = [Blocked] } }] });
        Assert.Equal(200, await StatusOf("//b.test/open?a=1"));
        Change(node.Service with { Deny = [Blocked] });
        Assert.Equal(403, await StatusOf("/open"));
    }

    private static int Get(NetworkStream connection, params string[] headers)
    {
        try
        {
            var head = $"HEAD /admin HTTP/1.1\r\n{string.Join("\r\n", headers)}\r\n\r\n";
            connection.Write(Encoding.ASCII.GetBytes(head));
            return ReadStatus(connection);
        }
        catch (IOException)
        {
            return Closed;
        }
    }

    private static int ReadStatus(NetworkStream connection)
    {
        using var reader = new StreamReader(connection, leaveOpen: true);
        var status = reader.ReadLine();
        while (reader.ReadLine() is { Length: > 0 }) continue;
        return status is null ? Closed : int.Parse(status.Split(' ')[1]);
    }

    private static bool IsOpen((NetworkStream Client, Socket Server) tunnel)
    {
        try
        {
            tunnel.Server.Send("a"u8);
            return tunnel.Client.ReadByte() == 'a';
        }
        catch (Exception closed) when (closed is IOException or SocketException)
        {
            return false;
        }
    }

    private void Change(ServiceDefinition next)
    {
        node.Service = next;
        Assert.True(node.Install());
    }

    private (NetworkStream, Socket) Tunnel(TcpListener server, string client, int port)
    {
        const string Upgrade = "Connection: upgrade\r\nUpgrade: echo\r\n\r\n";
        var connection = Open(client, port);
        connection.Write(Encoding.ASCII.GetBytes($"GET / HTTP/1.1\r\n{Site}\r\n{Upgrade}"));
        Assert.True(server.Server.Poll(TimeSpan.FromSeconds(20), SelectMode.SelectRead));
        var accepted = server.AcceptSocket();
        sockets.Add(accepted);
        Assert.NotEqual(0, accepted.Receive(new byte[4096]));
        accepted.Send(Encoding.ASCII.GetBytes($"HTTP/1.1 101 Switching Protocols\r\n{Upgrade}"));
        Assert.Equal(101, ReadStatus(connection));
        return (connection, accepted);
    }

    private NetworkStream Open(string client, int port = 80) => node.Bench.Host.Run(() =>
    {
        var connection = new TcpClient(new IPEndPoint(IPAddress.Parse(client), 0)) { ReceiveTimeout = 20_000 };
        sockets.Add(connection);
        connection.Connect(IPAddress.Loopback, port);
        return connection.GetStream();
    });
}
