using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

internal enum ServerHealth
{
    /// <summary>No check has run. The server gets clients, unless it may be a replica.</summary>
    Unknown = 0,
    Up = 1,

    /// <summary>It is new or was out of service, and gets no client before a passed check if another serves.</summary>
    Waiting = 2,

    /// <summary>It has failed, and has since passed some of the checks that it needs.</summary>
    Recovering = 3,
    Down = 4,
}

/// <param name="Last">The worker's last report of it; null if there is none.</param>
internal sealed record ServerEntry(ServerDefinition Definition, ServerHealth Health, ServerState? Last = null)
{
    /// <summary>The last address of its name. It outlasts HAProxy, which may start while DNS is down.</summary>
    public string? Address { get; init; } = Last?.Address;
}

/// <summary>What the agent sets in a server. Ready and <paramref name="ResetsWeight"/> last until they are observed.
/// </summary>
internal sealed record ServerSetting(HaproxyServerAdmin? State, int? Weight, bool ResetsWeight = false)
{
    public static readonly ServerSetting None = new(State: null, Weight: null);

    public bool TakesOut => State is HaproxyServerAdmin.Drain or HaproxyServerAdmin.Maintenance;
}

/// <summary>
/// The operators' intents for the servers of one HAProxy, and the last observed health of the generated ones. The agent
/// leaves other states and weights alone, because an agent check or a script may have set them.
/// </summary>
internal sealed record ServerTable(
    IReadOnlyDictionary<ServerKey, ServerSetting> Settings, IReadOnlyDictionary<ServerKey, ServerEntry> Entries)
{
    /// <summary>The table of a new agent. The state file has the intents that its predecessor has applied.</summary>
    public static ServerTable Restore(List<ServerState> file) => new(
        file.DistinctBy(static line => line.Key).Select(static line => KeyValuePair.Create(line.Key, new ServerSetting(
                line.Admin == HaproxyServerAdmin.Ready ? null : line.Admin,
                line.Weight == line.InitialWeight ? null : line.Weight)))
            .Where(static pair => pair.Value != ServerSetting.None).ToDictionary(),
        new Dictionary<ServerKey, ServerEntry>()) { Restored = file.ToLookup(static line => line.Key) };

    /// <summary>The state file, until the first observation.</summary>
    private ILookup<ServerKey, ServerState>? Restored { get; init; }

    public ServerSetting SettingOf(ServerKey key) => Settings.GetValueOrDefault(key, ServerSetting.None);

    /// <summary>Replaces the intents. What the earlier ones have set is to be undone.</summary>
    public ServerTable Want(IEnumerable<ServerIntent> intents)
    {
        var next = Settings.ToDictionary(static pair => pair.Key, static pair => new ServerSetting(
            pair.Value.State is null ? null : HaproxyServerAdmin.Ready, Weight: null,
            pair.Value.ResetsWeight || pair.Value.Weight is not null));
        foreach (var intent in intents)
        {
            var key = new ServerKey(intent.Backend, intent.Server);
            var ended = next.GetValueOrDefault(key, ServerSetting.None);
            next[key] = new(intent.State ?? ended.State, intent.Weight, intent.Weight is null && ended.ResetsWeight);
        }

        return this with { Settings = next };
    }

    /// <summary>Has the worker follow a change of the generated file. HAProxy adds a server in maintenance.</summary>
    public ServerTable Adopt(ServerChanges changes)
    {
        var next = Settings.ToDictionary();
        foreach (var key in changes.Added.Select(static server => server.Key))
            next[key] = SettingOf(key) with { State = SettingOf(key).State ?? HaproxyServerAdmin.Ready };
        foreach (var key in changes.Reweighted.Select(static server => server.Key))
            next[key] = SettingOf(key) with { ResetsWeight = SettingOf(key).Weight is null };
        return this with { Settings = next };
    }

    public ServerTable Forget(Func<ServerEntry, bool> isOutdated) => this with
    {
        Entries = Entries.ToDictionary(static pair => pair.Key,
            pair => isOutdated(pair.Value) ? pair.Value with { Health = ServerHealth.Unknown, Last = null }
                : pair.Value),
    };

    /// <summary>Takes in the generated file and the worker's report, and drops the settings that are undone.</summary>
    /// <param name="shown">Null if HAProxy does not run.</param>
    public ServerTable Observe(List<ServerDefinition> defined, IReadOnlyDictionary<ServerKey, ServerState>? shown)
    {
        // The former definitions come first: the worker still has them, and their successors inherit their health.
        var before = Entries.Values.Select(entry => Update(entry, shown?.GetValueOrDefault(entry.Definition.Key)))
            .ToDictionary(static entry => entry.Definition.Key);
        var byAddress = before.Values.ToLookup(static entry => entry.Definition.Address);
        var served = defined.Where(server => before.GetValueOrDefault(server.Key) is { Health: ServerHealth.Up } entry
            && entry.Definition.Settings == server.Settings && Takes(server)).Select(static one => one.Key.Backend)
            .ToHashSet();
        var next = this with
        {
            Entries = defined.DistinctBy(static server => server.Key).ToDictionary(static server => server.Key, Enter),
            Restored = null,
        };
        return shown is null ? next : next with
        {
            Settings = Settings.Keys
                .Select(key => KeyValuePair.Create(key, next.Pending(key, shown.GetValueOrDefault(key))))
                .Where(static pair => pair.Value != ServerSetting.None).ToDictionary(),
        };

        ServerEntry Enter(ServerDefinition server) => before.GetValueOrDefault(server.Key) switch
        {
            null => Update(
                new(server, Inherit(server, isNew: true)) { Address = Restored?[server.Key].FirstOrDefault()?.Address },
                shown?.GetValueOrDefault(server.Key)),
            var same when (same.Definition.Settings, same.Definition.HasRole) == (server.Settings, server.HasRole) =>
                same with { Definition = server },
            var changed => new(server, Inherit(server, isNew: false))
            {
                Address = changed.Definition.Address.Host == server.Address.Host ? changed.Address : null,
            },
        };

        ServerHealth Inherit(ServerDefinition server, bool isNew) => server switch
        {
            { IsChecked: false } => ServerHealth.Unknown,
            { HasRole: true } => byAddress[server.Address].Any(entry =>
                entry.Definition.Key.Backend == server.Key.Backend
                && entry is { Health: ServerHealth.Up, Definition.IsChecked: true })
                ? ServerHealth.Up : ServerHealth.Unknown,
            _ => (isNew && served.Contains(server.Key.Backend))
                || byAddress[server.Address].Any(static entry => entry.Health >= ServerHealth.Waiting)
                ? ServerHealth.Waiting : ServerHealth.Unknown,
        };
    }

    /// <summary>Whether a generated server would get new clients if it were healthy.</summary>
    public bool Takes(ServerDefinition server) => !server.IsBackup
        && SettingOf(server.Key) is { TakesOut: false } setting && (setting.Weight ?? server.Weight) > 0;

    /// <summary>The weight that a server must have. HAProxy's "100%" would be the one from before a change at runtime.
    /// </summary>
    public int WeightOf(ServerState server) => SettingOf(server.Key) switch
    {
        { Weight: { } weight } => weight,
        { ResetsWeight: true } => Entries.GetValueOrDefault(server.Key)?.Definition.Weight ?? server.InitialWeight,
        _ => server.Weight,
    };

    /// <summary>The state that a server must have. No intent enables one that its definition disables.</summary>
    public HaproxyServerAdmin AdminOf(ServerState server) => SettingOf(server.Key).State is not { } state ? server.Admin
        : server.IsDisabled ? HaproxyServerAdmin.Maintenance : state;

    private static ServerEntry Update(ServerEntry entry, ServerState? shown) =>
        shown is null || !shown.IsOf(entry.Definition) ? entry : new(entry.Definition, shown switch
        {
            { IsPaused: true } => entry.Definition.IsChecked ? ServerHealth.Waiting : ServerHealth.Unknown,
            { IsUp: true } => ServerHealth.Up,
            { Operational: ServerState.Stopping } => ServerHealth.Waiting,
            { HasFailed: false } when entry is { Health: ServerHealth.Unknown, Definition.HasRole: true } =>
                ServerHealth.Unknown,
            { HasPassed: true } => ServerHealth.Recovering,
            _ => ServerHealth.Down,
        }, shown);

    private ServerSetting Pending(ServerKey key, ServerState? shown)
    {
        var setting = SettingOf(key);
        return new(setting.TakesOut || (shown is not null && AdminOf(shown) != shown.Admin) ? setting.State : null,
            setting.Weight, setting.ResetsWeight && shown is not null && WeightOf(shown) != shown.Weight);
    }
}
