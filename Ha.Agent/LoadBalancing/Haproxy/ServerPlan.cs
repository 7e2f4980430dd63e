using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>What makes the next worker and the running one agree with a <see cref="ServerTable"/>. Pure.</summary>
/// <param name="Table">The table with the new observations.</param>
/// <param name="File">The state file.</param>
/// <param name="Commands">For the running worker, in this order.</param>
internal sealed record ServerPlan(ServerTable Table, List<ServerState> File, List<string> Commands)
{
    /// <summary>Whether a database has no server only because its first checks are pending.</summary>
    public bool AwaitsPrimary => Table.Entries.Values.Where(static entry => entry.Definition.HasRole)
        .GroupBy(static entry => entry.Definition.Key.Backend, static entry => entry.Health)
        .Any(static backend => backend.Contains(ServerHealth.Unknown) && !backend.Contains(ServerHealth.Up));

    /// <param name="defined">The servers of the generated file, which the next worker loads.</param>
    /// <param name="shown">The running worker's <c>show servers state</c>; null if there is no worker.</param>
    public static ServerPlan Of(ServerTable known, List<ServerDefinition> defined, List<ServerState>? shown)
    {
        var byKey = shown?.DistinctBy(static server => server.Key).ToDictionary(static server => server.Key);
        var table = known.Observe(defined, byKey);
        var served = table.Entries.Values.Where(entry => table.Takes(entry.Definition)
                && entry is { Health: ServerHealth.Up } or { Health: ServerHealth.Unknown, Definition.HasRole: false })
            .Select(static entry => entry.Definition.Key.Backend).ToHashSet();
        var generated = defined.ToLookup(static server => server.Key.Backend);
        var overridden = table.Settings.Keys.Select(static key => key.Backend).ToHashSet();
        return new(table,
            [
                .. table.Entries.Values.Select(entry => Line(entry, table.SettingOf(entry.Definition.Key),
                    served.Contains(entry.Definition.Key.Backend))).OfType<ServerState>(),
            ],
            byKey is null ? [] :
            [
                .. byKey.Values.GroupBy(static server => server.Key.Backend)
                    .Where(backend => generated.Contains(backend.Key) || overridden.Contains(backend.Key))
                    .SelectMany(backend => Adjust(table, [.. backend], [.. generated[backend.Key]])),
                // HAProxy's rejection shows the operator that the server is gone from haproxy.cfg.
                .. table.Settings.Where(pair => !byKey.ContainsKey(pair.Key)
                        && !ProxyNames.IsGenerated(pair.Key.Backend))
                    .SelectMany(static pair => Set(pair.Key, pair.Value.State, pair.Value.Weight)),
            ]);
    }

    // A server that is simply up needs no line, and HAProxy reads the file once for each backend.
    private static ServerState? Line(ServerEntry entry, ServerSetting setting, bool isServed)
    {
        var (server, health, last) = entry;
        // An unproved server is better than none. Each reload would also restart the count of its passed checks.
        var operational = setting.State == HaproxyServerAdmin.Maintenance || health == ServerHealth.Down
            || (server.HasRole && health != ServerHealth.Up) ? ServerState.Stopped
            : !isServed || health is ServerHealth.Up or ServerHealth.Unknown ? ServerState.Running
            : health == ServerHealth.Waiting ? ServerState.Stopping : ServerState.Stopped;
        var address = (server.Address.IsName ? entry.Address : null) ?? ServerState.None;
        if (operational == ServerState.Running && address == ServerState.None && !setting.TakesOut
            && setting.Weight is null) return null;
        var checkedLast = health is ServerHealth.Up or ServerHealth.Down ? last : null;
        return new(server.Key)
        {
            Address = address, Port = server.Address.Port, Operational = operational,
            AdminBits = !setting.TakesOut ? 0
                : setting.State == HaproxyServerAdmin.Drain ? ServerState.ForcedDrain : ServerState.ForcedMaintenance,
            Weight = setting.Weight ?? server.Weight, InitialWeight = server.Weight, Age = last?.Age ?? 0,
            CheckStatus = checkedLast?.CheckStatus ?? (server.IsChecked ? ServerState.Initializing : 0),
        };
    }

    // Capacity is added before any is taken away.
    private static IEnumerable<string> Adjust(
        ServerTable table, List<ServerState> backend, List<ServerDefinition> defined)
    {
        var isDatabase = defined.Exists(static server => server.HasRole);
        // A server that the generated file has lost is about to be deleted.
        var usable = backend.FindAll(server => table.AdminOf(server) == HaproxyServerAdmin.Ready
            && table.WeightOf(server) > 0 && (defined.Count == 0 || table.Entries.ContainsKey(server.Key)));
        var holdsBack = isDatabase || usable.Exists(server =>
            server.IsUp && table.Entries.GetValueOrDefault(server.Key)?.Definition.IsBackup != true);
        // Without that, a database would wait for further checks, as after a failure.
        var admitted = backend.Where(server => server is { Operational: ServerState.Stopped, HasPassed: true }
                && table.Entries.GetValueOrDefault(server.Key) is
                    { Health: ServerHealth.Unknown, Definition.HasRole: true })
            .Concat(usable.Where(server =>
                !holdsBack && server is { Operational: ServerState.Stopping, HasFailed: false }));
        return admitted.Select(static server => $"set server {server.Key} health up").Concat(backend
            .OrderByDescending(server => (usable.Contains(server), table.WeightOf(server)))
            .SelectMany(server => Change(server, table.AdminOf(server), table.WeightOf(server), holdsBack)));
    }

    private static List<string> Change(ServerState server, HaproxyServerAdmin state, int weight, bool holdsBack)
    {
        // HAProxy takes a server that leaves maintenance for healthy, and ignores a change of its health before that.
        var waits = holdsBack && server is { Admin: HaproxyServerAdmin.Maintenance, IsChecked: true }
            && state != HaproxyServerAdmin.Maintenance;
        return
        [
            .. waits ? [$"set server {server.Key} state drain", $"set server {server.Key} health stopping"]
                : (string[])[],
            .. Set(server.Key, state == server.Admin ? null : state, weight == server.Weight ? null : weight),
        ];
    }

    private static IEnumerable<string> Set(ServerKey server, HaproxyServerAdmin? state, int? weight)
    {
        if (state is { } admin) yield return $"set server {server} state {CommandText.Word(admin)}";
        if (weight is not null) yield return $"set server {server} weight {weight}";
    }
}
