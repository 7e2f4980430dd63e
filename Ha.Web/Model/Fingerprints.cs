using System.Security.Cryptography;
using System.Text;

namespace Ha.Web.Model;

/// <summary>
/// Hashes that every node's dashboard computes alike for one session. The browser does not have the key, so a stored
/// hash confirms no guess of a secret.
/// </summary>
public sealed class Fingerprints(string key)
{
    private const int Bytes = 12;

    private readonly byte[] key = Encoding.UTF8.GetBytes(key);

    public string Of(string text) =>
        Convert.ToBase64String(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(text)).AsSpan(0, Bytes));

    /// <summary>Ignores the order of members, and those that are empty, as the API does when it stores them.</summary>
    public string OfJson(JsonNode? json) => Of(Normalized(json)?.ToJsonString() ?? "");

    private static JsonNode? Normalized(JsonNode? json) => json switch
    {
        JsonObject members => new JsonObject(members
            .Select(static member => KeyValuePair.Create(member.Key, Normalized(member.Value)))
            .Where(static member => member.Value is not null)
            .OrderBy(static member => member.Key, StringComparer.Ordinal)) is { Count: > 0 } kept ? kept : null,
        JsonArray items => items.Count == 0 ? null : new JsonArray([.. items.Select(Normalized)]),
        _ => json?.ToString() is null or "" ? null : json.DeepClone(),
    };
}
