using Ha.Core.Contracts;
using Ha.Lab.Hosts;

namespace Ha.Lab.LoadBalancing;

/// <summary>
/// The backend servers web1 to web10 on the gateway. Each responds with its name, and with the address that connected
/// to it, which identifies the node without a change to the service under test.
/// </summary>
internal sealed class WebServers : IDisposable
{
    internal const int Count = 10;

    private const int Port = 8000;

    private readonly Daemon daemon;

    internal WebServers(Laboratory lab)
    {
        var numbers = Enumerable.Range(1, Count).ToList();
        Command.Run(["ip", "-n", lab.Gateway.Namespace, "-batch", "-"],
            string.Concat(numbers.Select(number => $"addr add {Host(number)}/24 dev eth0\n")));
        var file = Path.Combine(lab.Folder, "web-servers.cfg");
        File.WriteAllText(file, $"""
            global
                maxconn 2000
                nbthread 1
            defaults
                mode http
                timeout client 10m
            frontend web
            {string.Join('\n', numbers.Select(number => $"    bind {Address(number)} name web{number}"))}
                http-request return content-type text/plain lf-string %[so_name] hdr X-Peer %[src]

            """);
        daemon = lab.Gateway.StartServer("web-servers", "haproxy", "-f", file);
        LabClock.WaitUntil(() => lab.Client.Try("curl", "-fs", "-m", "5", $"http://{Address(1)}/").ExitCode == 0,
            Command.DefaultLimit, () => "the web servers did not start: " + daemon.Output);
    }

    /// <summary>The address and port of the server with that number, counted from 1.</summary>
    internal static string Address(int number) => $"{Host(number)}:{Port}";

    /// <summary>An HTTP service on a port of the virtual IP, with the first servers.</summary>
    internal static ServiceDefinition Service(string id, int port, int servers = 2) => new()
    {
        Id = id,
        Listen = [$"{Laboratory.VirtualAddress}:{port}"],
        Servers = [.. Enumerable.Range(1, servers).Select(number => new ServiceServer { Address = Address(number) })],
    };

    internal static string Host(int number) => $"192.168.1.{10 + number}";

    public void Dispose() => daemon.Dispose();
}
