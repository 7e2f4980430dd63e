using Ha.Core.Driver;

namespace Ha.Core.Monitoring.Health;

/// <summary>What one node has found on a port after a move.</summary>
public enum PortEvidence
{
    None = 0,

    /// <summary>The former owner has reached the port, or the new owner has accepted a client on it.</summary>
    Reached = 1,

    /// <summary>The former owner cannot connect, or the new owner does not listen.</summary>
    Failed = 2,
}

/// <summary>
/// Decides whether a planned move has cut a port off: the new owner listens, but neither the former owner nor a client
/// gets through. In any doubt the move stays.
/// </summary>
public sealed class MoveEvidence(ImmutableArray<MovedPort> ports, AddressKind kind, MonotonicTime began)
{
    public const int MaxPorts = 64;

    private const int MinFailures = 4;

    /// <summary>How long a node may fail to respond.</summary>
    public static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(3);

    /// <summary>How long the former owner may keep the address in such a way that it reaches only itself.</summary>
    private static readonly TimeSpan MaxHandover = TimeSpan.FromSeconds(15);

    private readonly PortState[] states = [.. ports.Select(static _ => new PortState())];
    private readonly MonotonicTime until = began + MaxHandover + ConvergenceOf(kind);
    private MonotonicTime formerAt = began, ownerAt = began;
    private bool isProbeBlocked;

    public ImmutableArray<MovedPort> Ports => ports;

    public MovedPort? Unreachable { get; private set; }

    public bool HasEnded(MonotonicTime now) => Unreachable is not null || isProbeBlocked || now >= until
        || now - MonotonicTime.Min(formerAt, ownerAt) >= MaxSilence
        || Array.TrueForAll(states, static state => state.IsCleared);

    public void NoteFormerOwner(IEnumerable<PortEvidence> results, MonotonicTime now)
    {
        formerAt = now;
        foreach (var (state, result) in states.Zip(results))
        {
            state.IsCleared |= result == PortEvidence.Reached;
            if (result != PortEvidence.Failed) state.Failures = 0;
            else if (state.Failures++ == 0) state.FailingSince = now;
        }
    }

    // The new owner has the last word, so that a pause of that node undoes nothing.
    public void NoteOwner(IEnumerable<PortEvidence> results, MonotonicTime now)
    {
        ownerAt = now;
        foreach (var (state, result) in states.Zip(results))
        {
            state.IsCleared |= result != PortEvidence.None;
            state.HasClients |= result == PortEvidence.Reached;
        }

        // Clients get through where the former owner does not, so its other failures prove nothing either.
        isProbeBlocked = Array.Exists(states, state => state.HasClients && HasFailed(state));
        var index = Array.FindIndex(states, state => !state.IsCleared && HasFailed(state));
        Unreachable = index < 0 || isProbeBlocked ? null : ports[index];
    }

    /// <summary>How long the network may take to follow an address.</summary>
    public static TimeSpan ConvergenceOf(AddressKind kind) => TimeSpan.FromSeconds(kind switch
    {
        AddressKind.Link => 2,
        AddressKind.Bgp => 5,
        AddressKind.Cloud => 15,
        AddressKind.External => 35,
    });

    private bool HasFailed(PortState state) =>
        state.Failures >= MinFailures && formerAt - state.FailingSince >= ConvergenceOf(kind);

    private sealed class PortState
    {
        public bool IsCleared { get; set; }

        public bool HasClients { get; set; }

        public int Failures { get; set; }

        public MonotonicTime FailingSince { get; set; }
    }
}
