using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Agent.Tests.LoadBalancer;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Tests;
using static Ha.Agent.Tests.LocalInstall.InstalledServices;
using static Ha.Agent.Tests.LocalInstall.RehearsedNode;

namespace Ha.Agent.Tests.LocalInstall;

/// <summary>
/// Mistypes one field of a working appliance, and rolls it out to a standby and an owner. A client that shares no code
/// with the agent must see no difference, except in a service whose names, ports or admission the change has edited.
/// It trusts one private authority, and no change may send it into a loop of redirects.
/// </summary>
public sealed class MutationTests(ITestOutputHelper output)
{
    private const string Loop = "a loop of redirects";

    private static readonly ImmutableArray<ServiceDefinition> Services =
    [
        Site("shop", 443, 9101, 9102) with
        {
            Certificates = ["shop.test"], RedirectToHttps = true,
            Check = new() { Type = ServerCheckType.Http, Path = "/health" },
            PathRules = [new() { Path = "/api", Servers = [Server(9111)] }],
        },
        Site("web", 80, 9101) with
        {
            PathRules = [new() { Path = "/admin", Access = new() { Allow = ["192.0.2.0/24"] } }],
        },
        Site("docs", 80, 9111) with { Paths = ["/docs"], StripPath = true, AddPath = "/v2" },
        Site("secure", 8080) with { Servers = [Server(9553) with { Tls = ServerTls.Unverified }] },
        Site("old", 80) with { RedirectTo = "https://shop.test" },
        Site("tcp", 5432, 9877) with { Mode = ServiceMode.Tcp, Hosts = [] },
    ];

    private static readonly (string Service, int Port, string Path, string Status)[] Pages =
    [
        ("shop", 443, "/", "200"), ("shop", 443, "/api/cart", "200"), ("shop", 80, "/", "308"), ("web", 80, "/", "200"),
        ("web", 80, "/admin/", "403"), ("docs", 80, "/docs/a", "200"), ("secure", 8080, "/", "200"),
        ("old", 80, "/a", "308"), ("tcp", 5432, "/", "200"),
    ];

    private static readonly string[] Statements =
        ["hosts", "listen", "paths", "redirectTo", "redirectToHttps", "path", "allow"];

    private static readonly Func<ServiceDefinition, ServiceDefinition>[] WrongChoices =
    [
        static one => one with { Servers = [.. one.Servers.Select(static server => server with { Weight = 0 })] },
        static one => one with
        {
            Servers = [.. one.Servers.Select(static server =>
                server with { Tls = server.Tls is null ? ServerTls.Unverified : ServerTls.Verified })],
        },
        static one => one with { Servers = one.Servers.Add(Server(9553)) },
        static one => one with { ServerProtocol = ServerProtocol.Http2 },
        static one => one with { SendProxy = ProxyProtocol.V1 },
        static one => one with { Certificates = ["other.test"] },
        static one => one with { Check = new() { Type = ServerCheckType.Tcp, Port = 9000 } },
        static one => one with { FrontendLines = ["http-request set-header Host internal.test"] },
        static one => one with { BackendLines = ["http-request set-path /typo"] },
    ];

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void MistypedField_IsRejected_OrChangesOnlyWhatItNames()
    {
        using var cluster = new ServiceCluster();
        using var standby = new RehearsedNode(Services);
        using var owner = new RehearsedNode(Services);
        var usual = owner.Bench.Host.Run(() => Pages.Select(Fetch).ToList());
        Assert.Equal(Pages.Select(static page => page.Status), usual.Select(static seen => seen.Split(' ')[0]));
        var outcomes = new List<(string Kind, TimeSpan Time)>();
        var tried = new HashSet<string>(StringComparer.Ordinal);
        foreach (var seed in Rounds.Seeds(20))
        {
            var (index, mistyped, isStated) = Mutate(new(seed));
            var json = JsonSerializer.Serialize(mistyped, HaJson.Default.ServiceDefinition);
            if (!tried.Add(json)) continue;
            var (next, clock) = (Services.SetItem(index, mistyped), Stopwatch.StartNew());
            var text = ConfigurationText.Write(cluster.Document with { Services = next });
            var refusal = ProposedConfiguration.ReadEdit(text, ServiceCluster.Facts, cluster.Document).Refusal;
            var outcome = refusal is not null ? "invalid" : !standby.Foresee(next).IsEmpty ? "foreseen"
                : !standby.Try(next).IsEmpty ? "rehearsed" : "applied";
            var differences = outcome != "applied" ? [] : UnderTraffic(owner, next, usual)
                .Where(seen => !isStated || seen.Service != Services[index].Id).Distinct().ToList();
            Assert.True(differences.Count == 0, $"seed {seed}: {string.Join(", ", differences)} after {json}");
            outcomes.Add((outcome, clock.Elapsed));
        }

        output.WriteLine(string.Join(", ", outcomes.GroupBy(static one => one.Kind).Select(static kind =>
            $"{kind.Count()} {kind.Key} in {kind.Sum(static one => one.Time.TotalSeconds):0.0} s")));
        Assert.Contains(outcomes, static one => one.Kind == "applied");
        Assert.Contains(outcomes, static one => one.Kind == "foreseen");
    }

