namespace Ha.Core.Configuration.Rehearsals;

/// <summary>What a change says about a URL, so that such a difference is intended.</summary>
[Flags]
public enum StatedChanges
{
    None = 0,

    /// <summary>Who is admitted, and where the others sign in.</summary>
    Access = 1,

    /// <summary>Whether and where it redirects.</summary>
    Redirect = 2,

    /// <summary>The path has got other servers, which may be another application.</summary>
    Application = 4,

    /// <summary>The path has a new server, which may begin with another page.</summary>
    Servers = 8,
}

/// <summary>A request that must not get a worse response after a change than before it.</summary>
/// <param name="Address">The virtual IP.</param>
/// <param name="Client">An address that the service allows; null for one that no list names.</param>
public sealed record RehearsedRequest(string Url, string Address, string? Client = null)
{
    public StatedChanges Stated { get; init; }

    /// <summary>Whether the change can alter what its servers get. Otherwise their faults are their own.</summary>
    public bool IsExposed { get; init; }

    /// <summary>Whether HAProxy's own errors can be those of an authentication server.</summary>
    public bool AsksAuthServer { get; init; }

    /// <summary>Why the change is certain to break it; null if only a request can tell.</summary>
    public string? Foreseen { get; init; }
}
