using System.Text.Json.Nodes;
using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Model.SecretParameters;

namespace Ha.Core.Configuration.Reading;

/// <summary>Masks the secret <see cref="ServiceFields"/>, such as header values and raw lines.</summary>
public static class ServiceMasks
{
    public static IEnumerable<string> Secrets(ServiceDefinition service) =>
        Find(ToJson(service)).Select(static secret => secret.Value);

    /// <summary>The service as a user without the permission <c>configure</c> sees it.</summary>
    public static ServiceDefinition Hide(ServiceDefinition service) => Replace(service, static secret => secret.Shown);

    /// <summary>Replaces masks by the current values. A mask without a counterpart stays, and fails validation.
    /// </summary>
    public static ServiceDefinition Restore(ServiceDefinition submitted, ServiceDefinition? current)
    {
        if (current is null) return submitted;
        var known = Find(ToJson(current)).ToLookup(static secret => secret.Place, StringComparer.OrdinalIgnoreCase);
        return Replace(submitted, given =>
            known[given.Place].FirstOrDefault(stored => stored.Shown == given.Value)?.Value ?? given.Value) with
        {
            FrontendLines = Restore(submitted.FrontendLines, current.FrontendLines),
            BackendLines = Restore(submitted.BackendLines, current.BackendLines),
        };
    }

    /// <summary>
    /// Masks stand for the stored lines that are not spelled out, in their order. If a line was edited instead, each
    /// keeps its position. Otherwise they stay.
    /// </summary>
    public static ImmutableArray<string> Restore(ImmutableArray<string> given, ImmutableArray<string> stored)
    {
        var hidden = new Queue<string>(stored.Where(line => !given.Contains(line)));
        return hidden.Count == given.Count(static line => line is Hidden)
            ? [.. given.Select(line => line is Hidden ? hidden.Dequeue() : line)]
            : given.Length == stored.Length ? [.. given.Zip(stored, static (line, old) => line is Hidden ? old : line)]
            : given;
    }

    /// <summary>A service that has only a list's id and access settings, so that these methods apply to it.</summary>
    public static ServiceDefinition AsService(AccessList list) =>
        new ServiceDefinition { Id = list.Id }.With(list.Access);

    /// <summary>What identifies a header, a user or a path rule in its list.</summary>
    internal static string? NameOf(JsonNode? item) =>
        item is JsonObject fields ? (fields["name"] ?? fields["path"])?.ToString() : null;

    internal static JsonObject ToJson(ServiceDefinition service) =>
        JsonSerializer.SerializeToNode(service, HaJson.Default.ServiceDefinition)!.AsObject();

    private static ServiceDefinition Replace(ServiceDefinition service, Func<Secret, string> replacement)
    {
        var json = ToJson(service);
        var secrets = Find(json).ToList();
        foreach (var secret in secrets) JsonNodes.Replace(secret.Node, replacement(secret));
        return secrets.Count == 0 ? service : json.Deserialize(HaJson.Default.ServiceDefinition)!;
    }

    private static IEnumerable<Secret> Find(JsonObject service) =>
        service.SelectMany(static field => Find(field.Value, field.Key, field.Key,
            ServiceFields.WithSecrets.Contains(field.Key)));

    // An item counts by its name. In a list of another length, a position no longer identifies it.
    private static IEnumerable<Secret> Find(JsonNode? node, string field, string place, bool hasSecrets) => node switch
    {
        JsonObject members =>
            members.SelectMany(member => Find(member.Value, member.Key, $"{place}/{member.Key}", hasSecrets)),
        JsonArray items => items.SelectMany((item, index) =>
            Find(item, field, $"{place}/{NameOf(item) ?? $"{index} of {items.Count}"}", hasSecrets)),
        JsonValue value when (hasSecrets && !ServiceFields.IsPublic(field))
            || ServiceFields.HasQuery(field, $"{value}") => [new(value, field, place)],
        _ => [],
    };

    private sealed record Secret(JsonValue Node, string Field, string Place)
    {
        public string Value { get; } = Node.GetValue<string>();

        public string Shown => ServiceFields.Shown(Field, Value);
    }
}
