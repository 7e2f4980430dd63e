namespace Ha.Core.Contracts;

/// <summary>The own settings of a path. It inherits the rest from the enclosing rule, or the service.</summary>
public sealed record PathRule
{
    /// <summary>The prefix, as clients send it.</summary>
    public required string Path { get; init; }

    /// <summary>Whether it inherits no allow list, credentials or client authorities.</summary>
    public bool? Public { get; init; }

    /// <summary>Its allow list and credentials replace the inherited ones; its deny list is added.</summary>
    public AccessRule? Access { get; init; }

    /// <summary>The PEM certificates of the authorities of its clients.</summary>
    public string? ClientAuthorities { get; init; }

    /// <summary>A URL or path that replaces the prefix in a redirect.</summary>
    public string? RedirectTo { get; init; }

    /// <summary>The status of that redirect. Default 308.</summary>
    public int? RedirectStatus { get; init; }

    /// <summary>Whether the redirect omits the rest of the path, and the query.</summary>
    public bool? RedirectExact { get; init; }

    /// <summary>Its own servers.</summary>
    public ImmutableArray<ServiceServer> Servers { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Whether its own servers get requests without the prefix.</summary>
    public bool? StripPath { get; init; }

    /// <summary>The path of an HTTP check of its own servers. Default: the service's check.</summary>
    public string? CheckPath { get; init; }

    /// <summary>What replaces the prefix that <see cref="StripPath"/> removes.</summary>
    public string? AddPath { get; init; }
}
