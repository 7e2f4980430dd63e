using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;

namespace Ha.Simulation.World;

/// <summary>What is true of one resource on one machine, whatever anybody believes.</summary>
public enum ResourceTruth
{
    /// <summary>It does not run.</summary>
    Stopped = 0,

    /// <summary>Its start is under way.</summary>
    Starting = 1,

    /// <summary>It runs.</summary>
    Running = 2,

    /// <summary>Its stop is under way.</summary>
    Stopping = 3,
}

/// <summary>An operation under way on a machine, with the end that was drawn for it.</summary>
public sealed class OperationRun
{
    /// <summary>Number of the <see cref="RunOperation"/>.</summary>
    public required long Number { get; init; }

    /// <summary>The life that asked for it.</summary>
    public required uint Generation { get; init; }

    /// <summary>The resource.</summary>
    public required ResourceDefinition Resource { get; init; }

    /// <summary>Index of the resource in the profile's flat order.</summary>
    public required int ResourceIndex { get; init; }

    /// <summary>What is done.</summary>
    public required OperationKind Kind { get; init; }

    /// <summary>The other node of an address that moves; null: it does not.</summary>
    public string? Counterpart { get; init; }

    /// <summary>As <see cref="RunOperation.IsUnplanned"/>.</summary>
    public bool IsUnplanned { get; init; }

    /// <summary>When it began, world microseconds.</summary>
    public required long BeganAt { get; init; }

    /// <summary>How it will end.</summary>
    public OperationOutcome Outcome { get; set; }

    /// <summary>What will be true then.</summary>
    public ResourceTruth Truth { get; set; }

    /// <summary>What it lacked, so that it was not carried out; empty when it was.</summary>
    public WaitCondition WaitsFor { get; set; } = WaitCondition.None;
}
