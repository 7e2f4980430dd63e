using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>A host with a real HAProxy in a folder of its own, which ends with the test.</summary>
internal sealed class HaproxyBench : IDisposable
{
    public const string Id = "web";

    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(50);

    private static readonly string[] Environment = ["PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LANG=C"];

    private readonly TestHost host = new();
    private readonly TemporaryFolder folder = new();
    private HaproxyInstances instances;

    public HaproxyBench()
    {
        WriteConfiguration();
        instances = NewGeneration();
    }

    /// <summary>What the engine was told.</summary>
    public ConcurrentQueue<ClusterInput> Posted { get; } = [];

    /// <summary>Parameters of the resource. The environment variable HAPROXY names another program than
    /// Debian's, for a try with another version.</summary>
    public Dictionary<string, string> Parameters { get; } =
        System.Environment.GetEnvironmentVariable("HAPROXY") is { Length: > 0 } other
            ? new() { ["binary"] = other } : [];

    /// <summary>Whether clients come through it.</summary>
    public HaproxyTurn Turn { get; set; } = HaproxyTurn.Serves;

    /// <summary>How often that was asked for.</summary>
    public int Looks { get; private set; }

    /// <summary>The hash that the engine was told last; empty when none was.</summary>
    public string ToldHash => Posted.OfType<ServiceConfigurationSeen>().LastOrDefault()?.Hash ?? "";

    public string Config => folder.File("haproxy.cfg");

    public string Socket => folder.File("run/web.sock");

    public TestHost Host => host;

    public HaproxyInstances Instances => instances;

    public ResourceDefinition Definition => new()
    {
        Id = Id, Class = "builtin", Type = "haproxy",
        Parameters = new Dictionary<string, string>(Parameters)
            {
                ["config"] = Parameters.GetValueOrDefault("config", Config),
            }
            .ToImmutableSortedDictionary(StringComparer.Ordinal),
    };

    /// <summary>Processes that are alive and named by the socket.</summary>
    public ImmutableArray<int> Processes
    {
        get
        {
            using var found = host.Run(() => HaproxyProcesses.Find(Settings));
            return [.. found.All.Where(static one => !one.HasEnded).Select(static one => one.Id)];
        }
    }

    public HaproxySettings Settings => HaproxySettings.Read(Definition, folder.File("run"), out _)!;

    public string File(string name) => folder.File(name);

    /// <summary>Writes a configuration that answers by itself.</summary>
    /// <param name="response">What it answers.</param>
    /// <param name="more">Further lines of the frontend.</param>
    /// <param name="connections">How many it may have.</param>
    /// <param name="servers">Further lines of the backend.</param>
    public void WriteConfiguration(
        string response = "hello", string more = "", int connections = 200, string servers = "") =>
        System.IO.File.WriteAllText(Config, $$"""
        global
          maxconn {{connections}}
        defaults
          mode http
          timeout connect 1s
          timeout client 10s
          timeout server 10s
        frontend web
          bind 127.0.0.1:8080
          {{more}}
          http-request return status 503 content-type text/plain string bad if { path /bad }
          http-request return status 200 content-type text/plain string {{response}} unless { path /app }
          default_backend app
        backend app
          server a 127.0.0.1:9001 weight 100
          server b 127.0.0.1:9002 weight 50 check
          {{servers}}
        """ + "\n");

    /// <summary>The agent is gone without a farewell to HAProxy, and another begins.</summary>
    public void RestartAgent()
    {
        instances.Dispose();
        instances = NewGeneration();
    }

    public OperationResult Run(OperationKind kind, TimeSpan? limit = null) => host.Run(() =>
        instances.Run(new AgentCall(Definition, kind, limit ?? Limit, 0, static _ => { })));

    public string? Reload() => host.Run(() => instances.Reload(Id));

    public HaproxyStatus Status() => Assert.Single(host.Run(() => instances.Status()));

    /// <param name="time">On a clock that the test advances.</param>
    public HaproxyStatus PeriodicStatus(TimeSpan time = default) =>
        Assert.Single(host.Run(() => instances.PeriodicStatus(default(MonotonicTime) + time)));

    /// <summary>The first status with the worker's response. On a busy machine, a query can time out.</summary>
    public HaproxyStatus AwaitStatus()
    {
        for (var tries = 0; tries < 100; tries++)
        {
            if (Status() is { Process: not null } status) return status;
        }

        throw new TimeoutException("HAProxy does not say who its worker is");
    }

    public int FindWorker() => AwaitStatus().Process!.Pid;

    /// <summary>The worker's response. The command is repeated after a timeout, whose text is empty.</summary>
    public string Query(string command)
    {
        SocketResponse? response = null;
        Wait.Until(() => (response = host.Run(() => instances.Query(Id, command))) is not { IsLate: true }, command);
        Assert.NotNull(response);
        Assert.Null(response.Value.Problem);
        return response.Value.Text;
    }

    /// <summary>One request on a connection of its own; what went wrong, or the body.</summary>
    public string Request(string path = "/") => host.Run(() => RequestHere(path));

    /// <summary>A client that says nothing.</summary>
    public static Socket Connect()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Connect(IPAddress.Loopback, 8080);
        return socket;
    }

    public static string RequestHere(string path = "/")
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
        {
            SendTimeout = 20_000, ReceiveTimeout = 20_000,
        };
        try
        {
            socket.Connect(IPAddress.Loopback, 8080);
            socket.Send(Encoding.ASCII.GetBytes($"GET {path} HTTP/1.0\r\nHost: a\r\n\r\n"));
            var response = new StringBuilder();
            var buffer = new byte[4096];
            for (int length; (length = socket.Receive(buffer)) > 0;)
                response.Append(Encoding.ASCII.GetString(buffer, 0, length));
            return response.ToString().Split("\r\n\r\n", 2)[^1];
        }
        catch (SocketException refused)
        {
            return refused.Message;
        }
    }

    public void Signal(int process, int signal) => Assert.Equal(0, Ha.Agent.Linux.Interop.Libc.Kill(process, signal));

    /// <summary>Waits for an input that fits.</summary>
    public T Await<T>(Func<T, bool> fits, string what)
        where T : ClusterInput
    {
        Wait.Until(() => Posted.OfType<T>().Any(fits),
            () => $"{what}; only {string.Join(" | ", Posted.Select(Describe))}",
            (int)Limit.TotalSeconds);
        return Posted.OfType<T>().First(fits);
    }

    private static string Describe(ClusterInput input) => input switch
    {
        ConditionSeen seen => $"waits for '{seen.WaitsFor}'",
        ResourceDisturbed disturbed => $"{disturbed.Detail}",
        ServiceConfigurationSeen seen => $"{seen.Hash} '{seen.Problem}'",
        ShellReported reported => reported.Message.Text,
        _ => input.GetType().Name,
    };

    public void Dispose()
    {
        instances.Dispose();
        HaproxyProcesses.Kill(Settings, Limit);
        host.Dispose();
        folder.Dispose();
    }

    // Its threads belong to the thread that makes them: so does their network.
    private HaproxyInstances NewGeneration() => host.Run(() =>
    {
        var incarnation = new HaproxyInstances(new HaproxyContext(
            "s1", folder.File("run"), new ProgramRun(null, null), Environment, Posted.Enqueue)
        {
            Evacuate = static _ => { },
            Turn = _ =>
            {
                Looks++;
                return Turn;
            },
        });
        incarnation.Configure([Definition]);
        return incarnation;
    });
}
