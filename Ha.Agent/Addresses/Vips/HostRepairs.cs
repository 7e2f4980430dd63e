using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Carries out the <see cref="HostPlan"/> whenever the host, or what it should have, has changed. An operation that
/// fails is planned again from the next state. Belongs to the keeper's thread.
/// </summary>
internal sealed class HostRepairs(ManagedAddresses addresses, ClientPaths paths, HostReader reader,
    AddressLeases leases, DrainFilter drains, ReturningAddresses returning)
{
    /// <summary>Leases must be renewed between the runs of nft, also while another program undoes them.</summary>
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(25);

    private (HostState? Host, object? Tables, object? Guarded) planned;
    private MonotonicTime pausedUntil;

    /// <summary>Called when the table of the forwarded services is due, which takes too long for this thread.</summary>
    public Action ForwardingDamaged { get; set; } = static () => { };

    public bool IsDue => !ReferenceEquals(planned.Host, reader.State)
        || !ReferenceEquals(planned.Tables, paths.Kept.All) || !ReferenceEquals(planned.Guarded, addresses.Guarded);

    public MonotonicTime Next => IsDue ? pausedUntil : MonotonicTime.Never;

    /// <summary>The sysctls that the plan and the conditions read.</summary>
    public static IEnumerable<string> SettingsOf(ManagedAddress[] managed, ClientPaths paths, HostState host) => managed
        .Select(static vip => vip.PlaceIndex).Distinct().Select(host.Links.GetValueOrDefault)
        .OfType<NetworkInterface>().SelectMany(HostConditions.SettingsOf)
        .Concat(NeededSettings(managed, paths, host).Keys);

    /// <param name="tables">As they were before the host was read, so that the state includes each of them.</param>
    public void Run(ImmutableDictionary<TableName, long?> tables, MonotonicTime now)
    {
        var (host, managed, guarded) = (reader.State, addresses.All, addresses.Guarded);
        var plan = HostPlan.Of(new()
        {
            Addresses = [.. managed.Select(vip => Desire(vip, guarded)).OfType<DesiredAddress>()], Tables = tables,
            Settings = NeededSettings(managed, paths, host), Borrowed = paths.Borrowed,
        }, host);
        planned = (host, tables, guarded);
        RepairAddresses(plan, managed, now);
        paths.Return(plan.ReturnedSettings);
        foreach (var (setting, value) in plan.RaisedSettings)
        {
            var text = value.ToString(CultureInfo.InvariantCulture);
            if (FileErrors.Catch(() => File.WriteAllText($"/proc/sys/net/{setting}", text)) is null)
                reader.ExpireSettings();
        }

        if (plan is { DamagedTables.IsEmpty: true, StrayTables.IsEmpty: true }) return;
        if (!TryRepairTables(plan, tables, now + Slice)) planned = default;
        pausedUntil = LoopClocks.Monotonic + Slice;
    }

    private static DesiredAddress? Desire(ManagedAddress vip, HashSet<string> guarded) =>
        vip is { IsServing: true, Claim: { } claim } ? new(vip.Resource, vip.Settings, claim.InterfaceIndex)
        : vip.Phase == AddressPhase.Absent && guarded.Contains(vip.Resource) ? new(vip.Resource, vip.Settings, null)
        : null;

    private static ImmutableDictionary<string, int> NeededSettings(
        ManagedAddress[] managed, ClientPaths paths, HostState host)
    {
        var needed = ImmutableDictionary.CreateBuilder<string, int>();
        foreach (var setting in paths.RedirectsLocalClients ? paths.Borrowed : []) needed[setting] = 1;
        foreach (var vip in managed.Where(static vip => vip.Phase == AddressPhase.Held))
        {
            if (!host.Links.TryGetValue(vip.PlaceIndex, out var link)) continue;
            if (vip.Settings.Address.AddressFamily == AddressFamily.InterNetwork)
                needed[$"ipv4/conf/{link.Name}/promote_secondaries"] = 1;
            if (link.Name != vip.Settings.Mac?.Interface || !host.Links.TryGetValue(link.Parent, out var parent))
                continue;
            foreach (var (setting, least) in VirtualMacs.SettingsOf(link, parent)) needed[setting] = least;
        }

        return needed.ToImmutable();
    }

    private void RepairAddresses(HostPlan plan, ManagedAddress[] managed, MonotonicTime now)
    {
        var missing = plan.MissingAddresses.ToDictionary(static vip => vip.Resource, static vip => vip.HeldOn);
        HashSet<string> misplaced =
            [.. plan.StrayAddresses.Concat(plan.ForeignAddresses).Select(static vip => vip.Resource)];
        foreach (var vip in managed)
        {
            if (missing.GetValueOrDefault(vip.Resource) is { } link) leases.NoteLoss(vip, link);
            AddressLeases.NoteStray(vip, misplaced.Contains(vip.Resource), now);
        }
    }

    private bool TryRepairTables(HostPlan plan, ImmutableDictionary<TableName, long?> tables, MonotonicTime until)
    {
        var damaged = plan.DamagedTables.ToHashSet();
        if (damaged.Remove(KeptTables.Forwarded)
            && paths.Kept.TryExpire(KeptTables.Forwarded, tables[KeptTables.Forwarded])) ForwardingDamaged();
        foreach (var vip in addresses.All.Where(static vip => vip.Left is not null || vip.PassedOn is not null))
        {
            if (drains.Restore(vip, damaged) && LoopClocks.Monotonic >= until) return false;
        }

        returning.Restore(damaged);
        // No drain uses the others yet, and PreparedForwarding installs its own again.
        foreach (var table in damaged) paths.Kept.Forget(table);
        if (plan.StrayTables.RemoveAll(paths.Kept.All.ContainsKey) is { IsEmpty: false } strays)
            paths.Remove(strays.Select(static table => new FilterTable(table.Family, table.Name)));
        return true;
    }
}
