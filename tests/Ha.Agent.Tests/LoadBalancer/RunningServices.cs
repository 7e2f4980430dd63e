using System.Diagnostics;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>A response as a client saw it; the status is 0 if there was none.</summary>
internal sealed record Response(int Status, string Text)
{
    public static Response Parse(string text) => new(text.Length == 0 ? 0 : int.Parse(text.Split(' ')[1]), text);

    public string? Header(string name) => Text.Split("\r\n")
        .FirstOrDefault(line => line.StartsWith($"{name}: ", StringComparison.Ordinal))?[(name.Length + 2)..];
}

/// <summary>
/// Runs the generated files in a real HAProxy with the distribution's haproxy.cfg, in a network namespace. A second
/// HAProxy is the backend servers: HTTP on ports 9001 to 9009, TLS on 9441 and 9442, HTTP/2 over TLS on 9443, and the
/// PROXY protocol on 9500. They echo requests in headers.
/// </summary>
internal sealed class RunningServices : IDisposable
{
    public static readonly string Binary = Environment.GetEnvironmentVariable("HAPROXY") ?? "/usr/sbin/haproxy";

    /// <summary>These mark the lines of the distribution's haproxy.cfg that would reach outside the test.</summary>
    private static readonly string[] DaemonWords = ["/dev/log", "chroot", "stats", "user", "group", "daemon"];

    private readonly ServiceCluster cluster;
    private readonly Dictionary<string, Process> processes = [];
    private readonly List<Process> others = [];

    public RunningServices(ServiceCluster cluster)
    {
        this.cluster = cluster;
        cluster.AddCertificate("server.test");
        File.AppendAllLines(cluster.MainFile, File.ReadLines("/etc/haproxy/haproxy.cfg").Where(static line =>
            !line.Split(' ', '\t').Intersect(DaemonWords).Any()));
        // In the namespace, the servers' certificate is the second of the system's authorities.
        cluster.AddCertificate("authority.test");
        var authorities = Directory.CreateDirectory(cluster.Folder.File("authorities")).FullName;
        File.WriteAllLines(Path.Join(authorities, "ca-certificates.crt"), ((string[])["authority.test", "server.test"])
            .Select(name => cluster.TextOf(cluster.Layout.Certificate(name)).Split("-----BEGIN PRIVATE")[0]));
        Host.Execute("mount", "--bind", authorities, "/etc/ssl/certs");
        // Name lookups stay on the namespace's loopback interface, where nothing responds.
        File.WriteAllText(cluster.Folder.File("resolv.conf"), "nameserver 127.0.0.1\n");
        Host.Execute("mount", "--bind", cluster.Folder.File("resolv.conf"), "/etc/resolv.conf");
        File.WriteAllText(cluster.Folder.File("servers.cfg"), $$"""
            frontend servers
                mode http
                timeout client 5m
                bind 127.0.0.1:9001-9009
                bind 127.0.0.1:9441-9442 ssl crt {{cluster.Layout.Certificate("server.test")}} alpn http/1.1
                bind 127.0.0.1:9443 ssl crt {{cluster.Layout.Certificate("server.test")}} alpn h2
                bind 127.0.0.1:9500 accept-proxy
                http-request set-var(txn.claim) int(1) if { req.hdrs -m sub claimed }
                http-request return status 500 if { path /health } { dst_port 9001 }
                http-request return status 401 if { path /private }
                http-request return status 426 unless { req.ver 1.1 2.0 } { req.hdr(host) -m found }
                http-request return status 421 if { path /named } !{ ssl_fc_sni a.test }
                http-request return status 200 content-type text/plain string ok {{Echo}}

            """);
    }

    public TestHost Host { get; } = new();

    public bool AllowsWarnings { get; init; }

    public ServerKeeper Servers { get; } = new(static rejections => Assert.Empty(rejections));

    private ServerStateFile StateFile => new(cluster.Layout, cluster.MainFile);

    private static string Echo => "hdr port %[dst_port] hdr client %[src] hdr for %[req.fhdr(x-forwarded-for,1)] "
        + "hdr proto %[req.hdr(x-forwarded-proto)] hdr test %[req.fhdr(x-test)] hdr sni %[ssl_fc_sni] "
        + "hdr cookies %[req.fhdr(cookie)] hdr target %[pathq] hdr version %[req.ver] "
        + "hdr credentials %[req.fhdr(authorization)] hdr subject %[req.fhdr(x-client-subject)] "
        + "hdr real %[req.fhdr(x-real-ip)] hdr claim %[var(txn.claim)]";

