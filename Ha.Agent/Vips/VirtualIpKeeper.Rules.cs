using System.Net.Sockets;
using Ha.Agent.Loop;
using Ha.Agent.Netlink;

namespace Ha.Agent.Vips;

/// <summary>
/// The packet filter rules of the node that drains, and the repair of all drain rules: a firewall reload that begins
/// with <c>flush ruleset</c> deletes them.
/// </summary>
internal sealed partial class VirtualIpKeeper
{
    private static readonly TimeSpan RuleCheckInterval = TimeSpan.FromMilliseconds(25);

    private MonotonicTime ruleCheckAt = MonotonicTime.Never;

    private void Silence(ManagedAddress vip, DrainingClients left)
    {
        var linkLocal = OwnAddresses(vip).Find(static own => own.Address.IsIPv6LinkLocal);
        var table = new DrainRules(vip.Settings.Address).Silence(linkLocal?.Address);
        left.IsSilent = true;
        // One retry: a timeout on a busy host would otherwise reset every draining client.
        left.EndedBecause = paths.Install(table) is null ? null : AsCause(paths.Install(table));
        // Also after a timeout: nft may have installed the table before it was killed.
        left.Tables.Add(table);
        if (left.EndedBecause is null) RedirectLocalClients(vip, left);
    }

    // Without this, programs on this node would open new connections to the old service for as long as the drain lasts.
    private void RedirectLocalClients(ManagedAddress vip, DrainingClients left)
    {
        if (!left.IsSilent || left.RedirectedTo == left.To || vip.Link is not { } link) return;
        // A drain without clients is about to end, unless it forwards those of another node.
        if (left.Count == 0 && !ForwardsToThirdNode(vip, left)) return;
        left.RedirectedTo = left.To;
        var address = vip.Settings.Address;
        var own = OwnAddresses(vip).Find(found => found.Address.IsIPv6LinkLocal == address.IsIPv6LinkLocal);
        // Without an address of its own on the link, this node cannot be a client of the new owner.
        if (own is null || HardwareBehind(vip, left.To) is not { } hardware || !DrainRules.CanName(link)) return;
        var table = new DrainRules(address).LocalClients(link, own.Address, hardware, vip.Settings.Drain);
        var problem = (address.AddressFamily == AddressFamily.InterNetwork ? paths.AcceptLocal(link.Name) : null)
            ?? paths.Install(table);
        left.Tables.RemoveAll(installed => installed.Name == table.Name);
        if (problem is null) left.Tables.Add(table);
        else
        {
            // It may exist: for the previous owner, or because nft was killed after it had installed it.
            paths.Remove(table);
            ReportDrain(vip, EventSeverity.Warning,
                DrainMessages.DrainLocalRedirectFailed(vip.AddressText, left.To, problem));
        }
    }

    private List<InterfaceAddress> OwnAddresses(ManagedAddress vip) => routes.ListAddresses().FindAll(found =>
        found.InterfaceIndex == vip.Link?.Index && found.Address.AddressFamily == vip.Settings.Address.AddressFamily
        && IsOwn(found.Address));

    private void RemoveRules(DrainingClients left)
    {
        if (left.Tables.Count > 0) paths.Remove(left.Tables);
        if (left.RedirectedTo is not null && !Array.Exists(managed, static vip => vip.Left?.RedirectedTo is not null))
            paths.RestoreAcceptLocal();
    }

    // Repairs stop at `until`, like all work with the packet filter: leases must be renewed in between.
    private void CheckRules(MonotonicTime until)
    {
        var now = LoopClocks.Monotonic;
        if (ruleCheckAt != MonotonicTime.Never && now < ruleCheckAt) return;
        var hasRules = Array.Exists(managed, static vip => vip.PassedOn is not null || vip.Left?.Tables.Count > 0);
        ruleCheckAt = hasRules ? now + RuleCheckInterval : MonotonicTime.Never;
        if (!hasRules || paths.ListTables()?.Select(static table => table.Name).ToHashSet() is not { } present) return;
        foreach (var vip in managed)
        {
            if (LoopClocks.Monotonic >= until) return;
            if (vip.PassedOn is { } passed && !present.Contains(new DrainRules(vip.Settings.Address).Forwarding.Name))
                RestoreForwarding(vip, passed);
            if (vip.Left is not { EndedBecause: null } left
                || left.Tables.FindAll(table => !present.Contains(table.Name)) is not { Count: > 0 } lost) continue;
            if (AsCause(paths.Run(string.Concat(lost.Select(static table => table.Definition)))) is not { } problem)
                ReportRestoredRules(vip, wereReset: false);
            else (left.EndedBecause, left.NextLook) = (DrainMessages.DrainRulesLost(problem), now);
        }
    }

    private void ReportRestoredRules(ManagedAddress vip, bool wereReset)
    {
        if (!rateLimit.Allows(EventKind.ClientsDrained, vip.Resource, out var repeats)) return;
        ReportDrain(vip, EventSeverity.Warning, DrainMessages.DrainRulesRestored(vip.AddressText, wereReset, repeats));
    }

    private static Message? AsCause(string? filterError) =>
        filterError is null ? null : DrainMessages.DrainFilterFailed(filterError);
}
