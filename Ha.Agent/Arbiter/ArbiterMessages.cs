using System.Text.Json.Serialization;

namespace Ha.Agent.Arbiter;

/// <summary>What the arbiter's client is told once, at its start. Names of files, no secrets.</summary>
internal sealed record ArbiterSettings
{
    /// <summary>Name of this node.</summary>
    public required string Node { get; init; }

    /// <summary>What tells this machine from another one of the same name.</summary>
    public required string Machine { get; init; }

    /// <summary>Where the grant of this cluster stands in etcd.</summary>
    public required string Place { get; init; }

    /// <summary>How long a grant lasts, in milliseconds.</summary>
    public required long LeaseMs { get; init; }

    /// <summary>Addresses of etcd.</summary>
    public required ImmutableArray<string> Endpoints { get; init; }

    /// <summary>File with the authorities that may have signed etcd's certificate; null: those of the system.</summary>
    public string? Authority { get; init; }

    /// <summary>File with the certificate that is shown to etcd; null: none.</summary>
    public string? Certificate { get; init; }

    /// <summary>File with its key.</summary>
    public string? Key { get; init; }

    /// <summary>How long one endpoint may take, in milliseconds; null: a part of the time that is left.</summary>
    public long? TimeoutMs { get; init; }

    /// <summary>The greatest epoch of the grant that an earlier client of this agent has seen.</summary>
    public long SeenEpoch { get; init; }

    /// <summary>The greatest revision in that epoch.</summary>
    public long SeenRevision { get; init; }
}

/// <summary>What the client is asked to do.</summary>
internal enum ArbiterVerb
{
    /// <summary>See who holds the grant, and change nothing.</summary>
    Look = 0,

    /// <summary>Take the grant, or renew it.</summary>
    Take = 1,

    /// <summary>Give it back, if this node has it.</summary>
    GiveBack = 2,
}

/// <summary>A question to the client.</summary>
/// <param name="Number">Comes back in the reply.</param>
/// <param name="Verb">What to do.</param>
/// <param name="WithinMs">Nobody waits longer for the reply.</param>
internal sealed record ArbiterQuestion(long Number, ArbiterVerb Verb, long WithinMs);

/// <summary>The client's reply.</summary>
/// <param name="Number">Of the question.</param>
/// <param name="Grant">Who may act.</param>
internal sealed record ArbiterReply(long Number, ArbiterGrant Grant)
{
    /// <summary>Epoch of the grant.</summary>
    public long Epoch { get; init; }

    /// <summary>Its revision.</summary>
    public long Revision { get; init; }

    /// <summary>The node that holds it; null: nobody, or it is not known.</summary>
    public string? Holder { get; init; }

    /// <summary>Why etcd has not answered; null: it has.</summary>
    public string? Problem { get; init; }

    /// <summary>Whether the client itself cannot work with its settings, whatever etcd does.</summary>
    public bool CannotRun { get; init; }
}

/// <summary>JSON between agent and client.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(CamelCaseEnumConverter<ArbiterVerb>), typeof(CamelCaseEnumConverter<ArbiterGrant>)])]
[JsonSerializable(typeof(ArbiterSettings))]
[JsonSerializable(typeof(ArbiterQuestion))]
[JsonSerializable(typeof(ArbiterReply))]
[JsonSerializable(typeof(GrantRecord))]
internal sealed partial class ArbiterJson : JsonSerializerContext;
