using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// Checks the servers of a proposed service once, in a short-lived HAProxy without ports. No other client would
/// resolve names, negotiate TLS and judge a response exactly as the running HAProxy does.
/// </summary>
internal sealed class CheckTrial(ProgramRun programs)
{
    /// <summary>HAProxy shows a name that it is resolving like one that does not resolve.</summary>
    public static readonly TimeSpan NameTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Longer than the default timeout of an HTTP check.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan DefaultInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>The servers with their results; empty if HAProxy does not start. Blocks.</summary>
    public ImmutableArray<HaproxyServer> Run(LocalHaproxy haproxy, ServiceDefinition service, RenderContext context) =>
        RunAll(haproxy, [service], context)[0];

    /// <summary>The same for several services at once, in their order.</summary>
    /// <param name="suffice">Whether the results so far, in which pending checks have failed, end the trial.</param>
    public List<ImmutableArray<HaproxyServer>> RunAll(LocalHaproxy haproxy, List<ServiceDefinition> services,
        RenderContext context, Predicate<List<ImmutableArray<HaproxyServer>>>? suffice = null)
    {
        services = [.. services.Select(static (service, index) => service with
        {
            Id = $"trial{index}",
            // A server with a DNS name waits one interval for its first check.
            Check = service.Check is { Interval: { } every } check && DurationText.TryParse(every) > DefaultInterval
                ? check with { Interval = null } : service.Check,
        })];
        var directory = Directory.CreateTempSubdirectory("ha-check-").FullName;
        try
        {
            var (config, socket) = (Path.Join(directory, "check.cfg"), Path.Join(directory, "socket"));
            var rendered = services.ConvertAll(service => ServiceRenderer.RenderChecks(
                service, context with { Directory = directory, ServerStateFile = "/dev/null" }));
            var sections = rendered.SelectMany(static one => one.Sections).Select(static section => section.Text);
            foreach (var (path, content) in rendered.SelectMany(static one => one.Files))
            {
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                File.WriteAllText(path, content);
            }

            File.WriteAllText(config, $"""
                global
                    uid 65534
                    gid 65534
                    nbthread 1
                    maxconn 10
                    max-spread-checks 1
                    stats socket '{socket}' level user
                {string.Join('\n', sections.Distinct(StringComparer.Ordinal))}
                """);
            ImmutableArray<HaproxyBackend> backends = [];
            programs.Run(new(OperationKind.Probe, 2 * Limit, child =>
            {
                backends = AwaitResults(child.Id, socket, read => suffice?.Invoke(ResultsIn(read)) == true);
                child.Kill();
            }), haproxy.Settings.Binary, ["-q", "-db", "-f", config], haproxy.Environment, "check");
            return ResultsIn(backends);
        }
        finally
        {
            Directory.Delete(directory, recursive: true);
        }

        List<ImmutableArray<HaproxyServer>> ResultsIn(ImmutableArray<HaproxyBackend> backends) =>
            services.ConvertAll(service => backends.Where(backend => backend.Name == ProxyNames.Backend(service))
                .SelectMany(static backend => backend.Servers).Select(WithState).ToImmutableArray());
    }

    // Before its first check, HAProxy reports a server as up.
    private static bool IsPending(HaproxyServer server) => server.Check is { Result: "INI" };

    // HAProxy changes the state only after several checks, or a moment after it shows the result.
    private static HaproxyServer WithState(HaproxyServer server) =>
        server.Check is not { } check || check.HasPassed() || server.IsReplica ? server : server with
        {
            State = HaproxyServerState.Down, Status = "DOWN",
            Check = IsPending(server) ? check with { Result = "L7TOUT" } : check,
        };

    private static ImmutableArray<HaproxyBackend> AwaitResults(
        int process, string socket, Predicate<ImmutableArray<HaproxyBackend>> suffice)
    {
        ImmutableArray<HaproxyBackend> backends = [];
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < Limit && RunningProcess.CommandLine(process).Length > 0)
        {
            Thread.Sleep(PollInterval);
            if (StatusText.Backends(RuntimeSocket.QueryMaster(socket, Limit - clock.Elapsed, "show stat").Text)
                is not [_, ..] read) continue;
            backends = [.. read];
            if (suffice(backends) || !backends.SelectMany(static one => one.Servers).Any(server => IsPending(server)
                || (server.Check?.Result == HaproxyServerCheck.Unresolved && clock.Elapsed < NameTimeout))) break;
        }

        return backends;
    }
}
