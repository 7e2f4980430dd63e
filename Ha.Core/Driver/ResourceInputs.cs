using Ha.Core.Model;

namespace Ha.Core.Driver;

/// <summary>
/// The end of an operation that a <see cref="Driver.RunOperation"/> effect asked for. Exactly one follows each.
/// </summary>
public sealed class OperationCompleted : ClusterInput
{
    /// <summary><see cref="Driver.RunOperation.Number"/> of the effect.</summary>
    public required long Number { get; init; }

    /// <summary>How it ended.</summary>
    public required OperationOutcome Outcome { get; init; }

    /// <summary>What the agent printed or what went wrong, capped by the driver to 2 KiB; may be empty.</summary>
    public required string Output { get; init; }

    /// <summary>How long it ran.</summary>
    public required TimeSpan Duration { get; init; }

    /// <summary>
    /// The condition that kept the operation from running, if any. The outcome then says nothing about the resource:
    /// no failure is counted, and the operation is retried.
    /// </summary>
    public WaitCondition WaitsFor { get; init; } = WaitCondition.None;
}

/// <summary>Operations whose ends have come together: they call for one decision, not for one each.</summary>
/// <param name="results">In the order in which they ended; never empty.</param>
public sealed class OperationsCompleted(ImmutableArray<OperationCompleted> results) : ClusterInput
{
    /// <summary>In the order in which they ended.</summary>
    public ImmutableArray<OperationCompleted> Results { get; } = results;
}

/// <summary>The end of a look that a <see cref="Driver.RunCheck"/> asked for. Exactly one follows each.</summary>
public sealed class CheckCompleted : ClusterInput
{
    /// <summary><see cref="Driver.RunCheck.Number"/> of the effect.</summary>
    public required long Number { get; init; }

    /// <summary>Whether what it looked at is well.</summary>
    public required bool IsGood { get; init; }

    /// <summary>What it found, one line for people, capped by the driver to 2 KiB.</summary>
    public required string Output { get; init; }

    /// <summary>How long it took.</summary>
    public required TimeSpan Duration { get; init; }
}

/// <summary>
/// The driver has detected a failure of a running resource between two monitors, such as a removed address. The next
/// monitor will confirm it.
/// </summary>
/// <param name="resource">Id of the resource.</param>
/// <param name="detail">The problem, as a clause.</param>
public sealed class ResourceDisturbed(string resource, Message detail) : ClusterInput
{
    /// <summary>Id of the resource.</summary>
    public string Resource { get; } = resource;

    /// <summary>The problem.</summary>
    public Message Detail { get; } = detail;
}

/// <summary>
/// The driver has found that a precondition of a resource is missing or met, without attempting a start. Repeating the
/// same condition has no effect.
/// </summary>
/// <param name="resource">Id of the resource.</param>
/// <param name="waitsFor">The missing condition, or <see cref="WaitCondition.None"/>.</param>
public sealed class ConditionSeen(string resource, WaitCondition waitsFor) : ClusterInput
{
    /// <summary>Id of the resource.</summary>
    public string Resource { get; } = resource;

    /// <summary>The missing condition, or <see cref="WaitCondition.None"/>.</summary>
    public WaitCondition WaitsFor { get; } = waitsFor;
}

/// <summary>
/// The driver serves clients on whom an address has left behind, or does so no more. Told before the end of the stop
/// that began it, then as it goes on.
/// </summary>
/// <param name="resource">Id of the address.</param>
/// <param name="drain">What is left; null when that has ended.</param>
public sealed class ClientsDraining(string resource, ClientDrain? drain) : ClusterInput
{
    /// <summary>Id of the address.</summary>
    public string Resource { get; } = resource;

    /// <summary>What is left; null when that has ended.</summary>
    public ClientDrain? Drain { get; } = drain;
}

/// <summary>
/// The driver has checked the configuration of a service (<c>haproxy -c</c>), where it runs and where it could run.
/// Given when what it found is new; the same again does nothing.
/// </summary>
/// <param name="resource">Id of the resource.</param>
/// <param name="hash">SHA-256 of all that it has loaded, or would load where it does not run, lower-case hexadecimal;
/// empty when it cannot be read.</param>
/// <param name="problem">What the check says against it, one sentence, without secrets; empty when nothing.</param>
public sealed class ServiceConfigurationSeen(string resource, string hash, string problem) : ClusterInput
{
    /// <summary>Id of the resource.</summary>
    public string Resource { get; } = resource;

    /// <summary>SHA-256 of all it reads.</summary>
    public string Hash { get; } = hash;

    /// <summary>What the check says against it.</summary>
    public string Problem { get; } = problem;
}

/// <summary>
/// The driver sees another holder behind virtual IPs than before, or has claimed or given back some itself.
/// </summary>
/// <param name="mappings">What is new; all else is as it was.</param>
public sealed class AddressesMapped(ImmutableArray<AddressMapping> mappings) : ClusterInput
{
    /// <summary>What is new.</summary>
    public ImmutableArray<AddressMapping> Mappings { get; } = mappings;
}
