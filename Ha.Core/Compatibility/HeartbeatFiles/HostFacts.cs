namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>The host lookups that parsing depends on, replaceable in tests. None may throw.</summary>
public sealed record HostFacts
{
    public required Func<string, bool> InterfaceExists { get; init; }

    public required Func<string, bool> IsCharacterDevice { get; init; }

    /// <summary>Whether this path is a regular file that may be executed.</summary>
    public required Func<string, bool> IsExecutableFile { get; init; }

    public required Func<string, bool> UserExists { get; init; }

    /// <summary>Whether resource.d or init.d has an executable script of this name.</summary>
    public required Func<string, bool> ResourceScriptExists { get; init; }

    /// <summary>
    /// Name of a resource script that differs from this one by letter case only; null: there is none.
    /// </summary>
    public Func<string, string?> ScriptOfOtherCase { get; init; } = static _ => null;

    /// <summary>IPv4 address of a host name in dotted form; null: it does not resolve now.</summary>
    public required Func<string, string?> ResolveIPv4 { get; init; }

    /// <summary>IPv6 address of a host name; null: it does not resolve now.</summary>
    public required Func<string, string?> ResolveIPv6 { get; init; }

    /// <summary>Takes an IP address in canonical form.</summary>
    public Func<string, bool> IsOwnAddress { get; init; } = static _ => false;

    /// <summary>UDP port of the service <c>ha-cluster</c>; null: unknown here, 694 is used.</summary>
    public int? ClusterServicePort { get; init; }
}
