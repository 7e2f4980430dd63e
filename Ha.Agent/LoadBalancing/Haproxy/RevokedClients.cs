using Ha.Agent.Linux.Hosting;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Takes a backend away from the clients that a reload has locked out, in the old workers. An idle connection belongs
/// to no backend, so the backend's gate turns its next request away, and only sessions in progress are closed.
/// </summary>
internal sealed class RevokedClients(HaproxyHost host, HaproxySettings of)
{
    private const int CommandsPerQuery = 100;

    /// <summary>A session does not tell its user or path, so ordinary requests get time to finish.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1), PollInterval = Grace / 10;

    private readonly string admitted = Read(of);

    /// <summary>Compares the files with those at this object's creation, and acts on the difference.</summary>
    /// <param name="current">The worker that has loaded the new files.</param>
    public void LockOut(int current)
    {
        if (FindRevocations() is not [_, ..] revocations) return;
        var failed = OldWorkers(current).FindAll(worker => !Send(worker, from revocation in revocations
            from network in revocation.Clients
            select $"add acl #{revocation.Gate} {network}"));
        var (byBackend, clock) = (revocations.ToDictionary(static one => one.Backend), Stopwatch.StartNew());
        var open = OldWorkers(current);
        for (; clock.Elapsed < Grace; Thread.Sleep(PollInterval))
        {
            open.RemoveAll(worker => SessionsOf(worker, byBackend) is []);
            if (open.Count == 0) break;
        }

        failed.AddRange(open.Where(worker => SessionsOf(worker, byBackend) is not { } sessions
            || !Send(worker, sessions.Select(static session => $"shutdown session {session}"))));
        foreach (var worker in failed.Intersect(OldWorkers(current)))
        {
            host.Post(EventKind.ConfigurationWarning, EventSeverity.Warning,
                LoadBalancerMessages.RevokedClientsRemain(host.Node, worker));
        }
    }

    private static string Read(HaproxySettings of) =>
        FileErrors.OrDefault(() => File.ReadAllText(Path.Join(of.Generated.Directory, Gates.FileName))) ?? "";

    // A line begins like "0x5f3a: proto=tcpv6 src=fd00::1:50312 fe=ha.fd00::2:80 be=ha.shop". A relay has "src=unix:1".
    private static bool IsRevoked(string[] session, Dictionary<string, Revocation> revocations)
    {
        string Field(string name) =>
            Array.Find(session, word => word.StartsWith(name, StringComparison.Ordinal))?[name.Length..] ?? "";
        var source = Field("src=");
        return revocations.TryGetValue(Field("be="), out var revocation) && revocation.Includes(
            IPAddress.TryParse(source.AsSpan(0, Math.Max(0, source.LastIndexOf(':'))), out var sender) ? sender : null);
    }

    private List<Revocation> FindRevocations()
    {
        try
        {
            // The files of an earlier release have no record, which must not count as the removal of all services.
            return Read(of) is var next && next.Length == 0 && HasUnrecordedServices() ? []
                : Revocations.Between(admitted, next);
        }
        catch (JsonException)
        {
            // The earlier file was edited by hand, and this rollout has replaced it.
            return [];
        }
    }

    private bool HasUnrecordedServices() => ServerDefinition.Read(of.Generated).Count > 0;

    private List<int> OldWorkers(int current)
    {
        using var found = HaproxyProcesses.Find(of);
        return [.. found.Workers.Select(static worker => worker.Id).Where(id => id != current)];
    }

    private List<string>? SessionsOf(int worker, Dictionary<string, Revocation> revocations) =>
        host.OldSessions.Query(of, worker, "show sess") is not { Problem: null } shown ? null :
        [
            .. shown.Text.Split('\n').Select(static line => line.Split(' '))
                .Where(session => IsRevoked(session, revocations)).Select(static session => session[0].TrimEnd(':')),
        ];

    private bool Send(int worker, IEnumerable<string> commands) => commands.Chunk(CommandsPerQuery)
        .All(batch => host.OldSessions.Query(of, worker, batch).Problem is null);
}
