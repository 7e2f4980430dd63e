using Ha.Agent.Linux.Hosting;
using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// Reads the <see cref="HostState"/>. The kernel's notifications only say which part to read again, so one that is lost
/// changes nothing. One thread refreshes the state, and any thread may read it.
/// </summary>
internal sealed class HostReader : IDisposable
{
    /// <summary>The kernel sends no notification for most sysctls.</summary>
    private static readonly TimeSpan SettingsInterval = TimeSpan.FromSeconds(10);

    private readonly RouteSocket routes;
    private readonly Func<TableName, bool> isOwnTable;
    private readonly Func<HostState, IEnumerable<string>> settingsOf;
    private readonly NetworkWatch network = new();
    private readonly RuleListing listing = new();
    private readonly NetfilterEvents? rules;
    private readonly NetfilterEvents.Visitor noteRules;
    private HashSet<InterfaceAddress> known = [];
    private HostParts outdated = HostParts.Links;
    private MonotonicTime settingsAt;

    /// <param name="settingsOf">The sysctls to read, given the interfaces.</param>
    /// <exception cref="NetlinkException">The kernel refuses a socket.</exception>
    public HostReader(
        RouteSocket routes, Func<TableName, bool> isOwnTable, Func<HostState, IEnumerable<string>> settingsOf)
    {
        (this.routes, this.isOwnTable, this.settingsOf) = (routes, isOwnTable, settingsOf);
        noteRules = (_, _, _) => outdated |= HostParts.Tables;
        try
        {
            rules = NetfilterEvents.OfRules();
            outdated |= HostParts.Tables;
        }
        catch (NetlinkException)
        {
            // Without nftables, or the permission to use it, the agent has no table.
        }

        Refresh(default);
    }

    public HostState State { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); } =
        HostState.Empty;

    /// <summary>For poll(2), which ignores a negative one.</summary>
    public (int Network, int Rules) Descriptors => (network.Descriptor, rules?.Descriptor ?? -1);

    /// <summary>A sysctl was written, or others have become relevant.</summary>
    public void ExpireSettings() => outdated |= HostParts.Settings;

    /// <summary>Publishes a new state if the host may have changed. A failure is retried by the next call.</summary>
    public void Refresh(MonotonicTime now)
    {
        outdated |= network.Read(known);
        rules?.Read(noteRules);
        if (rules is { HasOverrun: true }) (outdated, rules.HasOverrun) = (outdated | HostParts.Tables, false);
        if (now >= settingsAt) ExpireSettings();
        if (outdated.HasFlag(HostParts.Settings)) ReadNetwork(now);
        if (outdated.HasFlag(HostParts.Tables)) ReadTables();
    }

    public void Dispose()
    {
        rules?.Dispose();
        listing.Dispose();
        network.Dispose();
    }

    private void ReadNetwork(MonotonicTime now)
    {
        var (next, isWhole) = (State, true);
        if (outdated.HasFlag(HostParts.Links))
        {
            var links = routes.ListInterfaces().DistinctBy(static link => link.Index);
            next = next with { Links = links.ToImmutableDictionary(static link => link.Index) };
            isWhole = !routes.WasDumpInterrupted;
        }

        if (outdated.HasFlag(HostParts.Addresses))
        {
            next = next with { Addresses = [.. routes.ListAddresses()] };
            isWhole &= !routes.WasDumpInterrupted;
        }

        // The list may lack an entry. The change that has interrupted it wakes the reader again.
        if (!isWhole && !ReferenceEquals(State, HostState.Empty)) return;
        if (outdated.HasFlag(HostParts.Routes))
            next = next with { Routes = DefaultRoutes.Read(routes, next.Addresses) };
        if (outdated.HasFlag(HostParts.Addresses)) known = [.. next.Addresses];
        State = next with { Settings = ReadSettings(next) };
        (outdated, settingsAt) = (outdated & ~HostParts.Links, now + SettingsInterval);
    }

    private ImmutableDictionary<string, int> ReadSettings(HostState host)
    {
        var values = ImmutableDictionary.CreateBuilder<string, int>();
        foreach (var setting in settingsOf(host).Distinct(StringComparer.Ordinal))
        {
            var text = FileErrors.OrDefault(() => File.ReadAllText($"/proc/sys/net/{setting}"));
            if (int.TryParse(text, CultureInfo.InvariantCulture, out var value)) values[setting] = value;
        }

        return values.ToImmutable();
    }

    private void ReadTables()
    {
        var tables = listing.ListTables()?.Where(isOwnTable).Distinct()
            .ToImmutableDictionary(static table => table, listing.RevisionOf);
        State = State with { Tables = tables, RuleChanges = State.RuleChanges + 1 };
        outdated &= ~HostParts.Tables;
    }
}
