namespace Ha.Core.Contracts;

/// <summary>The body of <c>POST /api/v1/nodes/{name}/reboot</c>.</summary>
public sealed record RebootRequest
{
    /// <summary>The reason, shown in events. Optional; at most 512 characters.</summary>
    public string? Reason { get; init; }
}