    private static (int Index, ServiceDefinition Service, bool IsStated) Mutate(Random dice)
    {
        var index = dice.Next(Services.Length);
        var kind = dice.Next(12);
        if (kind == 0)
            return (0, Services[0] with { Certificates = [Replacements[dice.Next(Replacements.Length)]] }, false);
        if (kind == 1 && Services[index].Mode is null)
        {
            // Half of them lead to the service that redirects to the first.
            var (name, port, start, _) = Pages[dice.Next(2) == 0 ? ^2 : dice.Next(Pages.Length - 1)];
            var target = $"{(port == 443 ? "https" : "http")}://{name}.test:{port}{start}";
            index = dice.Next(2) * index;
            return (index, Services[index] with
            {
                RedirectTo = target, Servers = [], Check = null, PathRules = [], StripPath = null, AddPath = null,
            }, true);
        }

        // No request can show whether a TCP server understands its bytes.
        var choices = Services[index].Mode is null ? WrongChoices.Length : 2;
        if (dice.Next(3) == 0) return (index, WrongChoices[dice.Next(choices)](Services[index]), false);

        var tree = JsonSerializer.SerializeToNode(Services[index], HaJson.Default.ServiceDefinition)!;
        var leaves = Leaves(tree)
            .Where(static leaf => leaf.GetPath().Split('.')[^1] is not ("mode" or "type")).ToList();
        var leaf = leaves[dice.Next(leaves.Count)];
        var path = leaf.GetPath().Split('.', '[').Where(static step => !step.EndsWith(']')).ToList();
        leaf.ReplaceWith<JsonNode>(leaf.GetValueKind() == JsonValueKind.True ? JsonValue.Create(false)
            : JsonValue.Create(path[^1] == "tls" ? "off" : Mistype(leaf.GetValue<string>(), dice)));
        return (index, tree.Deserialize(HaJson.Default.ServiceDefinition)!,
            Statements.Contains(path[^1]) && !path.Contains("check"));
    }

    private static IEnumerable<JsonNode> Leaves(JsonNode? node) => node switch
    {
        JsonObject fields => fields.SelectMany(static field => Leaves(field.Value)),
        JsonArray items => items.SelectMany(Leaves),
        _ => node?.GetValueKind() is JsonValueKind.String or JsonValueKind.True ? [node] : [],
    };

    // A wrong key, a missing one, or two in the wrong order. Addresses stay on the loopback network.
    private static string Mistype(string text, Random dice)
    {
        var at = dice.Next(text.StartsWith("127.", StringComparison.Ordinal) ? 4 : 1, text.Length);
        return dice.Next(3) switch
        {
            0 => text.Remove(at, 1),
            1 when at + 1 < text.Length => $"{text[..at]}{text[at + 1]}{text[at]}{text[(at + 2)..]}",
            _ => text.Remove(at, 1).Insert(at, char.IsAsciiLetter(text[at]) ? "x" : $"{dice.Next(10)}"),
        };
    }

    private static ConcurrentQueue<(string Service, string Seen)> UnderTraffic(
        RehearsedNode owner, ImmutableArray<ServiceDefinition> next, List<string> usual)
    {
        var differences = new ConcurrentQueue<(string, string)>();
        using var stop = new ManualResetEventSlim();
        var client = new Thread(() =>
        {
            for (var round = 0; round < 10_000 && !stop.Wait(TimeSpan.FromMilliseconds(20)); round++) Visit();
            Visit();
        });
        // A thread belongs to the network of the one that starts it.
        owner.Bench.Host.Run(client.Start);
        try
        {
            Assert.Empty(owner.Try(next, End));
        }
        finally
        {
            End();
        }

        return differences;

        void End()
        {
            stop.Set();
            client.Join();
        }

        void Visit()
        {
            foreach (var (page, expected) in Pages.Zip(usual))
            {
                if (Fetch(page) is var seen && seen != expected)
                    differences.Enqueue((page.Service, $"{page.Port}{page.Path}: {seen}"));
                if (Loops(seen)) differences.Enqueue((Loop, $"{page.Service}:{page.Port}{page.Path}"));
            }
        }
    }

    // As many redirects as a browser follows. Only the services' names lead to the virtual IP.
    private static bool Loops(string seen)
    {
        for (var redirects = 0; redirects < 20; redirects++)
        {
            if (seen.Split(' ') is not [['3', _, _], var location]
                || !Uri.TryCreate(location, UriKind.Absolute, out var to)
                || Services.FirstOrDefault(one => to.Host == $"{one.Id}.test") is not { } service) return false;
            seen = Fetch((service.Id, to.Port, to.AbsolutePath, ""));
        }

        return true;
    }

    private static string Fetch((string Service, int Port, string Path, string Status) page)
    {
        try
        {
            using var client = new TcpClient(AddressFamily.InterNetwork) { ReceiveTimeout = 20_000, NoDelay = true };
            client.Connect(IPAddress.Parse(Vip), page.Port);
            using var tls = page.Port != 443 ? null : new SslStream(client.GetStream());
            tls?.AuthenticateAsClient(new SslClientAuthenticationOptions
            {
                TargetHost = $"{page.Service}.test", AllowTlsResume = false,
                CertificateChainPolicy = new()
                {
                    TrustMode = X509ChainTrustMode.CustomRootTrust, CustomTrustStore = { Authority.Root },
                    RevocationMode = X509RevocationMode.NoCheck, DisableCertificateDownloads = true,
                },
            });
            using var stream = (Stream?)tls ?? client.GetStream();
            stream.Write(Encoding.ASCII.GetBytes(
                $"GET {page.Path} HTTP/1.1\r\nHost: {page.Service}.test\r\nConnection: close\r\n\r\n"));
            using var reader = new StreamReader(stream);
            var response = Response.Parse(reader.ReadToEnd());
            return $"{response.Status} {response.Header("location")}";
        }
        catch (Exception error) when (error is SocketException or IOException or AuthenticationException)
        {
            return error.Message;
        }
    }
}
