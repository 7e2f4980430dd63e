using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Addresses.Vips;

/// <param name="HeldOn">The index of its interface; null if this node must not have the address.</param>
internal sealed record DesiredAddress(string Resource, VirtualIpSettings Settings, int? HeldOn);

/// <summary>What a node should have.</summary>
internal sealed record DesiredHost
{
    /// <summary>Without the virtual IPs that are unmanaged, or between two states.</summary>
    public ImmutableArray<DesiredAddress> Addresses { get; init; } = [];

    /// <inheritdoc cref="KeptTables.All"/>
    public ImmutableDictionary<TableName, long?> Tables { get; init; } = [];

    /// <summary>The least value of each sysctl.</summary>
    public ImmutableDictionary<string, int> Settings { get; init; } = [];

    /// <summary>The sysctls that the agent has raised from 0, and that return there when they are not needed.</summary>
    public ImmutableArray<string> Borrowed { get; init; } = [];
}

/// <summary>The differences between a host and what it should have, as operations. Pure.</summary>
internal sealed record HostPlan
{
    /// <summary>The virtual IPs to add again.</summary>
    public required ImmutableArray<DesiredAddress> MissingAddresses { get; init; }

    /// <summary>The virtual IPs to remove.</summary>
    public required ImmutableArray<DesiredAddress> StrayAddresses { get; init; }

    /// <summary>The virtual IPs that another program has added here. They are not the agent's to remove.</summary>
    public required ImmutableArray<DesiredAddress> ForeignAddresses { get; init; }

    /// <summary>The tables to install again.</summary>
    public required ImmutableArray<TableName> DamagedTables { get; init; }

    /// <summary>The tables to remove, such as those that a firewall has saved during a drain.</summary>
    public required ImmutableArray<TableName> StrayTables { get; init; }

    public required ImmutableArray<KeyValuePair<string, int>> RaisedSettings { get; init; }

    /// <summary>The borrowed sysctls to set to 0.</summary>
    public required ImmutableArray<string> ReturnedSettings { get; init; }

    public static HostPlan Of(DesiredHost desired, HostState host)
    {
        var present = host.Addresses.ToLookup(static found => found.Address);
        IEnumerable<InterfaceAddress> Copies(DesiredAddress vip) => present[vip.Settings.Address].Where(found =>
            vip.Settings.Scope is not { } scope
            || host.Links.GetValueOrDefault(found.InterfaceIndex)?.Name == (vip.Settings.Mac?.Interface ?? scope));
        var released = desired.Addresses.RemoveAll(static vip => vip.HeldOn is not null);
        return new()
        {
            MissingAddresses = desired.Addresses.RemoveAll(vip => vip.HeldOn is not { } link
                || present[vip.Settings.Address].Any(found => found.InterfaceIndex == link)),
            StrayAddresses = [.. released.Where(vip => Copies(vip).Any(static found => found.IsMarked))],
            ForeignAddresses = [.. released.Where(vip => Copies(vip).Any(static found => !found.IsMarked))],
            // A table without rules has the revision 0: it was flushed between its installation and the record.
            DamagedTables = host.Tables is not { } tables ? [] :
            [
                .. desired.Tables.Where(kept => kept.Value is { } revision
                    && (revision == 0 || tables.GetValueOrDefault(kept.Key) != revision))
                    .Select(static kept => kept.Key),
            ],
            StrayTables = [.. host.Tables?.Keys.Where(KeptTables.IsOwn).Except(desired.Tables.Keys) ?? []],
            RaisedSettings =
            [
                .. desired.Settings.Where(least =>
                    host.Settings.TryGetValue(least.Key, out var value) && value < least.Value),
            ],
            ReturnedSettings = desired.Borrowed.RemoveAll(desired.Settings.ContainsKey),
        };
    }
}
