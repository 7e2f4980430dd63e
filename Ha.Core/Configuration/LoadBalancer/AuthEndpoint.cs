namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>What forward authentication asks, however its settings spell that.</summary>
/// <param name="Url">Has the endpoint's path, but no query.</param>
internal sealed record AuthEndpoint(AuthPreset Preset, HttpUrl Url, string Query)
{
    /// <summary>Null for invalid settings.</summary>
    public static AuthEndpoint? Of(ForwardAuthentication settings)
    {
        if (HttpUrl.TryParse(settings.Url) is not { } url || AuthPreset.Of(settings.Provider, url) is not { } preset)
            return null;
        var parts = preset.TargetOf(url).Split('?', 2);
        return new(preset, url with { Target = parts[0] }, parts is [_, var query] ? query : "");
    }

    public bool DiffersOnlyInQuery(AuthEndpoint other) => (Preset, Url) == (other.Preset, other.Url);

    /// <summary>Whether it admits no client that the other one rejects.</summary>
    public bool IsWithin(AuthEndpoint other) => DiffersOnlyInQuery(other)
        && (Query == other.Query || (other.Query.Length == 0 && Preset.QueryRestricts));
}
