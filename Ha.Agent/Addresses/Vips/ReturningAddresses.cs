using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Keeps the kernel from claiming the virtual IPs whose link was lost, until this node announces or releases them.
/// </summary>
/// <remarks>
/// When the link returns, another node may serve the address. An old connection that retransmits then makes the kernel
/// resolve its client with the virtual IP as the source. The client would learn this node's MAC address from that, and
/// its connections to the other node would be reset. Belongs to the keeper's thread.
/// </remarks>
internal sealed class ReturningAddresses(ClientPaths paths, RouteSocket routes)
{
    /// <summary>If heartbeats use another link, the address has moved by then, and nft has not delayed that.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(100);

    private static readonly (FilterTable Table, AddressFamily Version)[] Tables =
    [
        (new("arp", DrainRules.ReturningPrefix + "4"), AddressFamily.InterNetwork),
        (new("ip6", DrainRules.ReturningPrefix + "6"), AddressFamily.InterNetworkV6),
    ];

    private readonly List<ManagedAddress> hidden = [];

    public MonotonicTime Next { get; private set; } = MonotonicTime.Never;

    public void Advance(ManagedAddress[] managed, MonotonicTime now)
    {
        Next = MonotonicTime.Never;
        var hasChanged = hidden.RemoveAll(vip => vip.Phase is not (AddressPhase.Held or AddressPhase.Draining)
            || (vip.LackedSince == MonotonicTime.Never && vip.AnnounceAt == MonotonicTime.Never
                && now >= vip.IsolatedUntil)) > 0;
        foreach (var vip in managed)
        {
            var isIsolated = now < vip.IsolatedUntil;
            if (!vip.IsServing || (vip.LackedSince == MonotonicTime.Never && !isIsolated) || hidden.Contains(vip))
                continue;
            if (!isIsolated && now < vip.LackedSince + Delay)
            {
                Next = MonotonicTime.Min(Next, vip.LackedSince + Delay);
                continue;
            }

            hidden.Add(vip);
            hasChanged = true;
        }

        if (hasChanged) Install();
    }

    /// <summary>Installs the tables again if one is damaged, and takes them out of the set.</summary>
    public void Restore(HashSet<TableName> damaged)
    {
        if (damaged.RemoveWhere(static table => Array.Exists(Tables, own => own.Table.Id == table)) > 0) Install();
    }

    /// <summary>Removes the rules when the agent stops.</summary>
    public void End()
    {
        if (hidden.Count == 0) return;
        hidden.Clear();
        Install();
    }

    // A failure is not retried: without the rules, only the clients of a rare race are reset.
    private void Install()
    {
        if (PacketFilter.Lack is not null) return;
        var own = hidden.Count == 0 ? [] : routes.ListAddresses();
        foreach (var (table, version) in Tables)
        {
            var rules = string.Concat(hidden.Where(vip => vip.Settings.Address.AddressFamily == version).Select(vip =>
                new DrainRules(vip.Settings.Address).HideSource(own.Find(found =>
                    found.InterfaceIndex == vip.PlaceIndex && found.Address.IsIPv6LinkLocal)?.Address) + ";\n"));
            var body = $"chain outgoing {{ type filter hook output priority 0;\n{rules}}}";
            if (rules.Length > 0) _ = paths.Install(table with { Body = body });
            else if (paths.Kept.IsInstalled(table.Id)) paths.Remove(table);
        }
    }
}
