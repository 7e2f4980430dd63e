using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.LocalInstall;

/// <summary>
/// Compares the first health checks of a new worker with the old one's. A file of the user can make them fail, which
/// clients notice only some checks later. Blocks.
/// </summary>
/// <param name="checkTime">How long the checks can take.</param>
internal sealed class HealthRehearsal(Func<HaproxyStatus> status, TimeSpan checkTime)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    // One step has two such waits, and the requests.
    private readonly TimeSpan limit = new[] { CheckTrial.NameTimeout + checkTime, RolloutRun.StepLimit / 6 }.Min();

    private List<HaproxyBackend> healthy = [], failing = [];
    private HashSet<(string Backend, string Server)> unresolved = [];

    public void Begin()
    {
        var all = status().Backends;
        healthy = [.. all.Where(static backend => ProxyNames.ServiceOf(backend.Name) is not null && IsUp(backend))];
        unresolved = [.. Unresolved(all)];
    }

    /// <summary>Waits until a new worker has the addresses of its servers, except those that had none before.</summary>
    public void AwaitNames()
    {
        var clock = Stopwatch.StartNew();
        while (!unresolved.IsSupersetOf(Unresolved(status().Backends)) && clock.Elapsed < CheckTrial.NameTimeout)
            Thread.Sleep(PollInterval);
    }

    public bool FindsWorse()
    {
        failing = Await(healthy.Where(Passes), static backend => !IsPending(backend)).FindAll(static backend =>
            !Passes(backend) && !IsPending(backend) && backend.Servers.Any(static server => server.Check is not null));
        return failing.Count > 0;
    }

    /// <summary>
    /// After the return to the previous files: the evidence of the backends that pass again. It waits for them, because
    /// a server that the change has taken down stays down across that reload.
    /// </summary>
    public List<string> Confirm() =>
    [
        .. from again in Await(healthy, backend =>
            IsUp(backend) && (Passes(backend) || !failing.Exists(one => one.Name == backend.Name))).Where(Passes)
        join backend in failing on again.Name equals backend.Name
        let check = backend.Servers.Select(static server => server.Check).OfType<HaproxyServerCheck>().First()
        select RehearsalMessages.RehearsalChecksFail(
            ProxyNames.ServiceOf(backend.Name)!, (check with { Detail = "" }).Summarize()).Text,
    ];

    private static IEnumerable<(string Backend, string Server)> Unresolved(IEnumerable<HaproxyBackend> backends) =>
        from backend in backends
        from server in backend.Servers
        where server.Check?.Result == HaproxyServerCheck.Unresolved
        select (backend.Name, server.Name);

    private static bool IsUp(HaproxyBackend backend) =>
        backend.Servers.Any(static server => server.State == HaproxyServerState.Up);

    private static bool Passes(HaproxyBackend backend) =>
        backend.Servers.Any(static server => server.Check?.HasPassed() == true);

    private static bool IsPending(HaproxyBackend backend) =>
        !Passes(backend) && backend.Servers.Any(static server => server.Check is { Result: "INI" });

    private List<HaproxyBackend> Await(IEnumerable<HaproxyBackend> watched, Predicate<HaproxyBackend> isSettled)
    {
        var names = watched.Select(static backend => backend.Name).ToHashSet(StringComparer.Ordinal);
        List<HaproxyBackend> backends = [];
        for (var clock = Stopwatch.StartNew(); names.Count > 0 && clock.Elapsed < limit; Thread.Sleep(PollInterval))
        {
            backends = [.. status().Backends.Where(backend => names.Contains(backend.Name))];
            if (backends.TrueForAll(isSettled)) break;
        }

        return backends;
    }
}
