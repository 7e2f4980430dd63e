using Ha.Core.Configuration.Documents;

namespace Ha.Core.Driver;

/// <summary>
/// Rolls out the services of a configuration before the coordinator adopts it. The driver responds with
/// <see cref="ConfigurationTried"/>. One <see cref="EndTrial"/> follows, also without that response.
/// </summary>
public sealed class TryConfiguration : ClusterEffect
{
    /// <summary>An increasing id within this generation of the node.</summary>
    public required long Number { get; init; }

    public required OperatorCommand Command { get; init; }

    public required ConfigurationDocument Active { get; init; }

    /// <summary>It has the version that it will get.</summary>
    public required ConfigurationDocument Proposed { get; init; }
}

/// <summary>Unless the tried configuration is adopted, the driver returns to the services of the active one.</summary>
public sealed class EndTrial(bool isAdopted) : ClusterEffect
{
    public bool IsAdopted { get; } = isAdopted;
}

/// <summary>The result of <see cref="TryConfiguration"/>.</summary>
/// <param name="rollout">The rollout that decides it, which has errors if it has failed; null if none ran.</param>
public sealed class ConfigurationTried(long number, Rollout? rollout) : ClusterInput
{
    public long Number { get; } = number;

    public Rollout? Rollout { get; } = rollout;
}
