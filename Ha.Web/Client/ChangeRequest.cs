namespace Ha.Web.Client;

/// <summary>
/// A REST request that changes services, certificates or files, or previews such a change. Each one names its target
/// state or has a precondition, so it is safe to resend to another node.
/// </summary>
/// <param name="Path">The relative URL.</param>
/// <param name="Body">A byte array is sent verbatim, anything else as JSON.</param>
public sealed record ChangeRequest(HttpMethod Method, string Path, object? Body = null)
{
    /// <summary>The entity tag that the object must still have.</summary>
    public string? IfMatch { get; init; }

    /// <summary>Whether the object must not exist yet.</summary>
    public bool IsCreation { get; init; }

    /// <summary>The browser's address, for the audit log.</summary>
    public string? From { get; init; }

    public ChangeRequest AsPreview() => this with { Path = Url.Of(Path, ("preview", "true")) };

    public ChangeRequest WithReason(string reason) =>
        reason.Length == 0 ? this
        : Body is FileChangeRequest body ? this with { Body = body with { Reason = reason } }
        : this with { Path = Url.Of(Path, ("reason", reason)) };
}
