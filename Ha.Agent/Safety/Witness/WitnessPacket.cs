namespace Ha.Agent.Safety.Witness;

internal enum WitnessVerb : byte
{
    None = 0,

    Read = 1,

    /// <summary>Replaces the record if it still has the revision of the request.</summary>
    Write = 2,

    /// <summary>Gives the key to a witness that knows only the code. It has no response.</summary>
    Activate = 3,

    Response = 4,

    /// <summary>The value is a request of the lease by majority, and that of the response is the vote.</summary>
    Vote = 5,
}

/// <summary>
/// A datagram between a node and its witness (docs/internals/wire-format.md#witness). All have one length and fixed
/// offsets, so the signature is verified before anything is parsed, and no response is larger than its request.
/// </summary>
internal readonly ref struct WitnessPacket(Span<byte> datagram)
{
    public const int Length = 512;

    private const int GuidLength = 16, ClusterAt = 0, NonceAt = 16, RevisionAt = 32, VerbAt = 48, ValueLengthAt = 49;
    private const int ValueAt = 51, SignatureAt = Length - HMACSHA256.HashSizeInBytes;

    private readonly Span<byte> bytes = datagram;

    /// <summary>Selects the key.</summary>
    public Guid Cluster
    {
        get => new(bytes.Slice(ClusterAt, GuidLength));
        init => _ = value.TryWriteBytes(bytes[ClusterAt..]);
    }

    /// <summary>A response repeats it, so an older response cannot be replayed.</summary>
    public Guid Nonce
    {
        get => new(bytes.Slice(NonceAt, GuidLength));
        init => _ = value.TryWriteBytes(bytes[NonceAt..]);
    }

    public Guid Revision => new(bytes.Slice(RevisionAt, GuidLength));

    public WitnessVerb Verb => (WitnessVerb)bytes[VerbAt];

    public ReadOnlySpan<byte> Value => bytes.Slice(ValueAt,
        Math.Min((int)BinaryPrimitives.ReadUInt16BigEndian(bytes[ValueLengthAt..]), SignatureAt - ValueAt));

    public bool IsSignedWith(ReadOnlySpan<byte> key)
    {
        Span<byte> expected = stackalloc byte[HMACSHA256.HashSizeInBytes];
        HMACSHA256.HashData(key, bytes[..SignatureAt], expected);
        return CryptographicOperations.FixedTimeEquals(expected, bytes[SignatureAt..]);
    }

    /// <summary>Writes all fields but the cluster and the nonce, and signs the datagram.</summary>
    public void Seal(WitnessVerb verb, Guid revision, scoped ReadOnlySpan<byte> value, ReadOnlySpan<byte> key)
    {
        bytes[RevisionAt..].Clear();
        _ = revision.TryWriteBytes(bytes[RevisionAt..]);
        bytes[VerbAt] = (byte)verb;
        BinaryPrimitives.WriteUInt16BigEndian(bytes[ValueLengthAt..], (ushort)value.Length);
        value.CopyTo(bytes[ValueAt..SignatureAt]);
        HMACSHA256.HashData(key, bytes[..SignatureAt], bytes[SignatureAt..]);
    }
}
