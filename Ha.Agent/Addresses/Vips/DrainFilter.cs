using Ha.Agent.Linux.Netlink;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Addresses.Vips;

/// <summary>The packet filter rules of the node that drains.</summary>
internal sealed class DrainFilter(ManagedAddresses addresses, KeeperCallbacks callbacks, RouteSocket routes,
    ConnectionForwarding forwarding, DrainEvents events)
{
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
        var table = new DrainRules(address).LocalClients(link, own.Address, hardware,
            withRemote: callbacks.Configuration().EarlyTakeover.Lease is not null);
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

    public void RemoveRules(DrainingClients left) => callbacks.Paths.Remove(left.Tables);

    /// <summary>Installs the damaged tables of either side of a drain, and takes them out of the set.</summary>
    /// <returns>Whether it had any.</returns>
    public bool Restore(ManagedAddress vip, HashSet<TableName> damaged)
    {
        var count = damaged.Count;
        if (vip.PassedOn is { } passed && damaged.Remove(new DrainRules(vip.Settings.Address).Forwarding.Id))
            forwarding.RestoreForwarding(vip, passed);
        if (vip.Left is { EndedBecause: null } left && left.Tables.FindAll(table => damaged.Remove(table.Id)) is
            [_, ..] lost)
        {
            if (DrainEvents.AsCause(callbacks.Paths.Install(lost)) is not { } problem)
                events.ReportRestoredRules(vip, wereReset: false);
            else (left.EndedBecause, left.NextPoll) = (DrainMessages.DrainRulesLost(problem), default);
        }

        return damaged.Count < count;
    }

    private List<InterfaceAddress> OwnAddresses(ManagedAddress vip) => routes.ListAddresses().FindAll(found =>
        found.InterfaceIndex == vip.Link?.Index && found.Address.AddressFamily == vip.Settings.Address.AddressFamily
        && addresses.IsHostAddress(found.Address));
}
