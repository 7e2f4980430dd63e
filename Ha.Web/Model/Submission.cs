namespace Ha.Web.Model;

/// <summary>
/// What another node's dashboard needs to find the outcome of a confirmed change. The browser stores it, so it holds
/// no part of the request.
/// </summary>
/// <param name="Subject">The action, such as "Add the service shop".</param>
public sealed record Submission(string Subject)
{
    /// <summary>Whether the cluster works on the change after it has accepted it.</summary>
    public bool RollsOut { get; init; }

    /// <summary>Whether the response contains a secret that is shown only once.</summary>
    public bool ReturnsSecret { get; init; }

    public string? RolloutId { get; init; }

    public string? OperationId { get; init; }

    public Baseline? Baseline { get; init; }

    /// <summary>Reads what <see cref="Seal"/> wrote; null if it is damaged or from another session.</summary>
    public static Submission? Open(string text, Fingerprints fingerprints)
    {
        if (text.Split(' ', 2) is not [var seal, var json] || seal != SealOf(json, fingerprints)) return null;
        try
        {
            return JsonSerializer.Deserialize<Submission>(json, ApiSession.Json);
        }
        catch (JsonException)
        {
            return null; // from a dashboard of another version
        }
    }

    public string Seal(Fingerprints fingerprints)
    {
        var json = JsonSerializer.Serialize(this, ApiSession.Json);
        return $"{SealOf(json, fingerprints)} {json}";
    }

    private static string SealOf(string json, Fingerprints fingerprints) => fingerprints.Of($"submission 1\n{json}");
}
