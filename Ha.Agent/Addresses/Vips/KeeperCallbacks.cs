using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using Ha.Core.Scheduling;

namespace Ha.Agent.Addresses.Vips;

/// <summary>The keeper's calls to the rest of the agent. None of them may block.</summary>
internal sealed record KeeperCallbacks(Func<bool> MayClaim, Action<ClusterInput> Post)
{
    public required AddressPeers Peers { get; init; }

    /// <summary>Whether VRRP settles a conflict over a virtual IP.</summary>
    public required Func<string, bool> IsShared { get; init; }

    /// <summary>Whether a cloud provider still sends the clients of an address to this node.</summary>
    public required Func<string, bool> IsRoutedHere { get; init; }

    /// <summary>How long an address waits with its announcement after its link has returned.</summary>
    public required Func<string, TimeSpan> ReturnDelay { get; init; }

    /// <summary>For the options that lengthen the leases and permit an early takeover.</summary>
    public required Func<ActiveConfiguration> Configuration { get; init; }

    /// <summary>Whether the service behind an address goes on here, and takes clients until the last moment.</summary>
    public required Func<string, bool> IsServedOn { get; init; }

    /// <summary>Why this node can no longer serve the clients of an address; null while it can.</summary>
    public required Func<string, DrainObstacle?> FindObstacle { get; init; }

    /// <summary>Called when packets cannot be forwarded to a node: its clients of the address must be reset.</summary>
    public required Action<string, IPAddress> AbandonClients { get; init; }

    /// <summary>Ends the kept-alive connections of a drain: takes its start, and whether idle ones may close.</summary>
    public Action<MonotonicTime, bool>? EndKeptAlive { get; init; }

    /// <summary>Called before an address arrives from another node, with the index of its interface.</summary>
    public required Action<IPAddress, int> Comes { get; init; }

    /// <summary>The packet filter for clients of addresses that move.</summary>
    public required ClientPaths Paths { get; init; }

    /// <summary>Called on any thread when an address was added or removed.</summary>
    public required Action Changed { get; init; }

    /// <summary>Whether the peer may have taken a virtual IP early, without this node knowing.</summary>
    public bool MayBeTakenEarly(ManagedAddress vip) => Configuration().EarlyTakeover.Addresses.Contains(vip.Resource);

    public void Report(EventKind kind, EventSeverity severity, string subject, Message message) =>
        Post(new ShellReported { Kind = kind, Severity = severity, Subject = subject, Message = message });
}
