using Ha.Agent.Linux.Programs;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Removes the tables of past drains from the addresses that this node serves. A firewall that was saved during a drain
/// brings them back, and they would drop ARP requests or divert clients. Belongs to the keeper's thread.
/// </summary>
internal sealed class StrayTables(ClientPaths paths)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private List<FilterTable> suspected = [];
    private MonotonicTime next;

    public void Advance(ManagedAddress[] managed, MonotonicTime now)
    {
        if (now < next || !Array.Exists(managed, IsSettled)) return;
        next = now + Interval;
        var found = PacketFilter.Lack is null ? paths.ListTables() ?? [] : [];
        if (found.Count > 0)
        {
            var suffixes = managed.Where(IsSettled).Select(static vip => new DrainRules(vip.Settings.Address).Suffix);
            var served = suffixes.ToHashSet();
            found.RemoveAll(table => !served.Contains(table.Name.Split('_')[^1]));
        }

        // The end of a drain removes its own tables within one interval.
        if (found.Intersect(suspected).ToList() is [_, ..] stray) paths.Remove(stray);
        suspected = found;
    }

    private static bool IsSettled(ManagedAddress vip) => vip is { IsServing: true, Left: null, PassedOn: null };
}
