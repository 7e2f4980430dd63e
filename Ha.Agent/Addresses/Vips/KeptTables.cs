using Ha.Agent.Linux.Netlink;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// The nftables tables that this node should have, each with its revision as installed. <see cref="HostRepairs"/>
/// restores these, and removes the agent's others. Thread-safe.
/// </summary>
internal sealed class KeptTables
{
    public static readonly TableName Forwarded = new("inet", ForwardRules.Table), Probes = new("inet", "ha_probe");

    private static readonly string[] Prefixes =
        [DrainRules.SilentPrefix, DrainRules.ForwardingPrefix, DrainRules.LocalPrefix, DrainRules.ReturningPrefix];

    // The previous agent's tables keep forwarding, or keep a gate closed, until this one has decided about them.
    private ImmutableDictionary<TableName, long?> all =
        ImmutableDictionary<TableName, long?>.Empty.Add(Forwarded, null).Add(GateRules.Table.Id, null);

    /// <summary>The revision is null while the table is being installed.</summary>
    public ImmutableDictionary<TableName, long?> All => Volatile.Read(ref all);

    public static bool IsOwn(TableName table) => table == Forwarded || table == Probes || table == GateRules.Table.Id
        || (table.Family is "arp" or "netdev" or "ip6"
            && Array.Exists(Prefixes, prefix => table.Name.StartsWith(prefix, StringComparison.Ordinal)
                && table.Name[prefix.Length..].All(char.IsAsciiHexDigit)));

    public bool IsInstalled(TableName table) => All.GetValueOrDefault(table) is not null;

    public void Keep(TableName table, long? revision) =>
        ImmutableInterlocked.Update(ref all, kept => kept.SetItem(table, revision));

    /// <summary>Marks a table as due for installation, unless another thread has replaced that revision.</summary>
    public bool TryExpire(TableName table, long? revision) =>
        ImmutableInterlocked.TryUpdate(ref all, table, newValue: null, revision);

    public void Forget(TableName table) => ImmutableInterlocked.TryRemove(ref all, table, out _);
}
