using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// The packet filter rules of the node that drains, and the repair of all drain rules: a firewall reload that begins
/// with <c>flush ruleset</c> deletes them.
/// </summary>
internal sealed class DrainFilter(ManagedAddresses addresses, KeeperCallbacks callbacks, RouteSocket routes,
    ConnectionForwarding forwarding, DrainEvents events)
{
    private static readonly TimeSpan RuleCheckInterval = TimeSpan.FromMilliseconds(25);

    public MonotonicTime NextCheck { get; private set; } = MonotonicTime.Never;

    public void Silence(ManagedAddress vip, DrainingClients left)
    {
        var linkLocal = OwnAddresses(vip).Find(static own => own.Address.IsIPv6LinkLocal);
        var table = new DrainRules(vip.Settings.Address).Silence(linkLocal?.Address);
        left.IsSilent = true;
        // One retry: a timeout on a busy host would otherwise reset every draining client.
        left.EndedBecause = callbacks.Paths.Install(table) is null ? null
            : DrainEvents.AsCause(callbacks.Paths.Install(table));
        // Also after a timeout: nft may have installed the table before it was killed.
        left.Tables.RemoveAll(installed => installed.Name == table.Name);
        left.Tables.Add(table);
        if (left.EndedBecause is null) RedirectLocalClients(vip, left);
    }

    // Without this, programs on this node would open new connections to the old service for as long as the drain lasts.
    public void RedirectLocalClients(ManagedAddress vip, DrainingClients left)
    {
        if (!left.IsSilent || left.To is "" || left.RedirectedTo == left.To || vip.Link is not { } link) return;
        // A drain without clients is about to end, unless it forwards those of another node.
        if (left.Count == 0 && !vip.ForwardsToThirdNode(left)) return;
        // The table of the previous agent knows the connections that it has redirected.
        var isInherited = left.RedirectedTo is "";
        left.RedirectedTo = left.To;
        var address = vip.Settings.Address;
        var own = OwnAddresses(vip).Find(found => found.Address.IsIPv6LinkLocal == address.IsIPv6LinkLocal);
        // Without an address of its own on the link, this node cannot be a client of the new owner.
        if (own is null || forwarding.HardwareBehind(vip, left.To) is not { } hardware || !DrainRules.CanName(link))
            return;
        var table = new DrainRules(address).LocalClients(link, own.Address, hardware);
        var problem =
            (address.AddressFamily == AddressFamily.InterNetwork ? callbacks.Paths.AcceptLocal(link.Name) : null)
            ?? (isInherited ? null : callbacks.Paths.Install(table));
        left.IsRedirected = problem is null;
        left.Tables.RemoveAll(installed => installed.Name == table.Name);
        if (problem is null) left.Tables.Add(table);
        else
        {
            // It may exist: for the previous owner, or because nft was killed after it had installed it.
            callbacks.Paths.Remove(table);
            events.ReportDrain(vip, EventSeverity.Warning,
                DrainMessages.DrainLocalRedirectFailed(vip.AddressText, left.To, problem));
        }
    }

    public void RemoveRules(DrainingClients left)
    {
        if (left.Tables.Count > 0) callbacks.Paths.Remove(left.Tables);
        if (left.RedirectedTo is not null
            && !Array.Exists(addresses.All, static vip => vip.Left?.RedirectedTo is not null))
            callbacks.Paths.RestoreAcceptLocal();
    }

    // Repairs stop at `until`, like all work with the packet filter: leases must be renewed in between.
    public void CheckRules(MonotonicTime until)
    {
        var now = LoopClocks.Monotonic;
        if (NextCheck != MonotonicTime.Never && now < NextCheck) return;
        var hasRules =
            Array.Exists(addresses.All, static vip => vip.PassedOn is not null || vip.Left?.Tables.Count > 0);
        NextCheck = hasRules ? now + RuleCheckInterval : MonotonicTime.Never;
        if (!hasRules
            || callbacks.Paths.ListTables()?.Select(static table => table.Name).ToHashSet() is not { } present)
            return;
        foreach (var vip in addresses.All)
        {
            if (LoopClocks.Monotonic >= until) return;
            if (vip.PassedOn is { } passed && !present.Contains(new DrainRules(vip.Settings.Address).Forwarding.Name))
                forwarding.RestoreForwarding(vip, passed);
            if (vip.Left is not { EndedBecause: null } left
                || left.Tables.FindAll(table => !present.Contains(table.Name)) is not { Count: > 0 } lost) continue;
            if (DrainEvents.AsCause(
                callbacks.Paths.Run(string.Concat(lost.Select(static table => table.Definition)))) is not { } problem)
                events.ReportRestoredRules(vip, wereReset: false);
            else (left.EndedBecause, left.NextPoll) = (DrainMessages.DrainRulesLost(problem), now);
        }
    }

    private List<InterfaceAddress> OwnAddresses(ManagedAddress vip) => routes.ListAddresses().FindAll(found =>
        found.InterfaceIndex == vip.Link?.Index && found.Address.AddressFamily == vip.Settings.Address.AddressFamily
        && addresses.IsHostAddress(found.Address));
}
