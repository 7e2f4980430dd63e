using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Installs the standby's forwarding rules in advance if the delay of early takeover is very short, because running nft
/// would double the outage. The rules match no packet until the address arrives. Belongs to the keeper's thread.
/// </summary>
internal sealed class PreparedForwarding(KeeperCallbacks callbacks, ConnectionForwarding forwarding)
{
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>A failed installation is retried, and the owner's MAC address is compared, after this time.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(10);

    private readonly Dictionary<ManagedAddress, (PassedOn? Rules, MonotonicTime CheckAt)> prepared = [];
    private ImmutableArray<ForwardedService> exempted = [];

    public void Advance(ManagedAddress vip, MonotonicTime now)
    {
        var isWanted = vip is { Phase: AddressPhase.Absent, Left: null, PassedOn: null }
            && callbacks.MayBeTakenEarly(vip) && callbacks.Configuration().EarlyTakeover.Delay < MaxDelay;
        if (exempted != callbacks.Configuration().Forwarded)
        {
            exempted = callbacks.Configuration().Forwarded;
            KeepOnly([]);
        }

        if (!isWanted) Remove(vip);
        else if ((!prepared.TryGetValue(vip, out var known) || now >= known.CheckAt
            || (known.Rules is not null && !IsInstalled(vip)))
            && callbacks.Peers.NodeOf(vip.Reported?.Hardware ?? "") is { } owner)
        {
            if (!AreValid(vip, known.Rules, owner)) forwarding.Install(vip, owner, out known.Rules);
            prepared[vip] = (known.Rules, now + CheckInterval);
        }
    }

    /// <summary>Begins to forward with the prepared rules; false if there are none.</summary>
    public bool TryBegin(ManagedAddress vip, string owner)
    {
        if (!prepared.TryGetValue(vip, out var known) || !AreValid(vip, known.Rules, owner)) return false;
        prepared.Remove(vip);
        ConnectionForwarding.Begin(vip, known.Rules!, isEarly: true);
        return true;
    }

    /// <summary>Removes the rules of all other addresses, such as those that have left the configuration.</summary>
    public void KeepOnly(ManagedAddress[] addresses)
    {
        foreach (var vip in prepared.Keys)
        {
            if (Array.IndexOf(addresses, vip) < 0) Remove(vip);
        }
    }

    private void Remove(ManagedAddress vip)
    {
        // A drain has replaced the table with its own.
        if (prepared.Remove(vip, out var known) && known.Rules is not null && vip.PassedOn is null)
            forwarding.EndForwarding(vip);
    }

    private bool AreValid(ManagedAddress vip, PassedOn? rules, string owner) =>
        rules?.Node == owner && rules.Hardware == forwarding.HardwareBehind(vip, owner)
        && rules.Link.Index == vip.PlaceIndex && IsInstalled(vip);

    private bool IsInstalled(ManagedAddress vip) =>
        callbacks.Paths.Kept.IsInstalled(new DrainRules(vip.Settings.Address).Forwarding.Id);
}
