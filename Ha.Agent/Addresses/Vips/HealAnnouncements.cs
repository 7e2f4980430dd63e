using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// The addresses that are announced again after a partition. Clients may have learned another owner meanwhile, and if
/// that one gives up by itself, no plan shows two owners and none orders an announcement.
/// </summary>
/// <remarks>An address waits until no other node has it: an earlier announcement would reset that node's clients.
/// Used by the keeper's thread, except for <see cref="NoteHeal"/>.</remarks>
internal sealed class HealAnnouncements(Func<ClusterSnapshot?> cluster)
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(2);

    private List<ManagedAddress> waiting = [];
    private MonotonicTime until;
    private int heals;

    public MonotonicTime Next { get; private set; } = MonotonicTime.Never;

    /// <summary>Any thread: a node that counted as dead is in contact again.</summary>
    public void NoteHeal() => Interlocked.Increment(ref heals);

    /// <summary>Returns the addresses to announce; each once after a partition.</summary>
    public IReadOnlyList<ManagedAddress> TakeDue(IReadOnlyList<ManagedAddress> managed, MonotonicTime now)
    {
        if (Interlocked.Exchange(ref heals, 0) > 0)
        {
            waiting = [.. managed.Where(static vip => vip.Phase == AddressPhase.Held)];
            (Next, until) = (now + CheckInterval, now + MaxWait);
        }

        if (now < Next) return [];
        var uncontested = cluster() is { } snapshot ? Uncontested(snapshot) : [];
        var due = waiting.FindAll(vip => uncontested.Contains(vip.Resource));
        waiting.RemoveAll(vip => vip.Phase != AddressPhase.Held || uncontested.Contains(vip.Resource));
        Next = waiting.Count > 0 && now < until ? now + CheckInterval : MonotonicTime.Never;
        return due;
    }

    /// <summary>
    /// Whether another node may serve a resource: it is out of contact, or its contact is so new that it has not yet
    /// reported the resource as stopped.
    /// </summary>
    public static bool MayRunElsewhere(ClusterSnapshot snapshot, string resource) => snapshot.Nodes.Any(node =>
        !node.IsLocal && (node.MayStillServe || node.State is NodeState.Joining or NodeState.HalfConnected
            || (node is { State: NodeState.Online or NodeState.Leaving, Product: NodeProduct.HaAppliance }
                && snapshot.Groups.SelectMany(static group => group.Resources).Where(one => one.Id == resource)
                    .Any(one => !IsStoppedOn(one, node)))));

    /// <summary>The resources that every other node in contact reports as stopped.</summary>
    internal static HashSet<string> Uncontested(ClusterSnapshot snapshot)
    {
        var others = snapshot.Nodes.Where(static node =>
            node is { IsLocal: false, State: not (NodeState.Dead or NodeState.Left or NodeState.Unknown) }).ToList();
        if (others.Count == 0 || others.Exists(static node => node.State != NodeState.Online)) return [];
        return
        [
            .. snapshot.Groups.SelectMany(static group => group.Resources)
                .Where(resource => others.TrueForAll(node => IsStoppedOn(resource, node)))
                .Select(static resource => resource.Id),
        ];
    }

    private static bool IsStoppedOn(ResourceSnapshot resource, NodeSnapshot node) =>
        resource.Nodes.Any(there => there.Node == node.Name && there.State == ResourceState.Stopped);
}
