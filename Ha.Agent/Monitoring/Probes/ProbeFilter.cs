using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Keeps the table of <see cref="ProbeRules"/> installed while this host filters its input or has an IPv6 virtual IP.
/// Without the table, the peers still see what the firewall drops on this node's own address. Belongs to one thread.
/// </summary>
internal sealed class ProbeFilter(KeptTables kept) : IDisposable
{
    private static readonly TimeSpan NftTimeout = TimeSpan.FromSeconds(5);

    private RuleListing? listing;
    private HostState? followed;
    private (long RuleChanges, InputFilter Filter)? nftables;
    private FilterTable? installed;

    /// <exception cref="NetlinkException">The kernel does not list its rules.</exception>
    public void Follow(HostState host, IReadOnlyList<ManagedAddress> managed)
    {
        var isDamaged = installed is not null && !kept.IsInstalled(KeptTables.Probes);
        if (host.Tables is null || (ReferenceEquals(host, followed) && !isDamaged)) return;
        var filter = ReadFilter(host);
        var addresses = AddressesOf(host, managed)
            .FindAll(one => filter != InputFilter.None || one.Vip.AddressFamily == AddressFamily.InterNetworkV6);
        var wanted = addresses is [] ? null : ProbeRules.Of(addresses, disguises: filter == InputFilter.ByAddress);
        if (wanted != installed || isDamaged) Replace(wanted);
        followed = host;
    }

    public void Dispose()
    {
        if (installed is not null) Replace(wanted: null);
        listing?.Dispose();
    }

    private static List<(IPAddress Vip, IPAddress Own)> AddressesOf(
        HostState host, IReadOnlyList<ManagedAddress> managed)
    {
        var virtualIps = managed.Select(static vip => vip.Settings.Address).ToHashSet();
        var own = host.Addresses.Where(one => !virtualIps.Contains(one.Address) && !one.Address.IsIPv6LinkLocal)
            .OrderBy(static one => one.IsSecondary).ToList();
        return
        [
            .. from vip in managed
               let address = vip.Settings.Address
               let probed = own.Find(one => ProbedLink.SubnetOf(one).Contains(address)) ?? own.Find(one =>
                   one.InterfaceIndex == vip.PlaceIndex && one.Address.AddressFamily == address.AddressFamily)
               where probed is not null && !vip.Settings.IsRouted && !address.IsIPv6LinkLocal
               select (address, probed.Address),
        ];
    }

    private InputFilter ReadFilter(HostState host)
    {
        // The rules of iptables-legacy cannot be listed, so they may test the type too.
        if (Array.Exists(["ip", "ip6"], static family => FileErrors.OrDefault(() =>
            File.ReadAllLines($"/proc/thread-self/net/{family}_tables_names"))?.Contains("filter") == true))
            return InputFilter.ByAddressType;
        if (nftables?.RuleChanges != host.RuleChanges)
            nftables = (host.RuleChanges, (listing ??= new()).ReadInputFilter());
        return nftables.Value.Filter;
    }

    // After a failure of nft, the next state of the host brings another attempt.
    private void Replace(FilterTable? wanted)
    {
        kept.Keep(KeptTables.Probes, revision: null);
        var error = PacketFilter.Run((wanted ?? installed)!.Removal + wanted?.Definition, NftTimeout);
        installed = error is null ? wanted : null;
        if (installed is not null) kept.Keep(KeptTables.Probes, (listing ??= new()).RevisionOf(KeptTables.Probes));
        else kept.Forget(KeptTables.Probes);
    }
}
