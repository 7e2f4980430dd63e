namespace Ha.Web.Model;

/// <summary>Where the API shows that a change is in effect, for when the response to the change is lost.</summary>
/// <param name="Path">The URL to read.</param>
/// <param name="Within">The members that lead to the object, separated by slashes. Lists on the way are searched.
/// </param>
/// <param name="Expected">Members that the object has after the change; null if the URL then returns 404.</param>
public sealed record Evidence(string Path, string Within, object? Expected)
{
    /// <summary>Reads the state before the change; null if it is unavailable.</summary>
    public async Task<Baseline?> ReadAsync(ApiReader reader, Fingerprints fingerprints, CancellationToken cancel)
    {
        var expected = JsonSerializer.SerializeToNode(Expected, ApiSession.Json) as JsonObject;
        var probe = new Probe(Path, Within, [.. expected?.Select(static member => member.Key) ?? []],
            expected is null ? null : fingerprints.OfJson(expected));
        return await probe.ReadAsync(reader, fingerprints, cancel) is { } before ? new(probe, before) : null;
    }
}

/// <summary><see cref="Evidence"/> without its values, which may be secret.</summary>
/// <param name="Expected">The fingerprint of the members; null expects no object.</param>
public sealed record Probe(string Path, string Within, ImmutableArray<string> Members, string? Expected)
{
    /// <summary>Null if the API does not answer.</summary>
    public async Task<Sighting?> ReadAsync(ApiReader reader, Fingerprints fingerprints, CancellationToken cancel)
    {
        var (_, body, fault) = await reader.OfAnyAsync<JsonObject>(Path, cancel);
        if (body is null && fault?.Status != HttpStatusCode.NotFound) return null;
        var found = Within.Split('/', StringSplitOptions.RemoveEmptyEntries)
            .Aggregate(Objects(body), static (objects, name) => objects.SelectMany(item => Objects(item[name])))
            .ToList();
        var matches = Expected is null ? (found.Count == 0 ? 1 : 0) : found.Count(item => Expected == fingerprints
            .OfJson(new JsonObject(Members.Select(name => KeyValuePair.Create(name, item[name]?.DeepClone())))));
        return new(matches, fingerprints.OfJson(new JsonArray([.. found.Select(static item => item.DeepClone())])));
    }

    private static IEnumerable<JsonObject> Objects(JsonNode? node) =>
        node is JsonArray items ? items.OfType<JsonObject>() : node is JsonObject one ? [one] : [];
}

/// <param name="Matches">The number of objects that are as expected.</param>
/// <param name="State">The fingerprint of all objects.</param>
public sealed record Sighting(int Matches, string State);

/// <summary>What a probe saw before the change was sent.</summary>
public sealed record Baseline(Probe Probe, Sighting Before)
{
    /// <summary>Whether the change is in effect; null if it would not show, or if something else has changed.</summary>
    public bool? IsAppliedIn(Sighting now) =>
        now.Matches > Before.Matches ? true : Before.Matches == 0 && now.State == Before.State ? false : null;
}
