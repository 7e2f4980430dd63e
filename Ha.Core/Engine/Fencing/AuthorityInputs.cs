namespace Ha.Core.Engine.Fencing;

// Each value is one bit: a node's inputs have exactly one bit per enum set, a row of the table has all that it matches.

[Flags]
public enum PeerEvidence
{
    None = 0,

    /// <summary>Its heartbeats arrive, and a recent echo shows that it receives this node's.</summary>
    Ok = 1,

    /// <summary>
    /// Heartbeats pass in one direction only, on every link; both sides treat the other as unreachable.
    /// </summary>
    Half = 2,

    /// <summary>Silent for longer than its deadtime.</summary>
    Lost = 4,

    /// <summary>This generation has announced that it left or released all resources.</summary>
    Left = 8,
}

/// <summary>What is known of fencing the peer; see <see cref="Fencer.EvidenceFor"/>.</summary>
[Flags]
public enum FencingEvidence
{
    None = 0,

    /// <summary>Its current generation is fenced or confirmed off.</summary>
    Confirmed = 1,

    /// <summary>A device is there to be tried.</summary>
    Try = 2,

    /// <summary>Devices are configured; none has worked, or none can be believed.</summary>
    Unreachable = 4,

    /// <summary>No device can fence the peer.</summary>
    NotConfigured = 8,
}

/// <summary>What the arbiter last said, within the validity of its answer.</summary>
[Flags]
public enum ArbiterEvidence
{
    None = 0,

    /// <summary>This node holds the grant.</summary>
    Mine = 1,

    /// <summary>The peer holds it.</summary>
    Others = 2,

    /// <summary>The arbiter does not answer.</summary>
    Unknown = 4,

    NotConfigured = 8,

    /// <summary>This node leaves the grant to its peer: it is isolated, or has promised that at its shutdown.</summary>
    Ceded = 16,
}

[Flags]
public enum PingEvidence
{
    None = 0,

    /// <summary>At least one answers.</summary>
    Some = 1,

    /// <summary>None answers: this node's own uplink is likely dead.</summary>
    Lost = 2,

    NotConfigured = 4,
}

/// <summary>Where this node's prober sees the virtual IPs served.</summary>
[Flags]
public enum AddressEvidence
{
    None = 0,

    /// <summary>It sees the peer serve none that this node should leave to it.</summary>
    NotOnPeer = 1,

    /// <summary>The peer serves one that this node does not have.</summary>
    OnPeer = 2,

    /// <summary>The peer serves one that this node has too, and that clients do not reach here.</summary>
    OnlyOnPeer = 4,
}

/// <summary>What this node runs that needs authority.</summary>
[Flags]
public enum HeldResources
{
    None = 0,

    Nothing = 1,

    /// <summary>Only clones, while the peer last reported a resource that must run only once.</summary>
    Clones = 2,

    /// <summary>A resource that must run only once, or clones if neither node runs such a resource.</summary>
    Exclusive = 4,
}

[Flags]
public enum YesNo
{
    None = 0,

    No = 1,

    Yes = 2,
}

/// <summary>The mode of a cluster without fencing and arbiter, as a column of the table.</summary>
[Flags]
public enum UnprotectedMode
{
    None = 0,

    Classic = 1,

    Veto = 2,
}

/// <summary>The inputs of the decision table, as of the node's running time. Exactly one bit per field.</summary>
public readonly record struct AuthorityInputs
{
    public required PeerEvidence Peer { get; init; }

    public required FencingEvidence Fencing { get; init; }

    /// <summary>
    /// Whether both nodes have an armed watchdog and the inequality holds with both sides' values
    /// (<see cref="SelfFencing.AgainstPeer"/>).
    /// </summary>
    public required YesNo Watchdog { get; init; }

    public required ArbiterEvidence Arbiter { get; init; }

    public required PingEvidence Ping { get; init; }

    public required AddressEvidence Served { get; init; }

    public required HeldResources Holds { get; init; }

    /// <summary>Whether it has been in a view of all nodes since its boot
    /// (<see cref="Model.Quorum.SeenFullView"/>).</summary>
    public required YesNo SeenFullView { get; init; }

    public required UnprotectedMode Mode { get; init; }

    /// <summary>Whether it serves its peer's virtual IPs under the lease by majority. They do not count as held.
    /// </summary>
    public bool HasLease { get; init; }
}
