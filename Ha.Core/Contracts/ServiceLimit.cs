namespace Ha.Core.Contracts;

/// <summary>
/// Confines a user, a token or a group of single sign-on to some services. Everything else is refused, including all
/// commands for the cluster.
/// </summary>
public sealed record ServiceLimit
{
    /// <summary>The most entries of each list.</summary>
    public const int MaxNames = 32;

    /// <summary>The limit that permits no service.</summary>
    public static readonly ServiceLimit Nothing = new();

    /// <summary>The request that ends a limit.</summary>
    public static readonly ServiceLimit Removal = new() { Remove = true };

    /// <summary>The ids of the services. A final <c>*</c> matches any ending, as in <c>shop-*</c>.</summary>
    public ImmutableArray<string> Services { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>
    /// The host names that these services may be given. <c>*.example.com</c> matches all names below that domain.
    /// </summary>
    public ImmutableArray<string> Hosts { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>In a request, true ends the limit. Omitting the limit keeps it.</summary>
    public bool? Remove { get; init; }

    /// <summary>A limit with sorted lists and lowercase host names, so that equal limits compare equal.</summary>
    public static ServiceLimit Of(IEnumerable<string> services, IEnumerable<string> hosts) => new()
    {
        Services = [.. services.Distinct().Order(StringComparer.Ordinal)],
        Hosts = [.. hosts.Select(static host => host.ToLowerInvariant()).Distinct().Order(StringComparer.Ordinal)],
    };

    /// <summary>Whether a text can be the id of a service.</summary>
    public static bool IsId(string? text) => text is [var first, ..] && char.IsAsciiLetterOrDigit(first)
        && text.All(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_');

    /// <summary>Whether a service is within the limit.</summary>
    public bool Covers(string? service) => IsId(service) && Includes(service!);

    /// <summary>Whether another limit permits nothing more.</summary>
    public bool Contains(ServiceLimit other) => other.Services.All(Includes) && other.Hosts.All(CoversHost);

    /// <summary>Whether a lowercase host name, or all names of a wildcard, are within the limit.</summary>
    public bool CoversHost(string host) => Hosts.Any(pattern =>
        pattern is ['*', .. var domain] ? host.EndsWith(domain, StringComparison.Ordinal) : host == pattern);

    /// <summary>Whether a certificate with these names is valid for a host name within the limit.</summary>
    public bool CanUse(IEnumerable<string> certificateNames) =>
        certificateNames.Select(static name => name.ToLowerInvariant()).Any(name => CoversHost(name)
            || Hosts.Any(host => host.Split('.', 2) is [_, var domain] && name == $"*.{domain}"));

    /// <summary>What both limits permit.</summary>
    public ServiceLimit Intersect(ServiceLimit other) => Of(
        Services.Where(other.Includes).Concat(other.Services.Where(Includes)),
        Hosts.Where(other.CoversHost).Concat(other.Hosts.Where(CoversHost)));

    /// <summary>What either limit permits.</summary>
    public ServiceLimit Union(ServiceLimit other) => Of([.. Services, .. other.Services], [.. Hosts, .. other.Hosts]);

    /// <summary>The whole limit in words.</summary>
    public string Describe() => Services.IsEmpty ? "no service"
        : string.Join(", ", Services) + (Hosts.IsEmpty ? "" : $" with the host names {string.Join(", ", Hosts)}");

    /// <summary>Compares the content of the lists.</summary>
    public bool Equals(ServiceLimit? other) => other is not null && Remove == other.Remove
        && Services.SequenceEqual(other.Services) && Hosts.SequenceEqual(other.Hosts);

    /// <inheritdoc/>
    public override int GetHashCode() => Services.Length ^ Hosts.Length;

    private bool Includes(string name) => Services.Any(pattern =>
        pattern is [.. var prefix, '*'] ? name.StartsWith(prefix, StringComparison.Ordinal) : name == pattern);
}
