using System.Buffers;

namespace Ha.Core.Engine.Controller;

/// <summary>Pure functions that validate, apply and expire overrides of HAProxy servers.</summary>
internal static class ServerIntentRules
{
    private const int MaxNameLength = 128;

    // The characters that haproxy.cfg allows in names. Others could inject commands into the runtime socket.
    private static readonly SearchValues<char> NameCharacters =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.:");

    /// <summary>The change with its resource named, when there is only one that it can mean.</summary>
    public static ServerChange Resolve(ServerChange change, ImmutableArray<ResourceGroup> groups) =>
        change.Resource is null && Haproxies(groups).ToList() is [var only]
            ? change with { Resource = only.Id } : change;

    public static CommandRejection? Check(
        ServerChange change, ImmutableArray<ResourceGroup> groups, ClusterIntents intents, DateTimeOffset at)
    {
        if (CheckResource(change.Resource, groups) is { } unknown) return unknown;
        if (NameError(change.Backend) is { } backend)
            return Command.Malformed($"the backend name {backend}");
        if (NameError(change.Server) is { } server)
            return Command.Malformed($"the server name {server}");
        if (change is { State: null, Weight: null, ConfiguredWeight: false })
            return Command.Malformed("a server change requires a state or a weight");
        if (change.Graceful == true ? change is not { State: not null, Weight: null, ConfiguredWeight: false }
            : change.AllServices == true)
            return Command.Malformed("graceful requires a state and no weight, and allServices requires graceful");
        if (change.Weight is < 0 or > ServerIntent.MaxWeight)
        {
            return Command.Malformed(
                $"invalid weight {change.Weight}: use an integer from 0 to {ServerIntent.MaxWeight}");
        }

        if (change is { Weight: not null, ConfiguredWeight: true })
            return Command.Malformed("a weight cannot be both set and reset to its configured value");
        if (change.Until is { } until && until <= at)
            return Command.Malformed($"the end time {until:u} is in the past");
        return intents.Servers.Sum(pair => pair.Value.Length) >= ServerIntent.MaxInCluster
            && Known(change, intents) is null
            && Merge(null, change, "", "", at) is not null
            ? new(RejectionCode.TooManyIntents, $"{ServerIntent.MaxInCluster} servers already have overrides, "
                + "which is the maximum; remove some, or move permanent changes to haproxy.cfg")
            : null;
    }

    public static ClusterIntents Apply(
        ServerChange change, Command.SetServer command, ClusterIntents intents, DateTimeOffset at)
    {
        var resource = change.Resource!;
        var merged = Merge(Known(change, intents), change, command.Actor, command.Reason, at);
        var others = intents.ServersOf(resource).Where(intent => !IsOf(intent, change));
        return With(intents, resource, merged is null ? others : others.Append(merged));
    }

    public static ClusterIntents WithoutEnded(ClusterIntents intents, DateTimeOffset at)
    {
        var left = intents;
        foreach (var resource in intents.Servers.Keys)
        {
            left = With(left, resource, intents.ServersOf(resource).Select(intent => Clean(intent with
            {
                State = intent.Until <= at ? null : intent.State,
                Weight = intent.WeightUntil <= at ? null : intent.Weight,
            })).OfType<ServerIntent>());
        }

        return left;
    }

    public static ClusterIntents WithoutUnknown(ClusterIntents intents, ImmutableArray<ResourceGroup> groups)
    {
        var unknown = intents.Servers.Keys.Where(id => Haproxies(groups).All(resource => resource.Id != id)).ToList();
        return unknown.Count == 0 ? intents : intents with { Servers = intents.Servers.RemoveRange(unknown) };
    }

    public static DateTimeOffset? NextEnd(ClusterIntents intents) =>
        intents.Servers.Keys.SelectMany(one => intents.ServersOf(one))
            .SelectMany(intent => new[] { intent.Until, intent.WeightUntil }).Min();

    public static ServerIntent? Known(ServerChange change, ClusterIntents intents) =>
        intents.ServersOf(change.Resource!).FirstOrDefault(intent => IsOf(intent, change));

    private static IEnumerable<ResourceDefinition> Haproxies(ImmutableArray<ResourceGroup> groups) =>
        groups.SelectMany(group => group.Resources).Where(resource => resource.IsHaproxy);

    private static CommandRejection? CheckResource(string? id, ImmutableArray<ResourceGroup> groups)
    {
        var known = Haproxies(groups).Select(definition => definition.Id).ToList();
        var choice = known.Count == 0 ? "no builtin:haproxy resource is configured"
            : $"builtin:haproxy resources: {string.Join(", ", known)}";
        if (id is null)
            return Command.Malformed($"specify the HAProxy resource; {choice}");
        if (known.Contains(id)) return null;
        var other = groups.SelectMany(group => group.Resources).FirstOrDefault(definition => definition.Id == id);
        return other is null
            ? new(RejectionCode.UnknownResource, $"unknown resource {id}; {choice}")
            : new(RejectionCode.WrongResourceType,
                $"resource {id} has type {other.FullType}, which has no backend servers; {choice}");
    }

    private static string? NameError(string name) => name.Length is 0 or > MaxNameLength
        ? $"must have 1 to {MaxNameLength} characters"
        : name.AsSpan().ContainsAnyExcept(NameCharacters)
            ? "may contain only letters, digits, '-', '_', '.' and ':'" : null;

    private static bool IsOf(ServerIntent intent, ServerChange change) =>
        intent.Backend == change.Backend && intent.Server == change.Server;

    private static ServerIntent? Merge(
        ServerIntent? known, ServerChange change, string actor, string reason, DateTimeOffset at)
    {
        var setsWeight = change.Weight is not null || change.ConfiguredWeight;
        return Clean(new ServerIntent
        {
            Backend = change.Backend,
            Server = change.Server,
            // Ready is the state without an override, so it needs no entry and no end time.
            State = change.State is null ? known?.State : change.State == HaproxyServerAdmin.Ready ? null
                : change.State,
            Until = change.State is null ? known?.Until : change.Until,
            Weight = setsWeight ? change.Weight : known?.Weight,
            WeightUntil = setsWeight ? change.Until : known?.WeightUntil,
            Actor = actor,
            Reason = reason.Length > ServerIntent.MaxReason ? reason[..ServerIntent.MaxReason] : reason,
            At = at,
        });
    }

    private static ServerIntent? Clean(ServerIntent intent) =>
        intent is { State: null, Weight: null } ? null : intent with
    {
        Until = intent.State is null ? null : intent.Until,
        WeightUntil = intent.Weight is null ? null : intent.WeightUntil,
    };

    private static ClusterIntents With(ClusterIntents intents, string resource, IEnumerable<ServerIntent> servers)
    {
        ImmutableArray<ServerIntent> ordered = [.. servers
            .OrderBy(intent => intent.Backend, StringComparer.Ordinal)
            .ThenBy(intent => intent.Server, StringComparer.Ordinal)];
        return intents with
        {
            Servers = ordered.IsEmpty ? intents.Servers.Remove(resource) : intents.Servers.SetItem(resource, ordered),
        };
    }
}
