namespace Ha.Agent.Safety.Arbiter;

/// <summary>Keys from <c>Key</c> up to <c>RangeEnd</c>; without that, one key.</summary>
internal sealed record EtcdRange(byte[] Key)
{
    public byte[]? RangeEnd { get; init; }

    public bool? CountOnly { get; init; }
}

internal sealed record EtcdPut(byte[] Key, byte[] Value);

internal sealed record EtcdCompaction(long Revision);

/// <summary>A condition on a key's value, or on its absence (no version).</summary>
internal sealed record EtcdCompare(byte[] Key, string Target)
{
    public byte[]? Value { get; init; }

    public long? Version { get; init; }
}

internal sealed record EtcdOperation
{
    public EtcdPut? RequestPut { get; init; }

    public EtcdRange? RequestRange { get; init; }
}

internal sealed record EtcdTransaction(
    ImmutableArray<EtcdCompare> Compare, ImmutableArray<EtcdOperation> Success, ImmutableArray<EtcdOperation> Failure);

internal sealed record EtcdHeader
{
    public long Revision { get; init; }
}

internal sealed record EtcdValue
{
    public byte[]? Value { get; init; }
}

internal sealed record EtcdRangeResponse
{
    public EtcdHeader? Header { get; init; }

    public long Count { get; init; }

    public ImmutableArray<EtcdValue> Kvs { get; init => field = value.IsDefault ? [] : value; } = [];
}

internal sealed record EtcdOperationResponse
{
    public EtcdRangeResponse? ResponseRange { get; init; }
}

internal sealed record EtcdTransactionResponse
{
    public bool Succeeded { get; init; }

    public ImmutableArray<EtcdOperationResponse> Responses { get; init => field = value.IsDefault ? [] : value; } = [];
}

internal sealed record EtcdCompactionResponse;

internal sealed record EtcdError
{
    public string? Error { get; init; }

    public string? Message { get; init; }

    public int Code { get; init; }
}

/// <summary>
/// The gateway's JSON: protocol field names, 64-bit numbers as strings, Base64 bytes, defaults omitted.
/// </summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    NumberHandling = JsonNumberHandling.AllowReadingFromString | JsonNumberHandling.WriteAsString)]
[JsonSerializable(typeof(EtcdRange))]
[JsonSerializable(typeof(EtcdRangeResponse))]
[JsonSerializable(typeof(EtcdTransaction))]
[JsonSerializable(typeof(EtcdTransactionResponse))]
[JsonSerializable(typeof(EtcdCompaction))]
[JsonSerializable(typeof(EtcdCompactionResponse))]
[JsonSerializable(typeof(EtcdError))]
internal sealed partial class EtcdJson : JsonSerializerContext;
