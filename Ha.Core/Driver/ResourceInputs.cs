namespace Ha.Core.Driver;

/// <summary>Exactly one follows each <see cref="Driver.RunOperation"/>.</summary>
public sealed class OperationCompleted : ResourceInput
{
    /// <summary><see cref="Driver.RunOperation.Number"/> of the effect.</summary>
    public required long Number { get; init; }

    public required OperationOutcome Outcome { get; init; }

    /// <summary>The agent's output or an error, at most 2 KiB; may be empty.</summary>
    public required string Output { get; init; }

    public required TimeSpan Duration { get; init; }

    /// <summary>
    /// The condition that kept the operation from running, if any. The outcome then says nothing about the resource:
    /// no failure is counted, and the operation is retried.
    /// </summary>
    public WaitCondition WaitsFor { get; init; } = WaitCondition.None;
}

/// <summary>Batches operations that completed together, so that they cause only one decision.</summary>
/// <param name="results">In the order in which they ended; never empty.</param>
public sealed class OperationsCompleted(ImmutableArray<OperationCompleted> results) : ResourceInput
{
    public ImmutableArray<OperationCompleted> Results { get; } = results;
}

/// <summary>Exactly one follows each <see cref="Driver.RunCheck"/>.</summary>
public sealed class CheckCompleted : ResourceInput
{
    /// <summary><see cref="Driver.RunCheck.Number"/> of the effect.</summary>
    public required long Number { get; init; }

    public required bool IsGood { get; init; }

    /// <summary>Whether this failure makes the check unhealthy, whatever its <c>fall</c> is.</summary>
    public bool IsConclusive { get; init; }

    /// <summary>Whether the node can drain its connections despite this failure.</summary>
    public bool SparesConnections { get; init; }

    /// <summary>One line for operators, at most 2 KiB.</summary>
    public required string Output { get; init; }

    public required TimeSpan Duration { get; init; }
}

/// <summary>
/// The driver has detected a failure of a running resource between two monitors, such as a removed address. The next
/// monitor will confirm it.
/// </summary>
/// <param name="detail">The problem, as a clause.</param>
public sealed class ResourceDisturbed(string resource, Message detail) : ResourceInput
{
    public string Resource { get; } = resource;

    public Message Detail { get; } = detail;
}

/// <summary>
/// The driver has found that a precondition of a resource is missing or met, without attempting a start. Repeating the
/// same condition has no effect.
/// </summary>
/// <param name="waitsFor">The missing condition, or <see cref="WaitCondition.None"/>.</param>
public sealed class ConditionSeen(string resource, WaitCondition waitsFor) : ClusterInput
{
    public string Resource { get; } = resource;

    public WaitCondition WaitsFor { get; } = waitsFor;
}

/// <summary>
/// The progress of connection draining for a VIP. First reported before the stop that began it completes.
/// </summary>
/// <param name="resource">The id of the VIP resource.</param>
/// <param name="drain">Null once draining has ended.</param>
public sealed class ClientsDraining(string resource, ClientDrain? drain) : ResourceInput
{
    public string Resource { get; } = resource;

    public ClientDrain? Drain { get; } = drain;
}

/// <summary>
/// A changed result of validating a service's configuration (<c>haproxy -c</c>), on a node that runs or could run the
/// service. Idempotent.
/// </summary>
/// <param name="hash">Lower-case hex SHA-256 of the files that the service has loaded or would load; empty if they are
/// unreadable.</param>
/// <param name="problem">The validation error, as one sentence without secrets; empty if valid.</param>
public sealed class ServiceConfigurationSeen(string resource, string hash, string problem) : ResourceInput
{
    public string Resource { get; } = resource;

    public string Hash { get; } = hash;

    public string Problem { get; } = problem;
}

/// <summary>The owner of some VIPs has changed, or the driver has claimed or released some.</summary>
/// <param name="mappings">Only the changed mappings.</param>
public sealed class AddressesMapped(ImmutableArray<AddressMapping> mappings) : ResourceInput
{
    public ImmutableArray<AddressMapping> Mappings { get; } = mappings;
}

/// <summary>The host's MAC addresses, default routes or MTU have changed.</summary>
public sealed class HostNetworkSeen(
    ImmutableArray<string> hardware, ImmutableArray<string>? defaultRouteSources, int? mtu) : ResourceInput
{
    public ImmutableArray<string> Hardware { get; } = hardware;

    public ImmutableArray<string>? DefaultRouteSources { get; } = defaultRouteSources;

    /// <summary>The smallest one of the interfaces of its virtual IPs; null if there is none.</summary>
    public int? Mtu { get; } = mtu;

    /// <summary>The cause of the next plan; null if the change cannot affect a placement.</summary>
    public TransitionCause? CauseSince(HostNetworkSeen before, string node) =>
        DefaultRouteSources?.Length < before.DefaultRouteSources?.Length ? HostMessages.HostRouteLostCause(node)
        : DefaultRouteSources?.Length > before.DefaultRouteSources?.Length || Mtu > before.Mtu || Mtu < before.Mtu
            ? HostMessages.HostNetworkChangedCause(node) : null;
}
