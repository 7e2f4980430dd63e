using System.Collections.Immutable;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Tests;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Compares a real HAProxy with the <see cref="ServiceModel"/> and with the URL test.</summary>
public sealed class ServiceOracleTests : IDisposable
{
    private const int Changes = 16, Requests = 30;

    private static readonly int[] Ports = [80, 443, 444], RangePorts = [9004, 9005];
    private static readonly string[] Clients = ["127.0.1.1", "127.0.1.9", "127.0.2.1"];
    private static readonly string[] Networks = ["127.0.1.0/24", "127.0.1.9/32", "127.0.2.0/24", "fd00::/64"];
    private static readonly string[] Patterns =
        ["a.x.test", "B.x.test", "c.x.test", "x.test", "*.x.test", "*.a.x.test"];

    private static readonly string[] Hosts =
        ["a.x.test", "A.X.test", "b.x.test", "c.x.test", "d.x.test", "x.test", "e.a.x.test", "y.test"];

    private static readonly string[] Prefixes = ["/", "/api", "/api/v1/", "/files"];
    private static readonly string[] Paths = ["/", "/api", "/apiary", "/api/v1", "/api/v1/x", "/files/1"];

    private static readonly ModelCertificate[] Pool =
    [
        new("a-rsa", ["a.x.test"], IsRsa: true), new("a-ec", ["a.x.test"]), new("b-and-apex", ["b.x.test", "x.test"]),
        new("wild-rsa", ["*.x.test"], IsRsa: true), new("wild-ec", ["*.x.test"]), new("deep", ["*.a.x.test", "y.test"]),
        new("ordered", ["a.x.test", "c.x.test"], IsPlaceholder: true),
        new("ordered-wild", ["*.x.test"], IsPlaceholder: true),
    ];

    private readonly ServiceCluster cluster = new();
    private readonly RunningServices haproxy;
    private readonly Dictionary<string, string> namesByFingerprint;
    private readonly X509Certificate2 clientCertificate;

