using Ha.Api.Access.Users;

namespace Ha.Api.Access.SignIn;

/// <summary>Reads a user's name and groups from an ID token and a UserInfo response.</summary>
internal static class ProviderClaims
{
    private const string Email = "email", EmailVerified = "email_verified";

    public static bool IsGoogle(ProviderRecord provider) => new Uri(provider.Issuer).Host == "accounts.google.com";

    /// <summary>Whether these claims suffice to decide on the user's groups.</summary>
    public static bool HasGroups(JsonElement claims, ProviderRecord provider) =>
        Has(claims, provider.Options.GroupsClaim)
        && (provider.Options.GroupsClaim != Email || Has(claims, EmailVerified));

    /// <exception cref="ProviderException">The claims are those of another user.</exception>
    public static ProviderUser Describe(
        ProviderRecord provider, ProviderGrant grant, JsonElement? idToken, JsonElement? userInfo)
    {
        List<JsonElement> sources = [.. new[] { idToken, userInfo }.OfType<JsonElement>()];
        if (sources.Exists(source => Text(source, "sub") != grant.Subject))
            throw new ProviderException("The provider's response describes another user than its first ID token.");
        var claim = provider.Options.GroupsClaim;
        ImmutableArray<string> groups =
        [
            .. sources.Where(source => claim != Email || VouchesForEmail(source, provider))
                .SelectMany(source => Texts(source, claim)),
        ];
        // Entra ID replaces more than 200 groups with a reference to them.
        var omission = idToken is { } token && token.TryGetProperty("_claim_names", out var references)
            && Text(references, claim) is not null
                ? "The provider omitted the groups, because the user has too many (overage). Let it send only the "
                    + "groups that are assigned to this application, or use roles."
            : groups.IsEmpty && Values(claim).Any()
                ? $"The provider does not vouch for the email address ({EmailVerified}), so it grants no role."
            : null;
        return new(Values("preferred_username").Concat(Values(Email)).FirstOrDefault(grant.Subject), groups, omission,
            grant);

        IEnumerable<string> Values(string name) => sources.SelectMany(source => Texts(source, name));
    }

    public static string? Text(JsonElement source, string name) => Texts(source, name).FirstOrDefault();

    // Google verifies another provider's address only once, so its owner may have changed since.
    private static bool VouchesForEmail(JsonElement claims, ProviderRecord provider) =>
        claims.TryGetProperty(EmailVerified, out var verified)
        && (verified.ValueKind == JsonValueKind.True || Text(claims, EmailVerified) == "true")
        && (!IsGoogle(provider) || Text(claims, "hd") is not null
            || Text(claims, Email)?.EndsWith("@gmail.com", StringComparison.OrdinalIgnoreCase) == true);

    private static bool Has(JsonElement source, string name) =>
        source.ValueKind == JsonValueKind.Object && source.TryGetProperty(name, out _);

    // A claim is one string or a list of them.
    private static IEnumerable<string> Texts(JsonElement source, string name)
    {
        if (source.ValueKind != JsonValueKind.Object || !source.TryGetProperty(name, out var value)) return [];
        JsonElement[] items = value.ValueKind == JsonValueKind.Array ? [.. value.EnumerateArray()] : [value];
        return items.Where(static item => item.ValueKind == JsonValueKind.String)
            .Select(static item => item.GetString()!).Where(static text => text.Length > 0);
    }
}
