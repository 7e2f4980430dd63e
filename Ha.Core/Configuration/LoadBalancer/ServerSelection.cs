using Ha.Core.Policy.Plan;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>Decides which servers of forwarded services get new clients, and which lose their connections.</summary>
public sealed class ServerSelection
{
    /// <summary>The servers that took no clients when their state was last known. It outlasts the agent.</summary>
    public HashSet<uint> Excluded { get; } = [];

    /// <summary>The server in use of each service that has one at a time. It outlasts the agent too.</summary>
    public HashSet<uint> InUse { get; } = [];

    /// <summary>Whether this node drops some of its own checks, which then prove no server's failure.</summary>
    public bool LosesChecks { get; set; }

    /// <summary>HAProxy's state of a server. During a rollout, its name may still belong to another address.</summary>
    public static HaproxyServer? StateOf(ForwardedServer server, HaproxyBackend? backend) => backend?.Servers
        .FirstOrDefault(state => state.Name == server.Name && state.Address == $"{server.Address}");

    /// <summary>Makes a server the one in use, if it belongs to the service.</summary>
    public void Use(ForwardedService service, uint id)
    {
        if (service.Servers.All(server => server.Id != id)) return;
        InUse.ExceptWith(service.Servers.Select(static server => server.Id));
        InUse.Add(id);
    }

    /// <param name="backend">Null while HAProxy does not respond.</param>
    /// <param name="decides">Whether this node chooses the server in use. The others follow it.</param>
    public SelectedServers Select(ForwardedService service, HaproxyBackend? backend, bool decides)
    {
        var all = service.Servers.Select(server => new Candidate(server, StateOf(server, backend))).ToList();
        foreach (var candidate in all.Where(static candidate => candidate.State is not null))
        {
            if (!candidate.TakesClients) Excluded.Add(candidate.Id);
            else if (!candidate.AwaitsCheck) Excluded.Remove(candidate.Id);
        }

        var usable = all.FindAll(candidate => candidate.Weight > 0 && !Excluded.Contains(candidate.Id));

        if (usable.Count == 0 && !service.UsesOneServer) usable = LastResort(all, backend);
        // A node that is cut off finds one server after the other down, and later up. That must cost no connection.
        var hasAlternative = !LosesChecks && usable.Exists(static candidate => candidate.IsHealthy);
        var evicted = all.FindAll(candidate => candidate.IsOut || (candidate.IsDown && hasAlternative));
        if (!service.UsesOneServer) return Result(usable.GroupBy(static one => one.Server.Address.IsIPv6)
            .SelectMany(static family => family.GroupBy(static one => one.Server.IsBackup).MinBy(tier => tier.Key)!));

        if (decides && !all.Except(evicted).Any(candidate => InUse.Contains(candidate.Id))
            && usable.MinBy(static one => (one.IsKnown && !one.IsHealthy, one.Server.IsBackup)) is { } next
            && (next.IsKnown || all.Count == 1)) Use(service, next.Id);
        var chosen = all.FindAll(candidate => InUse.Contains(candidate.Id));
        if (chosen.Count > 0) evicted = all.FindAll(candidate => candidate != chosen[0] || candidate.IsOut);
        return Result(chosen.Where(static candidate => candidate is { IsDown: false, IsOut: false }));

        SelectedServers Result(IEnumerable<Candidate> targets) => new(service,
            [.. targets.Select(static target => target.Server with { Weight = Math.Max(1, target.Weight) })],
            [.. evicted.Select(static candidate => candidate.Id)]);
    }

    // An unchecked server is better than none. So is a former one, while only HAProxy knows its successor.
    private static List<Candidate> LastResort(List<Candidate> all, HaproxyBackend? backend)
    {
        var isChanging = backend?.Servers.Length > all.Count(static one => one.State is not null);
        return all.FindAll(one => one.TakesClients
            || (isChanging && one is { Server.Weight: > 0, IsDown: false, State.Admin: HaproxyServerAdmin.Ready }));
    }

    // HAProxy appends a count, as in "UP 1/3", while the last checks contradict a status.
    private sealed record Candidate(ForwardedServer Server, HaproxyServer? State)
    {
        public uint Id => Server.Id;

        public int Weight => State?.Weight ?? Server.Weight;

        public bool AwaitsCheck => State?.Check?.Result == "INI";

        public bool IsKnown => State is not null && !AwaitsCheck;

        public bool TakesClients =>
            State is { State: HaproxyServerState.Up or HaproxyServerState.Unchecked, Weight: > 0 };

        public bool IsHealthy => State?.Status is "UP" or "no check" && !AwaitsCheck;

        public bool IsDown => State?.Status == "DOWN" && !AwaitsCheck;

        /// <summary>Whether an operator or the server's own response has taken it out.</summary>
        public bool IsOut =>
            State?.Admin == HaproxyServerAdmin.Maintenance || (IsDown && State?.Check?.Result is "L7STS" or "L7RSP");
    }
}

/// <param name="Targets">The servers that get new clients, with their current weights.</param>
/// <param name="Evicted">The ids of those whose connections end.</param>
public sealed record SelectedServers(
    ForwardedService Service, ImmutableArray<ForwardedServer> Targets, ImmutableArray<uint> Evicted)
{
    public bool IsSameAs(SelectedServers other) => ReferenceEquals(Service, other.Service)
        && Targets.SequenceEqual(other.Targets) && Evicted.SequenceEqual(other.Evicted);
}