    /// <summary>Starts a node's HAProxy, or restarts it with the current services.</summary>
    public void Start(string node = "s1")
    {
        Assert.Empty(cluster.Generate().Errors);
        StartCommitted(node);
    }

    /// <summary>The same with the committed files, whichever release has generated them.</summary>
    public void StartCommitted(string node = "s1")
    {
        if (processes.ContainsKey(node)) Kill(node);
        Install();
        if (processes.Count == 0) Launch("servers", cluster.Folder.File("servers.cfg"));
        Launch(node, cluster.Layout.Directory);
    }

    public void Reload(bool keepsStates = false)
    {
        if (keepsStates) Reconcile();
        Assert.Empty(cluster.Generate().Errors);
        Install();
        if (keepsStates) Servers.PrepareReload(StateFile, Query);
        ReloadByHand();
    }

    public void Reconcile() => Assert.True(Servers.Reconcile(StateFile, Query));

    public void ReloadByHand()
    {
        string? Worker() => Ask("show info").Split('\n').FirstOrDefault(static line => line.StartsWith("Pid:"));
        var old = Worker();
        RuntimeSocket.QueryMaster(cluster.Folder.File("s1"), TimeSpan.FromSeconds(30), "reload");
        Wait.Until(() => Worker() is { } current && current != old, "a new worker", 60);
    }

    public void Kill(string node)
    {
        Assert.True(processes.Remove(node, out var process));
        process.Kill(entireProcessTree: true);
        // The worker has exited too when the pipe closes.
        process.StandardError.ReadToEnd();
        process.Dispose();
    }

    public string Ask(string command, string node = "s1") =>
        RuntimeSocket.QueryMaster(cluster.Folder.File(node), TimeSpan.FromSeconds(30), $"@1 {command}").Text;

    /// <summary>Requests a URL from the virtual IP, whatever its host name is.</summary>
    public Response Get(string url, params string[] options)
    {
        using var curl = Run("/usr/bin/curl",
            ["-qsi", "--noproxy", "*", "-m", "60", "--connect-to", $"::{ServiceCluster.Vip}:", .. options, url]);
        return Response.Parse(curl.StandardOutput.ReadToEnd());
    }

    /// <summary>Starts a further server in the namespace, and waits until it listens.</summary>
    public void StartServer(int port, string program, params string[] arguments)
    {
        var server = Run(program, arguments);
        others.Add(server);
        Wait.Until(() => server.HasExited
            || Host.Run(Listener.ReadAll).Exists(listener => listener.EndPoint.Port == port), $"{program} listens");
        if (server.HasExited) Assert.Fail(server.StandardError.ReadToEnd());
    }

    public void Dispose()
    {
        foreach (var node in processes.Keys.ToList()) Kill(node);
        foreach (var server in others)
        {
            server.Kill(entireProcessTree: true);
            server.Dispose();
        }

        Host.Dispose();
    }

    private SocketResponse Query(string command) => new(Ask(command), Problem: null);

    private void Install()
    {
        foreach (var file in cluster.Content.Files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file.Path)!);
            File.WriteAllBytes(file.Path, cluster.Host.Blobs.Read(file.Hash));
        }

        File.WriteAllText(cluster.Layout.ServerStateFile, "1\n");
    }

    // -dW turns HAProxy's warnings into errors.
    private void Launch(string node, string config)
    {
        var process = processes[node] = Run(Binary,
        [
            "-W", .. AllowsWarnings ? [] : (string[])["-dW"], "-L", node, "-S", cluster.Folder.File(node),
            "-f", cluster.MainFile, "-f", config,
        ]);
        Wait.Until(() => process.HasExited || Ask("show info", node).Contains("Pid:"), "HAProxy's start", 60);
        if (process.HasExited) Assert.Fail(process.StandardError.ReadToEnd());
    }

    public Process Run(string program, params string[] arguments) => Host.Run(() =>
        Process.Start(new ProcessStartInfo(program, arguments)
        {
            UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true,
        })!);
}
