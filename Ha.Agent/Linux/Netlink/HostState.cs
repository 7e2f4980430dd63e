namespace Ha.Agent.Linux.Netlink;

/// <summary>Identifies an nftables table.</summary>
internal readonly record struct TableName(string Family, string Name);

/// <summary>The host's network at one moment. <see cref="HostReader"/> publishes it.</summary>
internal sealed record HostState
{
    public static HostState Empty { get; } = new();

    /// <summary>By index.</summary>
    public ImmutableDictionary<int, NetworkInterface> Links { get; init; } = [];

    /// <summary>In the kernel's order: the oldest first for IPv4, and last for IPv6.</summary>
    public ImmutableArray<InterfaceAddress> Addresses { get; init; } = [];

    /// <summary>At most one for each family.</summary>
    public ImmutableArray<DefaultRoute> Routes { get; init; } = [];

    /// <summary>The sysctls that concern the virtual IPs, by their path below /proc/sys/net.</summary>
    public ImmutableDictionary<string, int> Settings { get; init; } = [];

    /// <summary>The agent's tables and their <see cref="RuleListing.RevisionOf">revisions</see>; null if unknown.
    /// </summary>
    public ImmutableDictionary<TableName, long>? Tables { get; init; }

    /// <summary>Grows when any program has changed nftables.</summary>
    public long RuleChanges { get; init; }

    public NetworkInterface? LinkNamed(string name) => Links.Values.FirstOrDefault(link => link.Name == name);

    /// <summary>The addresses of an interface that other networks can reach.</summary>
    public IEnumerable<InterfaceAddress> AddressesOn(int link, AddressFamily family) => Addresses.Where(found =>
        found.InterfaceIndex == link && found.Address.AddressFamily == family && !found.Address.IsIPv6LinkLocal);

    /// <summary>
    /// The interfaces that differ from an earlier state, in the order of their changes. One that is gone appears as
    /// down. One whose carrier was lost and has returned appears twice.
    /// </summary>
    public IEnumerable<NetworkInterface> LinksChangedSince(HostState before)
    {
        if (ReferenceEquals(Links, before.Links)) yield break;
        foreach (var gone in before.Links.Values.Where(link => !Links.ContainsKey(link.Index)))
            yield return gone with { IsUp = false, HasCarrier = false };
        foreach (var link in Links.Values)
        {
            var was = before.Links.GetValueOrDefault(link.Index);
            if (was is not null && link.HasFlappedSince(was)) yield return link with { HasCarrier = false };
            if (was is null || was.HardwareText != link.HardwareText
                || was with { HardwareAddress = link.HardwareAddress } != link) yield return link;
        }
    }
}
