namespace Ha.Core.Contracts;

/// <summary>The result of validating a cluster configuration without applying it.</summary>
public sealed record ConfigurationCheck
{
    /// <summary>Errors and warnings, in validation order. Any error rejects the configuration.</summary>
    public required ImmutableArray<DocumentRemark> Remarks { get; init; }

    /// <summary>Differences from the current configuration; empty if it cannot be read.</summary>
    public required ImmutableArray<ConfigurationDifference> Differences { get; init; }

    /// <summary>Who would gain access to what; empty without the permission <c>configure</c>.</summary>
    public ImmutableArray<ChangeRisk> Risks { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The version of the configuration with which <see cref="Risks"/> compares the change.</summary>
    public string? BaseVersion { get; init; }

    /// <summary>The actions that the cluster would take; null if it cannot be read, or without a coordinator.</summary>
    public Simulation? Simulation { get; init; }
}

/// <summary>An error or warning in a cluster configuration.</summary>
/// <param name="Pointer">The JSON pointer of the location; empty for the whole configuration.</param>
/// <param name="IsMistake">True for an error, which rejects the configuration; false for a warning.</param>
/// <param name="Problem">The message.</param>
/// <param name="Advice">The remedy.</param>
public sealed record DocumentRemark(string Pointer, bool IsMistake, string Problem, string Advice);
