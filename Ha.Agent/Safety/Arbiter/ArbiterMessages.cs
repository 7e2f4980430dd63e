using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>Passed to the arbiter client at its start, on its standard input.</summary>
internal sealed record ArbiterSettings
{
    public required string Node { get; init; }

    /// <summary>Distinguishes machines with the same node name.</summary>
    public required string Machine { get; init; }

    /// <summary>The etcd key of this cluster's grant.</summary>
    public required string Place { get; init; }

    public required long LeaseMs { get; init; }

    public required ImmutableArray<string> Endpoints { get; init; }

    /// <summary>The CA file for etcd's certificate; null for the system's CAs.</summary>
    public string? Authority { get; init; }

    /// <summary>The client certificate file.</summary>
    public string? Certificate { get; init; }

    public string? Key { get; init; }

    /// <summary>The timeout per endpoint; null for a share of the remaining time.</summary>
    public long? TimeoutMs { get; init; }

    /// <summary>The key for the witness at the only endpoint, in hexadecimal; null for etcd.</summary>
    public string? WitnessKey { get; init; }

    /// <summary>Whether the client validates new settings, which is its first contact with a witness.</summary>
    public bool IsProbe { get; init; }

    /// <summary>The greatest epoch of the grant that an earlier client of this agent has seen.</summary>
    public long SeenEpoch { get; init; }

    /// <summary>The greatest revision in that epoch.</summary>
    public long SeenRevision { get; init; }
}

internal enum ArbiterVerb
{
    /// <summary>Read the holder without changing the grant.</summary>
    Look = 0,

    /// <summary>Take the grant, or renew it.</summary>
    Take = 1,

    GiveBack = 2,
}

/// <param name="Number">Echoed in the reply.</param>
internal sealed record ArbiterRequest(long Number, ArbiterVerb Verb, long WithinMs, Uplink Uplink = Uplink.Unknown);

internal sealed record ArbiterReply(long Number, ArbiterGrant Grant)
{
    public long Epoch { get; init; }

    public long Revision { get; init; }

    /// <summary>Null if the grant is free or its holder is unknown.</summary>
    public string? Holder { get; init; }

    /// <summary>Whether the peer has claimed the grant that this node offers.</summary>
    public bool IsClaimed { get; init; }

    /// <summary>Why the arbiter did not respond.</summary>
    public string? Problem { get; init; }

    /// <summary>Whether the settings are unusable, regardless of the arbiter's state.</summary>
    public bool CannotRun { get; init; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(CamelCaseEnumConverter<ArbiterVerb>), typeof(CamelCaseEnumConverter<ArbiterGrant>)])]
[JsonSerializable(typeof(ArbiterSettings))]
[JsonSerializable(typeof(ArbiterRequest))]
[JsonSerializable(typeof(ArbiterReply))]
[JsonSerializable(typeof(GrantRecord))]
internal sealed partial class ArbiterJson : JsonSerializerContext;