    public ServiceOracleTests()
    {
        haproxy = new(cluster);
        File.AppendAllText(cluster.MainFile, "global\n max-spread-checks 1\n");
        foreach (var certificate in Pool)
        {
            if (certificate.IsRsa) cluster.AddRsaCertificate(certificate.Name, certificate.Names[0]);
            else cluster.AddCertificate(certificate.Name, certificate.Names, certificate.IsPlaceholder);
        }

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        clientCertificate = new CertificateRequest("CN=client.test", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        namesByFingerprint = Pool.Select(static certificate => certificate.Name)
            .Append(ServiceModel.ServersCertificate).ToDictionary(name =>
            {
                using var loaded = X509Certificate2.CreateFromPem(cluster.TextOf(cluster.Layout.Certificate(name)));
                return loaded.Thumbprint;
            });
    }

    public void Dispose()
    {
        clientCertificate.Dispose();
        haproxy.Dispose();
        cluster.Dispose();
    }

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void GeneratedServices_GiveClientsWhatTheModelSays()
    {
        foreach (var seed in Rounds.Seeds(20))
        {
            var random = new Random(seed);
            // The services of a port must agree on the PROXY protocol.
            var isProxied = seed % 3 == 0;
            var services = ApplyChanges(random, isProxied);
            var requests = Enumerable.Range(0, Requests).Select(_ => new ClientRequest(
                One(random, Clients), One(random, random.Next(10) == 0 ? RangePorts : Ports), One(random, Hosts),
                One(random, Paths))
            {
                Password = One(random, [null, "wrong", ServiceModel.Password, ServiceModel.Password]),
                ForwardedFor = One(random, [null, .. Clients]), HasCertificate = random.Next(3) > 0,
                Claim = One(random, ClientTrustTests.Claims), Sender = isProxied ? One(random, Clients) : null,
            });
            if (FindMismatch(services, requests) is not { } mismatch) continue;

            var (smallest, last) = Shrink(services, mismatch);
            Assert.Fail($"Seed {seed}: {last.Request} got {last.Actual}, but should get "
                + string.Join(" or ", last.Allowed)
                + $"; the URL test says {JsonSerializer.Serialize(last.Predicted, HaJson.Default.UrlRoute)}"
                + string.Concat(smallest.Select(static service =>
                    $"\n{JsonSerializer.Serialize(service, HaJson.Default.ServiceDefinition)}")));
        }
    }

    [Theory]
    [InlineData("*.x.test", "*.x.test")]
    [InlineData("a.x.test", "c.x.test")]
    public void GuardOfAPath_SparesTheHostsAndPortsOnWhichAnotherServiceHasIt(string first, string second)
    {
        int[] ports = [80, 444];
        ServiceDefinition Guarded(int port, string host) =>
            Site($"api{port}", port, 9002) with { Hosts = [host], Paths = ["/api"], Allow = [Networks[2]] };
        var site = Site("site") with
        {
            Listen = [.. ports.Select(static port => $"{Vip}:{port}")], Hosts = [first, "c.x.test"],
        };

        Assert.Null(FindMismatch([site, Guarded(ports[0], first), Guarded(ports[1], second)],
            from port in ports from host in Hosts select new ClientRequest(Clients[0], port, host, "/api/v1")));
    }

    private static T One<T>(Random random, T[] items) => items[random.Next(items.Length)];

    private static ImmutableArray<T> Some<T>(Random random, T[] items, int min, int max) =>
        [.. random.GetItems(items, random.Next(min, max + 1)).Distinct()];

    private static ServiceDefinition Draw(Random random)
    {
        var mode = random.Next(2) == 0 ? ServiceMode.Http
            : One(random, [ServiceMode.Http, ServiceMode.Tcp, ServiceMode.Passthrough]);
        var ports = random.Next(4) == 0 ? [80] : Some(random, Ports[1..], 1, 2);
        var terminatesTls = mode != ServiceMode.Passthrough && ports[0] != 80;
        int[] servers = mode == ServiceMode.Passthrough ? [9441, 9442, ServiceModel.DeadPort]
            : [9001, 9002, 9003, 9441, ServiceModel.DeadPort];
        var isTlsChecked = mode == ServiceMode.Passthrough;
        return new()
        {
            Id = $"s{random.Next(8)}", Mode = mode, Listen = [.. ports.Select(static port => $"{Vip}:{port}")],
            Hosts = Some(random, Patterns, 0, 3), Paths = mode == ServiceMode.Http ? Some(random, Prefixes, 0, 2) : [],
            Certificates = terminatesTls ? [.. Some(random, Pool, 1, 3).Select(static drawn => drawn.Name)] : [],
            RedirectToHttps = terminatesTls && mode == ServiceMode.Http && random.Next(3) == 0,
            Servers = [.. Some(random, servers, 1, 3).Select(port => new ServiceServer
            {
                Address = $"127.0.0.1:{port}", Backup = random.Next(4) == 0, Weight = One(random, [0, 1, 1, 1, 5]),
                Tls = port != 9441 || mode == ServiceMode.Passthrough ? null
                    : One(random, [ServerTls.Verified, ServerTls.Unverified]),
                TlsName = port == 9441 && random.Next(4) > 0 ? ServiceModel.ServersCertificate : null,
            })],
            Balance = One(random, Enum.GetValues<BalanceMethod>()),
            Persistence = One(random, [SessionPersistence.None, .. Enum.GetValues<SessionPersistence>()]),
            Allow = Some(random, Networks, 0, random.Next(2)), Deny = Some(random, Networks, 0, random.Next(2)),
            Maintenance = random.Next(10) == 0, RateLimit = random.Next(4) == 0 ? new() { Limit = Requests } : null,
            Check = new() { Type = One(random, [ServerCheckType.Tcp, ServerCheckType.Http]), Tls = isTlsChecked },
            RequestHeaders = mode == ServiceMode.Http && random.Next(3) == 0
                ? [new() { Name = "X-Test", Value = $"{random.Next(100)}%[src]" }] : [],
        };
    }

    private ServiceDefinition AddSettings(Random random, ServiceDefinition service)
    {
        bool Rarely() => random.Next(4) == 0;
        var isTls = !service.Certificates.IsEmpty;
        if (isTls && Rarely()) service = service with { ClientAuthorities = clientCertificate.ExportCertificatePem() };
        if (service.Mode == ServiceMode.Tcp && !isTls && !Rarely())
        {
            return service with
            {
                Listen = [$"{Vip}:{RangePorts[0]}-{RangePorts[1]}"], Hosts = [],
                Servers = [new() { Address = $"127.0.0.1:{One(random, RangePorts)}" }],
            };
        }

        if (service.Mode != ServiceMode.Http) return service;
        service = service with
        {
            StripPath = !service.Paths.IsEmpty && random.Next(2) == 0, Hsts = isTls && Rarely() ? HstsScope.Host : null,
            BasicAuth = !Rarely() ? null
                : new() { Users = [new() { Name = ServiceModel.User, Password = ServiceModel.Password }] },
            TrustedProxies = Rarely() ? new() { Networks = Some(random, Networks, 1, 2) } : null,
            RequestLog = One(random, Enum.GetValues<RequestLogMode>()), ForwardHeaders = Rarely() ? false : null,
        };
        return random.Next(6) == 0
            ? service with
            {
                RedirectTo = "https://other.test/to", RedirectStatus = One<int?>(random, [null, 302]), Servers = [],
                RequestHeaders = [],
            }
            : service with
            {
                AddPath = Rarely() ? "/app" : null,
                ServerProtocol = Rarely() && service.Servers.All(static server => server.Tls is null)
                    ? ServerProtocol.Http2 : null,
            };
    }

    private static IEnumerable<ImmutableArray<ServiceDefinition>> Simpler(ImmutableArray<ServiceDefinition> services) =>
        services.Select(service => services.Remove(service)).Concat(services.SelectMany(Simpler,
            (service, simpler) => services.Replace(service, simpler)));

    private static IEnumerable<ServiceDefinition> Simpler(ServiceDefinition service) => ((ServiceDefinition[])
    [
        service with { Balance = null }, service with { Persistence = null }, service with { Maintenance = null },
        service with { RedirectToHttps = null }, service with { Allow = [] }, service with { Deny = [] },
        service with { RateLimit = null }, service with { RequestHeaders = [] }, service with { Hsts = null },
        service with { StripPath = null }, service with { AddPath = null }, service with { ServerProtocol = null },
        service with { BasicAuth = null }, service with { ClientAuthorities = null },
        service.AcceptProxy == true ? service : service with { TrustedProxies = null },
        service with { RequestLog = null }, service with { ForwardHeaders = null },
        .. Shorter(service.Listen).Select(rest => service with { Listen = rest }),
        .. Shorter(service.Hosts).Select(rest => service with { Hosts = rest }),
        .. Shorter(service.Paths).Select(rest => service with { Paths = rest }),
        .. Shorter(service.Certificates).Select(rest => service with { Certificates = rest }),
        .. Shorter(service.Servers).Select(rest => service with { Servers = rest }),
    ]).Where(simpler => simpler != service);

    // A list keeps one item, so that the services stay valid.
    private static IEnumerable<ImmutableArray<T>> Shorter<T>(ImmutableArray<T> items) =>
        items.Length > 1 ? items.Select(item => items.Remove(item)) : [];

    // The planner rejects invalid and conflicting changes, as it does for users.
    private ImmutableArray<ServiceDefinition> ApplyChanges(Random random, bool isProxied)
    {
        cluster.Adopt(cluster.Document with { Services = [] });
        for (var change = 0; change < Changes; change++)
        {
            var service = AddSettings(random, Draw(random));
            if (isProxied)
            {
                service = service with
                {
                    AcceptProxy = true, TrustedProxies = new() { Networks = Some(random, Networks, 1, 3) },
                };
            }

            cluster.Send(random.Next(8) == 0 ? new() { Action = ServiceAction.Remove, Id = service.Id }
                : new() { Action = ServiceAction.Put, Service = service });
        }

        return cluster.Document.Services;
    }

    private (ImmutableArray<ServiceDefinition> Services, Mismatch Mismatch) Shrink(
        ImmutableArray<ServiceDefinition> services, Mismatch mismatch)
    {
        foreach (var simpler in Simpler(services))
        {
            if (FindMismatch(simpler, [mismatch.Request]) is { } remaining) return Shrink(simpler, remaining);
        }

        return (services, mismatch);
    }

    private Mismatch? FindMismatch(ImmutableArray<ServiceDefinition> services, IEnumerable<ClientRequest> requests)
    {
        // Without any service, there would be no file for HAProxy to load.
        cluster.Adopt(cluster.Document with { Services = services.Add(Site("idle", 81)) });
        haproxy.Start();
        Wait.Until(() => !haproxy.Ask("show stat").Contains("INI,"), "the first check of every server", 60);
        var model = new ServiceModel(services, Pool);
        cluster.DownServers = [.. services.Select(static service =>
            new DownServer("s1", Set, $"ha.{service.Id}", $"127.0.0.1:{ServiceModel.DeadPort}"))];
        return requests.Select(request => new Mismatch(request,
                haproxy.Host.Run(() => Send(request, model.UsesTls(request.Port))), [.. model.Allowed(request)],
                Predict(request, model.UsesTls(request.Port))))
            .FirstOrDefault(result => !result.Allowed.Contains(result.Actual)
                || !(IsAsPredicted(result) || IsFromAStranger(result)));

        // The URL test assumes a trusted sender.
        bool IsFromAStranger(Mismatch result) => services.Any(service =>
            service.Id == result.Predicted.Service && ServiceModel.RejectsSender(service, result.Request));
    }

    // Behind a trusted proxy, users test the address that it names.
    private UrlRoute Predict(ClientRequest request, bool usesTls)
    {
        var url = $"{(usesTls ? "https" : "http")}://{request.Host}:{request.Port}{request.Path}";
        var route = cluster.Test(url, request.Client)[0];
        var proxies = cluster.Document.Services
            .FirstOrDefault(service => service.Id == route.Service && service.Mode is null or ServiceMode.Http)
            ?.TrustedProxies;
        return request.ForwardedFor is { } named
            && proxies?.Networks.Any(network =>
                IPNetwork.Parse(network).Contains(IPAddress.Parse(request.Client))) == true
            ? cluster.Test(url, named)[0] : route;
    }

    private static bool IsAsPredicted(Mismatch result)
    {
        var (request, actual, _, route) = result;
        if (actual.Certificate is not (null or ServiceModel.ServersCertificate)
            ? !route.Certificates.Contains(actual.Certificate) : !route.Certificates.IsEmpty) return false;
        if (route.Needs.Contains(RequestRule.ClientCertificate) && !request.HasCertificate)
            return actual.Status is 403 or 0;
        if (route.Needs.Contains(RequestRule.Password) && request.Password != ServiceModel.Password)
            return actual.Status == 401;

        return route.Rule is null
            ? route.Servers.Contains($"127.0.0.1:{actual.Server}") && actual.Path == (route.ServerPath ?? request.Path)
            : actual.Status == (route.Status ?? 0)
                && string.Equals(actual.Server, route.Location, StringComparison.OrdinalIgnoreCase);
    }

    private Outcome Send(ClientRequest request, bool usesTls)
    {
        string? certificate = null;
        using var client = new TcpClient(new IPEndPoint(IPAddress.Parse(request.Sender ?? request.Client), 0))
        {
            ReceiveTimeout = 60_000, NoDelay = true,
        };
        try
        {
            client.Connect(IPAddress.Parse(Vip), request.Port);
            if (request.Sender is not null)
                client.GetStream().Write(Encoding.ASCII.GetBytes($"PROXY TCP4 {request.Client} {Vip} 1024 443\r\n"));
            using var tls = usesTls ? new SslStream(client.GetStream()) : null;
            tls?.AuthenticateAsClient(new SslClientAuthenticationOptions
            {
                TargetHost = request.Host, AllowTlsResume = false,
                ClientCertificateContext = !request.HasCertificate ? null
                    : SslStreamCertificateContext.Create(clientCertificate, null, offline: true),
                CertificateChainPolicy = new() { TrustMode = X509ChainTrustMode.CustomRootTrust },
                RemoteCertificateValidationCallback = (_, presented, _, _) =>
                    namesByFingerprint.TryGetValue(presented!.GetCertHashString(), out certificate),
            });
            var stream = tls ?? (Stream)client.GetStream();
            var user = Convert.ToBase64String(Encoding.ASCII.GetBytes($"{ServiceModel.User}:{request.Password}"));
            stream.Write(Encoding.ASCII.GetBytes($"GET {request.Path} HTTP/1.1\r\nHost: {request.Host}\r\n"
                + (request.Password is null ? "" : $"Authorization: Basic {user}\r\n")
                + (request.ForwardedFor is null ? "" : $"X-Forwarded-For: {request.ForwardedFor}\r\n")
                + (request.Claim is null ? "" : $"{request.Claim}: claimed\r\n")
                + "Connection: close\r\n\r\n"));
            using var reader = new StreamReader(stream);
            var response = Response.Parse(reader.ReadToEnd());
            return new(certificate, response.Status, response.Header("port") ?? response.Header("location"))
            {
                Protocol = response.Header("proto"), Header = response.Header("test"),
                Path = response.Header("target"), Client = response.Header("for"),
                UsesHttp2 = response.Header("version") == "2.0", HasClaim = response.Header("claim") is not null,
                HasHsts = response.Header("strict-transport-security") is not null,
            };
        }
        catch (Exception closed) when (closed is IOException or SocketException or AuthenticationException)
        {
            return new(certificate, 0);
        }
    }

    private sealed record Mismatch(
        ClientRequest Request, Outcome Actual, ImmutableArray<Outcome> Allowed, UrlRoute Predicted);
}
