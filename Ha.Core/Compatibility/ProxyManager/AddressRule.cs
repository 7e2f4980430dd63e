using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Compatibility.ProxyManager;

/// <summary>An <c>allow</c> or <c>deny</c> of nginx. The first rule that matches a client decides.</summary>
internal sealed record AddressRule(bool Allows, AddressSet Clients)
{
    /// <summary>Combining rules takes quadratic time.</summary>
    public const int MaxCount = 2000;

    private static readonly AddressSet Mapped = AddressSet.Of(["::ffff:0:0/96"]), Reserved = AddressSet.Of(["::/8"]);

    public static AccessRule Nobody { get; } = new() { Deny = [.. AddressSet.All.Networks] };

    /// <summary>Null if it is invalid.</summary>
    public static AddressRule? TryParse(string directive, string address)
    {
        if (directive is not ("allow" or "deny")) return null;
        if (address == "all") return new(directive == "allow", AddressSet.All);
        var parts = address.Split('/', 2);
        return IpText.Canonical(parts[0]) is { } canonical
            && (parts.Length == 1 || Unsigned.Parse<int>(parts[1]) <= (IpText.IsV6(canonical) ? 128 : 32))
                ? new(directive == "allow", AddressSet.Of([canonical + address[parts[0].Length..]])) : null;
    }

    /// <summary>The clients whose first matching rule allows them, and those of the rest that match none.</summary>
    public static AddressSet Admitted(IEnumerable<AddressRule> rules, AddressSet rest) => rules.Reverse()
        .Aggregate(rest, static (later, rule) => rule.Allows ? later.Union(rule.Clients) : later.Except(rule.Clients));

    /// <summary>
    /// The networks for a list. HAProxy also matches an IPv4 client with a network that contains its mapped address,
    /// so the reserved block around those addresses is left out.
    /// </summary>
    public static ImmutableArray<string> ListOf(AddressSet clients) =>
        [.. (clients.Intersect(Mapped).IsEmpty ? clients : clients.Except(Reserved)).Networks];

    /// <summary>The same rule without a deny list, which path rules would inherit.</summary>
    public static AccessRule WithoutDeny(AccessRule access) => access.Deny.IsEmpty ? access : access with
    {
        // No client has the unspecified address.
        Allow = [.. ListOf((access.Allow.IsEmpty ? AddressSet.All : AddressSet.Of(access.Allow))
            .Except(AddressSet.Of(access.Deny))).DefaultIfEmpty("0.0.0.0")],
        Deny = [],
    };

    /// <summary>The shorter of two unordered forms: the admitted networks, or larger ones with exceptions.</summary>
    public static AccessRule ToAccess(List<AddressRule> rules, AddressSet rest)
    {
        var admitted = Admitted(rules, rest);
        var allowed = ListOf(admitted);
        if (allowed.IsEmpty) return Nobody;
        var outline = Admitted(rules.Where(rule => rule.Allows && !rule.Clients.Intersect(admitted).IsEmpty),
            rules.Exists(static rule => rule.Clients.IsAll) ? AddressSet.None : rest);
        var excepting = new AccessRule
        {
            Allow = outline.IsAll ? [] : ListOf(outline), Deny = ListOf(outline.Except(admitted)),
        };
        return excepting.Allow.Length + excepting.Deny.Length < allowed.Length ? excepting : new() { Allow = allowed };
    }
}
