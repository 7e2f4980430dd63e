using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// The kernel's gate for the lease by majority. The loop passes the engine's orders to it, and the keeper's thread
/// keeps its table installed (docs/internals/virtual-ip-takeover.md#the-gate).
/// </summary>
internal sealed class AddressGate(KeeperCallbacks callbacks, FrameSocket frames) : IDisposable
{
    /// <summary>The same in every network namespace.</summary>
    private const int Loopback = 1;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, (IPAddress Address, IPAddress[] Keys)> parsed = new(StringComparer.Ordinal);

    /// <summary>The armed addresses, and whether the last order has left each one closed.</summary>
    private readonly ConcurrentDictionary<IPAddress, bool> armed = [];

    // The previous agent's table may hold a closed gate, which only the engine may free.
    private volatile bool isInherited = callbacks.Configuration().EarlyTakeover.Lease is not null;
    private (EarlyTakeoverScope? Scope, HostState? Host, int Places) planned;
    private Plan? wanted, installed;
    private LeaseTimes? reported;
    private MonotonicTime retryAt;

    /// <summary>Whether the engine has yet to learn from the members that none of them has taken over.</summary>
    public bool IsInherited => isInherited;

    /// <summary>Any thread: whether the address accepts clients only while this node has a majority.</summary>
    public bool IsArmed(ManagedAddress vip) => armed.ContainsKey(vip.Settings.Address);

    /// <summary>Loop: takes one system call per address, and never waits.</summary>
    public void Obey(SetGate order)
    {
        Span<byte> buffer = stackalloc byte[GateRules.MaxFrameLength];
        foreach (var text in order.Addresses)
        {
            if (!parsed.TryGetValue(text, out var vip))
                parsed[text] = vip = (IPAddress.Parse(text), GateRules.KeysOf(IPAddress.Parse(text)));
            foreach (var key in vip.Keys)
                _ = frames.Send(Loopback, GateRules.Frame(buffer, order.Order, key, order.Nonce));
            if (order.Order == GateOrder.Renew) armed[vip.Address] = order.Nonce == 0;
            else if (order.Order == GateOrder.Free) armed.TryRemove(vip.Address, out _);
        }

        if (order.Order != GateOrder.Free) return;
        isInherited = false;
        parsed.Clear();
    }

    public void Advance(ManagedAddress[] managed, HostState host, MonotonicTime now)
    {
        if (isInherited) return;
        var (scope, places) = (callbacks.Configuration().EarlyTakeover, 0);
        foreach (var vip in managed) places = HashCode.Combine(places, vip.PlaceIndex, vip.Settings.Address);
        if (!ReferenceEquals(planned.Scope, scope) || !ReferenceEquals(planned.Host, host) || planned.Places != places)
            (planned, wanted) = ((scope, host, places), Plan.Of(scope, managed, host));

        // A table in use is replaced only after the engine has withdrawn its offer.
        var next = armed.IsEmpty || installed is null ? wanted : installed;
        var tables = callbacks.Paths.Kept;
        if (next is null)
        {
            // It is a stray table from now on.
            if (tables.All.ContainsKey(GateRules.Table.Id)) tables.Forget(GateRules.Table.Id);
            installed = null;
        }
        else if ((next.Text != installed?.Text || !tables.IsInstalled(GateRules.Table.Id)) && now >= retryAt)
        {
            Install(next, now);
        }

        Report(installed?.Text == wanted?.Text && tables.IsInstalled(GateRules.Table.Id) ? installed?.Times : null);
    }

    /// <summary>Removes the table when the agent stops.</summary>
    public void End()
    {
        if (callbacks.Paths.Kept.IsInstalled(GateRules.Table.Id)) callbacks.Paths.Remove(GateRules.Table);
    }

    public void Dispose() => frames.Dispose();

    private void Install(Plan plan, MonotonicTime now)
    {
        Report(null);
        var closed = armed.Where(static vip => vip.Value).Select(static vip => vip.Key);
        installed = plan;
        if (callbacks.Paths.Install(GateRules.Of(plan.Times, plan.Addresses, plan.Links, closed)) is not { } problem)
        {
            retryAt = default;
            return;
        }

        if (retryAt == default)
        {
            callbacks.Report(EventKind.EarlyTakeover, EventSeverity.Warning, GateRules.Table.Name,
                EarlyTakeoverMessages.EarlyTakeoverGateFailed(problem));
        }

        retryAt = now + RetryInterval;
    }

    private void Report(LeaseTimes? times)
    {
        if (times != reported) callbacks.Post(new GateChanged(reported = times));
    }

    private sealed record Plan(LeaseTimes Times, List<IPAddress> Addresses, List<string> Links)
    {
        public string Text { get; } = GateRules.Of(Times, Addresses, Links, []).Body;

        public static Plan? Of(EarlyTakeoverScope scope, ManagedAddress[] managed, HostState host)
        {
            if (scope.Lease is not { } times || PacketFilter.Lack is not null
                || host.Links.GetValueOrDefault(Loopback) is not { IsUp: true }) return null;
            var gated = Array.FindAll(managed, vip => scope.Addresses.Contains(vip.Resource));
            var links = gated.Select(vip => host.Links.GetValueOrDefault(vip.PlaceIndex)).OfType<NetworkInterface>()
                .DistinctBy(static link => link.Index).ToList();
            return links.Count == 0 || !links.TrueForAll(DrainRules.CanName) ? null : new(times,
                [.. gated.Select(static vip => vip.Settings.Address)], [.. links.Select(static link => link.Name)]);
        }
    }
}
