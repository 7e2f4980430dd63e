namespace Ha.Core.Configuration.Documents;

/// <summary>One side's version of an object, which a merge could not put into use.</summary>
public sealed record UnusedVersion
{
    /// <summary>The object, such as <c>services/shop</c>.</summary>
    public required string Name { get; init; }

    /// <summary>The node that had this version.</summary>
    public required string Node { get; init; }

    /// <summary>The node whose version is in use.</summary>
    public required string InUse { get; init; }

    /// <summary>The object as JSON, which may contain secrets; null if the node did not have it.</summary>
    public string? Value { get; init; }
}
