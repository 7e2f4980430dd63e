using System.Text.RegularExpressions;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// <c>bench load</c>: the CPU time that a request costs all processes of a node, with a default service of the package
/// and with other proxies. Each logs its requests. The others run on the active node of a keepalived pair.
/// </summary>
internal static partial class LoadBenchmark
{
    private const string Configurations = "/run/lab/proxies", Binaries = "/run/lab/proxy-programs";

    /// <summary>The journal and the request log catch up in this time.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromMilliseconds(200);

    // h2load resumes no TLS session. With Nginx Proxy Manager's 512 connections, a worker takes 256 clients.
    private static readonly Protocol[] Protocols =
    [
        new("HTTP", IsTls: false, Repeats: 1, "--h1", "--clients=32", "--duration=2"),
        new("HTTPS", IsTls: true, Repeats: 1, "--h1", "--clients=32", "--duration=2"),
        new("HTTP/2", IsTls: true, Repeats: 1, "--max-concurrent-streams=4", "--clients=8", "--duration=2"),
        new("new TLS connections", IsTls: true, Repeats: 4, "--h1", "--clients=200", "--requests=200"),
    ];

    internal static void Run(int runs, Results results)
    {
        // First, so that its programs have finished their start when the measurements begin.
        using var pair = LoadedPair.OfProduct();
        using var others = LoadedPair.OfKeepalived(new Dictionary<string, string>(Server.Folders)
        {
            ["proxies"] = Path.Combine(Programs.RepositoryRoot, "tests", "Ha.Lab", "proxies"),
            ["proxy-programs"] = Path.Combine(Programs.RepositoryRoot, "artifacts", "proxies", "bin"),
        });
        using ProcessorSplit own = SetApart(pair), theirs = SetApart(others);
        Proxy[] peers =
        [
            new("hand-written HAProxy", others, 80, 443),
            Start("nginx as in NPM", 8180, "/usr/sbin/nginx", "-c", $"{Configurations}/nginx.conf"),
            Start("Caddy", 8280, $"{Binaries}/caddy", "run", "--config", $"{Configurations}/Caddyfile"),
            Start("Traefik", 8380, $"{Binaries}/traefik", $"--configFile={Configurations}/traefik.yml"),
        ];
        Proxy[] all = [new(pair.Software.Name, pair, 80, 443), .. peers];
        // The warm-up begins when the last one listens.
        LabClock.WaitUntil(() => all.All(static proxy => proxy.Pair.Lab.Client.Try("curl", "-fs", "-m", "5", "-H",
                $"Host: {LoadedPair.HostName("site")}", $"http://{LoadedPair.Vip}:{proxy.Port}/").ExitCode == 0),
            Command.DefaultLimit, static () => "a proxy has not started");
        foreach (var proxy in all) Measure(proxy, Protocols[1]);
        for (var run = 0; run < runs; run++)
        {
            foreach (var protocol in Protocols)
            {
                // The alternating order cancels a steady change in the machine's speed.
                var costs = (run % 2 == 0 ? all : Enumerable.Reverse(all))
                    .ToDictionary(static proxy => proxy, proxy => Measure(proxy, protocol));
                foreach (var proxy in all)
                    results.Add($"{protocol.Name}: CPU of the node for a request, µs", proxy.Name, costs[proxy]);
                foreach (var peer in peers)
                {
                    results.Add($"{protocol.Name}: {all[0].Name}'s requests per CPU second, % of this one's", peer.Name,
                        100 * costs[peer] / costs[all[0]]);
                }
            }
        }

        Proxy Start(string name, int port, params string[] command)
        {
            others.S1.Run(["systemd-run", "--setenv=HOME=/root", .. command]);
            return new(name, others, port, port + 1);
        }
    }

    // The node gets one core, without clients and servers. HAProxy chooses its number of threads when it loads.
    private static ProcessorSplit SetApart(LoadedPair pair)
    {
        var split = new ProcessorSplit(pair.Lab, ProcessorSplit.ProcessesOf(pair.Lab.S1));
        pair.S1.Run("systemctl", "reload", "haproxy");
        return split;
    }

    // Microseconds for each request.
    private static double Measure(Proxy proxy, Protocol protocol)
    {
        var lab = proxy.Pair.Lab;
        var processes = ProcessorSplit.ProcessesOf(lab.S1);
        var (before, requests) = (ProcessCost.Of(processes), 0L);
        for (var repeat = 0; repeat < protocol.Repeats; repeat++)
        {
            var report = lab.Client.Run(["h2load", .. protocol.Options,
                $"--connect-to={LoadedPair.Vip}:{(protocol.IsTls ? proxy.TlsPort : proxy.Port)}",
                $"{(protocol.IsTls ? "https" : "http")}://{LoadedPair.HostName("site")}/item/7"]);
            requests += Successes().Match(report) is { Success: true } match ? long.Parse(match.Value)
                : throw new InvalidOperationException($"requests to {proxy.Name} have failed:\n{report}");
        }

        LabClock.Pause(Aftermath);
        return (ProcessCost.Of(processes).ProcessorNanoseconds - before.ProcessorNanoseconds) / 1e3 / requests;
    }

    [GeneratedRegex(@"(?<=status codes: )[1-9]\d*(?= 2xx, 0 3xx, 0 4xx, 0 5xx)", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Successes();

    private sealed record Protocol(string Name, bool IsTls, int Repeats, params string[] Options);

    private sealed record Proxy(string Name, LoadedPair Pair, int Port, int TlsPort);
}
