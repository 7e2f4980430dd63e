using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding;

/// <summary>Installs the nftables table and the kernel's settings that the services need.</summary>
/// <param name="kept">Says when the table is damaged.</param>
/// <param name="restored">Called after a repair.</param>
/// <param name="degraded">Called when the rules first load only without the services' timeouts.</param>
internal sealed class KernelRules(HostSettings settings, KeptTables kept, Action restored, Action degraded)
    : IDisposable
{
    private static readonly TimeSpan NftTimeout = TimeSpan.FromSeconds(10), RetryDelay = TimeSpan.FromSeconds(1);

    private readonly RuleListing listing = new();
    private NatAnchor? anchor;
    private List<SelectedServers> installed = [];
    private List<UnroutedLink> guarded = [];
    private (long RuleChanges, long Revision)? firewall;
    private bool lacksTimeouts;
    private MonotonicTime retryAt;

    /// <summary>Why the last change has failed; null if the rules are current.</summary>
    public string? Error { get; private set; }

    public Dictionary<string, (long Packets, long Bytes)> ReadCounters() => listing.CountersOf(ForwardRules.Table);

    /// <inheritdoc cref="RuleListing.ForeignRevision"/>
    /// <param name="ruleChanges">The host's count of changes; a large firewall takes long to list.</param>
    public long ReadFirewallRevision(long ruleChanges)
    {
        if (firewall?.RuleChanges != ruleChanges) firewall = (ruleChanges, listing.ForeignRevision());
        return firewall.Value.Revision;
    }

    /// <summary>The clients that have just tried to reach a service, whether or not they have passed.</summary>
    public IEnumerable<UInt128> ReadArrivals(ForwardedService service) =>
        from isSix in service.Listeners.Select(static listener => listener.Address.IsIPv6).Distinct()
        from key in listing.ElementsOf(ForwardRules.Table, ForwardRules.Arrivals(isSix))
        let id = BitConverter.ToUInt32(key, key.Length - sizeof(uint)) & FlowMark.IdMask
        where service.Servers.Any(server => server.Id == id)
        select ClientConnection.ReadAddress(key.AsSpan(..^sizeof(uint)));

    /// <param name="links">The interfaces with an IPv4 address.</param>
    /// <returns>Whether the rules have changed.</returns>
    public bool Apply(List<SelectedServers> services, IEnumerable<NetworkInterface> links, MonotonicTime now)
    {
        if (now < retryAt) return false;
        try
        {
            var hasChanged = Update(services, links);
            Error = null;
            return hasChanged;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or NetlinkException)
        {
            (Error, retryAt) = (e.Message, now + RetryDelay);
            return false;
        }
    }

    /// <summary>Leaves the host as it was before the first forwarded service.</summary>
    public void Remove()
    {
        _ = settings.Plan([], usesSix: false);
        settings.RestoreExcept([]);
        kept.Forget(KeptTables.Forwarded);
        if (PacketFilter.Lack is null) Run(new FilterTable("inet", ForwardRules.Table).Removal);
    }

    public void Dispose()
    {
        anchor?.Dispose();
        listing.Dispose();
    }

    private static void Run(string script)
    {
        if (PacketFilter.Run(script, NftTimeout) is { } error) throw new IOException(error);
    }

    // The host must never forward without the rules that keep it from being a router.
    private bool Update(List<SelectedServers> services, IEnumerable<NetworkInterface> links)
    {
        var families = services.SelectMany(static one => one.Service.Listeners)
            .Select(static port => (byte)(port.Address.IsIPv6 ? Libc.InterNetwork6 : Libc.InterNetwork)).ToHashSet();
        var (wanted, unrouted) = settings.Plan(
            families.Contains(Libc.InterNetwork) ? links : [], families.Contains(Libc.InterNetwork6));
        var isDue = !kept.IsInstalled(KeptTables.Forwarded);
        var isDamaged = isDue && installed.Count > 0 && Error is null;
        var isOutdated = isDue || !unrouted.SequenceEqual(guarded) || services.Count != installed.Count
            || !services.Zip(installed).All(static pair => pair.First.IsSameAs(pair.Second));
        settings.RestoreExcept(wanted);
        if (isOutdated)
        {
            kept.Keep(KeptTables.Forwarded, revision: null);
            Install(services, unrouted);
            RenewAnchor(unrouted);
            (installed, guarded) = (services, unrouted);
            kept.Keep(KeptTables.Forwarded, listing.RevisionOf(KeptTables.Forwarded));
        }

        if (isDamaged) restored();
        settings.Enable(wanted);
        return isOutdated;
    }

    // The script is atomic, so a kernel without timeout objects, such as the Raspberry Pi's, would forward nothing.
    private void Install(List<SelectedServers> services, List<UnroutedLink> unrouted)
    {
        var present = listing.PartsOf(ForwardRules.Table);
        var isRejected = PacketFilter.Run(Script(setsTimeouts: true), NftTimeout) is not null;
        if (isRejected) Run(Script(setsTimeouts: false));
        if (isRejected && !lacksTimeouts) degraded();
        lacksTimeouts |= isRejected;

        string Script(bool setsTimeouts) =>
            new ForwardRules(services, unrouted.Select(static link => link.Condition), setsTimeouts).ToScript(present);
    }

    private void RenewAnchor(List<UnroutedLink> unrouted)
    {
        if (anchor is not null && unrouted.SequenceEqual(guarded)) return;
        using var previous = anchor;
        anchor = new(unrouted);
    }
}
